import { isDeepStrictEqual } from "node:util";
import { belongsInDocument } from "@sensocto/protocol";
import type { RoomDoc } from "@sensocto/room-doc";
import { isOutage } from "../../infrastructure/database/is-outage.ts";
import { KeyedQueue } from "../../infrastructure/keyed-queue.ts";
import type { Retries } from "../../infrastructure/retries.ts";
import type { ListState } from "./document-messages.ts";
import { beginList, storedList } from "./list-changes.ts";
import { sensorAnnotationIds } from "./quarantine.ts";
import type { RoomTables } from "./room-tables.ts";

/** Dependencies of {@link TableMirror}. */
export interface TableMirrorContext {
	readonly retries: Pick<Retries, "run">;
	/** Aborts when the document's worker stops. */
	readonly signal: AbortSignal;
	readonly tables: RoomTables;
	readonly readList: (list: ListState["list"]) => ListState;
}

/** Keeps the tables that mirror one room's document equal to it. */
export class TableMirror {
	readonly #roomId: string;
	readonly #doc: RoomDoc;
	readonly #context: TableMirrorContext;
	/** Ids of annotations whose table write has not started, or has failed. */
	readonly #missed = new Set<string>();
	/** Orders the writes of each annotation. A deletion would otherwise overtake the insert, and leave the row. */
	readonly #writes = new KeyedQueue<string>();
	/** Settles when the writes that have been started so far have succeeded or failed. */
	#writing: Promise<unknown> = Promise.resolve();

	constructor(roomId: string, doc: RoomDoc, context: TableMirrorContext) {
		this.#roomId = roomId;
		this.#doc = doc;
		this.#context = context;
	}

	/** Initialises a new document from the tables. */
	async fillDocument(): Promise<void> {
		const { annotations, lists } = await this.#context.tables.read(this.#roomId);
		for (const list of lists) beginList(this.#doc, list);
		for (const annotation of annotations.filter(belongsInDocument)) this.#doc.putAnnotation(annotation);
	}

	/** Writes the lists and annotations that differ from the document, and returns their number. */
	async repair(): Promise<number> {
		const { readList, tables } = this.#context;
		const stored = await tables.read(this.#roomId);
		let repaired = 0;
		for (const list of stored.lists) {
			const shared = storedList(readList(list.list));
			// An empty list has no playback to compare, and earlier versions stored none.
			const player = (list.item_id === null ? undefined : list.player) ?? shared.player;
			if (isDeepStrictEqual(shared, { ...list, player })) continue;
			tables.storeList(this.#roomId, shared);
			repaired += 1;
		}
		const { annotations } = this.#doc.state;
		const rows = new Map(stored.annotations.map((row) => [row.id, row]));
		for (const id of new Set([...rows.keys(), ...Object.keys(annotations)])) {
			const [row, shared] = [rows.get(id), annotations[id]];
			const isCurrent = shared === undefined ? !belongsInDocument(row!) : shared.sensor_id === row?.sensor_id;
			if (isCurrent) continue;
			await this.storeAnnotation(id);
			repaired += 1;
		}
		return repaired;
	}

	/**
	 * Writes an annotation to its table. An invalid one is removed from the document, because ignoring it would let the
	 * copies diverge.
	 */
	storeAnnotation(id: string): Promise<void> {
		const { retries, signal } = this.#context;
		this.#missed.add(id);
		const step = () => this.#track(this.#writeMissed());
		return retries.run(`store the annotations of room ${this.#roomId}`, step, { signal });
	}

	/**
	 * Removes the annotations about sensors from the document, once the table has them. Returns false, and removes
	 * nothing, if a write has failed.
	 */
	async moveOutSensorAnnotations(): Promise<boolean> {
		for (let awaited: unknown; awaited !== this.#writing;) {
			awaited = this.#writing;
			await awaited;
		}
		if (this.#missed.size > 0) return false;
		this.#doc.restoreAnnotations(new Map(sensorAnnotationIds(this.#doc).map((id) => [id, undefined])));
		return true;
	}

	#track(write: Promise<void>): Promise<void> {
		this.#writing = Promise.allSettled([this.#writing, write]).then(() => {});
		return write;
	}

	/** @throws the first error, after it has tried the other annotations */
	async #writeMissed(): Promise<void> {
		const errors: unknown[] = [];
		for (const id of [...this.#missed]) {
			// A concurrent call may have taken it.
			if (!this.#missed.delete(id)) continue;
			try {
				await this.#writes.run(id, () => this.#write(id));
			} catch (error) {
				this.#missed.add(id);
				if (isOutage(error)) throw error;
				errors.push(error);
			}
		}
		if (errors.length > 0) throw errors[0];
	}

	async #write(id: string): Promise<void> {
		this.#correctName(id);
		const annotation = this.#doc.state.annotations[id] ?? null;
		const isStored = await this.#context.tables.storeAnnotation(this.#roomId, id, annotation);
		if (!isStored && annotation !== null) this.#doc.removeAnnotation(id);
	}

	/** A browser signs with the name that it had when it connected, which its person may have changed since. */
	#correctName(annotationId: string): void {
		const id = this.#doc.state.annotations[annotationId]?.author.id;
		if (id === undefined) return;
		const name = this.#context.tables.newName?.(this.#roomId, id);
		if (name !== undefined) this.#doc.renameAuthor(annotationId, { id, name });
	}
}
