import { createReadStream } from "node:fs";
import { glob, open, realpath, rm, writeFile } from "node:fs/promises";
import path from "node:path";
import { Readable } from "node:stream";
import { DAY_MS } from "@sensocto/protocol";
import type { Clock } from "@sensocto/supervision";
import { type Blob, BlobFiles } from "../blob-files.ts";
import type { SharedStorage } from "./shared-storage.ts";

/** Age at which an incomplete file can no longer belong to a running upload of another node, in ms. */
const ABANDONED_MS = DAY_MS;

/** Dependencies of {@link FolderStorage}. */
export interface FolderStorageOptions {
	readonly clock: Clock;
	/** This node's cache, which must be a different folder. */
	readonly cacheFolder: string;
}

/**
 * Shared storage in a folder that all nodes mount. It has the layout of `DATA_DIR/blobs`.
 *
 * The folder is never created: if it is missing, its volume is probably not mounted.
 */
export class FolderStorage implements SharedStorage {
	readonly location: string;
	readonly #files: BlobFiles;
	readonly #options: FolderStorageOptions;

	constructor(folder: string, options: FolderStorageOptions) {
		this.location = folder;
		this.#files = new BlobFiles(folder);
		this.#options = options;
	}

	async check(): Promise<void> {
		await this.#prepare();
		await writeFile(path.join(this.location, ".write-test"), "ok");
	}

	async marker(text?: string): Promise<string | undefined> {
		await this.#verifyFolder();
		return await this.#files.marker(text);
	}

	async list(): Promise<string[]> {
		return (await Readable.from(glob("??/*", { cwd: this.location })).toArray()).map((file) => file.slice(3));
	}

	async put({ hash }: Blob, file: string): Promise<void> {
		await this.#prepare();
		const content = async function* (): AsyncGenerator<Buffer> {
			yield* createReadStream(file);
		};
		await this.#files.write(content(), hash);
	}

	async get(hash: string): Promise<Readable | undefined> {
		if ((await this.sizeOf(hash)) === undefined) return undefined;
		return (await open(this.#files.pathOf(hash))).createReadStream();
	}

	async sizeOf(hash: string): Promise<number | undefined> {
		await this.#verifyFolder();
		return await this.#files.sizeOf(hash);
	}

	async remove(hash: string): Promise<void> {
		await this.#verifyFolder();
		await rm(this.#files.pathOf(hash), { force: true });
	}

	async #prepare(): Promise<void> {
		await this.#verifyFolder();
		await this.#files.removeUnfinished(this.#options.clock.now() - ABANDONED_MS);
	}

	async #verifyFolder(): Promise<void> {
		const { cacheFolder } = this.#options;
		const folder = await realpath(this.location).catch((error: NodeJS.ErrnoException) => {
			throw error.code === "ENOENT" ? new Error("the folder does not exist; mount or create it") : error;
		});
		// The cache does not exist before the first start.
		const cache = await realpath(cacheFolder).catch(() => cacheFolder);
		// Eviction would otherwise delete the only copy of a file.
		if ((folder + path.sep).startsWith(cache + path.sep))
			throw new Error("the folder must be outside DATA_DIR/blobs");
	}
}
