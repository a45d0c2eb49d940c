import type { Clock } from "@sensocto/supervision";
import { messageOf } from "../../../infrastructure/message-of.ts";
import type { Blob, BlobFiles } from "../blob-files.ts";
import type { BlobStore } from "../blob-store.ts";
import type { SharedFiles } from "./shared-files.ts";

/**
 * Time after its last use during which a file is not evicted, in ms. It exceeds the time between obtaining a file and
 * opening it: a history read and a one-time download both expire after 30 s.
 */
const IN_USE_MS = 60_000;

/** Dependencies of {@link FileCache}. */
export interface FileCacheOptions {
	readonly clock: Clock;
	readonly files: BlobFiles;
	readonly shared: SharedFiles;
	readonly store: Pick<BlobStore, "bind" | "isStoring" | "live" | "share">;
	readonly limitBytes: number;
}

/**
 * Manages this node's files as a cache of shared storage.
 *
 * 1. A file is evicted only after shared storage has just confirmed that it has a copy.
 * 2. A file is not evicted between {@link use} and its opening. An open file stays readable after its eviction.
 * 3. Files that exist only on this node are uploaded.
 */
export class FileCache {
	readonly #options: FileCacheOptions;
	/** Time of the last use, in ms since 1970. {@link maintain} drops the entries of files that are gone. */
	readonly #usedAt = new Map<string, number>();
	#eviction: Promise<unknown> | undefined;
	#needsUpload = true;
	#unchecked = 0;

	constructor(options: FileCacheOptions) {
		this.#options = options;
	}

	/** Number of files that may exist only on this node. */
	get unchecked(): number {
		return this.#unchecked;
	}

	/** Protects a file from eviction for {@link IN_USE_MS}. Call it before checking that the file exists. */
	async use(hash: string): Promise<void> {
		this.#usedAt.set(hash, this.#options.clock.now());
		await this.#eviction;
	}

	/** Reports a file that came from somewhere other than shared storage. */
	addedLocally(): void {
		this.#needsUpload = true;
	}

	/**
	 * Uploads the files that shared storage lacks, then evicts files down to the limit.
	 * @returns the number of both
	 * @throws the error of the first failed upload, after it has handled the other files
	 */
	async maintain(signal?: AbortSignal): Promise<number> {
		const { files, limitBytes, shared, store } = this.#options;
		if (this.#needsUpload && this.#unchecked === 0) this.#unchecked = files.count;
		await store.bind();
		await shared.check();
		if (!this.#needsUpload && files.bytes <= limitBytes && this.#usedAt.size <= files.count) return 0;
		const local: (Blob & { readonly at: number })[] = [];
		for await (const file of files.list()) local.push(file);
		const present = new Set(local.map(({ hash }) => hash));
		for (const hash of this.#usedAt.keys())
			if (!present.has(hash) && !this.#isInUse(hash)) this.#usedAt.delete(hash);
		// Consider only files that the database lists. Garbage collection deletes the others.
		const live = await store.live(local.map(({ hash }) => hash));
		const lastUse = ({ at, hash }: (typeof local)[number]) => Math.max(at, this.#usedAt.get(hash) ?? 0);
		const oldestFirst = local
			// A size that differs from the database's means that the local copy is damaged.
			.filter(({ hash, size }) => live.get(hash) === size)
			.sort((a, b) => lastUse(a) - lastUse(b));
		const { errors, uploaded } = await this.#upload(oldestFirst, signal);
		const evicted = await this.#evict(oldestFirst, signal);
		if (errors.length > 0) throw errors[0];
		return uploaded + evicted;
	}

	async #upload(
		blobs: readonly Blob[],
		signal: AbortSignal | undefined,
	): Promise<{ uploaded: number; errors: unknown[] }> {
		if (!this.#needsUpload) return { uploaded: 0, errors: [] };
		const { shared, store } = this.#options;
		this.#needsUpload = false;
		this.#unchecked = blobs.length;
		let uploaded = 0;
		const errors: unknown[] = [];
		try {
			for (const blob of blobs) {
				if (signal?.aborted) break;
				try {
					if (await store.share(blob)) uploaded++;
					this.#unchecked--;
				} catch (error) {
					// `check` throws if shared storage itself is failing, so the loop continues only if just this file failed.
					await shared.check();
					errors.push(
						new Error(`Failed to upload the file ${blob.hash}: ${messageOf(error)}`, { cause: error }),
					);
				}
			}
		} finally {
			this.#needsUpload ||= this.#unchecked > 0;
		}
		return { uploaded, errors };
	}

	async #evict(blobs: readonly Blob[], signal: AbortSignal | undefined): Promise<number> {
		const { files, limitBytes, shared } = this.#options;
		let evicted = 0;
		for (const blob of blobs) {
			if (files.bytes <= limitBytes || signal?.aborted) break;
			if (this.#isInUse(blob.hash)) continue;
			if (!(await shared.has(blob))) this.#needsUpload = true;
			else if (!this.#isInUse(blob.hash)) {
				const removal = files.remove(blob.hash);
				this.#eviction = Promise.allSettled([removal]);
				await removal;
				evicted++;
			}
		}
		return evicted;
	}

	#isInUse(hash: string): boolean {
		const { clock, store } = this.#options;
		const usedAt = this.#usedAt.get(hash) ?? Number.NEGATIVE_INFINITY;
		return clock.now() - usedAt < IN_USE_MS || store.isStoring(hash);
	}
}
