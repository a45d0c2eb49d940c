/** PostgreSQL counts time from 2000-01-01. */
const EPOCH_MS = 946_684_800_000;
const ARRAY_HEADER = 20;
const OID = { int4: 23, float8: 701 } as const;

/** Decodes a `timestamptz` into ms. Two 32-bit halves are faster than a BigInt, and rounding corrects their precision loss. */
export function decodeTime(bytes: Buffer, at = 0): number {
	return Math.round((bytes.readInt32BE(at) * 2 ** 32 + bytes.readUInt32BE(at + 4)) / 1_000) + EPOCH_MS;
}

/** Decodes a `timestamptz[]` into ms. */
export function decodeTimes(bytes: Buffer): Float64Array {
	const out = new Float64Array(countOf(bytes));
	for (let index = 0, at = ARRAY_HEADER + 4; index < out.length; index += 1, at += 12)
		out[index] = decodeTime(bytes, at);
	return out;
}

/** Counts the length-prefixed elements of a one-dimensional array without nulls. An empty array has no dimension. */
function countOf(bytes: Buffer): number {
	return bytes.readInt32BE() === 0 ? 0 : bytes.readInt32BE(12);
}

function viewOf(bytes: Buffer): DataView {
	return new DataView(bytes.buffer, bytes.byteOffset, bytes.byteLength);
}

/** Decodes an `int4[]`. */
export function decodeInt4(bytes: Buffer): Int32Array {
	const view = viewOf(bytes);
	const out = new Int32Array(countOf(bytes));
	for (let index = 0, at = ARRAY_HEADER + 4; index < out.length; index += 1, at += 8)
		out[index] = view.getInt32(at);
	return out;
}

/** Decodes an `int2[]`. */
export function decodeInt2(bytes: Buffer): Int16Array {
	const view = viewOf(bytes);
	const out = new Int16Array(countOf(bytes));
	for (let index = 0, at = ARRAY_HEADER + 4; index < out.length; index += 1, at += 6)
		out[index] = view.getInt16(at);
	return out;
}

/** Decodes a `float4[]`. */
export function decodeFloat4(bytes: Buffer): Float64Array {
	const view = viewOf(bytes);
	const out = new Float64Array(countOf(bytes));
	for (let index = 0, at = ARRAY_HEADER + 4; index < out.length; index += 1, at += 8)
		out[index] = view.getFloat32(at);
	return out;
}

/** Decodes a `float8[]`. */
export function decodeFloat8(bytes: Buffer): Float64Array {
	const view = viewOf(bytes);
	const out = new Float64Array(countOf(bytes));
	for (let index = 0, at = ARRAY_HEADER + 4; index < out.length; index += 1, at += 12)
		out[index] = view.getFloat64(at);
	return out;
}

/** Encodes a time in integer ms as a `timestamptz`. */
export function encodeTime(ms: number): Buffer {
	const bytes = Buffer.allocUnsafe(8);
	bytes.writeBigInt64BE(BigInt(ms - EPOCH_MS) * 1000n);
	return bytes;
}

/** Encodes an `int4[]`. Fractions are truncated. */
export function encodeInt4(values: ArrayLike<number>): Buffer {
	const bytes = arrayOf(OID.int4, values.length, 8);
	const view = viewOf(bytes);
	for (let index = 0, at = ARRAY_HEADER; index < values.length; index += 1, at += 8) {
		view.setInt32(at, 4);
		view.setInt32(at + 4, values[index]!);
	}
	return bytes;
}

/** Encodes a `float8[]`. */
export function encodeFloat8(values: ArrayLike<number>): Buffer {
	const bytes = arrayOf(OID.float8, values.length, 12);
	const view = viewOf(bytes);
	for (let index = 0, at = ARRAY_HEADER; index < values.length; index += 1, at += 12) {
		view.setInt32(at, 8);
		view.setFloat64(at + 4, values[index]!);
	}
	return bytes;
}

/** Allocates an array without nulls and writes its header. Each element takes `width` bytes, including its length. */
function arrayOf(oid: number, count: number, width: number): Buffer {
	if (count === 0) {
		const empty = Buffer.alloc(ARRAY_HEADER - 8);
		empty.writeInt32BE(oid, 8);
		return empty;
	}
	const bytes = Buffer.allocUnsafe(ARRAY_HEADER + count * width);
	for (const [index, field] of [1, 0, oid, count, 1].entries()) bytes.writeInt32BE(field, index * 4);
	return bytes;
}
