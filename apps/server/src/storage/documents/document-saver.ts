import type { DocChange, RoomDoc } from "@sensocto/room-doc";
import type { Scope } from "@sensocto/supervision";
import type { Logger } from "pino";
import type { Fence } from "../../infrastructure/cluster/owners.ts";
import type { SerialQueue } from "../../infrastructure/serial-queue.ts";
import type { DocumentStore } from "./document-store.ts";
import type { Quarantine } from "./quarantine.ts";

/** Number of stored changes that triggers compaction into a snapshot. */
const MAX_STORED_CHANGES = 500;

/** Dependencies of {@link DocumentSaver}. */
export interface SaverContext {
	readonly log: Logger;
	readonly scope: Scope;
	readonly store: Pick<DocumentStore, "append" | "compact" | "replace">;
	readonly fence: Fence;
	readonly quarantine: Pick<Quarantine, "needsPurge">;
	/** Closes one epoch, or stores one snapshot, at a time. */
	readonly closing: SerialQueue;
}

/** Stores the changes and the snapshots of one open document. */
export class DocumentSaver {
	readonly #roomId: string;
	readonly #doc: RoomDoc;
	readonly #context: SaverContext;
	/** Hashes of stored changes that no snapshot covers. */
	readonly #stored: Set<string>;
	#storing: Promise<void> = Promise.resolve();
	/** Settles when the snapshot of the last recovery is stored. Later changes are useless without it. */
	#replacing: Promise<void> | undefined;
	/** The epoch of the stored snapshot. */
	#compactedEpoch: number;

	/** @param loaded The changes that were stored individually when the document was loaded. */
	constructor(roomId: string, doc: RoomDoc, loaded: readonly DocChange[], context: SaverContext) {
		this.#roomId = roomId;
		this.#doc = doc;
		this.#context = context;
		this.#stored = new Set(loaded.map(({ hash }) => hash));
		this.#compactedEpoch = doc.epoch;
	}

	/** Settles when all changes so far are stored. */
	get settled(): Promise<void> {
		return this.#storing;
	}

	/** Whether many changes are stored, or some of an earlier epoch, which may contain erased content. */
	get needsCompaction(): boolean {
		return this.#stored.size >= MAX_STORED_CHANGES || this.#compactedEpoch !== this.#doc.epoch;
	}

	/** Stores new changes, and then tells the document's peers that they are stored. */
	append(changes: readonly DocChange[]): void {
		const { scope, store } = this.#context;
		const { heads } = this.#doc;
		const replacing = this.#replacing;
		const append = () => store.append(this.#roomId, changes);
		const stored = (replacing?.then(append) ?? append()).then(() => {
			for (const { hash } of changes) this.#stored.add(hash);
			if (replacing === this.#replacing) this.#doc.announceSaved(heads);
		});
		this.#storing = Promise.all([this.#storing, stored]).then(() => {});
		// If the changes cannot be stored at all, crash: the next worker starts from the stored state.
		scope.run(this.#storing);
	}

	/** Stores the result of a recovery. If this fails, the worker crashes, and the next one recovers again. */
	replace(): void {
		const { closing, fence, store } = this.#context;
		const snapshot = this.#snapshot();
		const earlier = this.#storing;
		this.#replacing = closing.run(async () => {
			await earlier;
			await store.replace(this.#roomId, snapshot, fence);
			this.#stored.clear();
		});
	}

	/** Replaces the individually stored changes with a snapshot. After a failure, they remain stored. */
	async compact(): Promise<void> {
		const { fence, store } = this.#context;
		const covers = [...this.#stored];
		const snapshot = this.#snapshot();
		await store.compact(this.#roomId, { ...snapshot, covers }, fence);
		for (const hash of covers) this.#stored.delete(hash);
		this.#compactedEpoch = snapshot.epoch;
	}

	/** Waits until all changes are stored, and compacts them. */
	async close(): Promise<void> {
		await this.#storing;
		if (this.#stored.size === 0) return;
		await this.compact().catch((error: unknown) => {
			this.#context.log.warn({ err: error, room: this.#roomId }, "closed a document without compacting it");
		});
	}

	#snapshot(): Parameters<DocumentStore["replace"]>[1] {
		const { epoch, heads } = this.#doc;
		return { epoch, heads, bytes: this.#doc.snapshot(), needsPurge: this.#context.quarantine.needsPurge };
	}
}
