import { bitLength, bitsFor, decodeCodes, encodeCodes, MAX_CODE_BITS, sharedCodes } from "./bit-codes.ts";
import { spareArray } from "./spare-arrays.ts";
import { decimalGrid, nearest, scaledGrid, smallestDifference, type ValueGrid } from "./value-grid.ts";

/**
 * The numbers of a chunk as codes of equal width. The lowest codes select the exceptions, and the others the levels of
 * the grid. Each number is compared with its level, so the packing is lossless whatever grid was suggested.
 */
export interface PackedValues extends ValueGrid {
	/** The distinct numbers that are not on the grid, such as NaN and negative zero. */
	readonly exceptions: Float64Array;
	/** Width of a code, at least 1. */
	readonly bits: number;
	/** A binary `varbit`. */
	readonly codes: Buffer;
}

/** Size of the grid's columns, in bytes. */
const GRID_BYTES = 32;

/** Key of negative zero in a Map, which would not distinguish it from zero. */
const NEGATIVE_ZERO = "-0";

let rounded = new Float64Array(0);

/** Packs numbers, after rounding them to `precision` bits. Returns undefined if an array is smaller. */
export function packValues(given: Float64Array, count: number, precision: 32 | 64): PackedValues | undefined {
	const isSingle = precision === 32;
	const values = isSingle ? toSingle(given, count) : given;
	const difference = smallestDifference(values, count);
	const decimal = decimalGrid(values, count, isSingle);
	// Every single-precision number has a decimal form, but its grid can be far finer than that of the device.
	const isCoarsest =
		difference === Number.POSITIVE_INFINITY ||
		(decimal !== undefined && difference < (2 * decimal.step) / decimal.divisor);
	let smallest: PackedValues | undefined;
	let smallestBytes = (count * precision) / 8;
	for (const grid of isCoarsest ? [decimal] : [decimal, scaledGrid(values, count, difference)]) {
		const packed = grid && packOnGrid(values, count, isSingle, grid);
		if (packed === undefined) continue;
		const bytes = GRID_BYTES + packed.codes.length + (packed.exceptions.length * precision) / 8;
		if (bytes >= smallestBytes) continue;
		smallest = packed;
		smallestBytes = bytes;
	}
	return smallest;
}

function toSingle(values: Float64Array, count: number): Float64Array {
	if (rounded.length < count) rounded = new Float64Array(count);
	for (let index = 0; index < count; index++) rounded[index] = Math.fround(values[index]!);
	return rounded;
}

function packOnGrid(
	values: Float64Array,
	count: number,
	isSingle: boolean,
	{ base, divisor, step }: ValueGrid,
): PackedValues | undefined {
	const codes = sharedCodes(count);
	const exceptions = new Map<number | string, number>();
	const levelsPerUnit = 1 / step;
	let maxLevel = 0;
	for (let index = 0; index < count; index++) {
		const value = values[index]!;
		const level = nearest((value * divisor - base) * levelsPerUnit);
		const exact = (base + level * step) / divisor;
		// PostgreSQL refuses to round a tiny number to zero, so zero must be exact.
		const restored = isSingle && value !== 0 ? Math.fround(exact) : exact;
		if (level >= 0 && Number.isFinite(exact) && Object.is(restored, value)) {
			if (level > maxLevel) maxLevel = level;
			codes[index] = level;
			continue;
		}
		const key = Object.is(value, -0) ? NEGATIVE_ZERO : value;
		if (!exceptions.has(key)) exceptions.set(key, exceptions.size);
		codes[index] = -1 - exceptions.get(key)!;
	}
	const maxCode = maxLevel + exceptions.size;
	if (maxCode >= 2 ** MAX_CODE_BITS) return undefined;
	if (exceptions.size > 0)
		for (let index = 0; index < count; index++) {
			const code = codes[index]!;
			codes[index] = code < 0 ? -1 - code : code + exceptions.size;
		}
	const bits = Math.max(1, bitsFor(maxCode));
	return {
		base,
		step,
		divisor,
		bits,
		exceptions: new Float64Array([...exceptions.keys()].map(Number)),
		codes: encodeCodes(codes, count, bits),
	};
}

/** Reverses {@link packValues}, as the SQL function `chunk_number` does. */
export function unpackValues(packed: PackedValues, precision: 32 | 64): Float64Array {
	const { base, bits, divisor, exceptions, step } = packed;
	const count = bitLength(packed.codes) / bits;
	const codes = sharedCodes(count);
	decodeCodes(packed.codes, count, bits, codes);
	const values = spareArray(Float64Array, count);
	for (let index = 0; index < count; index++) {
		const level = codes[index]! - exceptions.length;
		const exact = level < 0 ? exceptions[codes[index]!]! : (base + level * step) / divisor;
		values[index] = precision === 32 ? Math.fround(exact) : exact;
	}
	return values;
}
