import { concat, viewOf } from "../bytes.ts";

/** Size of the frame header: length and type. */
const HEAD = 5;

/** Encodes a frame: u32 length of the remainder, u8 type, body. */
export function frame(type: number, ...body: readonly Uint8Array[]): Uint8Array {
	const bytes = concat([new Uint8Array(HEAD), ...body]);
	viewOf(bytes).setUint32(0, bytes.length - 4);
	bytes[4] = type;
	return bytes;
}

/** The peer sent an invalid frame. The rest of the stream cannot be read. */
export class FrameError extends Error {
	override readonly name = "FrameError";
}

/** Parses frames from a byte stream that arrives in arbitrary chunks. */
export class FrameReader {
	readonly #maxBytes: number;
	readonly #onFrame: (type: number, body: Uint8Array) => void;
	#chunks: Uint8Array[] = [];
	#buffered = 0;
	/** Number of bytes that must be buffered before parsing can continue. */
	#wanted = HEAD;

	/**
	 * @param maxBytes maximum size of a body
	 * @param onFrame receives the body as a view into the input. Copy it to retain it after the call.
	 */
	constructor(maxBytes: number, onFrame: (type: number, body: Uint8Array) => void) {
		this.#maxBytes = maxBytes;
		this.#onFrame = onFrame;
	}

	/** @throws FrameError if a frame is empty or too long */
	push(chunk: Uint8Array): void {
		this.#chunks.push(chunk);
		this.#buffered += chunk.length;
		if (this.#buffered < this.#wanted) return;
		const bytes = this.#chunks.length === 1 ? chunk : concat(this.#chunks);
		let at = 0;
		this.#wanted = HEAD;
		while (bytes.length - at >= HEAD) {
			const length = viewOf(bytes).getUint32(at);
			if (length < 1 || length - 1 > this.#maxBytes)
				throw new FrameError(`expected a frame of 1 to ${this.#maxBytes + 1} bytes, got one of ${length}`);
			const end = at + 4 + length;
			if (end > bytes.length) {
				this.#wanted = end - at;
				break;
			}
			this.#onFrame(bytes[at + 4] as number, bytes.subarray(at + HEAD, end));
			at = end;
		}
		this.#chunks = at < bytes.length ? [bytes.subarray(at)] : [];
		this.#buffered = bytes.length - at;
	}
}
