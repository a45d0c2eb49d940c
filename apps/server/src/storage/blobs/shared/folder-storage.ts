import { randomUUID } from "node:crypto";
import { createReadStream } from "node:fs";
import { mkdir, readFile, realpath, writeFile } from "node:fs/promises";
import path from "node:path";
import type { Readable } from "node:stream";
import { DAY_MS } from "@sensocto/protocol";
import type { Clock } from "@sensocto/supervision";
import { DiskProcess } from "../../../infrastructure/disk-process.ts";
import { isUnmounted, mountPointOf } from "../../../infrastructure/mount-point.ts";
import { isOwnFile } from "../../../infrastructure/own-files.ts";
import { unlessMissing } from "../../../infrastructure/unless-missing.ts";
import { type Blob, MARKER, relativePath, UNFINISHED, verified } from "../blob-files.ts";
import type { SharedStorage } from "./shared-storage.ts";

/** Age at which an incomplete file can no longer belong to a running upload of another node, in ms. */
const ABANDONED_MS = DAY_MS;
/** The file in the cache folder whose two lines are the shared folder and the mount point of its disk. */
const MOUNT_RECORD = ".shared-mount";
/** Each chunk is flushed, so that the timeout does not depend on the size of a file. */
const CHUNK_BYTES = 4 * 1024 * 1024;

/** Dependencies of {@link FolderStorage}. */
export interface FolderStorageOptions {
	readonly clock: Clock;
	/** This node's cache, which must be a different folder. */
	readonly cacheFolder: string;
	/** Timeout of each access to the folder, in ms. */
	readonly timeoutMs: number;
}

/**
 * Shared storage in a folder that all nodes mount. It has the layout of `DATA_DIR/blobs`.
 *
 * The folder is never created: if it is missing, its volume is probably not mounted.
 */
export class FolderStorage implements SharedStorage {
	readonly location: string;
	readonly #disk: DiskProcess;
	readonly #options: FolderStorageOptions;

	constructor(folder: string, options: FolderStorageOptions) {
		this.location = folder;
		this.#disk = new DiskProcess(options.timeoutMs);
		this.#options = options;
	}

	async check(): Promise<void> {
		await this.#prepare();
		await this.#disk.call("writeFile", path.join(this.location, ".write-test"), "ok");
		const { cacheFolder } = this.#options;
		const mountPoint = await mountPointOf(this.#disk, this.location);
		await mkdir(cacheFolder, { recursive: true });
		await writeFile(path.join(cacheFolder, MOUNT_RECORD), `${this.location}\n${mountPoint}`);
	}

	async marker(text?: string): Promise<string | undefined> {
		const file = path.join(this.location, MARKER);
		if (text !== undefined) {
			await this.#write(file, [Buffer.from(text)]);
			return text;
		}
		await this.#verifyFolder();
		return await unlessMissing(this.#disk.call("readFile", file, "utf8"));
	}

	async list(): Promise<string[]> {
		const hashes: string[][] = [];
		for (const name of await this.#names(this.location))
			if (name.length === 2) hashes.push(await this.#names(path.join(this.location, name)));
		return hashes.flat();
	}

	async put({ hash }: Blob, file: string): Promise<void> {
		const content = async function* (): AsyncGenerator<Uint8Array> {
			yield* createReadStream(file, { highWaterMark: CHUNK_BYTES });
		};
		await this.#write(this.#pathOf(hash), verified(content(), hash)).catch(async (error) => {
			// Windows cannot replace a file that is open, for example for a download. The content is the same.
			const isOpen = error.code === "EPERM" && (await this.sizeOf(hash)) !== undefined;
			if (!isOpen) throw error;
		});
	}

	async get(hash: string): Promise<Readable | undefined> {
		if ((await this.sizeOf(hash)) === undefined) return undefined;
		return this.#disk.read(this.#pathOf(hash));
	}

	async sizeOf(hash: string): Promise<number | undefined> {
		await this.#verifyFolder();
		return (await unlessMissing(this.#disk.call("stat", this.#pathOf(hash))))?.size;
	}

	async remove(hash: string): Promise<void> {
		await this.#verifyFolder();
		await this.#disk.call("rm", this.#pathOf(hash), { force: true });
	}

	#pathOf(hash: string): string {
		return path.join(this.location, relativePath(hash));
	}

	async #names(folder: string): Promise<string[]> {
		const names = (await unlessMissing(this.#disk.call("readdir", folder))) ?? [];
		return names.filter(isOwnFile);
	}

	/** Writes a file atomically, even if the power fails. */
	async #write(file: string, chunks: AsyncIterable<Uint8Array> | Iterable<Uint8Array>): Promise<void> {
		const disk = this.#disk;
		const unfinished = path.join(this.location, UNFINISHED, randomUUID());
		await this.#prepare();
		await disk.call("writeFile", unfinished, "", { flag: "wx" });
		try {
			for await (const chunk of chunks) await disk.call("appendFile", unfinished, chunk, { flush: true });
			await disk.call("mkdir", path.dirname(file), { recursive: true });
			await disk.call("rename", unfinished, file);
		} catch (error) {
			// If this fails too, a later upload removes the file.
			disk.call("rm", unfinished, { force: true }).catch(() => {});
			throw error;
		}
		await disk.call("syncDirectory", path.dirname(file));
		await disk.call("syncDirectory", this.location);
	}

	/** Creates the folder for incomplete files, and removes the abandoned ones. */
	async #prepare(): Promise<void> {
		await this.#verifyFolder();
		const folder = path.join(this.location, UNFINISHED);
		await this.#disk.call("mkdir", folder, { recursive: true });
		for (const name of await this.#names(folder)) {
			const file = path.join(folder, name);
			const stats = await unlessMissing(this.#disk.call("stat", file));
			if (stats !== undefined && stats.mtimeMs < this.#options.clock.now() - ABANDONED_MS)
				await this.#disk.call("rm", file, { force: true });
		}
	}

	async #verifyFolder(): Promise<void> {
		const { cacheFolder } = this.#options;
		const folder = await unlessMissing(this.#disk.call("realpath", this.location));
		if (folder === undefined) throw new Error("the folder does not exist; mount or create it");
		// The cache does not exist before the first start.
		const cache = await realpath(cacheFolder).catch(() => cacheFolder);
		// Eviction would otherwise delete the only copy of a file.
		if ((folder + path.sep).startsWith(cache + path.sep))
			throw new Error("the folder must be outside DATA_DIR/blobs");
		await this.#verifyMount();
	}

	/** A folder that is itself a mount point also exists without its disk, but then has no marker. */
	async #verifyMount(): Promise<void> {
		if (await unlessMissing(this.#disk.call("stat", path.join(this.location, MARKER)))) return;
		const { cacheFolder } = this.#options;
		const record = path.join(cacheFolder, MOUNT_RECORD);
		const [folder, known] = (await unlessMissing(readFile(record, "utf8")))?.split("\n") ?? [];
		if (folder !== this.location || !known) return;
		if (isUnmounted(known, await mountPointOf(this.#disk, this.location), cacheFolder))
			throw new Error(`no disk is mounted at ${known}; if that is intended, delete ${record}`);
	}
}
