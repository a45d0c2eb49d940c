/** The buffers of decoded chunks that have been read. Allocating and collecting them costs more than decoding. */
const spare: ArrayBufferLike[] = [];
const MAX_SPARE = 8;

/** V8 keeps shorter arrays on its heap, where they are cheap. */
const MIN_LENGTH = 17;

interface ArrayType<T> {
	new (length: number): T;
	new (buffer: ArrayBufferLike, offset: number, length: number): T;
}

/** Returns an array with arbitrary content, for numbers of up to 8 bytes. */
export function spareArray<T>(Type: ArrayType<T>, length: number): T {
	if (length < MIN_LENGTH) return new Type(length);
	const buffer = spare.pop();
	return new Type(
		buffer && buffer.byteLength >= 8 * length ? buffer : new ArrayBuffer(8 * length),
		0,
		length,
	);
}

/** Offers an array for reuse. Nothing may refer to it afterwards. */
export function recycle({ buffer, length }: Float64Array | Int32Array): void {
	if (length >= MIN_LENGTH && spare.length < MAX_SPARE) spare.push(buffer);
}
