import { type AlarmLevel, type AttributeType, DAY_MS, HOUR_MS } from "@sensocto/protocol";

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
	/** Whether the last value was zero, off or closed. */
	readonly isAtZero: boolean;
	/** The numbers of the intervals that began at zero, by whether they ended at zero or with another value. */
	readonly zeroRepeats: number;
	readonly zeroRests: number;
}

export const NO_INTERVALS: Intervals = {
	recent: [],
	counts: {},
	repeats: 0,
	events: 0,
	isAtZero: false,
	zeroRepeats: 0,
	zeroRests: 0,
};

const RECENT = 16;
const MEMORY_MS = 14 * DAY_MS;

/** The longest recent interval is an outage if it exceeds the second longest by this factor. */
const OUTAGE_FACTOR = 4;

/** Pauses are usual if they take this share of the time, as the nights of a solar inverter do. */
const USUAL_PAUSE_SHARE = 0.1;

/** An irregular signal has a heartbeat if it repeats values, and has had no long usual interval for some days. */
const HEARTBEAT = { observedMs: 3 * DAY_MS, maxMs: 3 * HOUR_MS };

/** Number of intervals that show a pace: fewer if values repeat, because that rules out reports of changes. */
const EVIDENCE = { repeating: 3, changing: 6 };

/** Returns the kind of an arrival. Hot path. */
export function kindOf(type: AttributeType, level: AlarmLevel, previous: AlarmLevel): ArrivalKind {
	if (type.delivery === "event") return "event";
	// A motion sensor repeats "on" with each event, so a switch's repetition is no evidence of a schedule.
	if (typeof level === "string") return level === previous ? "other" : "event";
	return level !== null && level === previous ? "repeat" : "other";
}

/** Returns the intervals with one more. @param isZero whether it has ended with a zero */
export function withInterval(before: Intervals, ms: number, kind: ArrivalKind, isZero = false): Intervals {
	const { counts, events, isAtZero, recent, repeats, zeroRepeats, zeroRests } =
		totalMs(bucketsOf(before)) > MEMORY_MS ? halved(before) : before;
	const bucket = bucketOf(ms);
	return {
		recent: [...recent, ms].slice(-RECENT),
		counts: { ...counts, [bucket]: (counts[bucket] ?? 0) + 1 },
		repeats: repeats + Number(kind === "repeat"),
		events: events + Number(kind === "event"),
		isAtZero: isZero,
		zeroRepeats: zeroRepeats + Number(isAtZero && isZero),
		zeroRests: zeroRests + Number(isAtZero && !isZero),
	};
}

/** Returns the longest interval that is normal for a signal, in ms. Null if it has none, or none is known yet. */
export function usualInterval(intervals: Intervals): number | null {
	const { events, recent, zeroRests } = intervals;
	const buckets = bucketsOf(intervals);
	const count = totalCount(buckets);
	if (count === 0 || events >= count / 3) return null;
	if (isResting(intervals) && zeroRests < EVIDENCE.changing) return null;
	// The longest pause of a signal that rests is no outage, but probably its first night.
	const pauses = zeroRests > 0 && !repeatsZero(intervals) ? buckets : withoutLongest(buckets);
	const usualMs = Math.max(longestRecent(recent), usualPause(pauses));
	const isRepeating = repeatsValues(intervals);
	const hasHeartbeat = isRepeating && totalMs(buckets) >= HEARTBEAT.observedMs && usualMs <= HEARTBEAT.maxMs;
	const isPeriodic = hasHeartbeat || isSteady(recent, isRepeating) || isJittery(buckets, isRepeating);
	return isPeriodic ? usualMs : null;
}

/** Whether a signal's silence may only mean that its value has not changed. @param usualMs see {@link usualInterval} */
export function reportsOnlyChanges(intervals: Intervals, usualMs: number | null): boolean {
	if (isResting(intervals)) return true;
	return usualMs === null && (intervals.isAtZero || !repeatsValues(intervals));
}

/**
 * Whether a signal is at a zero that it does not repeat. Light, power and speed change with every reading while they are
 * above zero, so a device that reports only changes looks periodic until they reach it.
 */
function isResting(intervals: Intervals): boolean {
	return intervals.isAtZero && !repeatsZero(intervals);
}

function repeatsZero({ zeroRepeats }: Intervals): boolean {
	return zeroRepeats >= EVIDENCE.repeating;
}

function repeatsValues(intervals: Intervals): boolean {
	return intervals.repeats > 0 && intervals.repeats >= totalCount(bucketsOf(intervals)) / 4;
}

/** Whether three in four recent intervals are within 25 % of their median. */
function isSteady(recent: readonly number[], isRepeating: boolean): boolean {
	if (recent.length < (isRepeating ? EVIDENCE.repeating : EVIDENCE.changing)) return false;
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

/** Leaves out the longest interval, as an outage. */
function withoutLongest(buckets: readonly Bucket[]): Bucket[] {
	return buckets.map((bucket, k) => (k === 0 ? { ...bucket, count: bucket.count - 1 } : bucket));
}

/** Returns the length of the longest pauses that take {@link USUAL_PAUSE_SHARE} of the time. */
function usualPause(buckets: readonly Bucket[]): number {
	let remainingMs = USUAL_PAUSE_SHARE * totalMs(buckets);
	for (const { count, ms } of buckets) {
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
		...intervals,
		counts: Object.fromEntries(
			after.filter(({ count }) => count > 0).map(({ count, index }) => [index, count]),
		),
		repeats: intervals.repeats * share,
		events: intervals.events * share,
		zeroRepeats: intervals.zeroRepeats * share,
		zeroRests: intervals.zeroRests * share,
	};
}
