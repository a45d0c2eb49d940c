import { DAY_MS } from "@sensocto/protocol";
import { isUsualGap } from "./meter-gaps.ts";
import {
	COMPARED_RISES,
	isReset,
	type MeterKind,
	REACH_MS,
	type Readings,
	risesBeside,
	typicalOf,
} from "./meter-readings.ts";
import { findMissedUse, usualChanges } from "./standstill.ts";

/** After an outage, a catch-up is larger than this many typical rises. All factors here are guesses. */
const OUTAGE_FACTOR = 5;

/** The same for a meter that kept sending one reading. It is higher, because a shower after a dry day looks alike. */
const FROZEN_FACTOR = 20;

/** The same for a meter that otherwise never stands still, or not at that time of day. */
const STEADY_FACTOR = 1.5;

/**
 * Checks whether the rise to a reading is a catch-up: an unusually large one that ends a standstill. A gateway often
 * repeats its last reading, or sends zero, until it reaches the meter again, so the rise need not span the outage.
 *
 * @returns the time in ms since which the increase was missing
 */
export function findCatchUp(
	readings: Readings,
	index: number,
	kind: MeterKind,
	maxGapMs: number,
): number | undefined {
	const { times, values } = readings;
	const level = values[index - 1]!;
	let start = index - 1;
	let gapFrom: number | undefined;
	for (; start > 0 && values[start - 1] === level; start--) {
		const isGap = times[start]! - times[start - 1]! > maxGapMs;
		if (isGap && times[index]! - times[start]! <= DAY_MS && !isUsualGap(readings, start))
			gapFrom = times[start - 1];
	}
	if (start === index - 1 || times[index]! - times[start]! <= maxGapMs) return undefined;
	const rises = risesBeside(readings, index, 1);
	const exceeds = (factor: number): boolean => values[index]! - level > factor * (typicalOf(rises) ?? 0);
	// A standstill can be longer than the readings around a request.
	const stillSince = Math.max(times[start]!, times[index]! - REACH_MS);
	const hadOutage = gapFrom !== undefined || (kind === "lifetime" && level === 0);
	if (hadOutage && exceeds(OUTAGE_FACTOR)) return Math.min(gapFrom ?? stillSince, stillSince);
	if (rises.length === COMPARED_RISES && exceeds(FROZEN_FACTOR)) return stillSince;
	if (exceeds(STEADY_FACTOR) && risesAllDay(readings, index, maxGapMs)) return stillSince;
	if (findMissedUse(readings, index - 1, maxGapMs) === undefined) return undefined;
	const usual = typicalOf(usualChanges(readings, times[index - 1]!, times[index]!)) ?? 0;
	return values[index]! - level > STEADY_FACTOR * usual ? stillSince : undefined;
}

/** Whether a rise may be no use at all: it doubles a lifetime reading, as after a false zero, or it ends just before a reset. */
export function isDoubtfulJump(readings: Readings, index: number, kind: MeterKind): boolean {
	const { values } = readings;
	const level = values[index - 1]!;
	const value = values[index]!;
	const rise = value - level;
	if (kind === "lifetime" && rise > Math.abs(level))
		return rise > OUTAGE_FACTOR * (typicalOf(risesBeside(readings, index, 1)) ?? 0);
	if (!isReset(kind, value, values[index + 1] ?? value)) return false;
	return rise > FROZEN_FACTOR * (typicalOf(risesBeside(readings, index, -1)) ?? rise);
}

/** Returns when a lifetime meter last had the level to which it has fallen, in ms. Its rise since then may have been false. */
export function findFalseRise({ times, values }: Readings, index: number): number | undefined {
	if (values[index] === 0) return undefined;
	for (let at = index - 2; values[at]! <= values[at + 1]! && times[index]! - times[at]! <= REACH_MS; at--)
		if (values[at]! <= values[index]!) return times[at];
	return undefined;
}

/** Whether a meter never stands still for longer than the maximum gap during the day after a reading. */
function risesAllDay({ times, values }: Readings, index: number, maxGapMs: number): boolean {
	let changedAt = times[index]!;
	for (let at = index + 1; at < times.length; at++) {
		if (values[at] !== values[at - 1]) changedAt = times[at]!;
		if (times[at]! - changedAt > maxGapMs) return false;
		// A few rare readings can rise by chance.
		const neededMs = at - index < COMPARED_RISES ? REACH_MS : DAY_MS;
		if (times[at]! - times[index]! >= neededMs) return true;
	}
	return false;
}
