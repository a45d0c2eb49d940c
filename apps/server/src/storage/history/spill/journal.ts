import path from "node:path";
import type { DatabaseLogger } from "../../../infrastructure/database/database.ts";
import { SerialQueue } from "../../../infrastructure/serial-queue.ts";
import type { FlushTarget } from "../write/apply-flush.ts";
import type { SealedRow } from "../write/flush.ts";
import type { SensorHandle } from "../write/sensor-handle.ts";
import type { ShardQueue } from "../write/shard-queue.ts";
import type { OpenSpillFile, SpillFiles } from "./spill-files.ts";
import { encodeRecord, SUFFIX } from "./spill-record.ts";
import type { SyncPacer } from "./sync-pacer.ts";

/** Sorts after the numbers with which the names of other spill files start. */
const PREFIX = "journal-";

/** Returns whether a spill file's name is that of a journal, or of one writer's journal. */
export const isJournal = (name: string, writerId = ""): boolean => name.startsWith(PREFIX + writerId);

/** Dependencies of a {@link Journal}. */
export interface JournalOptions {
	readonly queue: ShardQueue;
	readonly target: FlushTarget;
	readonly directory: string;
	readonly files: SpillFiles;
	readonly pacer: Pick<SyncPacer, "paused">;
	readonly logger: DatabaseLogger;
	/** Called before a file is created in the directory. */
	readonly claim: () => Promise<void>;
	readonly newId: () => string;
}

/** The records that one flush will supersede. */
interface JournalFile {
	readonly path: string;
	records: number;
	lastFlushId: number;
	handle?: OpenSpillFile | undefined;
	/** The encoded records that wait for the next write. */
	waiting: Buffer[];
}

/**
 * Spill files with copies of a shard's queued samples, which let a reply go out before the next flush.
 *
 * 1. All records that arrive during a write share the next one.
 * 2. A file is deleted once its samples are in the database or in an ordinary spill file. Only the next process reads it.
 * 3. After a failed write, it accepts nothing until the samples of that write are stored in another way.
 */
export class Journal {
	readonly #options: JournalOptions;
	readonly #operations = new SerialQueue();
	#files: JournalFile[] = [];
	/** Resolves after the latest write, even if that fails. */
	#written = Promise.resolve();
	/** The ids of the last record that could not be written, and of the last flush that has superseded records. */
	#failedId = 0;
	#supersededId = 0;
	#isHealthy = true;

	constructor(options: JournalOptions) {
		this.#options = options;
		options.queue.superseded = (flushId) => this.#delete(flushId);
	}

	/** Writes the sensor's samples that a kill would lose. Resolves with false if they must be stored in another way. */
	async secure(sensor: SensorHandle): Promise<boolean> {
		if (this.#hasGap || !this.#options.queue.copyForJournal(sensor, this.#add)) return false;
		// A retry adds no record, but its original may be in any earlier write.
		await this.#written;
		return !this.#hasGap;
	}

	/** Waits for the pending operations, and closes the files that are left for the next process. */
	close(): Promise<void> {
		return this.#operations.run(async () => {
			for (const file of this.#files) await closeFile(file);
		});
	}

	get #hasGap(): boolean {
		return this.#failedId > this.#supersededId;
	}

	readonly #add = (rows: SealedRow[], flushId: number): number => {
		const { directory, newId, queue, target } = this.#options;
		if (!queue.isJournaled) {
			const name = `${PREFIX}${target.writerId}-${String(flushId).padStart(16, "0")}_${newId()}${SUFFIX}`;
			this.#files.push({ path: path.join(directory, name), records: 0, lastFlushId: 0, waiting: [] });
		}
		const file = this.#files.at(-1)!;
		const parts = encodeRecord(file.records, { rows, sessions: [], origin: { ...target, flushId } });
		file.records += 1;
		file.lastFlushId = flushId;
		if (file.waiting.length === 0) this.#written = this.#operations.run(() => this.#write(file));
		for (const part of parts) file.waiting.push(part);
		return parts.reduce((sum, part) => sum + part.length, 0);
	};

	async #write(file: JournalFile): Promise<void> {
		const { claim, directory, files, logger, pacer } = this.#options;
		// The other requests of the pause, or of this turn of the event loop, share the write.
		await (pacer.paused ?? new Promise((resolve) => setImmediate(resolve)));
		const bytes = Buffer.concat(file.waiting.splice(0));
		const { lastFlushId } = file;
		try {
			// The file may end with part of a record.
			if (this.#hasGap) throw new Error("an earlier write has failed");
			if (file.handle === undefined) {
				await claim();
				await files.makeDirectory(directory);
				file.handle = await files.create(file.path);
			}
			await file.handle.append(bytes);
			this.#isHealthy = true;
		} catch (error) {
			this.#failedId = lastFlushId;
			if (this.#isHealthy)
				logger.warn(
					{ error: (error as Error).message },
					"the journal cannot be written; replies wait for the database",
				);
			this.#isHealthy = false;
		}
	}

	#delete(flushId: number): void {
		const { files, logger } = this.#options;
		this.#supersededId = Math.max(this.#supersededId, flushId);
		const superseded = this.#files.filter(({ lastFlushId }) => lastFlushId < flushId);
		this.#files = this.#files.slice(superseded.length);
		for (const file of superseded)
			this.#operations
				.run(async () => {
					await closeFile(file);
					await files.remove(file.path);
				})
				// The next process skips the file's records.
				.catch((error: Error) => logger.warn({ error: error.message }, "failed to delete a journal file"));
	}
}

async function closeFile(file: JournalFile): Promise<void> {
	const { handle } = file;
	file.handle = undefined;
	await handle?.close();
}
