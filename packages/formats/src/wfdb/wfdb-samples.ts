import { viewOf } from "../recording/byte-stream.ts";

/** Decoder for one storage format. */
export interface WfdbFormat {
	/** Number of samples in a packed group, and the group's size in bytes. */
	readonly group: number;
	readonly bytes: number;
	/** Digital value that marks a missing sample. */
	readonly missing: number;
	/** Unpacks all complete groups, and as many samples of an incomplete last group as its bytes contain. */
	readonly unpack: (bytes: Uint8Array) => Int32Array;
}

/** Returns a format with a fixed number of bytes per sample. */
function plain(width: number, missing: number, read: (view: DataView, at: number) => number): WfdbFormat {
	return {
		group: 1,
		bytes: width,
		missing,
		unpack: (bytes) => {
			const view = viewOf(bytes);
			return Int32Array.from({ length: Math.floor(bytes.length / width) }, (_, index) =>
				read(view, index * width),
			);
		},
	};
}

/** Unpacks format 212: two 12-bit samples in three bytes. An odd last sample takes two bytes. */
function unpack212(bytes: Uint8Array): Int32Array {
	const count = Math.floor(bytes.length / 3) * 2 + (bytes.length % 3 === 2 ? 1 : 0);
	const samples = new Int32Array(count);
	for (let index = 0, at = 0; index < count; index += 2, at += 3) {
		const middle = bytes[at + 1]!;
		samples[index] = ((bytes[at]! | ((middle & 0x0f) << 8)) << 20) >> 20;
		if (index + 1 < count) samples[index + 1] = ((bytes[at + 2]! | ((middle & 0xf0) << 4)) << 20) >> 20;
	}
	return samples;
}

/** Returns a format with three 10-bit samples in four bytes. `bits` extracts each from a little-endian word. */
function tenBit(bits: readonly ((word: number) => number)[]): WfdbFormat {
	return {
		group: 3,
		bytes: 4,
		missing: -512,
		unpack: (bytes) => {
			const padded = new Uint8Array(bytes.length + 3);
			padded.set(bytes);
			const view = viewOf(padded);
			return new Int32Array(Math.floor((bytes.length * 3) / 4)).map(
				(_, index) => (bits[index % 3]!(view.getUint32(Math.floor(index / 3) * 4, true)) << 22) >> 22,
			);
		},
	};
}

/** Storage formats by number (WFDB Applications Guide, signal(5)). */
export const WFDB_FORMATS: Readonly<Record<number, WfdbFormat>> = {
	16: plain(2, -32_768, (view, at) => view.getInt16(at, true)),
	24: plain(3, -8_388_608, (view, at) => view.getUint16(at, true) | (view.getInt8(at + 2) << 16)),
	32: plain(4, -2_147_483_648, (view, at) => view.getInt32(at, true)),
	61: plain(2, -32_768, (view, at) => view.getInt16(at)),
	80: plain(1, -128, (view, at) => view.getUint8(at) - 128),
	160: plain(2, -32_768, (view, at) => view.getUint16(at, true) - 32_768),
	212: { group: 2, bytes: 3, missing: -2_048, unpack: unpack212 },
	310: tenBit([
		(word) => word >> 1,
		(word) => word >> 17,
		(word) => ((word >> 11) & 0x1f) | ((word >>> 27) << 5),
	]),
	311: tenBit([(word) => word, (word) => word >> 10, (word) => word >> 20]),
};
