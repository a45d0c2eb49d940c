import { MESSAGE_CONNECTORS, type SensorSummary } from "@sensocto/protocol";
import type { HistoryResponse } from "../../../api/history-api.ts";
import { unconfirmedMs } from "../../../stores/clock/sensor-clock.ts";
import { isRecording } from "./is-recording.ts";
import { firstAtOrAfter, type TrendGap } from "./trend-segment.ts";

/** A shorter outage, such as a reconnection, does not interrupt a value. In ms. */
const MIN_OUTAGE_MS = 5_000;

/** Whether it is normal for a sensor to be offline between its samples. */
function sleeps(sensor: SensorSummary): boolean {
	return MESSAGE_CONNECTORS.includes(sensor.connector_name);
}

/** Returns the server time until which a sensor's last values hold. It is Infinity while a change would be reported. */
export function heldUntil(sensor: SensorSummary): number {
	if (isRecording(sensor))
		return Math.max(
			...sensor.attributes.flatMap(({ last_value }) => (last_value ? last_value.timestamp + 1 : [])),
		);
	if (sensor.status === "online" || sleeps(sensor)) return Number.POSITIVE_INFINITY;
	return (sensor.last_seen_at ?? Number.NEGATIVE_INFINITY) - unconfirmedMs(sensor);
}

/** Returns the times in which the value of a signal that reports only changes is unknown. */
export function outagesOf(
	{ dt, outages = [], t0, to: endMs }: HistoryResponse,
	sensor: SensorSummary,
): TrendGap[] {
	const samples = { length: dt.length, time: (index: number): number => t0 + dt[index]! };
	return outages.flatMap(({ from, to, reason }): TrendGap | [] => {
		const next = firstAtOrAfter(samples, to);
		if (next === 0) return [];
		if (reason === "not shared") return { from, to: next < dt.length ? samples.time(next) : endMs, reason };
		if (isRecording(sensor) || (reason === "sensor offline" && sleeps(sensor))) return [];
		// A device may have delivered the samples of that time later.
		const silentFrom = Math.max(from, samples.time(next - 1));
		return to - silentFrom < MIN_OUTAGE_MS ? [] : { from: silentFrom, to, reason };
	});
}
