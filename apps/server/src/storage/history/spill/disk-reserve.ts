import { randomBytes } from "node:crypto";
import { mkdir, open, rm } from "node:fs/promises";
import path from "node:path";
import { MINUTE_MS } from "@sensocto/protocol";
import type { Scope, Worker } from "@sensocto/supervision";
import { type WorkerSlot, workerFolder } from "../../../infrastructure/cluster/worker-slot.ts";
import { diskUsage } from "../../../infrastructure/disk-usage.ts";

const BLOCK_BYTES = 1_048_576;
/** Size at startup. The rest follows after a minute, so that a start writes little. */
const FIRST_BYTES = 4 * BLOCK_BYTES;
/** Space that the reserve leaves for the database. */
const HEADROOM_BYTES = 128 * BLOCK_BYTES;

/**
 * A file that holds disk space for the spill files. They share the disk with the embedded database, so they are needed
 * most when that disk is full.
 */
export class DiskReserve implements Worker {
	readonly #file: string;
	readonly #bytes: number;
	#growing: Promise<void> = Promise.resolve();

	constructor(dataDir: string, worker: WorkerSlot, bytes: number) {
		this.#file = workerFolder(dataDir, "disk-reserve", worker);
		this.#bytes = bytes;
	}

	async start(scope: Scope): Promise<void> {
		await this.#grow(Math.min(FIRST_BYTES, this.#bytes));
		scope.every(MINUTE_MS, () => this.#grow(this.#bytes));
	}

	/** Frees the space, so that a stopped server's folder is no larger than its data. */
	stop(): Promise<void> {
		return this.release();
	}

	/** Frees the space. It is reserved again when the disk has room. */
	async release(): Promise<void> {
		await this.#growing;
		// On a read-only disk, the file is missing or must stay. The write that needs the space reports that.
		await rm(this.#file, { force: true }).catch(() => {});
	}

	#grow(bytes: number): Promise<void> {
		// A full or read-only disk is reported by the server's checks. The next attempt follows in a minute.
		this.#growing = this.#write(bytes).catch(() => {});
		return this.#growing;
	}

	async #write(bytes: number): Promise<void> {
		await mkdir(path.dirname(this.#file), { recursive: true });
		await using file = await open(this.#file, "a", 0o600);
		const missing = bytes - (await file.stat()).size;
		if (missing <= 0) return;
		const { free } = await diskUsage(path.dirname(this.#file));
		// Zeros would take no space on a file system with compression.
		const block = randomBytes(BLOCK_BYTES);
		for (let left = Math.min(missing, free - HEADROOM_BYTES); left > 0; left -= BLOCK_BYTES)
			await file.appendFile(block);
	}
}
