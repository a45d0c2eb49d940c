import type { ByteRange, FileSource } from "./recording.ts";

/** Size of the chunks that a reader gets. It may parse many of them before it returns any samples. */
const CHUNK_BYTES = 65_536;

/** A file that tracks its read progress. */
export class CountedFile implements FileSource {
	readonly name: string;
	readonly size: number | null;
	readonly #file: FileSource;
	readonly #beforeChunk: () => unknown;
	/** Number of bytes read in the current pass over the file, and in the longest pass. */
	read = 0;
	maxRead = 0;

	constructor(file: FileSource, beforeChunk: () => unknown = () => {}) {
		this.name = file.name;
		this.size = file.size;
		this.#file = file;
		this.#beforeChunk = beforeChunk;
	}

	async *open(range?: ByteRange): AsyncGenerator<Uint8Array> {
		// An archive is read in byte ranges and in any order, so the sizes of the ranges are added up.
		if (range === undefined) this.read = 0;
		for await (const bytes of this.#file.open(range))
			for (let at = 0; at < bytes.length; at += CHUNK_BYTES) {
				await this.#beforeChunk();
				const chunk = bytes.subarray(at, at + CHUNK_BYTES);
				this.read += chunk.length;
				this.maxRead = Math.max(this.maxRead, Math.min(this.read, this.size ?? this.read));
				yield chunk;
			}
	}
}
