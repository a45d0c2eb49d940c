import { yieldIfBusy } from "../../../infrastructure/time-slice.ts";

const SIGNATURE_BYTES = 11;
/** Signature, flags and the length of the header extension. */
const HEADER_BYTES = SIGNATURE_BYTES + 8;
const END = -1;
/** Bytes of rows that are visited without a pause, so that a read advances even if other loops use up each slice. */
const STEP_BYTES = 8_192;

/**
 * Parses a binary COPY stream from buffers of any size.
 *
 * Each row is emitted once it is complete. The bytes of an incomplete row are buffered until the next push.
 *
 * Rows are visited in time slices, because one buffer of packed rows can hold millions of samples.
 */
export class CopyRowReader {
	readonly #visit: (columns: (Buffer | null)[]) => void;
	#rest: Buffer = Buffer.alloc(0);
	#joined: Buffer = Buffer.alloc(0);
	#hasHeader = false;
	#stepBytes = 0;

	/** @param visit receives the columns of a row. They share memory with the input and are valid only during the call. */
	constructor(visit: (columns: (Buffer | null)[]) => void) {
		this.#visit = visit;
	}

	/** Visits all rows of a stream. */
	async read(stream: AsyncIterable<Buffer>): Promise<void> {
		for await (const piece of stream) await this.push(piece);
	}

	/** Visits the rows that a buffer completes. Await the result before the next push. */
	async push(piece: Buffer): Promise<void> {
		const bytes = this.#rest.length === 0 ? piece : this.#afterRest(piece);
		let at = 0;
		if (!this.#hasHeader) {
			if (bytes.length < HEADER_BYTES) {
				this.#rest = bytes;
				return;
			}
			at = HEADER_BYTES + bytes.readInt32BE(SIGNATURE_BYTES + 4);
			this.#hasHeader = true;
		}
		for (let end = endOfRow(bytes, at); end > at; end = endOfRow(bytes, at)) {
			const count = bytes.readInt16BE(at);
			if (count === END) break;
			this.#visit(columnsOf(bytes, at + 2, count));
			this.#stepBytes += end - at;
			at = end;
			if (this.#stepBytes < STEP_BYTES) continue;
			this.#stepBytes = 0;
			await yieldIfBusy();
		}
		this.#rest = bytes.subarray(at);
	}

	/** Reuses one buffer, because every 64 MB of new buffers cause a full garbage collection. */
	#afterRest(piece: Buffer): Buffer {
		const length = this.#rest.length + piece.length;
		if (length > this.#joined.length) this.#joined = Buffer.allocUnsafe(Math.ceil(1.5 * length));
		piece.copy(this.#joined, this.#rest.copy(this.#joined));
		return this.#joined.subarray(0, length);
	}
}

/** Returns the end offset of the row that starts at `at`, or `at` if the row is incomplete. */
function endOfRow(bytes: Buffer, at: number): number {
	if (at + 2 > bytes.length) return at;
	const count = bytes.readInt16BE(at);
	let end = at + 2;
	for (let column = 0; column < count; column += 1) {
		if (end + 4 > bytes.length) return at;
		end += 4 + Math.max(0, bytes.readInt32BE(end));
	}
	return end > bytes.length ? at : end;
}

function columnsOf(bytes: Buffer, from: number, count: number): (Buffer | null)[] {
	const columns: (Buffer | null)[] = [];
	for (let column = 0, at = from; column < count; column += 1) {
		const length = bytes.readInt32BE(at);
		at += 4;
		columns.push(length < 0 ? null : bytes.subarray(at, at + length));
		at += Math.max(0, length);
	}
	return columns;
}
