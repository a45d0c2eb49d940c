import type { AttributeSummary, AttributeType, SensorSummary } from "@sensocto/protocol";
import { type LiveValue, liveValueOf } from "../../stores/clock/sensor-clock.ts";
import {
	expectedMs,
	type Freshness,
	type FreshnessState,
	freshnessState,
} from "../../stores/streams/freshness.ts";
import type { StreamBuffer } from "../../stores/streams/stream-buffer.ts";
import { duration } from "../../text/duration.ts";
import { numberText } from "../../text/number-text.ts";
import { toShown } from "../../text/shown-unit.ts";
import { word } from "../../text/word.ts";
import { fieldUnit } from "./field-unit.ts";
import { isReduced, rateText } from "./rate-text.ts";
import { unknownReason } from "./unknown-reason.ts";
import { sampleText, shownFields, structuredText, type ValueText } from "./value-text.ts";

/** A tile's sensor, attribute and sample buffer. */
export interface TileSubject {
	sensor: SensorSummary;
	attribute: AttributeSummary;
	type: AttributeType;
	/** Undefined while the tile is not visible. */
	buffer: StreamBuffer | undefined;
	/** Whether the browser client is connected to the server. Defaults to true. */
	connected?: boolean;
	/** Minimum interval between the frames that the server sends to this client. */
	deliveryMs?: number;
	/** Longest batching window that may apply to the newest samples. Defaults to the sensor's current window. */
	gatheredMs?: number;
	/** Whether to show the last value with its age, however old it is. */
	isSlow?: boolean;
}

/** The state, value and status text that a tile shows at one point in time. */
export interface TileFacts {
	state: FreshnessState;
	value: ValueText;
	/** Text at the end of the tile's footer: the rate and age, or the age of the last value. */
	note: string;
	/** Whether significantly fewer samples arrive than the device declares. */
	reduced: boolean;
	ageMs: number | undefined;
}

/** Returns the expected sample interval, from which plots determine where a line breaks. */
export function lineIntervalMs(subject: Pick<TileSubject, "sensor" | "attribute" | "type">): number {
	const interval =
		subject.attribute.interval_ms > 0 ? subject.attribute.interval_ms : subject.type.intervalMs;
	// If a type delivers only the newest value of each batching window, its interval is at least that window.
	return subject.type.delivery === "every" ? interval : Math.max(interval, subject.sensor.window_ms);
}

/** Returns a tile's state, value and status text at a server time. */
export function tileFacts(subject: TileSubject, at: number, live: boolean): TileFacts {
	const { sensor, attribute, type, buffer } = subject;
	// A frozen view shows the value at that time. A live view shows the newest value, even if the device clock is ahead.
	const until = live ? Number.POSITIVE_INFINITY : at;
	const time = sampleTime(subject, until);
	const ageMs = time === undefined ? undefined : Math.max(0, at - time);
	const freshness = {
		online: subject.connected !== false && sensor.status === "online",
		ageMs,
		intervalMs: Math.max(
			attribute.interval_ms > 0 ? attribute.interval_ms : type.intervalMs,
			buffer?.columnMs ?? 0,
		),
		windowMs: Math.max(subject.gatheredMs ?? sensor.window_ms, subject.deliveryMs ?? 0),
		isControl: attribute.control !== undefined,
	};
	const present = valueText(subject, until);
	const age = freshnessState(freshness);
	// A sample can be on time but have no value: a heart rate without skin contact, or one derived from a poor signal.
	const lacking =
		present.text === "—" && (age === "live" || age === "late")
			? (unknownReason(attribute) ?? (type.shape === "scalar" ? "the device reports no value" : undefined))
			: undefined;
	const state = lacking === undefined ? age : "unknown";
	const current = subject.isSlow || !live || state === "live" || state === "late";
	// A buffer of downsampled columns has no sample rate, so fall back to the rate in the directory.
	const rateHz = buffer?.rateHz || attribute.rate_hz;
	const slowNote = subject.isSlow && ageMs !== undefined ? `${duration(ageMs)} old` : undefined;
	return {
		state,
		value: current ? present : { text: "—", unit: present.unit },
		note:
			lacking ??
			slowNote ??
			note(state, freshness, present, type.delivery === "event" ? 0 : rateHz, attribute),
		reduced: type.delivery !== "event" && isReduced(rateHz, attribute.sampling_rate),
		ageMs,
	};
}

