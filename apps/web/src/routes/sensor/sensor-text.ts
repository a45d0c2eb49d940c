import {
	type AttentionLevel,
	BACKPRESSURE,
	DAY_MS,
	type DeliveryLoad,
	type SensorSummary,
} from "@sensocto/protocol";
import { sparesBattery } from "../../stores/device-battery.ts";
import { busyText } from "../../stores/streams/delivery-text.ts";
import { duration } from "../../text/duration.ts";
import { word } from "../../text/word.ts";

const ATTENTION: Record<AttentionLevel, string> = {
	high: "being viewed in detail",
	medium: "being viewed",
	low: "viewed in the background",
	none: "not being viewed",
};

/** Describes how often the device sends, and why. `load` is the server's load if it is not normal. */
export function sendRateText(
	sensor: Pick<SensorSummary, "attention_level" | "attributes" | "paused" | "window_ms">,
	load?: DeliveryLoad,
): string {
	const { attention_level, window_ms } = sensor;
	if (sensor.paused === true) return `paused: ${word(ATTENTION[attention_level])} · ${busyText(load)}`;
	const words = `may send every ${duration(window_ms)}: ${word(ATTENTION[attention_level])}`;
	const isThrottled = window_ms > BACKPRESSURE.levels[attention_level].windowMs;
	if (!isThrottled) return words;
	if (!sparesBattery(sensor)) return `${words} · ${busyText(load)}`;
	return `${words} · battery low${load === undefined ? "" : ` · ${busyText(load)}`}`;
}

/** Clock offsets below this are measurement noise, in ms. */
const CLOCK_TOLERANCE_MS = 50;

const YEAR_MS = 365 * DAY_MS;

/** Describes the offset between device and server clocks. `setMs` is the correction added to the device's times. */
export function clockOffsetText(offsetMs: number | null, setMs: number | null = null): string {
	// A clock based on uptime or a custom epoch is off by decades, so the amount is meaningless.
	if (setMs !== null && Math.abs(setMs) > YEAR_MS)
		return "clock corrected by the server: the device sends no date";
	if (setMs !== null) {
		const span = duration(Math.abs(setMs));
		return setMs > 0
			? `clock corrected by the server: the device is ${span} behind`
			: `clock corrected by the server: the device is ${span} ahead`;
	}
	if (offsetMs === null) return "clock not compared yet";
	if (Math.abs(offsetMs) < CLOCK_TOLERANCE_MS) return "clock agrees with the server";
	const span = duration(Math.abs(offsetMs));
	return offsetMs > 0 ? `clock ${span} behind the server` : `clock ${span} ahead of the server`;
}
