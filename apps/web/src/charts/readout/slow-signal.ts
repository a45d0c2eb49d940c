import {
	type AttributeSummary,
	MESSAGE_CONNECTORS,
	readSwitch,
	type SensorSummary,
} from "@sensocto/protocol";
import { catalogued } from "./primary-attribute.ts";

/** From this interval on, a live window has too few samples for a line. Slightly below 10 s, to allow for jitter. */
const SLOW_MS = 8_000;

/** The same for types that are normally fast. A heart rate that is throttled for a while is not a slow signal. */
const VERY_SLOW_MS = 50_000;

/** Whether a signal's values are the states of a switch or a door, such as `true`, `"ON"` or `"closed"`. */
export function isSwitch(attribute: AttributeSummary): boolean {
	return catalogued(attribute).shape === "structured" && !!readSwitch(attribute.last_value?.payload);
}

/**
 * Whether a signal reports so rarely that its last value is shown with its age, and its course over hours. This
 * includes switches, which report only when they change.
 */
export function isSlow(sensor: SensorSummary, attribute: AttributeSummary): boolean {
	const { delivery, intervalMs, shape, waveform } = catalogued(attribute);
	if (shape === "structured") return isSwitch(attribute);
	if (delivery === "event") return false;
	// The interval is unknown or misleading after a first message, or if the device disconnects between messages.
	const isIdle = sensor.status !== "online" || attribute.rate_hz === 0;
	if (isIdle && !waveform && MESSAGE_CONNECTORS.includes(sensor.connector_name)) return true;
	return attribute.interval_ms >= (intervalMs >= SLOW_MS ? SLOW_MS : VERY_SLOW_MS);
}
