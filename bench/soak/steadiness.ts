import { readFileSync } from "node:fs";
import { median } from "../statistics.ts";

/** One measurement of the server process. Memory values are in bytes. */
export interface Reading {
	/** Time in ms since 1970. */
	at: number;
	rss: number;
	heapUsed: number;
	external: number;
	arrayBuffers: number;
	/** Longest event loop stall since the previous reading, in ms. */
	stallMs: number;
	/** Longest garbage collection since the previous reading, in ms. */
	collectionMs: number;
	/** Time spent waiting for a core since the previous reading, in ms. It indicates contention from other processes. */
	waitedMs: number;
}

/** Summary of the readings taken under constant load. */
export interface Steadiness {
	/** Growth of resident memory after the settling time, in MiB per hour, or NaN if the run was too short. */
	growth: number;
	/** Resident memory and heap at the end (median of the last readings), in MiB. */
	rss: number;
	heap: number;
	longestStallMs: number;
	/** The reading with the longest stall, which helps to identify its cause. */
	worst: Reading | undefined;
}

/** Time between two readings, in ms. */
export const INTERVAL_MS = 10_000;
/** Time for ring buffers and caches to fill, in ms. */
export const SETTLING_MS = 5 * 60_000;
/** Minimum time in ms that readings must span after settling, to distinguish growth from the garbage collection sawtooth. */
const MIN_SPAN_MS = 59 * INTERVAL_MS;

export const MIB = 2 ** 20;
const HOUR_MS = 3_600_000;
const LAST = 6;

/** Evaluates chronologically ordered readings that start once the full load is applied. */
export function steadiness(readings: readonly Reading[]): Steadiness {
	const growth = growthOf(readings, ({ rss }) => rss);
	const worst = readings.reduce<Reading | undefined>(
		(max, reading) => (max === undefined || reading.stallMs > max.stallMs ? reading : max),
		undefined,
	);
	const longestStallMs = worst?.stallMs ?? 0;
	const last = readings.slice(-LAST);
	return {
		growth,
		rss: median(last.map(({ rss }) => rss)) / MIB,
		heap: median(last.map(({ heapUsed }) => heapUsed)) / MIB,
		longestStallMs,
		worst,
	};
}

/**
 * Returns the growth after the settling time in MiB per hour, as the median of all pairwise slopes (Theil 1950,
 * Sen 1968). Returns NaN if the run was too short.
 */
export function growthOf<T extends { at: number }>(
	readings: readonly T[],
	bytes: (reading: T) => number,
): number {
	const settled = readings.filter(({ at }) => at - readings[0]!.at >= SETTLING_MS);
	if (settled.length === 0 || settled.at(-1)!.at - settled[0]!.at < MIN_SPAN_MS) return Number.NaN;
	const slopes = settled.flatMap((a, k) =>
		settled.slice(k + 1).map((b) => (bytes(b) - bytes(a)) / (b.at - a.at)),
	);
	return (median(slopes) * HOUR_MS) / MIB;
}

/** Reads a file with one JSON value per line. A line that is still being written is left out. */
export function readLines<T>(file: string): T[] {
	return readFileSync(file, "utf8")
		.split("\n")
		.slice(0, -1)
		.map((line) => JSON.parse(line) as T);
}
