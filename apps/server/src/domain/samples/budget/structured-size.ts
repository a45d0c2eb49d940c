/**
 * Measured sizes in V8's heap of an empty object, array and string, and the size of a number or reference, in bytes.
 */
const OBJECT_BYTES = 56;
const ARRAY_BYTES = 32;
const TEXT_BYTES = 16;
const SLOT_BYTES = 8;

/** An object with more properties than this is stored as a dictionary, and each key costs KEY_BYTES plus its length. */
const SHARED_KEYS = 32;
const KEY_BYTES = 48;

/** Matches strings that take two bytes per character. V8 rejects one-byte strings without scanning them. */
const WIDE = /[\u0100-\uffff]/;

/** The sizes of values above LARGE_BYTES. Every summary of a sensor needs those of its newest values again. */
const largeSizes = new WeakMap<object, number>();
const LARGE_BYTES = 16_384;

/** Estimates the size of a structured value in V8's heap, in bytes. The value must not change afterwards. */
export function structuredSize(value: unknown): number {
	if (typeof value !== "object" || value === null) return measure(value);
	const bytes = largeSizes.get(value) ?? measure(value);
	if (bytes > LARGE_BYTES) largeSizes.set(value, bytes);
	return bytes;
}

function measure(value: unknown): number {
	if (typeof value === "string") return SLOT_BYTES + TEXT_BYTES + value.length * (WIDE.test(value) ? 2 : 1);
	if (typeof value !== "object" || value === null) return SLOT_BYTES;
	let bytes = SLOT_BYTES;
	if (Array.isArray(value)) {
		bytes += ARRAY_BYTES;
		for (const item of value) bytes += measure(item);
		return bytes;
	}
	bytes += OBJECT_BYTES;
	const keys = Object.keys(value);
	for (const key of keys) {
		bytes += measure((value as Record<string, unknown>)[key]);
		if (keys.length > SHARED_KEYS) bytes += KEY_BYTES + key.length;
	}
	return bytes;
}
