import { bitLength, decodeCodes, encodeCodes, sharedCodes } from "./bit-codes.ts";

/** Maximum size of one difference: a sign and 24 bits, in groups of seven. */
const MAX_BYTES = 4;

/**
 * Converts codes to the differences between neighbours, which compress to half the size. Each difference is a zigzag
 * varint, as in Protocol Buffers.
 */
export function toDifferences(varbit: Buffer, bits: number): Buffer {
	const count = bitLength(varbit) / bits;
	const codes = sharedCodes(count);
	decodeCodes(varbit, count, bits, codes);
	const bytes = Buffer.allocUnsafe(count * MAX_BYTES);
	let at = 0;
	let previous = 0;
	for (let index = 0; index < count; index++) {
		const difference = codes[index]! - previous;
		previous = codes[index]!;
		let rest = (difference << 1) ^ (difference >> 31);
		for (; rest > 127; rest >>>= 7) bytes[at++] = rest | 128;
		bytes[at++] = rest;
	}
	return bytes.subarray(0, at);
}

/** Reverses {@link toDifferences}. */
export function fromDifferences(bytes: Buffer, bits: number): Buffer {
	const codes = sharedCodes(bytes.length);
	let count = 0;
	let code = 0;
	let zigzag = 0;
	let shift = 0;
	for (let at = 0; at < bytes.length; at++) {
		const byte = bytes[at]!;
		zigzag |= (byte & 127) << shift;
		shift += 7;
		if (byte > 127) continue;
		code += (zigzag >>> 1) ^ -(zigzag & 1);
		codes[count++] = code;
		zigzag = 0;
		shift = 0;
	}
	return encodeCodes(codes, count, bits);
}
