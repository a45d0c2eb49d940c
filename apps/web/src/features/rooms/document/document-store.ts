import type { DocChange, DocOptions, LeaderRecord, RoomDoc, Signer } from "@sensocto/room-doc";
import { committed, settled } from "../../../ui/indexed-db.ts";

interface StoredDocument {
	readonly name: string;
	readonly snapshot: Uint8Array;
	readonly signer?: Signer | undefined;
	/** Epoch milliseconds. */
	readonly openedAt: number;
}

/** It has no `openedAt`, and so does not count as a document. */
interface StoredRecord {
	readonly name: string;
	readonly record: LeaderRecord;
}

/** The options of a document that come from its stored data. */
export type StoredOptions = Pick<DocOptions, "leaderRecord" | "saved">;

interface StoredChange extends DocChange {
	readonly name: string;
}

const DATABASE = "sensocto-documents";

/** Maximum number of stored documents. The least recently opened one is evicted first. */
const MAX_DOCUMENTS = 50;

function connect(): Promise<IDBDatabase> {
	const request = indexedDB.open(DATABASE, 1);
	request.addEventListener("upgradeneeded", () => {
		const documents = request.result.createObjectStore("documents", { keyPath: "name" });
		documents.createIndex("openedAt", "openedAt");
		request.result.createObjectStore("changes", { keyPath: ["name", "hash"] });
	});
	return settled(request);
}

/** Whether the browser has committed all changes of a document. */
export type StorageState = "stored" | "writing" | "failed";

const recordOf = (name: string): string => `${name}/leader`;

const changesOf = (name: string): IDBKeyRange => IDBKeyRange.bound([name], [name, []]);

/**
 * Stores a document in IndexedDB as a snapshot plus the changes made since.
 *
 * Several tabs can have it open. They only append changes, and a snapshot includes all stored changes.
 */
export class DocumentStore {
	#database: IDBDatabase;
	#reconnecting: Promise<void> | undefined;
	readonly #name: string;
	/** The changes whose transaction has not committed. */
	readonly #unstored = new Set<DocChange>();
	/** The snapshot of a recovery, until it has replaced the stored data. */
	#replacement: Uint8Array | undefined;
	#hasFailed = false;
	#isOpen = true;
	/** The key for signing annotations, from the last time this browser was connected. */
	signer: Signer | undefined;

	private constructor(database: IDBDatabase, name: string) {
		this.#database = database;
		this.#name = name;
		// Another tab is deleting the database.
		database.addEventListener("versionchange", () => this.close());
	}

	/** @throws DOMException if browser storage is unavailable */
	static async open(personId: string, roomId: string): Promise<DocumentStore> {
		return new DocumentStore(await connect(), `${personId}/${roomId}`);
	}

	/**
	 * Returns the IDs of the rooms whose documents this browser has stored for a person.
	 *
	 * @throws DOMException if browser storage is unavailable
	 */
	static async roomsOf(personId: string): Promise<string[]> {
		const database = await connect();
		const documents = database.transaction("documents").objectStore("documents");
		const request = documents.index("openedAt").getAllKeys();
		database.close();
		const prefix = `${personId}/`;
		const names = (await settled(request)) as string[];
		return names.filter((name) => name.startsWith(prefix)).map((name) => name.slice(prefix.length));
	}

	get state(): StorageState {
		if (this.#hasFailed) return "failed";
		return this.#unstored.size === 0 ? "stored" : "writing";
	}

	/** Opens the document from its stored data. */
	async read(open: (stored: StoredOptions) => RoomDoc): Promise<RoomDoc> {
		const name = this.#name;
		const transaction = this.#database.transaction(["documents", "changes"], "readwrite");
		const documents = transaction.objectStore("documents");
		const changes = transaction.objectStore("changes");
		const [stored, since, leader] = await Promise.all([
			settled<StoredDocument | undefined>(documents.get(name)),
			settled<StoredChange[]>(changes.getAll(changesOf(name))),
			settled<StoredRecord | undefined>(documents.get(recordOf(name))),
		]);
		const saved = { snapshot: stored?.snapshot, changes: since };
		const doc = openOrDiscard({ saved, leaderRecord: leader?.record }, open);
		this.signer = stored?.signer;
		this.#putSnapshot(transaction, doc.snapshot());
		const names = await settled(documents.index("openedAt").getAllKeys());
		for (const old of names.slice(0, -MAX_DOCUMENTS) as string[]) {
			documents.delete(old);
			documents.delete(recordOf(old));
			changes.delete(changesOf(old));
		}
		return doc;
	}

	/** Stores the key, so that annotations can be signed after a reload without the server. */
	storeSigner(signer: Signer): void {
		this.signer = signer;
		this.#updateDocuments((documents) => {
			const request = documents.get(this.#name);
			request.addEventListener(
				"success",
				() => request.result && documents.put({ ...request.result, signer } satisfies StoredDocument),
			);
		});
	}

