import { isAttributeId } from "./ids.ts";
import { LIMITS } from "./limits.ts";
import { type PayloadProblem, payloadProblem } from "./payload-size.ts";
import { readTimestamp } from "./timestamp.ts";

export {
	isFractionalSeconds,
	isTimestamp,
	readExactTimestamp,
	readTimestamp,
	roundedTimestamp,
	toMicroseconds,
} from "./timestamp.ts";

/** One value of one attribute at one instant of the device's clock. */
export interface Measurement {
	attribute_id: string;
	/** Any JSON value. */
	payload: unknown;
	/**
	 * Device time in integer milliseconds since 1970, or a substitute such as the uptime if the device has no real-time
	 * clock.
	 */
	timestamp: number;
	/** Event name, for event attributes such as buttons: `press`, `release`. */
	event?: string;
	/** The device's name for the attribute, if that is not a valid id. */
	display_name?: string;
}

/** Why a value is not a valid measurement: an error code. */
export type MeasurementProblem =
	"missing_fields" | "invalid_attribute_id" | "invalid_timestamp" | PayloadProblem;

/** Result of parsing a batch. A batch is accepted or rejected as a whole. */
export type BatchResult = { ok: Measurement[] } | { failedCount: number; reason: BatchProblem };

/** Why a batch is rejected: an error code. */
export type BatchProblem = "invalid_batch" | "batch_too_large";

/**
 * Parses a measurement. A string result is an error code.
 *
 * Does not allocate in the common case: it returns the argument itself, including any extra keys.
 */
export function readMeasurement(value: unknown): Measurement | MeasurementProblem {
	if (typeof value !== "object" || value === null) return "missing_fields";
	const { attribute_id, payload, timestamp, event, display_name } = value as Record<string, unknown>;
	if (attribute_id === undefined || payload === undefined || timestamp === undefined) return "missing_fields";
	if (!isAttributeId(attribute_id)) return "invalid_attribute_id";
	const time = readTimestamp(timestamp);
	if (time === undefined) return "invalid_timestamp";
	if (typeof payload !== "number") {
		const problem = payloadProblem(payload);
		if (problem !== undefined) return problem;
	}
	if (time === timestamp && (event === undefined || typeof event === "string")) return value as Measurement;
	const measurement: Measurement = { attribute_id, payload, timestamp: time };
	if (typeof event === "string") measurement.event = event;
	if (typeof display_name === "string") measurement.display_name = display_name;
	return measurement;
}

/** Returns whether {@link readMeasurement} found a problem. */
export function isProblem(result: Measurement | MeasurementProblem): result is MeasurementProblem {
	return typeof result === "string";
}

/**
 * Reads a `measurements_batch`: an array of at most 10 000 measurements, all of them valid.
 *
 * The argument itself is returned when nothing in it had to be converted.
 */
export function readBatch(value: unknown): BatchResult {
	if (!Array.isArray(value)) return { failedCount: 0, reason: "invalid_batch" };
	if (value.length > LIMITS.batchMeasurements)
		return { failedCount: value.length, reason: "batch_too_large" };
	let failedCount = 0;
	let converted: unknown[] | undefined;
	for (let i = 0; i < value.length; i++) {
		const result = readMeasurement(value[i]);
		if (typeof result === "string") failedCount++;
		else if (result !== value[i]) {
			converted ??= value.slice();
			converted[i] = result;
		}
	}
	if (failedCount > 0) return { failedCount, reason: "invalid_batch" };
	return { ok: (converted ?? value) as Measurement[] };
}
