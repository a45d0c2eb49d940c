import { statSync } from "node:fs";
import * as fs from "node:fs/promises";
import path from "node:path";
import { listOwnFiles } from "../../../infrastructure/own-files.ts";
import { syncDirectory } from "../../../infrastructure/sync-directory.ts";

/** A file that stays open for many appends. */
export interface OpenSpillFile {
	/** Resolves once the data is durable. */
	append(bytes: Buffer): Promise<void>;
	close(): Promise<void>;
}

/** The file system operations used for spilling. Tests replace them to inject failures. */
export interface SpillFiles {
	/** Appends to a file, creating it if necessary. Resolves once the data and the directory entry are durable. */
	append(file: string, parts: readonly Buffer[]): Promise<void>;
	/** Creates a file. Resolves once its directory entry is durable. */
	create(file: string): Promise<OpenSpillFile>;
	/** Replaces a file atomically. */
	replace(file: string, parts: readonly Buffer[]): Promise<void>;
	truncate(file: string, bytes: number): Promise<void>;
	/** Reads `length` bytes from offset `at`, or fewer at the end of the file. */
	read(file: string, at: number, length: number): Promise<Buffer>;
	size(file: string): Promise<number>;
	/** Removes a file. Resolves once the removal is durable. */
	remove(file: string): Promise<void>;
	/** Moves a file to a directory, creating the directory if necessary. Resolves once the move is durable. */
	move(file: string, directory: string, name: string): Promise<void>;
	/** Returns the sorted names in a directory, or an empty list if it does not exist. */
	list(directory: string): Promise<string[]>;
	makeDirectory(directory: string): Promise<void>;
	removeDirectory(directory: string): Promise<void>;
}

/** Maximum number of buffers per `writev` call. */
const VECTORS = 512;

const READ_AHEAD_BYTES = 262_144;

/** The real file system. */
export const spillFiles: SpillFiles = {
	async append(file, parts) {
		const before = statSync(file, { throwIfNoEntry: false })?.size ?? 0;
		await write(file, "a", parts);
		if (before === 0) await syncDirectory(path.dirname(file));
	},
	async create(file) {
		// In synchronous mode, an append needs one system call and one turn in the thread pool.
		const handle = await fs.open(file, "as", 0o600);
		await syncDirectory(path.dirname(file)).catch(async (error: unknown) => {
			await handle.close();
			throw error;
		});
		return {
			async append(bytes) {
				for (let at = 0; at < bytes.length;) at += (await handle.write(bytes, at)).bytesWritten;
			},
			close: () => handle.close(),
		};
	},
	async replace(file, parts) {
		await write(`${file}.new`, "w", parts);
		await fs.rename(`${file}.new`, file);
		await syncDirectory(path.dirname(file));
	},
	truncate: (file, bytes) => fs.truncate(file, bytes),
	async read(file, at, length) {
		const handle = await fs.open(file, "r");
		try {
			const bytes = Buffer.allocUnsafe(length);
			let filled = 0;
			while (filled < length) {
				const { bytesRead } = await handle.read(bytes, filled, length - filled, at + filled);
				if (bytesRead === 0) break;
				filled += bytesRead;
			}
			return bytes.subarray(0, filled);
		} finally {
			await handle.close();
		}
	},
	size: async (file) => (await fs.stat(file)).size,
	async remove(file) {
		await fs.rm(file, { force: true });
		await syncDirectory(path.dirname(file));
	},
	async move(file, directory, name) {
		await makeDirectory(directory);
		await fs.rename(file, path.join(directory, name));
		// Sync the target directory first, so that the file is in at least one directory after a power failure.
		await syncDirectory(directory);
		await syncDirectory(path.dirname(file));
	},
	list: listOwnFiles,
	makeDirectory,
	removeDirectory: (directory) => fs.rm(directory, { recursive: true, force: true }),
};

/** Returns `files` for one ascending pass over one file. It reads in large blocks, because a journal has many small records. */
export function readingAhead(files: SpillFiles): SpillFiles {
	let block: Buffer = Buffer.alloc(0);
	let start = 0;
	return {
		...files,
		async read(file, at, length) {
			if (at < start || at + length > start + block.length) {
				block = await files.read(file, at, Math.max(length, READ_AHEAD_BYTES));
				start = at;
			}
			return block.subarray(at - start, at - start + length);
		},
	};
}

/** Creates a directory and its parents. Resolves once their directory entries are durable. */
async function makeDirectory(directory: string): Promise<void> {
	const first = await fs.mkdir(directory, { recursive: true });
	if (first === undefined) return;
	for (let made = path.resolve(directory); made.length >= first.length; made = path.dirname(made))
		await syncDirectory(path.dirname(made));
}

async function write(file: string, flags: "a" | "w", parts: readonly Buffer[]): Promise<void> {
	const handle = await fs.open(file, flags, 0o600);
	try {
		for (let from = 0; from < parts.length; from += VECTORS) {
			const some = parts.slice(from, from + VECTORS);
			const wanted = some.reduce((sum, part) => sum + part.length, 0);
			const { bytesWritten } = await handle.writev(some);
			if (bytesWritten !== wanted) await handle.appendFile(Buffer.concat(some).subarray(bytesWritten));
		}
		await handle.datasync();
	} finally {
		await handle.close();
	}
}
