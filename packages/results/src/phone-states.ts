import type { ExportedSignal } from "@sensocto/formats";
import { isRecord } from "@sensocto/protocol";
import type { Interruption } from "@sensocto/protocol/schemas";
import type { TimeRange } from "@sensocto/signals";

/** The states of a phone that cost a person their result. */
export const CAUSES: readonly Interruption["cause"][] = ["slow", "hidden", "interrupted"];

/** A phone sends the attributes `SOURCE_quality` and `SOURCE_state` for each of these. */
const SOURCES = ["breath", "fingertip", "strap"];
/** A phone that is awake sends its next quality within this time, in ms. */
const AWAKE_MS = 2_500;
/** The quality of a source that measures reliably. */
const GOOD = 100;

/** The times in which one source of a phone was in a state, in server time. */
export interface StateTimes {
	readonly cause: Interruption["cause"];
	/** The attribute that holds the state. */
	readonly signal: ExportedSignal;
	readonly ranges: readonly TimeRange[];
}

/** Whether {@link readStates} uses a signal. */
export const isStateSignal = ({ attributeId }: ExportedSignal): boolean =>
	SOURCES.some((source) => attributeId === `${source}_state` || attributeId === `${source}_quality`);

/** Reads when the sources of one phone were too slow, hidden or interrupted. Other sensors have no such times. */
export async function readStates(signals: readonly ExportedSignal[]): Promise<StateTimes[]> {
	const all: StateTimes[] = [];
	for (const source of SOURCES) {
		const signal = signals.find(({ attributeId }) => attributeId === `${source}_state`);
		const quality = signals.find(({ attributeId }) => attributeId === `${source}_quality`);
		if (signal === undefined || quality === undefined) continue;
		const states = await samplesOf(signal);
		if (states.length === 0) continue;
		const qualities = await samplesOf(quality);
		for (const cause of CAUSES) {
			const ranges = rangesOf(cause, states, qualities);
			if (ranges.length > 0) all.push({ cause, signal, ranges });
		}
	}
	return all;
}

/** A sample of any shape. */
export interface Sample {
	readonly time: number;
	readonly value: unknown;
}

/** Reads all samples of a slow signal. */
export async function samplesOf(signal: ExportedSignal): Promise<Sample[]> {
	const samples: Sample[] = [];
	for await (const { times, values } of signal.read())
		for (const [index, time] of times.entries()) samples.push({ time, value: values[index] });
	return samples;
}

/** A state lasts until the next quality, because a phone that freezes its page cannot repeat the state. */
function rangesOf(
	cause: Interruption["cause"],
	states: readonly Sample[],
	qualities: readonly Sample[],
): TimeRange[] {
	const ranges: TimeRange[] = [];
	let next = 0;
	for (const { time, value } of states) {
		if (!isRecord(value) || value.reason !== cause) continue;
		// A state and its quality have the same time, apart from the rounding of their storage.
		while (next < qualities.length && qualities[next]!.time <= time + 1) next++;
		const until = qualities[next]?.time ?? Number.POSITIVE_INFINITY;
		// A computer keeps measuring in a hidden tab.
		if (cause === "hidden" && until - time <= AWAKE_MS && qualities[next - 1]?.value === GOOD) continue;
		// Slowness does not silence a phone.
		const to = cause === "slow" ? Math.min(until, time + AWAKE_MS) : until;
		const last = ranges.at(-1);
		if (last !== undefined && time <= last.to + 1) last.to = to;
		else ranges.push({ from: time, to });
	}
	return ranges;
}
