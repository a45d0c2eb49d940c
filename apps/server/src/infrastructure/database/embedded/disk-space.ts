import { statfs } from "node:fs/promises";
import type { Clock } from "@sensocto/supervision";
import type pg from "pg";

/** Minimum free space. PostgreSQL writes its log in 16 MB files and stops if it cannot create the next one. */
export const MIN_FREE_BYTES = 64 * 1024 * 1024;
/** SQLSTATE `disk_full`. */
const DISK_FULL = "53100";
/**
 * How long a write that failed with `disk_full` is reported as a problem, in ms. Sample writes are retried more often
 * than this.
 */
const REFUSED_MS = 60_000;

/**
 * Detects a full database disk: from the free space for the embedded server, and from failed writes for an external
 * one.
 */
export class DiskSpace {
	readonly #clock: Clock;
	#refusedAt = Number.NEGATIVE_INFINITY;

	constructor(clock: Clock) {
		this.#clock = clock;
	}

	/** Watches a pool for writes that fail because the disk is full. */
	follow(pool: pg.Pool): void {
		pool.on("release", (error) => {
			if ((error as { code?: string } | undefined)?.code === DISK_FULL)
				this.#refusedAt = this.#clock.monotonic();
		});
	}

	/**
	 * Returns a description of the problem for the operator, or `undefined` if there is enough space.
	 * @param directory the database directory, if it is on this machine
	 */
	async problem(directory?: string): Promise<string | undefined> {
		if (directory !== undefined) {
			const { bavail, bsize } = await statfs(directory);
			const bytes = bavail * bsize;
			if (bytes < MIN_FREE_BYTES)
				return `the disk is full: ${Math.floor(bytes / 1024 / 1024)} MB are left for ${directory}; free up disk space`;
		}
		if (this.#clock.monotonic() - this.#refusedAt < REFUSED_MS)
			return "the disk of the database server is full; free up disk space";
		return undefined;
	}
}
