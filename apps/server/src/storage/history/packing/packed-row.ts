import { decodeFloat4, decodeFloat8, decodeInt2, decodeInt4 } from "../read/binary-arrays.ts";
import {
	type ArrivalStamp,
	encodeArrays,
	encodeNumericRow,
	FRACTIONS,
	findExtremes,
	hasFractions,
	NULL_FIELD,
	rareFields,
	type SampleOffsets,
	withFields,
} from "../write/copy-encoder.ts";
import { packTimes, unpackTimes } from "./packed-times.ts";
import { packValues, unpackValues } from "./packed-values.ts";

/** A chunk with fewer samples is smaller as arrays. */
export const MIN_PACKED_SAMPLES = 16;

/** Offsets of the fields in `PACKED_COLUMNS`. */
const FIELD = {
	samples: 0,
	start: 1,
	step: 2,
	times: 3,
	base: 4,
	valueStep: 5,
	divisor: 6,
	bits: 7,
	values: 8,
};

/**
 * Like {@link encodeNumericRow}, but packs the times, and the values if that saves space.
 *
 * In a packed row, `dt` and `dt_fraction` contain only the first and the last time. If the values are packed, `v` or `w`
 * contains only their exceptions.
 */
export function encodePackedRow(
	t0: number,
	dt: SampleOffsets,
	samples: number,
	values: Float64Array,
	stride: number,
	bits: 32 | 64,
	stamp: ArrivalStamp,
): Buffer {
	const isFractional = hasFractions(dt, samples);
	const times = samples < MIN_PACKED_SAMPLES ? undefined : packTimes(dt, samples, isFractional);
	if (times === undefined) return encodeNumericRow(t0, dt, samples, values, stride, bits, stamp);
	const packed = packValues(values, samples * stride, bits);
	const ends = Float64Array.of(dt[0]!, dt[samples - 1]!);
	const numbers = packed?.exceptions ?? values;
	const count = packed?.exceptions.length ?? samples * stride;
	const extremes = stride === 1 ? findExtremes(dt, values, samples) : undefined;
	return withFields(encodeArrays(t0, ends, ends.length, numbers, count, bits, extremes, stamp), [
		...rareFields(isFractional ? ends : undefined, stamp),
		int2Field(samples),
		float8Field(times.start),
		float8Field(times.step),
		bytesField(times.codes),
		packed ? float8Field(packed.base) : NULL_FIELD,
		packed ? float8Field(packed.step) : NULL_FIELD,
		packed ? float8Field(packed.divisor) : NULL_FIELD,
		packed ? int2Field(packed.bits) : NULL_FIELD,
		packed ? bytesField(packed.codes) : NULL_FIELD,
	]);
}

/** A field of a COPY row, or undefined if the row ends before it. */
type Field = Buffer | null | undefined;

/** Whether the fields of `PACKED_COLUMNS` belong to a packed row. */
export function isPacked(packed: readonly Field[]): boolean {
	return Boolean(packed[FIELD.samples]);
}

/** Decodes the time offsets of a row in either form. @param packed the fields of `PACKED_COLUMNS` */
export function decodeOffsets(dt: Buffer, fraction: Field, packed: readonly Field[]): SampleOffsets {
	if (isPacked(packed)) {
		const start = packed[FIELD.start]!.readDoubleBE();
		const step = packed[FIELD.step]!.readDoubleBE();
		const samples = packed[FIELD.samples]!.readInt16BE();
		return unpackTimes({ start, step, codes: packed[FIELD.times]! }, samples, Boolean(fraction));
	}
	const whole = decodeInt4(dt);
	if (!fraction) return whole;
	const fractions = decodeInt2(fraction);
	return new Float64Array(whole).map((ms, index) => ms + fractions[index]! / FRACTIONS);
}

/** Decodes the numbers of a row in either form, or returns undefined if it contains JSON. */
export function decodeNumbers(v: Field, w: Field, packed: readonly Field[]): Float64Array | undefined {
	const numbers = v ? decodeFloat4(v) : w ? decodeFloat8(w) : undefined;
	const codes = packed[FIELD.values];
	if (!codes) return numbers;
	const values = {
		codes,
		exceptions: numbers!,
		base: packed[FIELD.base]!.readDoubleBE(),
		step: packed[FIELD.valueStep]!.readDoubleBE(),
		divisor: packed[FIELD.divisor]!.readDoubleBE(),
		bits: packed[FIELD.bits]!.readInt16BE(),
	};
	return unpackValues(values, v ? 32 : 64);
}

/** Returns a field of a COPY row: the length and the content. */
export function bytesField(content: Buffer): Buffer {
	const field = allocateField(content.length);
	content.copy(field, 4);
	return field;
}

function int2Field(value: number): Buffer {
	const field = allocateField(2);
	field.writeInt16BE(value, 4);
	return field;
}

function float8Field(value: number): Buffer {
	const field = allocateField(8);
	field.writeDoubleBE(value, 4);
	return field;
}

function allocateField(bytes: number): Buffer {
	const field = Buffer.allocUnsafe(4 + bytes);
	field.writeInt32BE(bytes);
	return field;
}
