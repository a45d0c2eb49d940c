/** Reads exact numbers of bytes from a stream of arbitrarily sized chunks. */
export class ByteStream {
	readonly #chunks: AsyncIterator<Uint8Array>;
	#chunk: Uint8Array = new Uint8Array(0);
	#at = 0;
	/** Number of bytes consumed so far. */
	position = 0;

	constructor(chunks: AsyncIterable<Uint8Array>) {
		this.#chunks = chunks[Symbol.asyncIterator]();
	}

	/** Returns the next `count` bytes, or fewer at the end of the file. They are valid until the next call. */
	async take(count: number): Promise<Uint8Array> {
		if (this.#chunk.length - this.#at >= count) return this.#cut(count);
		const parts: Uint8Array[] = [];
		let missing = count;
		while (missing > 0) {
			if (this.#at === this.#chunk.length && !(await this.#next())) break;
			const part = this.#cut(Math.min(missing, this.#chunk.length - this.#at));
			parts.push(part);
			missing -= part.length;
		}
		if (parts.length === 1) return parts[0]!;
		const joined = new Uint8Array(count - missing);
		let at = 0;
		for (const part of parts) {
			joined.set(part, at);
			at += part.length;
		}
		return joined;
	}

	/** Skips `count` bytes. Returns false if the file ends first. */
	async skip(count: number): Promise<boolean> {
		for (let left = count; left > 0;) {
			if (this.#at === this.#chunk.length && !(await this.#next())) return false;
			left -= this.#cut(Math.min(left, this.#chunk.length - this.#at)).length;
		}
		return true;
	}

	/**
	 * Skips past the next occurrence of a marker, and returns false if there is none. The marker's first byte must not
	 * occur elsewhere in the marker.
	 */
	async skipPast(marker: Uint8Array): Promise<boolean> {
		for (let matched = 0; matched < marker.length; this.position++) {
			while (this.#at === this.#chunk.length) if (!(await this.#next())) return false;
			const byte = this.#chunk[this.#at++];
			matched = byte === marker[matched] ? matched + 1 : Number(byte === marker[0]);
		}
		return true;
	}

	/** Closes the underlying stream. */
	async close(): Promise<void> {
		await this.#chunks.return?.();
	}

	#cut(count: number): Uint8Array {
		const cut = this.#chunk.subarray(this.#at, this.#at + count);
		this.#at += count;
		this.position += count;
		return cut;
	}

	async #next(): Promise<boolean> {
		const { done, value } = await this.#chunks.next();
		if (done === true) return false;
		this.#chunk = value;
		this.#at = 0;
		return true;
	}
}

/** Returns up to `count` bytes from the start of a stream, and closes it. */
export async function firstBytes(chunks: AsyncIterable<Uint8Array>, count: number): Promise<Uint8Array> {
	const bytes = new ByteStream(chunks);
	try {
		return await bytes.take(count);
	} finally {
		await bytes.close();
	}
}

/** Returns a `DataView` over the same bytes. */
export function viewOf(bytes: Uint8Array): DataView {
	return new DataView(bytes.buffer, bytes.byteOffset, bytes.byteLength);
}
