/** Maximum width of a code in bits. A code and the 7 bits before it then fit into a 32-bit integer. */
export const MAX_CODE_BITS = 24;

/** Size of the bit count that starts a binary `varbit`. */
const LENGTH_BYTES = 4;

/** Returns the number of bits that codes up to `max` need. */
export function bitsFor(max: number): number {
	return 32 - Math.clz32(max);
}

/** Encodes codes of equal width as a binary PostgreSQL `varbit`, from which SQL can take any code with `substring`. */
export function encodeCodes(codes: ArrayLike<number>, count: number, bits: number): Buffer {
	const bytes = Buffer.allocUnsafe(LENGTH_BYTES + Math.ceil((count * bits) / 8));
	bytes.writeInt32BE(count * bits);
	if (bits === 0) return bytes;
	let at = LENGTH_BYTES;
	let pending = 0;
	let pendingBits = 0;
	for (let index = 0; index < count; index++) {
		pending = (pending << bits) | codes[index]!;
		for (pendingBits += bits; pendingBits >= 8; pendingBits -= 8) bytes[at++] = pending >>> (pendingBits - 8);
	}
	if (pendingBits > 0) bytes[at] = pending << (8 - pendingBits);
	return bytes;
}

/** Returns the length of a binary `varbit` in bits. */
export function bitLength(varbit: Buffer): number {
	return varbit.readInt32BE();
}

/** Decodes the codes of a binary `varbit` into `codes`, which may be longer than needed. */
export function decodeCodes(varbit: Buffer, count: number, bits: number, codes: Int32Array): void {
	if (bits === 0) {
		codes.fill(0, 0, count);
		return;
	}
	const view = new DataView(varbit.buffer, varbit.byteOffset, varbit.length);
	const mask = (1 << bits) - 1;
	let endBit = 8 * LENGTH_BYTES;
	for (let index = 0; index < count; index++) {
		endBit += bits;
		// The four bytes that end with the code always exist, because the bit count comes first.
		const endByte = (endBit + 7) >> 3;
		codes[index] = (view.getInt32(endByte - 4) >> (8 * endByte - endBit)) & mask;
	}
}

let shared = new Int32Array(0);

/** Returns an array for at least `count` codes. It is valid until the next call, which saves an allocation per chunk. */
export function sharedCodes(count: number): Int32Array {
	if (shared.length < count) shared = new Int32Array(count);
	return shared;
}
