import { type AttentionLevel, BACKPRESSURE, type SensorSummary, typeOfAttribute } from "@sensocto/protocol";

/**
 * Battery percentages at or below which attention is capped at `medium` and `low`. Battery readings of 1 or less are
 * ambiguous and impose no cap.
 */
const CAPS = [
	{ percent: 15, level: "low" },
	{ percent: 30, level: "medium" },
] as const;
const UNCLEAR_PERCENT = 1;

/** Returns the attention cap imposed by a device's battery level, or undefined if there is none. */
export function batteryCap({ attributes }: Pick<SensorSummary, "attributes">): "low" | "medium" | undefined {
	const battery = attributes.find((attribute) => typeOfAttribute(attribute).type === "battery");
	const { charging, level } = readBattery(battery?.last_value?.payload);
	if (charging || !(level > UNCLEAR_PERCENT)) return undefined;
	return CAPS.find(({ percent }) => level <= percent)?.level;
}

/** Whether a device sends less often than its attention level requires, to save battery. */
export function sparesBattery(sensor: Pick<SensorSummary, "attention_level" | "attributes">): boolean {
	const cap = batteryCap(sensor);
	return cap !== undefined && window(cap) > window(sensor.attention_level);
}

/**
 * Returns the batch window, in ms, that the device would have with a full battery, i.e. due to load and budget alone.
 */
export function windowByLoad(
	sensor: Pick<SensorSummary, "attention_level" | "attributes" | "formula_id" | "window_ms">,
): number {
	// A formula has no device, and its window does not depend on the load.
	if (sensor.formula_id !== undefined) return 0;
	const cap = batteryCap(sensor);
	if (cap === undefined || !sparesBattery(sensor)) return sensor.window_ms;
	return (sensor.window_ms * window(sensor.attention_level)) / window(cap);
}

const window = (level: AttentionLevel): number => BACKPRESSURE.levels[level].windowMs;

function readBattery(payload: unknown): { level: number; charging: boolean } {
	if (typeof payload === "number") return { level: payload, charging: false };
	if (payload === null || typeof payload !== "object") return { level: Number.NaN, charging: false };
	const { charging, level } = payload as { charging?: unknown; level?: unknown };
	return {
		level: typeof level === "number" ? level : Number.NaN,
		charging: charging === true || charging === "yes",
	};
}
