import { bytesToHex, randomBytes } from "@noble/hashes/utils.js";
import { type LeaderRecord, RoomDoc } from "@sensocto/room-doc";

/** A browser's persistent values for one room. */
export interface PeerStorage {
	/** Returns undefined if the value is missing or the storage is unavailable. */
	get<T>(key: string): Promise<T | undefined>;
	/** Resolves when the value is committed. */
	set(key: string, value: unknown): Promise<void>;
}

interface StoredDocument {
	readonly snapshot: Uint8Array;
	readonly leaderRecord: LeaderRecord;
}

/** A browser's copy of a room's document. Each write replaces the whole copy, so erased content leaves the storage. */
export class StoredCopy {
	readonly doc: RoomDoc;
	/** Whether the storage has committed all changes. */
	state: "stored" | "writing" | "failed" = "stored";
	readonly #storage: PeerStorage;
	#writing: Promise<void> = Promise.resolve();
	#isQueued = false;
	#replacements = 0;

	private constructor(doc: RoomDoc, storage: PeerStorage) {
		this.doc = doc;
		this.#storage = storage;
		doc.onChanges(() => this.store());
		doc.onLeaderRecord(() => this.store());
		doc.onReplaced(() => {
			this.#replacements++;
		});
		this.store();
	}

	static async open(storage: PeerStorage, now: () => number, isReadOnly: boolean): Promise<StoredCopy> {
		const options = { session: bytesToHex(randomBytes(16)), now, isReadOnly: () => isReadOnly };
		const { leaderRecord, snapshot } = (await storage.get<StoredDocument>("document")) ?? {};
		try {
			return new StoredCopy(new RoomDoc({ ...options, saved: { snapshot }, leaderRecord }), storage);
		} catch {
			// The copy is damaged. The other nodes have all changes that were synchronised.
			return new StoredCopy(new RoomDoc(options), storage);
		}
	}

	/** Resolves to whether all changes so far are stored. */
	async stored(): Promise<boolean> {
		// The document sends a change before it passes the change to the store.
		await Promise.resolve();
		await this.#writing;
		return this.state !== "failed";
	}

	/** Writes the copy in the background. */
	store(): void {
		if (this.#isQueued) return;
		this.#isQueued = true;
		if (this.state === "stored") this.state = "writing";
		this.#writing = this.#writing.then(() => this.#write());
	}

	async #write(): Promise<void> {
		this.#isQueued = false;
		const { doc } = this;
		const { heads } = doc;
		const replacements = this.#replacements;
		// The room's members and sensors stay out of the browser's storage.
		const { confirmed, hasOwnEdits } = doc.leaderRecord;
		const stored: StoredDocument = { snapshot: doc.snapshot(), leaderRecord: { confirmed, hasOwnEdits } };
		try {
			await this.#storage.set("document", stored);
		} catch {
			this.state = "failed";
			return;
		}
		this.state = this.#isQueued ? "writing" : "stored";
		if (replacements === this.#replacements) doc.announceSaved(heads);
	}
}
