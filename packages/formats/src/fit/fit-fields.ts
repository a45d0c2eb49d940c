import { viewOf } from "../recording/byte-stream.ts";

/** The encoding of one field of a message. */
export interface FitField {
	readonly number: number;
	readonly size: number;
	readonly baseType: number;
}

/** The layout of subsequent messages of one local type. */
export interface FitDefinition {
	readonly global: number;
	readonly isLittle: boolean;
	readonly fields: readonly FitField[];
	/** Developer fields. Their `baseType` is the index of the application that describes them. */
	readonly developerFields: readonly FitField[];
	/** Message size in bytes, including developer fields. */
	readonly size: number;
}

interface BaseType {
	readonly size: number;
	readonly invalid: number;
	readonly read: (view: DataView, at: number, isLittle: boolean) => number;
}

/** Base types by the low bits of their type number (FIT protocol, table 7). Strings are read as bytes. */
const BASE_TYPES: Readonly<Record<number, BaseType>> = {
	0: { size: 1, invalid: 0xff, read: (view, at) => view.getUint8(at) },
	1: { size: 1, invalid: 0x7f, read: (view, at) => view.getInt8(at) },
	2: { size: 1, invalid: 0xff, read: (view, at) => view.getUint8(at) },
	3: { size: 2, invalid: 0x7fff, read: (view, at, isLittle) => view.getInt16(at, isLittle) },
	4: { size: 2, invalid: 0xffff, read: (view, at, isLittle) => view.getUint16(at, isLittle) },
	5: { size: 4, invalid: 0x7fffffff, read: (view, at, isLittle) => view.getInt32(at, isLittle) },
	6: { size: 4, invalid: 0xffffffff, read: (view, at, isLittle) => view.getUint32(at, isLittle) },
	7: { size: 1, invalid: Number.NaN, read: (view, at) => view.getUint8(at) },
	8: { size: 4, invalid: Number.NaN, read: (view, at, isLittle) => view.getFloat32(at, isLittle) },
	9: { size: 8, invalid: Number.NaN, read: (view, at, isLittle) => view.getFloat64(at, isLittle) },
	10: { size: 1, invalid: 0, read: (view, at) => view.getUint8(at) },
	11: { size: 2, invalid: 0, read: (view, at, isLittle) => view.getUint16(at, isLittle) },
	12: { size: 4, invalid: 0, read: (view, at, isLittle) => view.getUint32(at, isLittle) },
	13: { size: 1, invalid: Number.NaN, read: (view, at) => view.getUint8(at) },
};

/** The values of a message by field number. In an array, NaN replaces an invalid element. */
export type FitValues = ReadonlyMap<number, readonly number[]>;

/** Decodes consecutive fields. Omits those that the device marked as invalid. */
export function readFields(fields: readonly FitField[], isLittle: boolean, bytes: Uint8Array): FitValues {
	const view = viewOf(bytes);
	const values = new Map<number, readonly number[]>();
	let at = 0;
	for (const { baseType, number, size } of fields) {
		const type = BASE_TYPES[baseType & 0x1f];
		if (type !== undefined && size >= type.size) {
			const all: number[] = [];
			for (let from = at; from + type.size <= at + size; from += type.size) {
				const value = type.read(view, from, isLittle);
				all.push(value === type.invalid ? Number.NaN : value);
			}
			// A byte array is invalid only if all of its bytes are.
			const isBytes = (baseType & 0x1f) === 13;
			if (all.some((value) => !Number.isNaN(value) && !(isBytes && value === 0xff))) values.set(number, all);
		}
		at += size;
	}
	return values;
}