	/** Stores which changes the server has confirmed. The room's members and sensors stay out of the browser's storage. */
	storeLeaderRecord({ confirmed, hasOwnEdits }: LeaderRecord): void {
		const stored: StoredRecord = { name: recordOf(this.#name), record: { confirmed, hasOwnEdits } };
		this.#updateDocuments((documents) => documents.put(stored));
	}

	/** Makes the next {@link add} replace all stored data with this snapshot. */
	replace(snapshot: Uint8Array): void {
		this.#replacement = snapshot;
		this.#unstored.clear();
	}

	/**
	 * Stores changes, and retries those that have failed. Resolves when the transaction has ended. {@link state} reports
	 * the outcome.
	 */
	async add(changes: readonly DocChange[]): Promise<void> {
		for (const change of changes) this.#unstored.add(change);
		// A change is useless without the earlier ones, so each write includes all that are not committed yet.
		const batch = [...this.#unstored];
		if (batch.length === 0) return;
		const replacement = this.#replacement;
		try {
			const names = replacement === undefined ? ["changes"] : ["documents", "changes"];
			await this.#write(names, (transaction) => {
				if (replacement !== undefined) this.#putSnapshot(transaction, replacement);
				const stored = transaction.objectStore("changes");
				for (const change of batch) stored.put({ name: this.#name, ...change } satisfies StoredChange);
				// A page that is being closed never receives the requests' results, which an automatic commit waits for.
				transaction.commit();
			});
			for (const change of batch) this.#unstored.delete(change);
			if (replacement === this.#replacement) this.#replacement = undefined;
			this.#hasFailed = false;
		} catch {
			// The storage is full, or another tab has deleted the database.
			this.#hasFailed = true;
		}
	}

	close(): void {
		this.#isOpen = false;
		this.#database.close();
	}

	#updateDocuments(update: (documents: IDBObjectStore) => void): void {
		// Only a failed write of changes affects the state.
		this.#write(["documents"], (transaction) => update(transaction.objectStore("documents"))).catch(() => {});
	}

	async #write(names: string[], work: (transaction: IDBTransaction) => void): Promise<void> {
		let transaction: IDBTransaction;
		try {
			transaction = this.#database.transaction(names, "readwrite");
		} catch (error) {
			if (!this.#isOpen) throw error;
			// Safari closes the connection of a page that was in the background.
			this.#reconnecting ??= this.#reconnect().finally(() => {
				this.#reconnecting = undefined;
			});
			await this.#reconnecting;
			transaction = this.#database.transaction(names, "readwrite");
		}
		work(transaction);
		await committed(transaction);
	}

	async #reconnect(): Promise<void> {
		const database = await connect();
		database.addEventListener("versionchange", () => {
			database.close();
			this.close();
		});
		const count = await settled(database.transaction("documents").objectStore("documents").count(this.#name));
		this.#database = database;
		// A sign-out may have deleted the document in the meantime, and its data must not return.
		if (count === 0 || !this.#isOpen) this.close();
	}

	#putSnapshot(transaction: IDBTransaction, snapshot: Uint8Array): void {
		const name = this.#name;
		const document: StoredDocument = { name, snapshot, signer: this.signer, openedAt: Date.now() };
		transaction.objectStore("documents").put(document);
		transaction.objectStore("changes").delete(changesOf(name));
	}
}

/** Opens the stored document, or an empty one if the data is corrupt. The server still has all synced changes. */
function openOrDiscard(stored: StoredOptions, open: (stored: StoredOptions) => RoomDoc): RoomDoc {
	try {
		return open(stored);
	} catch {
		return open({});
	}
}

/** Deletes all documents stored in this browser. */
export async function deleteDocuments(): Promise<void> {
	try {
		await settled(indexedDB.deleteDatabase(DATABASE));
	} catch {
		// If storage is unavailable, there is nothing to delete.
	}
}
