import {
	type AttentionLevel,
	BACKPRESSURE,
	type DeliveryLoad,
	type SensorSummary,
	type TimeCorrection,
	YEAR_MS,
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

/** Returns the corrections of a sensor's times. After a restart, the server knows only the amount for its clock. */
export function timeCorrectionsOf(
	sensor: Pick<SensorSummary, "clock_set_ms" | "time_corrections">,
): TimeCorrection[] {
	const { clock_set_ms: by_ms, time_corrections } = sensor;
	if (time_corrections !== undefined || !by_ms) return time_corrections ?? [];
	// A clock without a date is behind by decades.
	return by_ms > YEAR_MS ? [{ reason: "no_date", by_ms }] : [];
}

/** Describes the offset between device and server clocks. */
export function clockOffsetText(offsetMs: number | null): string {
	if (offsetMs === null) return "clock not compared yet";
	if (Math.abs(offsetMs) < CLOCK_TOLERANCE_MS) return "clock agrees with the server";
	const span = duration(Math.abs(offsetMs));
	return offsetMs > 0 ? `clock ${span} behind the server` : `clock ${span} ahead of the server`;
}
