import { DAY_MS, HOUR_MS, MINUTE_MS, typeOfAttribute } from "@sensocto/protocol";
import { type Overview, type OverviewOptions, type TimeRange, unlessAbsent } from "../reading/signal.ts";
import { MIN_ARRIVAL_GAP_MS } from "../samples/recent-arrivals.ts";
import { NO_INTERVALS, usualInterval, withInterval } from "./usual-interval.ts";

/** The lengths of the ranges that are read, in ms, until one has {@link ENOUGH_SAMPLES}. */
const RANGES_MS = [MINUTE_MS, HOUR_MS, 3 * DAY_MS];
const ENOUGH_SAMPLES = 17;
const MAX_POINTS = 2_000;

type StoredSamples = Pick<Overview, "attribute_id" | "attribute_type" | "dt" | "t0" | "v">;

/** The part of a signal that the estimate reads. */
export interface LastSamples {
	overview(range: TimeRange, options: OverviewOptions): Promise<StoredSamples>;
}

/**
 * Returns the usual interval between the timestamps of a signal's last stored samples, in ms, or null if they have none.
 * It only estimates that of the arrivals, because a logger uploads in batches.
 *
 * @param lastMs Device time of the newest sample.
 */
export async function storedInterval(signal: LastSamples, lastMs: number): Promise<number | null> {
	let stored: StoredSamples | undefined;
	for (const rangeMs of RANGES_MS) {
		const range = { from: Math.max(0, lastMs - rangeMs), to: lastMs + 1 };
		stored = await signal.overview(range, { maxPoints: MAX_POINTS }).catch(unlessAbsent);
		if (stored === undefined || stored.dt.length >= ENOUGH_SAMPLES) break;
	}
	if (stored === undefined || typeOfAttribute(stored).delivery === "event") return null;

	const { dt, t0, v } = stored;
	const stride = v.length / dt.length;
	const samples = dt.map((offsetMs, k) => ({ time: t0 + offsetMs, value: v[k * stride] }));
	let intervals = NO_INTERVALS;
	let previous = samples[0]!;
	for (const sample of samples) {
		const intervalMs = Math.round(sample.time - previous.time);
		if (intervalMs < MIN_ARRIVAL_GAP_MS) continue;
		const kind = sample.value === previous.value ? "repeat" : "other";
		intervals = withInterval(intervals, intervalMs, kind, sample.value === 0);
		previous = sample;
	}
	return usualInterval(intervals);
}
