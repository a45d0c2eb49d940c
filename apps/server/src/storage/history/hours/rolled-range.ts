import { HOUR_MS } from "@sensocto/protocol";
import type pg from "pg";
import type { StoredHour, StoredHours, TimeRange } from "../read/stored-hours.ts";
import { eachRollup, type StoredRollup } from "./rollup-store.ts";
import { LEVELS } from "./summarise-hour.ts";

/** A part of a range: either complete windows of one hour's rollup, or an interval read from raw samples. */
export type RangePart = TimeRange & { rollup?: StoredRollup };

/** Ranges shorter than this are read from raw samples, because querying rollups would cost as much. */
const MIN_RANGE_MS = HOUR_MS;

/** The requested range, in ms. */
interface SlicedRange extends TimeRange {
	/** Duration of the buckets that the response is divided into. */
	bucketMs: number;
}

/**
 * Divides a range into parts to read from rollups and parts to read from raw samples, in time order.
 *
 * 1. An hour is read from a rollup if it is not dirty and the windows are no longer than `bucketMs`, so that each
 *    bucket contains a window. If its samples have expired, longer windows are used too.
 * 2. Where the range starts or ends inside a window, the raw samples of that window are read.
 * 3. Periods without samples produce no part.
 */
export async function divideRange(
	client: pg.ClientBase,
	seriesId: number,
	hours: StoredHours,
	range: SlicedRange,
): Promise<RangePart[]> {
	const chosen = new Map<number, { hour: StoredHour; level: number }>();
	for (const hour of hours.all) {
		const level = chooseLevel(hour, range);
		if (level !== undefined) chosen.set(hour.hour, { hour, level });
	}
	const rollups: StoredRollup[] = [];
	for (const level of LEVELS) {
		const times = Array.from(chosen.values()).filter((each) => each.level === level);
		if (times.length === 0) continue;
		await eachRollup(client, seriesId, level, times[0]!.hour.hour, times.at(-1)!.hour.hour, (rollup) => {
			const wanted = chosen.get(rollup.t0);
			if (wanted?.level === level) rollups.push({ ...rollup, isExpired: wanted.hour.isExpired });
		});
	}
	rollups.sort((a, b) => a.t0 - b.t0);
	return toParts(range, hours, rollups);
}

function chooseLevel(
	{ hour, isDirty, isExpired, levels }: StoredHour,
	{ from, to, bucketMs }: SlicedRange,
): number | undefined {
	const isLong = to - from >= MIN_RANGE_MS && bucketMs >= LEVELS[0] * 1_000;
	if (levels.length === 0 || hour + HOUR_MS <= from || !(isExpired || (isLong && !isDirty))) return undefined;
	const isFullHour = hour >= from && hour + HOUR_MS - 1 <= to;
	const maxWindowMs = Math.min(bucketMs, isFullHour ? HOUR_MS : HOUR_MS - 1);
	const fitting = levels.filter((level) => level * 1_000 <= maxWindowMs);
	if (fitting.length > 0) return Math.max(...fitting);
	return isExpired ? Math.min(...levels) : undefined;
}

function toParts({ from, to }: TimeRange, hours: StoredHours, rollups: readonly StoredRollup[]): RangePart[] {
	const parts: RangePart[] = [];
	let at = from;
	for (const rollup of rollups) {
		const windowMs = rollup.level * 1_000;
		const begin = rollup.t0 + Math.max(0, Math.ceil((from - rollup.t0) / windowMs) * windowMs);
		const end = rollup.t0 + Math.min(HOUR_MS, Math.floor((to + 1 - rollup.t0) / windowMs) * windowMs) - 1;
		if (end <= begin) continue;
		if (at < begin) parts.push(...hours.ranges(at, begin - 1));
		parts.push({ from: begin, to: end, rollup });
		at = end + 1;
	}
	if (at <= to) parts.push(...hours.ranges(at, to));
	return parts;
}
