import type { AttributeSummary, SensorSummary } from "@sensocto/protocol";
import { liveValueOf } from "../../stores/clock/sensor-clock.ts";
import { type FreshnessState, freshnessState } from "../../stores/streams/freshness.ts";

/** Minimum interval between directory updates, in ms. Ages in a list may be too high by this much. */
const DIRECTORY_STEP_MS = 1_000;

/** Returns the age of an attribute's latest value by the server's clock in ms, or `undefined` without a value. */
export function attributeAge(
	sensor: Pick<SensorSummary, "clock_offset_ms">,
	attribute: Pick<AttributeSummary, "last_value">,
	serverNowMs: number,
): number | undefined {
	const last = liveValueOf(sensor, attribute);
	return last && serverNowMs - last.atMs;
}

/**
 * Returns the freshness state of an attribute, based on the directory.
 *
 * Nothing is live while the client is disconnected from the server (`connected` is false).
 */
export function attributeState(
	sensor: SensorSummary,
	attribute: AttributeSummary,
	serverNowMs: number,
	connected: boolean,
): FreshnessState {
	return freshnessState({
		online: connected && sensor.status === "online",
		ageMs: attributeAge(sensor, attribute, serverNowMs),
		intervalMs: Math.max(attribute.interval_ms, DIRECTORY_STEP_MS),
		// A paused device buffers nothing, so its send window does not count.
		windowMs: sensor.paused === true ? 0 : sensor.window_ms,
		isControl: attribute.control !== undefined,
	});
}
