import { isSameControl } from "./control.ts";
import type { AttributeSummary, SensorSummary } from "./sensor-summary.ts";

/** How a viewer receives changes to the sensor list: not at all, as full summaries, or as diffs. */
export type DirectoryMode = false | "whole" | "changes";

/** Properties of an attribute that change while it sends data. */
export type AttributeChange = Partial<Pick<AttributeSummary, "last_value" | "rate_hz" | "interval_ms">>;

/** Changes to one sensor since its last update. */
export type SensorChange = Pick<SensorSummary, "sensor_id"> &
	Partial<Omit<SensorSummary, "sensor_id">> & {
		/**
		 * Changes to individual attributes. If a property outside {@link AttributeChange} changed, the full list is sent in
		 * `attributes` instead.
		 */
		values?: Record<string, AttributeChange>;
	};

/** Payload of `directory`: all sensors on join, then only changes. */
export interface DirectoryUpdate {
	full?: true;
	sensors: SensorSummary[];
	removed: string[];
	/** Diffs for previously sent sensors. Only for viewers that requested diffs. */
	changes?: SensorChange[];
}

/** Batch size and interval for refreshing the list entries of sensors whose only change is new data. */
export const LIST_REFRESH = { sensors: 100, everyMs: 2_000 } as const;

/** Returns the maximum staleness, in ms, of the latest values in a list with this many sensors. */
export function listDelayMs(sensors: number): number {
	return Math.max(1, Math.ceil(sensors / LIST_REFRESH.sensors)) * LIST_REFRESH.everyMs;
}

/** Relative change above which a rate or interval is sent again. */
const MIN_RELATIVE_CHANGE = 0.1;

/** Change in milliseconds at which a clock offset is sent again. */
const MIN_CLOCK_CHANGE_MS = 5;

const FIXED = [
	"attribute_type",
	"display_name",
	"unit",
	"min",
	"max",
	"color",
	"sampling_rate",
	"provenance",
	"derived_from",
] as const;

/** Returns the changes in a sensor's attention level, batch window and pause state, or undefined if there are none. */
export function paceChange(before: SensorSummary, now: SensorSummary): SensorChange | undefined {
	const { attention_level, paused, sensor_id, window_ms } = now;
	const change: SensorChange = { sensor_id };
	if (before.attention_level !== attention_level) change.attention_level = attention_level;
	if (before.window_ms !== window_ms) change.window_ms = window_ms;
	if (before.paused !== paused) change.paused = paused === true;
	return Object.keys(change).length > 1 ? change : undefined;
}

/** Returns the diff between two summaries of a sensor, or undefined if there is no significant change. */
export function sensorChange(before: SensorSummary, now: SensorSummary): SensorChange | undefined {
	const change: Record<string, unknown> = { sensor_id: now.sensor_id };
	let differs = false;
	for (const key of Object.keys(now) as (keyof SensorSummary)[]) {
		if (key === "attributes" || before[key] === now[key]) continue;
		if (key === "clock_offset_ms" && isSameClock(before[key], now[key])) continue;
		change[key] = now[key];
		differs = true;
	}
	if (!sameAttributes(before.attributes, now.attributes)) {
		return { ...change, attributes: now.attributes } as SensorChange;
	}
	const values: Record<string, AttributeChange> = {};
	now.attributes.forEach((attribute, i) => {
		const own = attributeChange(before.attributes[i]!, attribute);
		if (own === undefined) return;
		values[attribute.attribute_id] = own;
		differs = true;
	});
	if (!differs) return undefined;
	return (Object.keys(values).length > 0 ? { ...change, values } : change) as SensorChange;
}

/** Returns the summary with a change applied. */
export function applySensorChange(before: SensorSummary, change: SensorChange): SensorSummary {
	const { values, ...fields } = change;
	const after = { ...before, ...fields };
	if (values === undefined) return after;
	const attributes = after.attributes.map((attribute) => {
		const own = Object.hasOwn(values, attribute.attribute_id) ? values[attribute.attribute_id] : undefined;
		return own === undefined ? attribute : { ...attribute, ...own };
	});
	return { ...after, attributes };
}

function attributeChange(before: AttributeSummary, now: AttributeSummary): AttributeChange | undefined {
	const change: AttributeChange = {};
	if (before.last_value?.timestamp !== now.last_value?.timestamp) change.last_value = now.last_value;
	if (isSignificantChange(before.rate_hz, now.rate_hz)) change.rate_hz = now.rate_hz;
	if (isSignificantChange(before.interval_ms, now.interval_ms)) change.interval_ms = now.interval_ms;
	return Object.keys(change).length > 0 ? change : undefined;
}

/** Ignores small differences, because each delayed packet shifts the clock estimate by a few milliseconds. */
function isSameClock(before: number | null, now: number | null): boolean {
	return before !== null && now !== null && Math.abs(now - before) < MIN_CLOCK_CHANGE_MS;
}

function isSignificantChange(before: number, now: number): boolean {
	return Math.abs(now - before) > MIN_RELATIVE_CHANGE * Math.max(Math.abs(before), Math.abs(now));
}

/** Returns whether both lists have the same attributes with the same static properties, in the same order. */
function sameAttributes(before: readonly AttributeSummary[], now: readonly AttributeSummary[]): boolean {
	return (
		before.length === now.length &&
		now.every((attribute, i) => {
			const other = before[i]!;
			return (
				attribute.attribute_id === other.attribute_id &&
				FIXED.every((key) => attribute[key] === other[key]) &&
				isSameControl(attribute.control, other.control)
			);
		})
	);
}
