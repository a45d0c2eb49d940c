import { randomUUID } from "node:crypto";
import { createWriteStream } from "node:fs";
import { mkdir, readFile, rename, rm, stat, utimes, writeFile } from "node:fs/promises";
import path from "node:path";
import { pipeline } from "node:stream/promises";
import { createBLAKE3 } from "hash-wasm";
import { listOwnFiles } from "../../infrastructure/own-files.ts";
import { syncDirectory } from "../../infrastructure/sync-directory.ts";
import { unlessMissing } from "../../infrastructure/unless-missing.ts";

/** Subfolder for files that are still being written. */
export const UNFINISHED = "unfinished";
/** Name of the file that binds a store to its database. */
export const MARKER = ".installation";

/** A content-addressed file. */
export interface Blob {
	/** BLAKE3 of its content, as 64 hexadecimal digits. */
	readonly hash: string;
	readonly size: number;
}

/** Thrown if content does not have the expected hash. */
export class ContentMismatch extends Error {
	constructor(expected: string, actual: string) {
		super(`expected the content ${expected}, got ${actual}`);
	}
}

/** Returns a file's path relative to its folder, with a forward slash: `sendFile` rejects backslashes. */
export function relativePath(hash: string): string {
	return `${hash.slice(0, 2)}/${hash}`;
}

/** Passes content through. @throws ContentMismatch after the last chunk if the hash differs */
export async function* verified(
	content: AsyncIterable<Uint8Array>,
	expected: string,
): AsyncGenerator<Uint8Array> {
	const hasher = (await createBLAKE3()).init();
	for await (const chunk of content) {
		hasher.update(chunk);
		yield chunk;
	}
	const hash = hasher.digest("hex");
	if (hash !== expected) throw new ContentMismatch(expected, hash);
}

/**
 * This server's files on disk, each named after its content hash.
 *
 * 1. Writes are atomic, even if the power fails.
 * 2. A file's content matches the hash in its name.
 */
export class BlobFiles {
	readonly #folder: string;
	#bytes = 0;
	#count = 0;

	constructor(folder: string) {
		this.#folder = folder;
	}

	get folder(): string {
		return this.#folder;
	}

	/** Total size of the files. */
	get bytes(): number {
		return this.#bytes;
	}

	/** Number of files. */
	get count(): number {
		return this.#count;
	}

	/**
	 * Removes incomplete files and counts the others.
	 * @param cutOffBefore Incomplete files last written before this time are removed, in ms since 1970.
	 */
	async open(cutOffBefore: number): Promise<void> {
		await this.removeUnfinished(cutOffBefore);
		this.#bytes = 0;
		this.#count = 0;
		for await (const { size } of this.list()) {
			this.#bytes += size;
			this.#count++;
		}
	}

	/** Creates the folder for incomplete files, and removes those last written before a time in ms since 1970. */
	async removeUnfinished(before: number): Promise<void> {
		const unfinished = path.join(this.#folder, UNFINISHED);
		await mkdir(unfinished, { recursive: true });
		for (const name of await listOwnFiles(unfinished)) {
			const entry = await unlessMissing(stat(path.join(unfinished, name)));
			if (entry !== undefined && entry.mtimeMs < before)
				await rm(path.join(unfinished, name), { force: true });
		}
	}

	/** Returns a file's path relative to {@link folder}. */
	relativePath(hash: string): string {
		return relativePath(hash);
	}

	pathOf(hash: string): string {
		return path.join(this.#folder, relativePath(hash));
	}

	async has(hash: string): Promise<boolean> {
		return (await this.sizeOf(hash)) !== undefined;
	}

	/**
	 * Writes a file.
	 * @param expected The content hash, if known.
	 * @throws Error if the hash differs or `body` throws. Nothing is stored in that case.
	 */
	async write(body: AsyncIterable<Uint8Array>, expected?: string): Promise<Blob> {
		const unfinished = path.join(this.#folder, UNFINISHED, randomUUID());
		const hasher = await createBLAKE3();
		hasher.init();
		let size = 0;
		const hashed = async function* (chunks: AsyncIterable<Uint8Array>): AsyncGenerator<Uint8Array> {
			for await (const chunk of chunks) {
				hasher.update(chunk);
				size += chunk.length;
				yield chunk;
			}
		};
		const file = createWriteStream(unfinished, { flags: "wx", flush: true });
		try {
			await pipeline(body, hashed, file);
			const hash = hasher.digest("hex");
			if (expected !== undefined && hash !== expected) throw new ContentMismatch(expected, hash);
			const folder = path.join(this.#folder, hash.slice(0, 2));
			await mkdir(folder, { recursive: true });
			const before = await this.sizeOf(hash);
			// Replace an existing file too: its modification time starts the garbage collection grace period.
			await rename(unfinished, path.join(folder, hash)).catch(async (error: NodeJS.ErrnoException) => {
				// Windows cannot replace a file that is open, for example for a download. The content is the same.
				if (before === undefined || error.code !== "EPERM") throw error;
				const { mtime } = await stat(unfinished);
				await utimes(path.join(folder, hash), mtime, mtime);
				await rm(unfinished);
			});
			await syncDirectory(folder);
			await syncDirectory(this.#folder);
			this.#bytes += size - (before ?? 0);
			if (before === undefined) this.#count++;
			return { hash, size };
		} catch (error) {
			// The body can fail before the stream has created the file.
			if (!file.closed) await new Promise<void>((resolve) => file.once("close", resolve).destroy());
			await rm(unfinished, { force: true });
			throw error;
		}
	}

	/** Returns the marker, after replacing it atomically with `text` if that is given. */
	async marker(text?: string): Promise<string | undefined> {
		const [file, unfinished] = [
			path.join(this.#folder, MARKER),
			path.join(this.#folder, UNFINISHED, randomUUID()),
		];
		if (text === undefined) return await unlessMissing(readFile(file, "utf8"));
		await mkdir(path.dirname(unfinished), { recursive: true });
		await writeFile(unfinished, text, { flush: true });
		return await rename(unfinished, file).then(() => text);
	}

	async remove(hash: string): Promise<void> {
		const size = await this.sizeOf(hash);
		await rm(this.pathOf(hash), { force: true });
		if (size === undefined) return;
		this.#bytes -= size;
		this.#count--;
	}

	/** Yields every file with the time of its last write, in ms since 1970. */
	async *list(): AsyncGenerator<Blob & { readonly at: number }> {
		for (const part of await listOwnFiles(this.#folder)) {
			if (part === UNFINISHED) continue;
			for (const hash of await listOwnFiles(path.join(this.#folder, part))) {
				const entry = await unlessMissing(stat(path.join(this.#folder, part, hash)));
				if (entry !== undefined) yield { hash, size: entry.size, at: entry.mtimeMs };
			}
		}
	}

	/** Returns a file's size in bytes, or undefined if it does not exist. */
	async sizeOf(hash: string): Promise<number | undefined> {
		return (await unlessMissing(stat(this.pathOf(hash))))?.size;
	}
}
