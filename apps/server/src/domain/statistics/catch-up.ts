import { DAY_MS } from "@sensocto/protocol";
import type { MeterKind, Readings } from "./meter-readings.ts";

/** Number of later rises, within a day, whose median is the typical rise. */
const COMPARED_RISES = 10;

/** After an outage, a catch-up is larger than this many typical rises. */
const OUTAGE_FACTOR = 5;

/** The same for a meter that kept sending one reading. It is higher, because a shower after a dry day looks alike. */
const FROZEN_FACTOR = 20;

/** A rise that contains the increase of an earlier time. Times are in ms. */
export interface CatchUp {
	/** The start of the standstill before the rise. */
	readonly stillSince: number;
	/** The start of the gap that ended within a day before the rise, if there is one. */
	readonly gapFrom: number | undefined;
}

/**
 * Checks whether the rise to a reading is a catch-up: an unusually large one that ends a standstill. A gateway often
 * repeats its last reading, or sends zero, until it reaches the meter again, so the rise need not span the outage.
 */
export function findCatchUp(
	readings: Readings,
	index: number,
	kind: MeterKind,
	maxGapMs: number,
): CatchUp | undefined {
	const { times, values } = readings;
	const level = values[index - 1]!;
	let start = index - 1;
	let gapFrom: number | undefined;
	for (; start > 0 && values[start - 1] === level; start--) {
		const isGap = times[start]! - times[start - 1]! > maxGapMs;
		if (isGap && times[index]! - times[start]! <= DAY_MS) gapFrom = times[start - 1];
	}
	const stillSince = times[start]!;
	if (times[index]! - stillSince <= maxGapMs) return undefined;
	const rises = risesAfter(readings, index).sort((a, b) => a - b);
	const hadOutage = gapFrom !== undefined || (kind === "lifetime" && level === 0);
	if (!hadOutage && rises.length < COMPARED_RISES) return undefined;
	const typical = rises[(rises.length - 1) >> 1] ?? 0;
	const limit = typical * (hadOutage ? OUTAGE_FACTOR : FROZEN_FACTOR);
	return values[index]! - level > limit ? { stillSince, gapFrom } : undefined;
}

function risesAfter({ times, values }: Readings, index: number): number[] {
	const rises: number[] = [];
	for (let later = index + 1; later < times.length && times[later]! - times[index]! <= DAY_MS; later++) {
		const rise = values[later]! - values[later - 1]!;
		if (rise > 0) rises.push(rise);
		if (rises.length === COMPARED_RISES) break;
	}
	return rises;
}
