import { DAY_MS, HOUR_MS, MINUTE_MS } from "@sensocto/protocol";
import type { TimeRange } from "../reading/signal.ts";
import { countWhile, MAX_DAY_MS, type Readings } from "./meter-readings.ts";

/** Days are compared in slots of this length. */
const SLOT_MS = 30 * MINUTE_MS;

/** A shorter use can recur by chance, as showers do. A guess. */
const MIN_USE_MS = 2 * HOUR_MS;

/** The neighbouring days, nearest first, and how many of them are compared. */
const NEIGHBOURS = { days: [-1, 1, -2, 2, -3, 3], min: 3, max: 4 };

/**
 * Returns the part of a standstill during which the meter counts on all neighbouring days, if there is one.
 *
 * @param last the index of the standstill's last reading
 */
export function findMissedUse(readings: Readings, last: number, maxGapMs: number): TimeRange | undefined {
	const { times, values } = readings;
	let first = last;
	while (values[first - 1] === values[last]) first--;
	const lengthMs = times[last]! - times[first]!;
	// A longer standstill covers a neighbour of each of its slots.
	if (lengthMs <= maxGapMs || lengthMs > 2 * DAY_MS) return undefined;
	let missed: TimeRange | undefined;
	let from = times[first]!;
	for (let to = from + SLOT_MS; to <= times[last]!; to += SLOT_MS) {
		const changes = usualChanges(readings, to - SLOT_MS, to);
		if (changes.length < NEIGHBOURS.min || changes.includes(0)) from = to;
		else if (to - from >= MIN_USE_MS) missed = { from: missed?.from ?? from, to };
	}
	return missed;
}

/** Returns by how much the readings change between two times of day, on the neighbouring days that show it. */
export function usualChanges({ times, values }: Readings, from: number, to: number): number[] {
	const changes = NEIGHBOURS.days.flatMap((days) => {
		const before = countWhile(times, (time) => time <= from + days * DAY_MS) - 1;
		const after = countWhile(times, (time) => time < to + days * DAY_MS);
		return times[after]! - times[before]! <= MAX_DAY_MS ? values[after]! - values[before]! : [];
	});
	return changes.slice(0, NEIGHBOURS.max);
}