/** Returns a description of a plot for screen readers. `at` is the plot's right edge in server time. */
export function plotSummary(
	subject: TileSubject,
	facts: TileFacts,
	label: string,
	windowMs: number,
	at = Number.POSITIVE_INFINITY,
): string {
	const { buffer, type } = subject;
	const start = `${label} of ${subject.sensor.sensor_name}, last ${duration(windowMs)}`;
	const field = shownFields(type)[0];
	if (buffer === undefined || field === undefined || buffer.length === 0) return `${start}: no values yet.`;
	let low = Number.POSITIVE_INFINITY;
	let high = Number.NEGATIVE_INFINITY;
	const shown = fieldUnit(type, field, subject.attribute.unit);
	const until = Math.min(buffer.lastTime, at);
	const end = buffer.ring.indexAfter(until);
	for (let i = buffer.ring.indexAfter(until - windowMs); i < end; i++) {
		const value = toShown(shown, buffer.ring.value(i, field));
		if (value < low) low = value;
		if (value > high) high = value;
	}
	const { text, unit } = facts.value;
	const now = `${start}: ${text} ${unit}, ${word(facts.state)}.`;
	return low <= high
		? `${now} Between ${numberText(low, type.digits)} and ${numberText(high, type.digits)}.`
		: now;
}

/** Returns the directory's last value, unless it is newer than `timeMs`. */
function lastValue({ attribute, sensor }: TileSubject, timeMs: number): LiveValue | undefined {
	const last = liveValueOf(sensor, attribute);
	return last && last.atMs <= timeMs ? last : undefined;
}

function sampleTime(subject: TileSubject, timeMs: number): number | undefined {
	const time = subject.buffer?.timeAt(timeMs) ?? Number.NaN;
	return Number.isNaN(time) ? lastValue(subject, timeMs)?.atMs : time;
}

function valueText(subject: TileSubject, timeMs: number): ValueText {
	const { buffer, attribute, type } = subject;
	if (type.shape === "structured") {
		const entry = buffer?.structured.findLast((candidate) => candidate.t <= timeMs);
		return { text: structuredText(entry?.value ?? lastValue(subject, timeMs)?.payload), unit: "" };
	}
	if (buffer !== undefined && buffer.length > 0) {
		return sampleText(type, (index) => buffer.valueAt(timeMs, index), attribute.unit);
	}
	const payload = lastValue(subject, timeMs)?.payload;
	return sampleText(type, (index) => payloadNumber(type, payload, index), attribute.unit);
}

/** Returns a field of a value in the directory, or NaN if it is no number. */
export function payloadNumber(type: AttributeType, payload: unknown, index: number): number {
	if (typeof payload === "number") return index === 0 ? payload : Number.NaN;
	if (payload === null || typeof payload !== "object") return Number.NaN;
	let value: unknown = payload;
	for (const part of type.fields[index]?.name.split(".") ?? []) {
		value =
			value === null || typeof value !== "object" ? undefined : (value as Record<string, unknown>)[part];
	}
	return typeof value === "number" ? value : Number.NaN;
}

function note(
	state: FreshnessState,
	{ ageMs, intervalMs, windowMs }: Freshness,
	value: ValueText,
	rateHz: number,
	attribute: AttributeSummary,
): string {
	if (ageMs === undefined) return state === "unavailable" ? "not connected" : "no value yet";
	// Omit values that are only available as JSON, such as a pose. They do not fit on one line. A single ECG sample
	// has no meaning.
	const was =
		attribute.attribute_type === "ecg" || value.text === "—" || /^[{[]/.test(value.text)
			? ""
			: `, was ${value.text}`;
	if (state === "stale" || state === "unavailable") return `${duration(ageMs)} old${was}`;
	if (state === "late")
		return `${duration(ageMs)} old, expected every ${duration(expectedMs({ intervalMs, windowMs }))}`;
	const rate = isReduced(rateHz, attribute.sampling_rate)
		? `${rateText(rateHz)} of ${rateText(attribute.sampling_rate)}`
		: rateText(rateHz);
	return rate === "" ? duration(ageMs) : `${rate} · ${duration(ageMs)}`;
}
