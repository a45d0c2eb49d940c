import type { BeatCorrection, ExportedSignal, SamplePage } from "@sensocto/formats";
import { beatsOf, gapLimitOf } from "@sensocto/formats";
import { convertUnit } from "@sensocto/protocol";

/** A correction applies to a beat within this time, in ms, because each detection can place a beat slightly differently. */
const TOLERANCE_MS = 100;
/** Longest interval that an added beat can create in a gap, in ms. */
const MAX_INTERVAL_MS = 3_000;
/** A correction cannot affect beats that are further away than this, in ms. */
const REACH_MS = 10_000;

/** The time between two beats. `from` and `to` use the signal's timestamps, whose jitter does not affect `value`. */
export interface BeatInterval {
	readonly from: number;
	readonly to: number;
	/** In ms. */
	readonly value: number;
	/** Set if the interval follows a gap. */
	readonly startsRun?: boolean;
	/** Set if one of its beats has an atypical shape. */
	readonly isAtypical?: boolean;
	/** Set if the user has excluded one of its beats. */
	readonly isExcluded?: boolean;
}

/** Applies corrections to intervals in time order. The order of the corrections does not matter. */
export function correctBeats(
	intervals: readonly BeatInterval[],
	corrections: readonly BeatCorrection[] = [],
): readonly BeatInterval[] {
	if (corrections.length === 0 || intervals.length === 0) return intervals;
	const sorted = corrections.toSorted((a, b) => a.from - b.from);
	const of = (wanted: BeatCorrection["kind"]) => sorted.filter(({ kind }) => kind === wanted);
	return exclude(add(remove(intervals, of("remove")), of("add")), of("exclude"));
}

/** Returns the time of an interval's first beat. With jitter, it differs from the interval's own `from`. */
const startOf = (intervals: readonly BeatInterval[], index: number): number =>
	index === 0 || intervals[index]!.startsRun ? intervals[index]!.from : intervals[index - 1]!.to;

/** Joins the two intervals around each removed beat. At the edge of a run, the single interval is dropped. */
function remove(intervals: readonly BeatInterval[], removals: readonly BeatCorrection[]): BeatInterval[] {
	const beats = intervals.flatMap(({ from, startsRun, to }, index) =>
		index === 0 || startsRun ? [from, to] : [to],
	);
	const removed = new Set<number>();
	let nearest = 0;
	for (const { from: time } of removals) {
		const distance = (index: number): number => Math.abs(beats[index]! - time);
		while (beats[nearest + 1]! <= time || distance(nearest + 1) < distance(nearest)) nearest++;
		if (distance(nearest) <= TOLERANCE_MS) removed.add(beats[nearest]!);
	}
	const result: BeatInterval[] = [];
	let open: BeatInterval | undefined;
	let hasStart = false;
	let isInRun = false;
	for (const [index, interval] of intervals.entries()) {
		if (index === 0 || interval.startsRun)
			[open, hasStart, isInRun] = [undefined, !removed.has(interval.from), false];
		const { from = interval.from, isAtypical = false, value = 0 } = open ?? {};
		// If both intervals are atypical, the removed beat between them was the cause.
		open = {
			from,
			to: interval.to,
			value: value + interval.value,
			isAtypical: isAtypical !== !!interval.isAtypical,
		};
		if (removed.has(interval.to)) continue;
		if (hasStart) result.push({ ...open, startsRun: !isInRun });
		[open, isInRun, hasStart] = [undefined, hasStart, true];
	}
	return result;
}

/** Splits the interval around each added beat. Added beats close a gap only if they fill all of it. */
function add(intervals: readonly BeatInterval[], additions: readonly BeatCorrection[]): BeatInterval[] {
	let next = 0;
	const split = (from: number, to: number, whole: BeatInterval): BeatInterval[] => {
		const beats = [from];
		for (; next < additions.length && additions[next]!.from < to; next++) {
			const time = additions[next]!.from;
			if (time - beats.at(-1)! > TOLERANCE_MS && to - time > TOLERANCE_MS) beats.push(time);
		}
		if (beats.length === 1) return [whole];
		return beats.map((start, index) => {
			const end = beats[index + 1] ?? to;
			const value = (whole.value * (end - start)) / (to - from);
			return { ...whole, from: start, to: end, value, startsRun: index === 0 && !!whole.startsRun };
		});
	};
	return intervals.flatMap((interval, index) => {
		const start = startOf(intervals, index);
		const last = intervals[index - 1]?.to ?? start;
		const gap = start > last ? split(last, start, { from: last, to: start, value: start - last }) : [];
		const isClosed = gap.length > 1 && gap.every(({ value }) => value <= MAX_INTERVAL_MS);
		const own = split(start, interval.to, isClosed ? { ...interval, startsRun: false } : interval);
		return isClosed ? [...gap, ...own] : own;
	});
}

/** Marks the intervals of each excluded beat, and turns each excluded range into a gap. */
function exclude(intervals: readonly BeatInterval[], exclusions: readonly BeatCorrection[]): BeatInterval[] {
	let [next, beatMs, rangeEndMs] = [0, Number.NEGATIVE_INFINITY, Number.NEGATIVE_INFINITY];
	let followsRange = false;
	return intervals.flatMap((interval, index) => {
		for (; next < exclusions.length && exclusions[next]!.from <= interval.to + TOLERANCE_MS; next++) {
			const { from, to } = exclusions[next]!;
			if (from === to) beatMs = to;
			else rangeEndMs = Math.max(rangeEndMs, to);
		}
		const start = startOf(intervals, index) - TOLERANCE_MS;
		const startsRun = !!interval.startsRun || followsRange;
		followsRange = rangeEndMs >= start;
		return followsRange ? [] : { ...interval, startsRun, isExcluded: beatMs >= start };
	});
}

/** Returns a signal of RR intervals whose samples include its corrections. Other signals are returned unchanged. */
export function withCorrectedBeats(signal: ExportedSignal): ExportedSignal {
	const { corrections = [], ...rest } = signal;
	if (signal.attributeType !== "rr" || corrections.length === 0) return signal;
	const unitMs = convertUnit(1, signal.unit ?? "ms", "ms") ?? 1;
	const pageOf = (intervals: readonly BeatInterval[]): SamplePage[] => {
		const usable = correctBeats(intervals, corrections).filter(({ isExcluded }) => !isExcluded);
		const values = Float64Array.from(usable, ({ value }) => Number((value / unitMs).toPrecision(9)));
		return usable.length === 0 ? [] : [{ times: Float64Array.from(usable, ({ to }) => to), values }];
	};
	async function* read(): AsyncGenerator<SamplePage> {
		const gapLimit = await gapLimitOf(signal);
		const pending: BeatInterval[] = [];
		let lastMs = Number.NaN;
		for await (const beats of beatsOf(signal)) {
			for (const { interval: value, time: to } of beats) {
				const startsRun = gapLimit !== null && to - lastMs - value > gapLimit(value);
				pending.push({ from: to - value, to, value, startsRun });
				lastMs = to;
			}
			// A correction near the end of a page also needs the beats of the next page.
			if (!corrections.some(({ from }) => Math.abs(from - lastMs) < REACH_MS))
				yield* pageOf(pending.splice(0));
		}
		yield* pageOf(pending);
	}
	return { ...rest, read, source: [signal.source, "beats corrected manually"].filter(Boolean).join("; ") };
}
