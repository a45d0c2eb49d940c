import { DAY_MS, HOUR_MS } from "@sensocto/protocol";

/**
 * What an arrival shows about its device. A `repeat` of a number shows that it does not report only changes. An `event`
 * is a switch's change, or a sample of a type such as a button.
 */
export type ArrivalKind = "repeat" | "event" | "other";

/** The intervals between a signal's arrivals, in ms. */
export interface Intervals {
	/** The last ones, oldest first. */
	readonly recent: readonly number[];
	/** Their numbers by {@link bucketOf}, and by the kind of arrival. All are halved after {@link MEMORY_MS}. */
	readonly counts: Readonly<Record<number, number>>;
	readonly repeats: number;
	readonly events: number;
}

export const NO_INTERVALS: Intervals = { recent: [], counts: {}, repeats: 0, events: 0 };

const RECENT = 16;
const MEMORY_MS = 14 * DAY_MS;

/** The longest recent interval is an outage if it exceeds the second longest by this factor. */
const OUTAGE_FACTOR = 4;

/** Pauses are usual if they take this share of the time, as the nights of a solar inverter do. */
const USUAL_PAUSE_SHARE = 0.1;

/** An irregular signal has a heartbeat if it repeats values, and has had no long usual interval for some days. */
const HEARTBEAT = { observedMs: 3 * DAY_MS, maxMs: 3 * HOUR_MS };

/** Returns the intervals with one more. */
export function withInterval(before: Intervals, ms: number, kind: ArrivalKind): Intervals {
	const { counts, events, recent, repeats } =
		totalMs(bucketsOf(before)) > MEMORY_MS ? halved(before) : before;
	const bucket = bucketOf(ms);
	return {
		recent: [...recent, ms].slice(-RECENT),
		counts: { ...counts, [bucket]: (counts[bucket] ?? 0) + 1 },
		repeats: repeats + Number(kind === "repeat"),
		events: events + Number(kind === "event"),
	};
}

/** Returns the longest interval that is normal for a signal, in ms. Null if it reports only changes, or may do so. */
export function usualInterval(intervals: Intervals): number | null {
	const { events, recent, repeats } = intervals;
	const buckets = bucketsOf(intervals);
	const count = totalCount(buckets);
	if (count === 0 || events >= count / 3) return null;
	const usualMs = Math.max(longestRecent(recent), usualPause(buckets));
	const isRepeating = repeats >= count / 4;
	const hasHeartbeat = isRepeating && totalMs(buckets) >= HEARTBEAT.observedMs && usualMs <= HEARTBEAT.maxMs;
	const isPeriodic = hasHeartbeat || isSteady(recent, isRepeating) || isJittery(buckets, isRepeating);
	return isPeriodic ? usualMs : null;
}

/** Whether three in four recent intervals are within 25 % of their median. */
function isSteady(recent: readonly number[], isRepeating: boolean): boolean {
	if (recent.length < (isRepeating ? 3 : 6)) return false;
	const median = recent.toSorted((a, b) => a - b)[recent.length >> 1]!;
	const near = recent.filter((ms) => Math.abs(ms - median) <= median / 4);
	return near.length >= 0.75 * recent.length;
}

/** Whether most intervals are within a factor of 4. Half of all random ones are too, so a few of them prove nothing. */
function isJittery(buckets: readonly Bucket[], isRepeating: boolean): boolean {
	const count = totalCount(buckets);
	const neighbours = ({ index }: Bucket): Bucket[] =>
		buckets.filter((each) => each.index <= index && each.index > index - 4);
	const outliers = count - Math.max(...buckets.map((bucket) => totalCount(neighbours(bucket))));
	return outliers <= (isRepeating ? 0.4 * (count - 7) : 0.2 * (count - 9));
}

function longestRecent(recent: readonly number[]): number {
	const [longest = 0, second = longest] = recent.toSorted((a, b) => b - a);
	return longest > OUTAGE_FACTOR * second ? second : longest;
}

/** Returns the length of the longest pauses that take {@link USUAL_PAUSE_SHARE} of the time. The very longest is an outage. */
function usualPause(buckets: readonly Bucket[]): number {
	const others = buckets.map((bucket, k) => (k === 0 ? { ...bucket, count: bucket.count - 1 } : bucket));
	let remainingMs = USUAL_PAUSE_SHARE * totalMs(others);
	for (const { count, ms } of others) {
		remainingMs -= count * ms;
		if (remainingMs < 0) return Math.round(ms);
	}
	return 0;
}

/** The intervals of about one length. */
interface Bucket {
	readonly index: number;
	readonly ms: number;
	readonly count: number;
}

/** Each bucket is longer than the previous one by a factor of √2. */
function bucketOf(ms: number): number {
	return Math.round(2 * Math.log2(ms));
}

/** Returns the buckets, longest first. */
function bucketsOf({ counts }: Intervals): Bucket[] {
	return Object.entries(counts)
		.map(([key, count]) => ({ index: Number(key), ms: 2 ** (Number(key) / 2), count }))
		.sort((a, b) => b.index - a.index);
}

function totalCount(buckets: readonly Bucket[]): number {
	return buckets.reduce((sum, { count }) => sum + count, 0);
}

function totalMs(buckets: readonly Bucket[]): number {
	return buckets.reduce((sum, { count, ms }) => sum + count * ms, 0);
}

/** Rounding down forgets single outages. The kinds keep their shares of the intervals that remain. */
function halved(intervals: Intervals): Intervals {
	const before = bucketsOf(intervals);
	const after = before.map((bucket) => ({ ...bucket, count: Math.floor(bucket.count / 2) }));
	const share = totalCount(after) / totalCount(before);
	return {
		recent: intervals.recent,
		counts: Object.fromEntries(
			after.filter(({ count }) => count > 0).map(({ count, index }) => [index, count]),
		),
		repeats: intervals.repeats * share,
		events: intervals.events * share,
	};
}
