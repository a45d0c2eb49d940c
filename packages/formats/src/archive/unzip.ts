import { phrase } from "@sensocto/protocol";
import { type FileEntry, Reader, ZipReader } from "@zip.js/zip.js/lib/zip-core-custom.js";
import { firstBytes } from "../recording/byte-stream.ts";
import type { FileSource } from "../recording/recording.ts";
import { isUnreadable, UNPACK, unreadable } from "../recording/unreadable.ts";
import { damagedArchive, PACKED_CHUNK_BYTES, unpackedChunks } from "./gunzip.ts";
import type { UnpackBudget } from "./unpack-budget.ts";

/** Maximum number of entries per archive. */
const MAX_ENTRIES = 10_000;

/** Maximum size of one read, in bytes. The directory of an archive is read at once. */
const MAX_READ_BYTES = 16_000_000;

/** Metadata that operating systems add to archives. */
const HIDDEN = /(?:^|\/)(?:__MACOSX\/|\._|\.DS_Store$|Thumbs\.db$)/;

/** Gives zip.js random access to a file. */
class RangeReader extends Reader<FileSource> {
	readonly #file: FileSource;

	constructor(file: FileSource) {
		super(file);
		this.#file = file;
		this.size = file.size ?? 0;
	}

	override async readUint8Array(from: number, length: number): Promise<Uint8Array> {
		const to = Math.min(from + length, this.size);
		if (to - from > MAX_READ_BYTES) throw damagedArchive(this.#file.name);
		if (!(from >= 0 && to > from)) return new Uint8Array(0);
		return new Uint8Array(await firstBytes(this.#file.open({ from, to }), to - from));
	}
}

/**
 * Lists the files in a ZIP archive, named by their paths. Each is unpacked while it is read, and never written to disk.
 *
 * @throws SensoctoError `unreadable_file` if the archive is damaged, encrypted or too large
 */
export async function unzip(file: FileSource, budget: UnpackBudget): Promise<FileSource[]> {
	const files: FileSource[] = [];
	let count = 0;
	try {
		for await (const entry of new ZipReader(new RangeReader(file)).getEntriesGenerator()) {
			if (++count > MAX_ENTRIES) throw unreadable(file.name, phrase`more than ${MAX_ENTRIES} files`, UNPACK);
			if (entry.directory || HIDDEN.test(entry.filename)) continue;
			if (entry.encrypted) throw unreadable(file.name, phrase`password protection`, UNPACK);
			// The declared size can be trusted, because zip.js fails if an entry is larger than declared.
			budget.spend(file.name, entry.uncompressedSize);
			const name = entry.filename.replaceAll("\\", "/").replace(/\p{Cc}/gu, "");
			files.push({ name, size: entry.uncompressedSize, open: () => contentOf(entry, name) });
		}
	} catch (error) {
		throw isUnreadable(error) ? error : damagedArchive(file.name);
	}
	return files;
}

function contentOf(entry: FileEntry, name: string): AsyncGenerator<Uint8Array> {
	let fail: (error: unknown) => void;
	const { readable, writable } = new TransformStream<Uint8Array, Uint8Array>({
		start: (controller) => {
			fail = (error) => controller.error(error);
		},
	});
	const options = { useWebWorkers: false, checkSignature: true, chunkSize: PACKED_CHUNK_BYTES };
	entry.getData(writable, options).catch((error: unknown) => fail(error));
	return unpackedChunks(readable, name);
}
