/**
 * The clocks on which the web UI shows a sensor.
 *
 * 1. The history is on the server's clock, where an inferred offset counts as 0 until the owner confirms it. The viewer,
 *    notes, edits and exports use these *stored* times.
 * 2. Tiles, calls and sessions show the present. Their *live* times include the server's current estimate of the offset.
 */
import {
	type AttributeSummary,
	ClockMap,
	type ClockPeriod,
	type JsonValue,
	type SensorSummary,
} from "@sensocto/protocol";

/** A smaller step of a clock leaves the samples in memory as they are, in ms. */
const SET_BACK_MS = 1_000;

/** The fields of a sensor that describe its device's clock. */
export type SensorClock = Pick<SensorSummary, "clock_offset_ms" | "clock_periods" | "formula_id">;

/** A signal's last value, at its live time. */
export interface LiveValue {
	readonly atMs: number;
	readonly payload: JsonValue;
}

/** Returns live time minus device time. It is an integer, so that adding it rounds no sample's time. */
export function liveOffsetMs({ clock_offset_ms }: SensorClock): number {
	return Math.round(clock_offset_ms ?? 0);
}

/** Returns the last value that the directory reports. */
export function liveValueOf(
	sensor: SensorClock,
	{ last_value }: Pick<AttributeSummary, "last_value">,
): LiveValue | undefined {
	return last_value
		? { atMs: last_value.timestamp + liveOffsetMs(sensor), payload: last_value.payload }
		: undefined;
}

/** Returns the period in which the device's clock is now. */
export function currentPeriod({ clock_periods }: SensorClock): ClockPeriod | undefined {
	return clock_periods?.at(-1);
}

/** Returns the offset that is inferred and not confirmed, or else 0. The stored times lag the present by this much. */
export function unconfirmedMs(sensor: SensorClock): number {
	// A formula's results are in stored time, so its only offset is the inferred one of its input.
	if (sensor.formula_id !== undefined) return liveOffsetMs(sensor);
	const period = currentPeriod(sensor);
	return period?.source === "inferred" ? period.offset_ms : 0;
}

/** Returns the stored time of a sample that is measured at a server time. The viewer's live edge is there. */
export function storedPresent(sensor: SensorClock, nowMs: number): number {
	return nowMs - unconfirmedMs(sensor);
}

/** Returns the stored time of the newest samples minus their device time. */
function appliedMs(sensor: SensorClock): number {
	const period = currentPeriod(sensor);
	return period === undefined || period.source === "inferred" ? 0 : period.offset_ms;
}

/** Whether the clock was set back. The server has then shifted the earlier samples in its memory, but not in the history. */
export function wasSetBack({ clock_periods: periods = [] }: SensorClock): boolean {
	return periods.some(
		({ offset_ms }, index) => index > 0 && offset_ms - periods[index - 1]!.offset_ms >= SET_BACK_MS,
	);
}

/** Returns the live time of the newest samples minus their stored time. */
export function liveMinusStoredMs(sensor: SensorClock): number {
	return liveOffsetMs(sensor) - appliedMs(sensor);
}

/** Returns the lag with which one time axis follows several sensors: that of the sensor which is nearest to the present. */
export function commonLagMs(sensors: readonly SensorClock[]): number {
	return sensors.map(unconfirmedMs).toSorted((a, b) => Math.abs(a) - Math.abs(b))[0] ?? 0;
}

/**
 * Returns the function that converts a sensor's recent times to stored ones.
 *
 * @param offsetMs the amount by which these times already differ from the device's
 */
export function storedTimes(sensor: SensorClock, nowMs: number, offsetMs = 0): (timeMs: number) => number {
	const map = new ClockMap(sensor.clock_periods ?? [], nowMs);
	return map.isIdentity ? (timeMs) => timeMs - offsetMs : (timeMs) => map.toServer(timeMs - offsetMs);
}

/** Returns a text that changes when the clock is set or confirmed, so that loaded samples may have moved. Drift hardly changes it. */
export function clockRevision(sensor: SensorClock): string {
	return [Math.round(appliedMs(sensor) / 100), Math.round(unconfirmedMs(sensor) / 1_000)].join();
}
