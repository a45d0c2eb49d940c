import { convertUnit } from "@sensocto/protocol";
import type { ExportedSignal } from "../writing/exported-signals.ts";
import { shortNumber } from "../writing/number-text.ts";

/**
 * Maximum delay in ms of a timestamp after its beat that does not indicate a gap. Such delays occur if timestamps are
 * assigned per packet or have a resolution of one second.
 */
const MAX_JITTER_MS = 1_500;

/** An interval and the timestamp of the beat that ends it, in ms. */
interface Beat {
	readonly time: number;
	readonly interval: number;
}

/** Maps a beat's interval to the timestamp delay, in ms, above which the beat follows a gap. */
type GapLimit = (interval: number) => number;

/**
 * Reads a stored RR signal as runs of consecutive beats. A gap ends a run.
 *
 * @param limit reading stops soon after this many intervals
 */
export async function beatRuns(signal: ExportedSignal, limit: number): Promise<Beat[][]> {
	const beats: Beat[] = [];
	for await (const page of beatsOf(signal)) {
		for (const beat of page) beats.push(beat);
		if (beats.length > limit) break;
	}
	return splitAtGaps(beats);
}

/** Divides beats into runs of consecutive intervals, by comparing their timestamps with their intervals. */
export function splitAtGaps(beats: readonly Beat[]): Beat[][] {
	const gaps = new GapCounter();
	gaps.add(beats);
	const gapLimit = gaps.limit;
	const runs: Beat[][] = [];
	let lastMs = Number.NaN;
	for (const { interval, time } of beats) {
		if (runs.length === 0 || (gapLimit !== null && time - lastMs - interval > gapLimit(interval)))
			runs.push([]);
		runs.at(-1)!.push({ interval, time });
		lastMs = time;
	}
	return runs;
}

/** Yields the valid intervals in ms with their timestamps, page by page. */
export async function* beatsOf({ precision, read, unit }: ExportedSignal): AsyncGenerator<Beat[]> {
	for await (const { times, values } of read())
		yield Array.from(times, (time, index) => {
			const number = shortNumber(values[index] as number, precision);
			return { time, interval: unit === null ? number : (convertUnit(number, unit, "ms") ?? number) };
		}).filter(({ interval }) => interval > 0);
}

/** Returns the limit for the gaps of a signal, or null if it has none. */
export async function gapLimitOf(signal: ExportedSignal): Promise<GapLimit | null> {
	const gaps = new GapCounter();
	for await (const page of beatsOf(signal)) gaps.add(page);
	return gaps.limit;
}

/** Compares the timestamps of beats with their intervals. */
class GapCounter {
	readonly #counts = { all: 0, exact: 0, missed: 0, paused: 0 };
	#lastMs = Number.NaN;

	add(beats: readonly Beat[]): void {
		const counts = this.#counts;
		for (const { interval, time } of beats) {
			const lateMs = time - this.#lastMs - interval;
			this.#lastMs = time;
			if (Number.isNaN(lateMs)) continue;
			counts.all++;
			if (Math.abs(lateMs) < 5) counts.exact++;
			if (lateMs > interval / 2) counts.missed++;
			if (lateMs > MAX_JITTER_MS) counts.paused++;
		}
	}

	/** Null if the beats have no gaps. */
	get limit(): GapLimit | null {
		const { all, exact, missed, paused } = this.#counts;
		// A single missing beat can be detected only if most timestamps are exact.
		if (exact >= 0.75 * (all - missed) && exact > 0) return missed > 0 ? (interval) => interval / 2 : null;
		return paused > 0 ? () => MAX_JITTER_MS : null;
	}
}
