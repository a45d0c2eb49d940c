import { FRACTIONS, type SampleOffsets } from "../write/copy-encoder.ts";
import { bitLength, bitsFor, decodeCodes, encodeCodes, MAX_CODE_BITS, sharedCodes } from "./bit-codes.ts";
import { spareArray } from "./spare-arrays.ts";

/**
 * The time offsets of a chunk as a line and residuals: sample `i` is at `ceil(start + step × i) + code[i]` ticks. A tick
 * is 1 ms, or 1/1024 ms if the chunk has fractional times. The residuals of an evenly sampled signal take no space.
 */
export interface PackedTimes {
	readonly start: number;
	readonly step: number;
	/** A binary `varbit`. */
	readonly codes: Buffer;
}

/** Lowers the line, so that a rounding error cannot lift it above a sample that lies exactly on it. In ticks. */
const MARGIN = 2 ** -16;

/** Packs at least two time offsets. Returns undefined if they are too irregular. */
export function packTimes(
	dt: SampleOffsets,
	samples: number,
	hasFractions: boolean,
): PackedTimes | undefined {
	const ticksPerMs = hasFractions ? FRACTIONS : 1;
	const meanStep = ((dt[samples - 1]! - dt[0]!) * ticksPerMs) / (samples - 1);
	let line = lineBelow(dt, samples, ticksPerMs, meanStep);
	if (line.height >= 1 && line.height < 2) {
		// The first and last times are rounded. The slope of a whole sampling rate can explain all times exactly.
		const ticksPerSecond = 1_000 * ticksPerMs;
		const rate = Math.max(1, Math.round(ticksPerSecond / meanStep));
		const atRate = lineBelow(dt, samples, ticksPerMs, ticksPerSecond / rate);
		if (atRate.height < 1) line = atRate;
	}
	if (!(line.height < 2 ** MAX_CODE_BITS - 1)) return undefined;
	const { start, step } = line;
	const codes = sharedCodes(samples);
	let all = 0;
	for (let index = 0; index < samples; index++) {
		codes[index] = Math.floor(dt[index]! * ticksPerMs) - Math.ceil(start + step * index);
		all |= codes[index]!;
	}
	return { start, step, codes: encodeCodes(codes, samples, bitsFor(all)) };
}

/** Returns the highest line of a slope below all times, and the greatest height of a time above it. */
function lineBelow(
	dt: SampleOffsets,
	samples: number,
	ticksPerMs: number,
	step: number,
): { start: number; step: number; height: number } {
	let min = Number.POSITIVE_INFINITY;
	let max = Number.NEGATIVE_INFINITY;
	for (let index = 0; index < samples; index++) {
		const residual = Math.floor(dt[index]! * ticksPerMs) - step * index;
		if (residual < min) min = residual;
		if (residual > max) max = residual;
	}
	return { start: min - MARGIN, step, height: max - min + MARGIN };
}

/** Reverses {@link packTimes}, as the SQL function `chunk_offset` does. */
export function unpackTimes(times: PackedTimes, samples: number, hasFractions: boolean): SampleOffsets {
	const { start, step } = times;
	const codes = sharedCodes(samples);
	decodeCodes(times.codes, samples, bitLength(times.codes) / samples, codes);
	const msPerTick = hasFractions ? 1 / FRACTIONS : 1;
	const dt = hasFractions ? spareArray(Float64Array, samples) : spareArray(Int32Array, samples);
	for (let index = 0; index < samples; index++)
		dt[index] = (Math.ceil(start + step * index) + codes[index]!) * msPerTick;
	return dt;
}
