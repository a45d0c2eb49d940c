import { DAY_MS, MINUTE_MS } from "@sensocto/protocol";
import type { SignalStatistics } from "@sensocto/protocol/schemas";
import { yieldIfBusy } from "../../infrastructure/time-slice.ts";

export type MeterKind = NonNullable<SignalStatistics["meter"]>;

/** The known readings of a meter, in time order. Times are in ms. */
export interface Readings {
	readonly times: number[];
	readonly values: number[];
}

/** Number of readings that a loop processes before it lets other work run. */
export const READINGS_PER_SLICE = 8_192;

/** The time within which a return to the previous level cancels a fall or a rise. */
const RETURN_MS: Readonly<Record<MeterKind, number>> = { lifetime: DAY_MS, resetting: 15 * MINUTE_MS };

/** Number of later readings that can take back a rise. */
const SPIKE_READINGS = 3;

/** A resetting meter is reset if it falls below this share of its level. */
const RESET_SHARE = 0.9;

/** A smaller fall becomes the new level after this time. Otherwise, a day would depend on readings of any age. */
const JITTER_MS = DAY_MS;

/** Whether a lasting change from `level` to `value` is a reset. */
export function isReset(kind: MeterKind, level: number, value: number): boolean {
	return value < level && (kind === "lifetime" || value < RESET_SHARE * level);
}

/** Removes spikes, dips and jitter, in place. */
export async function removeGlitches(readings: Readings, kind: MeterKind): Promise<void> {
	const { times, values } = readings;
	const returnMs = RETURN_MS[kind];
	const highestAfter = slidingMaximum(readings, returnMs);
	const isGlitch = (index: number, previous: number): boolean => {
		const level = values[previous]!;
		const value = values[index]!;
		if (value >= level) return isSpike(readings, index, level, returnMs);
		if (highestAfter(index) >= level) return true;
		return !isReset(kind, level, value) && times[index]! - times[previous]! <= JITTER_MS;
	};
	let kept = 0;
	for (let index = 0; index < times.length; index++) {
		if (index % READINGS_PER_SLICE === 0) await yieldIfBusy();
		if (kept > 0 && isGlitch(index, kept - 1)) continue;
		times[kept] = times[index]!;
		values[kept] = values[index]!;
		kept++;
	}
	times.length = kept;
	values.length = kept;
}

function isSpike({ times, values }: Readings, index: number, level: number, returnMs: number): boolean {
	const last = Math.min(index + SPIKE_READINGS, times.length - 1);
	for (let later = index + 1; later <= last && times[later]! - times[index]! <= returnMs; later++)
		if (values[later]! >= level && values[later]! < values[index]!) return true;
	return false;
}

/**
 * Returns a function that finds the highest value within `spanMs` after a reading, for ascending indices. Searching
 * anew for each reading would take quadratic time on a signal that keeps falling.
 */
function slidingMaximum({ times, values }: Readings, spanMs: number): (index: number) => number {
	/** From `head` on, the indices of the readings that are higher than all later ones in the span. */
	const peaks: number[] = [];
	let head = 0;
	let next = 0;
	return (index) => {
		while (head < peaks.length && peaks[head]! <= index) head++;
		for (
			next = Math.max(next, index + 1);
			next < times.length && times[next]! - times[index]! <= spanMs;
			next++
		) {
			while (peaks.length > head && values[peaks.at(-1)!]! <= values[next]!) peaks.pop();
			peaks.push(next);
		}
		return head < peaks.length ? values[peaks[head]!]! : Number.NEGATIVE_INFINITY;
	};
}
