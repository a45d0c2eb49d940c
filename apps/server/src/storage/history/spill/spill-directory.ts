import path from "node:path";
import type { DatabaseLogger } from "../../../infrastructure/database/database.ts";
import { claimPath } from "../../../infrastructure/database/embedded/launch-lock.ts";
import { type FileLock, lockFile } from "../../../infrastructure/file-lock.ts";
import { unlessMissing } from "../../../infrastructure/unless-missing.ts";
import type { SpillFiles } from "./spill-files.ts";

const QUARANTINE = "quarantine";
/** Name of the lock file that the owning process holds in each folder. */
const LOCK = "lock";

/**
 * The folder for spill files, which buffer samples while the database is unavailable. All processes that use the same
 * data directory share it.
 *
 * 1. Each process creates its own subfolder with its first spill file and holds a file lock in it. The OS releases the
 *    lock however the process exits. The next process to start adopts any unlocked subfolder.
 * 2. A process also claims its subfolder's path with `claimPath`, which protects an adopted subfolder on Windows.
 */
export class SpillDirectory {
	readonly #root: string;
	readonly #own: string;
	readonly #files: SpillFiles;
	readonly #logger: Pick<DatabaseLogger, "warn">;
	#opening: Promise<void> | undefined;
	#releaseName: (() => void) | undefined;
	#locking: Promise<FileLock> | undefined;

	/** @param ownerId a unique id for this process, never reused */
	constructor(root: string, ownerId: string, files: SpillFiles, logger: Pick<DatabaseLogger, "warn">) {
		this.#root = root;
		this.#own = path.join(root, ownerId);
		this.#files = files;
		this.#logger = logger;
	}

	/** The folder for damaged files, shared by all processes. */
	get quarantine(): string {
		return path.join(this.#root, QUARANTINE);
	}

	/** Returns the folder of a shard. */
	shard(shard: number): string {
		return path.join(this.#own, String(shard));
	}

	/** Claims this process's folder and adopts the files of terminated processes. Runs only once. */
	open(shards: number): Promise<void> {
		this.#opening ??= this.#open(shards);
		return this.#opening;
	}

	/** Creates and locks this process's folder, so that no other process adopts it. Call this before writing there. */
	async make(): Promise<void> {
		this.#locking ??= this.#createOwn();
		try {
			await this.#locking;
		} catch (error) {
			this.#locking = undefined; // Allow a retry: a full disk may have space next time.
			throw error;
		}
	}

	/** Releases the folder, so that the next process can adopt it. */
	async close(): Promise<void> {
		this.#releaseName?.();
		this.#releaseName = undefined;
		this.#opening = undefined;
		const lock = await this.#locking;
		this.#locking = undefined;
		lock?.release();
	}

	async #open(shards: number): Promise<void> {
		this.#releaseName = await claimPath(this.#own);
		if ((await this.#files.list(this.#own)).length > 0) await this.make();
		for (const name of await this.#files.list(this.#root)) {
			const folder = path.join(this.#root, name);
			if (name === QUARANTINE || folder === this.#own) continue;
			const releaseName = await claimPath(folder);
			if (!releaseName) continue;
			const lock = await this.#lock(folder);
			if (lock) {
				await this.#adopt(folder, shards);
				// Windows cannot delete a locked file, so the lock is released first. The `claimPath` claim protects the folder
				// until it is removed.
				const isReleasedFirst = process.platform === "win32";
				if (isReleasedFirst) lock.release();
				await this.#files.removeDirectory(folder);
				if (!isReleasedFirst) lock.release();
			}
			releaseName();
		}
	}

	async #createOwn(): Promise<FileLock> {
		for (;;) {
			await this.#files.makeDirectory(this.#own);
			const lock = await this.#lock(this.#own);
			if (lock) return lock; // Otherwise another process took the folder for abandoned and is removing it.
		}
	}

	/** @returns `undefined` if another process has locked or removed the folder */
	async #lock(folder: string): Promise<FileLock | undefined> {
		const warn = (reason: string) =>
			this.#logger.warn({ reason }, "the folder of spill files cannot be locked");
		return await unlessMissing(lockFile(path.join(folder, LOCK), warn));
	}

	async #adopt(folder: string, shards: number): Promise<void> {
		for (const shard of await this.#files.list(folder)) {
			if (shard === LOCK) continue;
			const target = this.shard(Number(shard) % shards);
			for (const name of await this.#files.list(path.join(folder, shard))) {
				await this.make();
				await this.#files.move(path.join(folder, shard, name), target, name);
			}
		}
	}
}
