import { DAY_MS } from "@sensocto/protocol";
import type { TimeRange } from "../reading/signal.ts";
import {
	countWhile,
	type MeterKind,
	MIN_DAY_MS,
	type Readings,
	risesBeside,
	typicalOf,
} from "./meter-readings.ts";

/** Two times are alike up to this ratio. A guess, well below the 2 of a missed reading. */
const ALIKE_RATIO = 1.25;

/** A sleep lasts longer than this many steps, and may contain their rises. A guess. */
const SLEEP_STEPS = 3;

/** A meter is at rest if a step is at most this share of its level. A guess. */
const REST_SHARE = 0.1;

/** Whether the gap that ends at a reading may have changed a period's increase. */
export function isDoubtfulGap(
	readings: Readings,
	index: number,
	kind: MeterKind,
	period: TimeRange,
	maxGapMs: number,
): boolean {
	const { times, values } = readings;
	const from = times[index - 1]!;
	const to = times[index]!;
	const level = values[index - 1]!;
	const value = values[index]!;
	const crossesBoundary = from < period.from || to > period.to;
	const isShortEnough = to - from <= ALIKE_RATIO * (period.to - period.from);
	const isUsual = isUsualGap(readings, index);
	if (kind === "lifetime") {
		if (value <= level) return value < level;
		if (!crossesBoundary) return false;
		return !isUsual || !isShortEnough || risesInSleep(readings, index);
	}
	// A whole day can lie between two readings, whatever they show.
	if (to - from >= MIN_DAY_MS) return true;
	if (value < level) {
		// A reading shortly before the boundary shows the total, however late the next one comes.
		const boundary = from <= period.from ? period.from : period.to;
		if (isUsual && isShortEnough && boundary <= to && boundary - from <= maxGapMs) return false;
		const lastRise = Math.abs(level - (values[index - 2] ?? 0));
		return !isUsual || Math.max(lastRise, value) > REST_SHARE * level;
	}
	if (isUsual) return value > level && crossesBoundary && (level > 0 || !isShortEnough);
	// An outage at a boundary can hide a reset.
	return from <= period.from || to >= period.to;
}

/** Whether most of the neighbouring days have a similar gap at that time: the meter sleeps, or is read rarely. */
export function isUsualGap({ times }: Readings, index: number): boolean {
	const lengthMs = times[index]! - times[index - 1]!;
	if (lengthMs > ALIKE_RATIO * DAY_MS) return false;
	const middle = times[index]! - lengthMs / 2;
	const others = [-2, -1, 1, 2].flatMap((days) => stepMsAt(times, middle + days * DAY_MS) ?? []);
	const alike = others.filter((ms) => Math.max(ms / lengthMs, lengthMs / ms) <= ALIKE_RATIO);
	return alike.length > 0 && alike.length >= others.length / 2;
}

/** Whether a meter that is otherwise read more often has kept counting during a gap. */
function risesInSleep(readings: Readings, index: number): boolean {
	const { times, values } = readings;
	const isSleep = times[index]! - times[index - 1]! > SLEEP_STEPS * (times[index - 1]! - times[index - 2]!);
	if (!isSleep) return false;
	return (
		values[index]! - values[index - 1]! > SLEEP_STEPS * (typicalOf(risesBeside(readings, index, 1)) ?? 0)
	);
}

/** Returns the length of the step that contains a time, if there is one. */
function stepMsAt(times: readonly number[], time: number): number | undefined {
	const end = countWhile(times, (each) => each <= time);
	return end === 0 || end === times.length ? undefined : times[end]! - times[end - 1]!;
}
