import path from "node:path";
import type { DatabaseLogger } from "../../../infrastructure/database/database.ts";
import { claimPath } from "../../../infrastructure/database/embedded/launch-lock.ts";
import { type FileLock, lockFile } from "../../../infrastructure/file-lock.ts";
import type { SpillFiles } from "./spill-files.ts";

const QUARANTINE = "quarantine";
/** Locked in each folder by the process it belongs to. */
const LOCK = "lock";

/**
 * The folder of spill files of one data directory, shared by the processes that use it.
 *
 * 1. Each process has a folder of its own in it, made with the first file, and holds a lock in that folder while it
 *    lives, which the system releases however it ends: a folder nobody holds belongs to the next process that starts.
 * 2. It claims the folder's name as well: servers of the first release, which may still be stopping, know only that.
 */
export class SpillDirectory {
	readonly #root: string;
	readonly #own: string;
	readonly #files: SpillFiles;
	readonly #logger: Pick<DatabaseLogger, "warn">;
	#opening: Promise<void> | undefined;
	#releaseName: (() => void) | undefined;
	#locking: Promise<FileLock> | undefined;

	/** @param ownerId names this process, as no other is ever named */
	constructor(root: string, ownerId: string, files: SpillFiles, logger: Pick<DatabaseLogger, "warn">) {
		this.#root = root;
		this.#own = path.join(root, ownerId);
		this.#files = files;
		this.#logger = logger;
	}

	/** Where damaged files of all processes are kept. */
	get quarantine(): string {
		return path.join(this.#root, QUARANTINE);
	}

	/** The folder of a shard. */
	shard(shard: number): string {
		return path.join(this.#own, String(shard));
	}

	/** Claims its own folder and takes over what processes that ended left, once. */
	open(shards: number): Promise<void> {
		this.#opening ??= this.#open(shards);
		return this.#opening;
	}

	/** Makes its own folder, which nobody takes over from now on; to be called before something is written there. */
	async make(): Promise<void> {
		this.#locking ??= this.#makeOwn();
		try {
			await this.#locking;
		} catch (error) {
			this.#locking = undefined; // A full disk may have room the next time.
			throw error;
		}
	}

	/** Leaves its folder to the next process. */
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
				// Windows cannot delete a locked file. There, the claim on the name protects the folder until it is removed.
				const isReleasedFirst = process.platform === "win32";
				if (isReleasedFirst) lock.release();
				await this.#files.removeDirectory(folder);
				if (!isReleasedFirst) lock.release();
			}
			releaseName();
		}
	}

	async #makeOwn(): Promise<FileLock> {
		for (;;) {
			await this.#files.makeDirectory(this.#own);
			const lock = await this.#lock(this.#own);
			if (lock) return lock; // Else another process took the folder for one that was left, and removes it.
		}
	}

	/** @returns `undefined` when another process holds the folder or has removed it */
	async #lock(folder: string): Promise<FileLock | undefined> {
		try {
			return await lockFile(path.join(folder, LOCK), (reason) =>
				this.#logger.warn({ reason }, "the folder of spill files cannot be locked"),
			);
		} catch (error) {
			if ((error as NodeJS.ErrnoException).code === "ENOENT") return undefined;
			throw error;
		}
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
