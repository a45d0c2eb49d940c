import { HOUR_MS } from "@sensocto/protocol";
import type { SensorRecord } from "../../sensor-index/sensor-record.ts";

/** Length of the range if a request has no start, in ms. */
const DEFAULT_SPAN_MS = HOUR_MS;

/** Clock offsets below this are treated as zero, in ms. */
const TOLERANCE_MS = 2_000;

/** A range of sample times in ms. */
interface Range {
	readonly from: number;
	readonly to: number;
}

/**
 * Fills in the missing ends of a history request, so that it covers the samples received in the last hour regardless of
 * the device's clock.
 *
 * @param offsets Offsets between sample time and server time during that hour, in ms. Empty if the clock is unknown.
 */
export function defaultRange(requested: Partial<Range>, now: number, offsets: readonly number[]): Range {
	const wrong = offsets.map((offset) => (Math.abs(offset) < TOLERANCE_MS ? 0 : offset));
	const to = requested.to ?? now - (wrong.length === 0 ? 0 : Math.min(...wrong));
	const end = requested.to ?? now - (wrong.length === 0 ? 0 : Math.max(...wrong));
	return { from: requested.from ?? end - DEFAULT_SPAN_MS, to };
}

/** Returns the offsets between a sensor's sample times and server time during the last hour, in ms. */
export function clockOffsets(record: SensorRecord | undefined, now: number): readonly number[] {
	const known = record?.clock?.offsetsSince(now - DEFAULT_SPAN_MS) ?? [];
	return known.length > 0 ? known : [record?.clockOffsetMs ?? 0];
}
