import {
	type ExportedSignal,
	type HoldsUntil,
	inSteps,
	kindOf,
	leadingTimes,
	proposeSampling,
	type SamplePage,
	type Steps,
} from "@sensocto/formats";
import { DAY_MS, partitionPoint, phrase, SensoctoError } from "@sensocto/protocol";
import { excerptOf } from "../reading/excerpt.ts";
import { ALL_TIME, GAP_INTERVALS, type Signal, type TimeRange } from "../reading/signal.ts";
import { TIME_STEP_MS } from "../samples/sample-chunk.ts";
import type { Origins } from "./table-origins.ts";

/** Maximum number of cells of an aligned table. A step also has a row if it has no samples. */
const MAX_CELLS = 500_000_000;

/** Longest time for which a sample fills steps, in ms. */
const MAX_HOLD_MS = 31 * DAY_MS;

/** Number of samples from which a signal's maximum gap is estimated. */
const GAP_SAMPLES = 4_096;

/** A signal's part of an aligned table. */
export interface AlignedSignal {
	readonly signal: Signal;
	/** The times to read, which include the samples next to the first and the last step. */
	readonly ranges: readonly TimeRange[];
	/** Resamples what was read. */
	align(read: ExportedSignal): ExportedSignal;
}

interface Place {
	readonly originMs: number;
	readonly range: TimeRange | undefined;
}

/**
 * Plans a table with one row per step, from the first to the last sample of any signal, but within a range.
 *
 * @param origins The instants from which the sensors' times count. Default: 1970.
 * @throws SensoctoError `validation_failed` if the table would be too large
 */
export async function alignSignals(
	signals: readonly Signal[],
	range: TimeRange,
	everyMs: number,
	origins?: Origins,
): Promise<AlignedSignal[]> {
	const places = signals
		.map((signal) => placeOf(signal, range, origins))
		.map((place) => withLastStep(place, everyMs));
	const steps = await stepsOf(signals, places, everyMs);
	const rows = steps.last - steps.first + 1;
	if (rows * signals.length > MAX_CELLS)
		throw new SensoctoError("validation_failed", {
			received: phrase`The table would have ${rows} rows. Choose a longer step, or a shorter time range`,
		});
	const aligned: AlignedSignal[] = [];
	for (const [index, signal] of signals.entries()) {
		const { originMs, range: own } = places[index]!;
		const { from, to } = own ?? range;
		const whole = { from: Math.floor(from), to: Math.floor(to) };
		// A state lasts until the next one, however long that takes.
		const isState = kindOf(await signal.describe()) === "state";
		const gapMs = isState ? MAX_HOLD_MS : await maxGapMsOf(signal, whole);
		const readTo = isState ? whole.to : Math.min(whole.to + gapMs, ALL_TIME.to);
		const hold = holdOf(signal, gapMs);
		const within = { ...steps, fromMs: from - originMs, untilMs: whole.to + 1 - originMs };
		const holdsUntil: HoldsUntil = (ms, intervalMs) => hold(ms + originMs, intervalMs) - originMs;
		aligned.push({
			signal,
			ranges: own === undefined ? [] : [{ from: whole.from - gapMs, to: readTo }],
			align: (read) => inSteps(sinceOrigin(read, originMs), within, holdsUntil),
		});
	}
	return aligned;
}

/** Returns a signal's origin in ms since 1970, and the times that it has in the table. Without an origin, it has none. */
function placeOf({ sensorId }: Signal, range: TimeRange, origins: Origins | undefined): Place {
	const originMs = origins?.bySensor.get(sensorId);
	if (origins === undefined || originMs === undefined)
		return { originMs: 0, range: origins ? undefined : range };
	const from = Math.max(range.from, originMs + origins.elapsed.from);
	const to = Math.min(range.to, originMs + origins.elapsed.to);
	return { originMs, range: from <= to ? { from, to } : undefined };
}

/** Extends a range that ends where a step starts, because that step's row would otherwise be the value of one instant. */
function withLastStep({ originMs, range }: Place, everyMs: number): Place {
	if (range === undefined) return { originMs, range };
	const steps = (range.to - originMs) / everyMs;
	const endsAtStep = Math.abs(steps - Math.round(steps)) * everyMs < TIME_STEP_MS;
	return { originMs, range: endsAtStep ? { ...range, to: range.to + everyMs - 2 * TIME_STEP_MS } : range };
}

async function stepsOf(
	signals: readonly Signal[],
	places: readonly Place[],
	everyMs: number,
): Promise<Omit<Steps, "fromMs" | "untilMs">> {
	const [starts, ends]: [number[], number[]] = [[], []];
	for (const [index, { originMs, range }] of places.entries()) {
		const extent = await signals[index]!.extent();
		if (extent === null || range === undefined) continue;
		starts.push(Math.max(range.from, extent.from) - originMs);
		ends.push(Math.min(range.to, extent.to) - originMs);
	}
	const [from, to] = [Math.min(...starts), Math.max(...ends)];
	if (from > to) return { everyMs, first: 0, last: -1 };
	return { everyMs, first: Math.floor(from / everyMs), last: Math.floor(to / everyMs) };
}

/** Returns a signal whose times count from an origin. */
function sinceOrigin(signal: ExportedSignal, originMs: number): ExportedSignal {
	if (originMs === 0) return signal;
	async function* read(): AsyncGenerator<SamplePage> {
		for await (const { times, values } of signal.read())
			yield { times: times.map((ms) => ms - originMs), values };
	}
	return { ...signal, originMs, read };
}

/** Returns the gap that a formula would propose for a signal. */
async function maxGapMsOf(signal: Signal, { from, to }: TimeRange): Promise<number> {
	const { rateHz } = await signal.describe();
	const size = { samples: GAP_SAMPLES, isStrict: true };
	const within = await leadingTimes(await excerptOf(signal, [{ from, to }], size), GAP_SAMPLES);
	if (within.length >= GAP_SAMPLES) return 1_000 * proposeSampling(within, rateHz).maxGapS;
	// A short range has too few intervals of a signal that is sent only on change.
	const earlier = await excerptOf(signal, [{ from: from - MAX_HOLD_MS, to }], size);
	return 1_000 * proposeSampling(await leadingTimes(earlier, GAP_SAMPLES), rateHz).maxGapS;
}

/** A device that slows down gets a longer gap. No sample holds into a time that the caller may not read. */
function holdOf({ readable }: Signal, gapMs: number): HoldsUntil {
	let own: TimeRange | undefined;
	const rangeAt = (ms: number) =>
		readable[partitionPoint(readable.length, (index) => readable[index]!.to + 1 <= ms)];
	return (sampleMs, intervalMs) => {
		if (own === undefined || sampleMs < own.from || sampleMs >= own.to + 1) own = rangeAt(sampleMs);
		const holdMs = Math.min(MAX_HOLD_MS, Math.max(gapMs, GAP_INTERVALS * intervalMs));
		return Math.min(sampleMs + holdMs, (own?.to ?? sampleMs) + 1);
	};
}
