import { typeOfAttribute } from "@sensocto/protocol";
import { GAP_INTERVALS } from "../history-limits.ts";

/** Number of reliable significant digits in a 32-bit float. */
export const FLOAT4_DIGITS = 7;

/** The stored metadata of a series. */
export interface StoredSeries {
	series_id: number;
	attribute_id: string;
	attribute_type: string;
	unit: string | null;
	sampling_rate_hz: number | null;
	value_kind: "float4" | "float8" | "jsonb";
	/** Numbers per sample. */
	stride: number;
	delivery: "every" | "latest" | "event";
}

/** The columns of {@link StoredSeries}. */
export const SERIES_COLUMNS = [
	"series_id",
	"attribute_id",
	"attribute_type",
	"unit",
	"sampling_rate_hz",
	"value_kind",
	"stride",
	"delivery",
] as const;

/** Checks whether each sample is a single number. */
export function isScalar({ value_kind, stride }: StoredSeries): boolean {
	return value_kind !== "jsonb" && stride === 1;
}

/** Returns the longest interval that is not a gap at the stored rate, in ms. Events are irregular and have no gaps. */
export function gapMs(series: Omit<StoredSeries, "series_id" | "unit">): number {
	const { delivery, sampling_rate_hz } = series;
	if (delivery === "event") return Number.POSITIVE_INFINITY;
	const interval = sampling_rate_hz ? 1_000 / sampling_rate_hz : typeOfAttribute(series).intervalMs;
	return GAP_INTERVALS * interval;
}

/** Adapts a chunk written before an attribute's field count changed: new fields become NaN, removed ones are dropped. */
export function restride(numbers: Float64Array, samples: number, stride: number): Float64Array {
	if (numbers.length === samples * stride) return numbers;
	const stored = samples === 0 ? 1 : numbers.length / samples;
	const out = new Float64Array(samples * stride).fill(Number.NaN);
	for (let sample = 0; sample < samples; sample += 1)
		for (let field = 0; field < Math.min(stored, stride); field += 1)
			out[sample * stride + field] = numbers[sample * stored + field]!;
	return out;
}
