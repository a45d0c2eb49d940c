import { DAY_MS, HOUR_MS, MINUTE_MS, typeOfAttribute } from "@sensocto/protocol";
import type { HistoryQuery, HistoryResponse } from "../../storage/history/read/history-reader.ts";
import { MIN_ARRIVAL_GAP_MS } from "../samples/recent-arrivals.ts";
import type { Observation } from "./signal-watch.ts";
import { NO_INTERVALS, usualInterval, withInterval } from "./usual-interval.ts";

/** The lengths of the ranges that are read, in ms, until one has {@link ENOUGH_SAMPLES}. */
const RANGES_MS = [MINUTE_MS, HOUR_MS, 3 * DAY_MS];
const ENOUGH_SAMPLES = 17;
const MAX_POINTS = 2_000;

type StoredSamples = Pick<HistoryResponse, "attribute_id" | "attribute_type" | "dt" | "t0" | "v">;

/** Reads a signal's history. Returns undefined if none is stored. */
export type ReadHistory = (query: HistoryQuery) => Promise<StoredSamples | undefined>;

/**
 * Returns the usual interval between the timestamps of a signal's last stored samples, in ms, or null if they have none.
 * It only estimates that of the arrivals, because a logger uploads in batches.
 *
 * @param lastMs Device time of the newest sample.
 */
export async function storedInterval(
	read: ReadHistory,
	{ isSeen, threshold: { attributeId, sensorId } }: Observation,
	lastMs: number,
): Promise<number | null> {
	let stored: StoredSamples | undefined;
	for (const rangeMs of RANGES_MS) {
		const range = { fromMs: Math.max(0, lastMs - rangeMs), toMs: lastMs + 1 };
		stored = await read({ sensorId, attributeId, ...range, maxPoints: MAX_POINTS });
		if (stored === undefined || stored.dt.length >= ENOUGH_SAMPLES) break;
	}
	if (stored === undefined || typeOfAttribute(stored).delivery === "event") return null;

	const { dt, t0, v } = stored;
	const stride = v.length / dt.length;
	const samples = dt.map((offsetMs, k) => ({ time: t0 + offsetMs, value: v[k * stride] }));
	const visible = samples.filter(({ time }) => isSeen(time));
	let intervals = NO_INTERVALS;
	let previous = visible[0]!;
	for (const sample of visible) {
		const intervalMs = Math.round(sample.time - previous.time);
		if (intervalMs < MIN_ARRIVAL_GAP_MS) continue;
		const kind = sample.value === previous.value ? "repeat" : "other";
		intervals = withInterval(intervals, intervalMs, kind, sample.value === 0);
		previous = sample;
	}
	return usualInterval(intervals);
}
