import { phrase } from "@sensocto/protocol";
import type { FileSource } from "../recording/recording.ts";
import { UNPACK, unreadable } from "../recording/unreadable.ts";

const MB = 1_048_576;

/** Maximum ratio of unpacked to packed size. Repetitive XML reaches about 30, and a decompression bomb 1 000. */
const MAX_RATIO = 200;

/** Unpacked size that is allowed at any ratio, in bytes. */
const MIN_BYTES = 32 * MB;

/** Limits the total size of the data that is unpacked from the files of one import. */
export class UnpackBudget {
	readonly #limit: number;
	#used = 0;

	constructor(files: readonly FileSource[], maxBytes: number) {
		const packed = files.reduce((sum, { size }) => sum + (size ?? 0), 0);
		this.#limit = Math.min(maxBytes, Math.max(MIN_BYTES, packed * MAX_RATIO));
	}

	get isExceeded(): boolean {
		return this.#used > this.#limit;
	}

	/** @throws SensoctoError `unreadable_file` if the limit is exceeded */
	spend(file: string, bytes: number): void {
		this.#used += bytes;
		if (this.isExceeded)
			throw unreadable(file, phrase`more than ${Math.floor(this.#limit / MB)} MB of unpacked data`, UNPACK);
	}
}
