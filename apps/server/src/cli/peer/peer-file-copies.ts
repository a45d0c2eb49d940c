import { readFile } from "node:fs/promises";
import path from "node:path";
import { z } from "zod";
import type { DownloadTarget } from "../../domain/rooms/files/file-downloader.ts";
import { type Blob, BlobFiles } from "../../storage/blobs/blob-files.ts";
import { spillFiles } from "../../storage/history/spill/spill-files.ts";

/** Pairs of a URL path and a content hash. */
const indexSchema = z.array(z.tuple([z.string(), z.string().regex(/^[\da-f]{64}$/)]));

/** Downloads a room's file from another node. */
type Download = (address: string, target: DownloadTarget) => Promise<Blob>;

/** The copies of a room's uploads that `sensocto peer` stores, so that it can send them to the other peers. */
export class PeerFileCopies {
	readonly files: BlobFiles;
	readonly #indexFile: string;
	readonly #maxBytes: number;
	/** The stored files by URL path. */
	readonly #index = new Map<string, Blob>();
	/** URL paths whose failure has been reported. */
	#failed = new Set<string>();

	/** @param maxBytes Maximum total size of the files. */
	constructor(folder: string, maxBytes: number) {
		this.files = new BlobFiles(path.join(folder, "files"));
		this.#indexFile = path.join(folder, "file-index");
		this.#maxBytes = maxBytes;
	}

	/** Finds the files of earlier runs. */
	async open(): Promise<void> {
		await this.files.open(Number.POSITIVE_INFINITY);
		for (const [address, hash] of await this.#readIndex()) {
			const size = await this.files.sizeOf(hash);
			if (size !== undefined) this.#index.set(address, { hash, size });
		}
	}

	/** Returns a stored file by its URL path or content hash. */
	find(address: string): Blob | undefined {
		return this.#index.get(address) ?? [...this.#index.values()].find(({ hash }) => hash === address);
	}

	/** Deletes the files whose URL path is not listed. */
	async removeExcept(listed: readonly string[]): Promise<void> {
		const removed = [...this.#index.keys()].filter((address) => !listed.includes(address));
		for (const address of removed) this.#index.delete(address);
		// This also finds a file whose entry a kill has lost.
		for await (const { hash } of this.files.list())
			if (this.find(hash) === undefined) await this.files.remove(hash);
		if (removed.length > 0) await this.#writeIndex();
	}

	/** Downloads the missing files among these URL paths. Must not overlap with itself or {@link removeExcept}. */
	async copyMissing(listed: readonly string[], download: Download, signal: AbortSignal): Promise<void> {
		if (this.#maxBytes === 0) return;
		const failed = new Set<string>();
		for (const address of listed) {
			if (this.#index.has(address)) continue;
			try {
				await this.#copy(address, download);
				console.error(`Stored a copy of ${address} for the other peers.`);
			} catch (error) {
				if (signal.aborted) return;
				if (!this.#failed.has(address))
					console.error(`Failed to copy ${address}; will retry: ${(error as Error).message}`);
				failed.add(address);
			}
		}
		this.#failed = failed;
	}

	async #copy(address: string, download: Download): Promise<void> {
		const file = await download(address, {
			maxBytes: this.#maxBytes - this.files.bytes,
			store: (content, hash) => this.files.write(content, hash),
		});
		this.#index.set(address, file);
		await this.#writeIndex();
	}

	async #readIndex(): Promise<z.infer<typeof indexSchema>> {
		try {
			return indexSchema.parse(JSON.parse(await readFile(this.#indexFile, "utf8")));
		} catch {
			// The index is missing or damaged, so the files are copied again.
			return [];
		}
	}

	#writeIndex(): Promise<void> {
		const entries = Array.from(this.#index, ([address, { hash }]) => [address, hash]);
		return spillFiles.replace(this.#indexFile, [Buffer.from(JSON.stringify(entries))]);
	}
}
