import { committed, settled } from "../../ui/indexed-db.ts";
import type { PracticeChange, PracticeStore } from "./practice-store.ts";
import type { SampleChunk, StoredPractice } from "./stored-practice.ts";

const DATABASE = "sensocto-practice";
const PRACTICES = "practices";
const SAMPLES = "samples";
const BACKLOG = "backlog";

/** Time after which a database that does not open counts as unavailable, in ms. */
const OPEN_TIMEOUT_MS = 5_000;

/** Bytes that {@link IndexedStore.hasSpace} writes: about as much as ten minutes of a fingertip need. */
const PROBE_BYTES = 8 * 65_536;

type Work<T> = (practices: IDBObjectStore, samples: IDBObjectStore) => T;

/** The practice in the browser's IndexedDB, and the unsent samples of live streams. */
export class IndexedStore implements PracticeStore {
	#database: Promise<IDBDatabase> | undefined;

	/** Whether the browser stores another practice. Its estimate of the free space is not reliable, so this writes. */
	async hasSpace(): Promise<boolean> {
		// Random bytes cannot be compressed.
		const bytes = Array.from({ length: PROBE_BYTES / 65_536 }, () =>
			crypto.getRandomValues(new Uint8Array(65_536)),
		);
		try {
			await this.#transact("readwrite", (_, samples) => samples.put(bytes, "probe"));
			await this.#transact("readwrite", (_, samples) => samples.delete("probe"));
			return true;
		} catch {
			return false;
		}
	}

	async list(): Promise<StoredPractice[]> {
		return (await this.#transact("readonly", (practices) => practices.getAll())).result;
	}

	async update(id: string, change: PracticeChange, chunks: readonly SampleChunk[] = []) {
		let after: StoredPractice | undefined;
		await this.#transact("readwrite", (practices, samples) => {
			const read = practices.get(id);
			read.onsuccess = () => {
				after = change(read.result);
				if (after === undefined) return;
				practices.put(after, id);
				// The count grows with every chunk, so it orders them.
				if (chunks.length > 0) samples.put(chunks, [id, after.sampleCount]);
			};
		});
		return after;
	}

	async samples(id: string): Promise<SampleChunk[]> {
		return (await this.#transact("readonly", (_, samples) => samples.getAll(samplesOf(id)))).result.flat();
	}

	async removeSamples(id: string): Promise<void> {
		await this.#transact("readwrite", (_, samples) => samples.delete(samplesOf(id)));
	}

	async remove(id: string): Promise<void> {
		await this.#transact("readwrite", (practices, samples) => {
			practices.delete(id);
			samples.delete(samplesOf(id));
		});
	}

	/** Returns the unsent samples of all live streams. */
	async backlogs(): Promise<unknown[]> {
		const all = IDBKeyRange.bound([BACKLOG, ""], [BACKLOG, []]);
		return (await this.#transact("readonly", (_, samples) => samples.getAll(all))).result;
	}

	/** Replaces or deletes the unsent samples of a live stream. */
	async setBacklog(session: string, backlog: object | undefined): Promise<void> {
		await this.#transact("readwrite", (_, samples) => {
			if (backlog === undefined) samples.delete([BACKLOG, session]);
			else samples.put(backlog, [BACKLOG, session]);
			// A page that is being unloaded would not get to the automatic commit.
			samples.transaction.commit();
		});
	}

	/** Returns the result of `work` once its transaction has been committed. */
	async #transact<T>(mode: IDBTransactionMode, work: Work<T>): Promise<T> {
		const connecting = this.#connect();
		const database = await connecting;
		// Safari closes the connection of a page that was in the background. A transaction that failed has changed nothing.
		return commit(database, mode, work).catch(async () => {
			database.close();
			// Another transaction may have reconnected already.
			if (this.#database === connecting) this.#database = undefined;
			return commit(await this.#connect(), mode, work);
		});
	}

	#connect(): Promise<IDBDatabase> {
		this.#database ??= open().catch((error: unknown) => {
			this.#database = undefined;
			throw error;
		});
		return this.#database;
	}
}

async function commit<T>(database: IDBDatabase, mode: IDBTransactionMode, work: Work<T>): Promise<T> {
	const transaction = database.transaction([PRACTICES, SAMPLES], mode);
	const result = work(transaction.objectStore(PRACTICES), transaction.objectStore(SAMPLES));
	await committed(transaction);
	return result;
}

const samplesOf = (id: string): IDBKeyRange => IDBKeyRange.bound([id, 0], [id, Number.POSITIVE_INFINITY]);

function open(): Promise<IDBDatabase> {
	return new Promise((resolve, reject) => {
		const request = indexedDB.open(DATABASE, 1);
		request.onupgradeneeded = () => {
			for (const name of [PRACTICES, SAMPLES]) request.result.createObjectStore(name);
		};
		settled(request).then(resolve, reject);
		setTimeout(() => reject(new Error("timeout")), OPEN_TIMEOUT_MS);
	});
}
