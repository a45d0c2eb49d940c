import { isAttributeId } from "./ids.ts";
import { isRecord } from "./json.ts";
import { LIMITS } from "./limits.ts";
import { isTimestamp, type Measurement } from "./measurement.ts";

/** Times and values of one attribute's samples, in sampling order. */
export interface SampleColumn {
	/** Offset of each sample from `t0` in milliseconds, or a single number for a constant step between samples. */
	dt: readonly number[] | number;
	/** If `dt` is a single number: milliseconds from `t0` to the first sample. Default: 0. */
	from?: number;
	/** The values, finite numbers. */
	v: readonly number[];
}

/** Payload of `measurements_columns`: measurements that are plain numbers, by attribute. */
export interface MeasurementColumns {
	/** Device time to which all offsets are relative, in milliseconds since 1970. */
	t0: number;
	columns: Readonly<Record<string, SampleColumn>>;
}

/** Why a `measurements_columns` payload is rejected: an error code and its details. */
export interface ColumnsProblem {
	reason: "invalid_payload" | "invalid_batch" | "batch_too_large" | "too_many_attributes";
	details: Readonly<Record<string, unknown>>;
}

/** Returns whether {@link readMeasurementColumns} found a problem. */
export function isColumnsProblem(result: MeasurementColumns | ColumnsProblem): result is ColumnsProblem {
	// A valid payload may have arbitrary extra keys, so test for `columns`.
	return !("columns" in result);
}

/** Returns the device time of a column's sample in fractional milliseconds. */
export function sampleTime(t0: number, { dt, from = 0 }: SampleColumn, index: number): number {
	return t0 + (typeof dt === "number" ? from + index * dt : dt[index]!);
}

/** Returns the device time of a column's sample in integer milliseconds. */
export function columnTime(t0: number, column: SampleColumn, index: number): number {
	return Math.trunc(sampleTime(t0, column, index));
}

/** Expands one column to measurements. */
export function columnMeasurements(t0: number, attributeId: string, column: SampleColumn): Measurement[] {
	return column.v.map((payload, index) => ({
		attribute_id: attributeId,
		payload,
		timestamp: columnTime(t0, column, index),
	}));
}

/**
 * Expands well-formed columns to individual measurements without validating them; `readEach` does that.
 *
 * An invalid time is passed through unchanged.
 *
 * @param timeOf Pass {@link sampleTime} to keep fractions of a millisecond.
 */
export function columnValues(value: unknown, timeOf: typeof columnTime = columnTime): unknown[] {
	const { columns, t0 } = value as MeasurementColumns;
	return Object.entries(columns).flatMap(([attribute_id, column]) => {
		const { dt, v } = column;
		return v.map((payload: unknown, index) => {
			const offset = typeof dt === "number" ? dt : dt[index];
			const timestamp = isOffset(offset) ? timeOf(t0, column, index) : `t0 and ${JSON.stringify(offset)} ms`;
			return { attribute_id, payload, timestamp };
		});
	});
}

/**
 * Validates `measurements_columns` as a whole and returns either the argument itself or a problem.
 *
 * `invalid_payload`: the shape is wrong, or a column has different numbers of times and values. `invalid_batch`,
 * with the number of affected samples: non-finite values, times before `t0` or after the year 9999, or invalid
 * attribute ids. The payload is also rejected if it exceeds the limit of samples per batch or attributes per sensor.
 */
export function readMeasurementColumns(value: unknown): MeasurementColumns | ColumnsProblem {
	if (!isRecord(value) || !isTimestamp(value.t0)) return invalidShape("no time `t0` in milliseconds");
	const { columns, t0 } = value;
	if (!isRecord(columns)) return invalidShape("no `columns` object keyed by attribute");
	const ids = Object.keys(columns);
	if (ids.length > LIMITS.attributesPerSensor) {
		return { reason: "too_many_attributes", details: { count: ids.length } };
	}
	let count = 0;
	for (const id of ids) {
		const column = columns[id];
		const shapeProblem = columnShapeProblem(column);
		if (shapeProblem !== undefined)
			return invalidShape(`${shapeProblem} in ${isAttributeId(id) ? id : "a column"}`);
		count += (column as SampleColumn).v.length;
	}
	if (count > LIMITS.batchMeasurements) {
		return { reason: "batch_too_large", details: { failed_count: count, count } };
	}
	let failed = 0;
	for (const id of ids) {
		const column = columns[id] as SampleColumn;
		failed += isAttributeId(id) ? failures(t0, column) : Math.max(1, column.v.length);
	}
	if (failed > 0) return { reason: "invalid_batch", details: { failed_count: failed } };
	return value as unknown as MeasurementColumns;
}

function invalidShape(received: string): ColumnsProblem {
	return { reason: "invalid_payload", details: { received } };
}

/** Describes the problem with a column's shape, if any. Does not check its samples. */
function columnShapeProblem(column: unknown): string | undefined {
	if (!isRecord(column) || !Array.isArray(column.v)) return "no `v` array of values";
	const { dt, from, v } = column;
	if (Array.isArray(dt)) {
		if (from !== undefined) return "`from` combined with an array of times";
		return dt.length === v.length ? undefined : `${dt.length} times for ${v.length} values`;
	}
	if (!isOffset(dt)) return "a `dt` that is neither an array nor a step of at least 0";
	return from === undefined || isOffset(from) ? undefined : "a `from` that is not an offset from `t0`";
}

/** Counts the invalid samples of a column. */
function failures(t0: number, column: SampleColumn): number {
	const { dt, v } = column;
	let failed = 0;
	for (let i = 0; i < v.length; i++) {
		const offset = typeof dt === "number" ? (column.from ?? 0) + i * dt : dt[i];
		if (!Number.isFinite(v[i]) || !isOffset(offset) || t0 + offset > LIMITS.timestampMs) failed++;
	}
	return failed;
}

function isOffset(value: unknown): value is number {
	return typeof value === "number" && value >= 0 && value <= LIMITS.timestampMs;
}
