import { DAY_MS, HOUR_MS, partitionPoint } from "@sensocto/protocol";
import type { SignalStatistics } from "@sensocto/protocol/schemas";

export type MeterKind = NonNullable<SignalStatistics["meter"]>;

/** The known readings of a meter, in time order. Times are in ms. */
export interface Readings {
	readonly times: number[];
	readonly values: number[];
}

/** Number of readings that a loop processes before it lets other work run. */
export const READINGS_PER_SLICE = 8_192;

/** The lengths of a day at the changes of summer time. */
export const MIN_DAY_MS = DAY_MS - HOUR_MS;
export const MAX_DAY_MS = DAY_MS + HOUR_MS;

/** How far a rule looks from a reading. A meter that is read once a day needs several days. */
export const REACH_MS = 3 * DAY_MS;

/** Number of rises on one side of a reading from which the typical rise is taken. */
export const COMPARED_RISES = 10;

/** A resetting meter is reset if it falls below this share of its level. */
const RESET_SHARE = 0.9;

/** Whether a lasting change from `level` to `value` is a reset. */
export function isReset(kind: MeterKind, level: number, value: number): boolean {
	return value < level && (kind === "lifetime" || value < RESET_SHARE * level);
}

/** Returns the nearest rises before (-1) or after (1) the step that ends at a reading. */
export function risesBeside({ times, values }: Readings, index: number, direction: -1 | 1): number[] {
	const rises: number[] = [];
	for (let at = index + direction; at > 0 && at < times.length; at += direction) {
		if (rises.length === COMPARED_RISES || Math.abs(times[at]! - times[index]!) > REACH_MS) break;
		const rise = values[at]! - values[at - 1]!;
		if (rise > 0) rises.push(rise);
	}
	return rises;
}

/** Returns the upper quartile. The median would be too low for a fast meter, whose steps within and between minutes alternate. */
export function typicalOf(rises: readonly number[]): number | undefined {
	return rises.toSorted((a, b) => a - b)[Math.floor(0.75 * (rises.length - 1))];
}

/** Returns the number of leading items that pass a test, by binary search. No later item may pass it. */
export function countWhile<Item>(items: readonly Item[], passes: (item: Item) => boolean): number {
	return partitionPoint(items.length, (index) => passes(items[index]!));
}
