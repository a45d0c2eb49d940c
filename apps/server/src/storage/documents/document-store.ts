import { type RoomTicket, readTicket } from "@sensocto/peer";
import { SensoctoError } from "@sensocto/protocol";
import { type DocChange, type LeaderRecord, loadAutomerge, type SavedDoc } from "@sensocto/room-doc";
import type { Clock, Scope, Worker } from "@sensocto/supervision";
import { type RawBuilder, sql } from "kysely";
import type { Logger } from "pino";
import { batched } from "../../infrastructure/batched.ts";
import { type Fence, holdsFence } from "../../infrastructure/cluster/owners.ts";
import type { DatabaseRef } from "../../infrastructure/database/database.ts";
import { uuidV7 } from "../../infrastructure/database/uuid-v7.ts";
import { Job } from "../../infrastructure/job.ts";
import { PendingWrites } from "../../infrastructure/pending-writes.ts";
import { SerialQueue } from "../../infrastructure/serial-queue.ts";
import type { ChangeJournal, RoomChange } from "./change-journal.ts";
import { DocumentActivity } from "./document-activity.ts";

/** Database timeout after which changes go to the journal, in ms. */
const DATABASE_TIMEOUT_MS = 2_000;

/** Interval for draining the journal, in ms. */
const DRAIN_MS = 1_000;

/** Maximum number of changes queued behind a running write. */
const MAX_WAITING = 100_000;

/** Number of changes per statement. */
const BATCH = 1_000;

/** A room's document as it was stored. */
export interface StoredDocument {
	/** The ticket for the document's leader (its home server), or undefined if this server is the leader. */
	readonly ticket: RoomTicket | undefined;
	/** The newest peer list that the leader has signed, if this server has received one. */
	readonly peerList: string | undefined;
	/** Undefined if this server is the leader, or has stored no record of it. */
	readonly leaderRecord: LeaderRecord | undefined;
	readonly saved: SavedDoc & { readonly changes: readonly DocChange[] };
	/** Whether the snapshot can contain annotations about sensors. */
	readonly needsPurge: boolean;
}

/** A complete document at one point in time. */
export interface DocumentSnapshot {
	readonly epoch: number;
	readonly heads: readonly string[];
	readonly bytes: Uint8Array;
	/** Hashes of the stored changes that the snapshot includes. */
	readonly covers: readonly string[];
	readonly needsPurge: boolean;
}

interface Waiting {
	readonly changes: readonly RoomChange[];
	done(error?: unknown): void;
}

/** Dependencies of {@link DocumentStore}. */
export interface DocumentStoreContext {
	readonly clock: Clock;
	readonly database: DatabaseRef;
	readonly journal: ChangeJournal;
	readonly log: Logger;
}

/**
 * Stores room documents in the database, with the journal as a fallback.
 *
 * 1. A change is acknowledged once it is in the database or, during an outage, on disk.
 * 2. Storing a change is idempotent.
 * 3. Only one write runs at a time. Changes that arrive meanwhile are batched into the next one.
 */
export class DocumentStore implements Worker {
	readonly activity = new DocumentActivity();
	/** The leader records that are not stored yet, by room. */
	readonly unsavedRecords: PendingWrites<string, LeaderRecord>;
	/** Moves the changes from the journal to the database. */
	readonly draining: Job;
	readonly #context: DocumentStoreContext;
	#waiting: Waiting[] = [];
	#waitingChanges = 0;
	readonly #writes = new SerialQueue();

	constructor(context: DocumentStoreContext) {
		this.#context = context;
		this.draining = new Job({ name: "Store buffered document changes", everyMs: DRAIN_MS, ...context });
		this.unsavedRecords = new PendingWrites({
			name: "Confirmations of home servers",
			log: context.log,
			batchSize: 1,
			write: async (batch) => {
				for (const [roomId, record] of batch) await this.#writeLeaderRecord(roomId, record);
			},
		});
	}

	async start(scope: Scope): Promise<void> {
		await loadAutomerge();
		this.unsavedRecords.start(scope);
		const { journal } = this.#context;
		await this.#writes.run(() => journal.drainOthers((changes) => this.#insert(changes)));
		// `replace` also drains the journal. One more run then clears the job's error.
		const isDue = () => journal.bytes > 0 || this.draining.error !== null;
		this.draining.start(scope, () => this.#drain(), { pollMs: DRAIN_MS, isDue });
	}

	async stop(): Promise<void> {
		await this.#writes.settled;
		await this.unsavedRecords.stop();
		this.#context.journal.close();
	}

	/** Number of unacknowledged changes. */
	get depth(): number {
		return this.#waitingChanges;
	}

	/** Bytes in the journal that are not in the database yet. */
	get journalBytes(): number {
		return this.#context.journal.bytes;
	}

	async has(roomId: string): Promise<boolean> {
		return (await this.#exists(roomId)) === true;
	}

	readonly #exists = batched(async (roomIds: string[]) => {
		const { kysely } = this.#context.database.get();
		const found = kysely.selectFrom("room_docs").select("room_id").where("room_id", "in", roomIds);
		return new Map((await found.execute()).map(({ room_id }) => [room_id, true]));
	});

	/**
	 * Reads a room's document, creating it if necessary.
	 * @throws SensoctoError `room_not_found`, `storage_unavailable`
	 */
	async read(roomId: string): Promise<StoredDocument> {
		await this.#writes.settled;
		const { clock, database, journal, log } = this.#context;
		// The journal may contain changes to this document.
		if (journal.bytes > 0) await this.draining.run(() => this.#drain());
		const { kysely } = database.get();
		const docId = uuidV7(clock.now());
		const { numAffectedRows } = await sql`
			insert into room_docs (room_id, doc_id) select id, ${docId} from rooms where id = ${roomId}
			on conflict do nothing`.execute(kysely);
		if (numAffectedRows === 1n)
			log.debug({ event: "sensocto.iroh.document.create", room: roomId }, "created a room document");
		const document = await kysely
			.selectFrom("room_docs")
			.select(["snapshot", "ticket", "peer_list", "leader_record", "needs_purge"])
			.where("room_id", "=", roomId)
			.executeTakeFirst();
		if (document === undefined) throw new SensoctoError("room_not_found", { room_id: roomId });
		const ticket = document.ticket === null ? undefined : readTicket(document.ticket);
		// Without the ticket, this server would act as a second leader of the document.
		if (document.ticket !== null && ticket === undefined)
			throw new Error("the stored ticket of a room document is corrupt");
		const changes = await kysely
			.selectFrom("room_doc_changes")
			.select(["epoch", "hash", "change as bytes"])
			.where("room_id", "=", roomId)
			.execute();
		const leaderRecord = this.unsavedRecords.get(roomId) ?? document.leader_record ?? undefined;
		return {
			ticket,
			leaderRecord: ticket && leaderRecord,
			peerList: document.peer_list ?? undefined,
			needsPurge: document.needs_purge,
			saved: { changes, ...(document.snapshot !== null && { snapshot: document.snapshot }) },
		};
	}

	/** Stores the newest peer list of a document that another server leads. */
	async storePeerList(roomId: string, text: string): Promise<void> {
		const { kysely } = this.#context.database.get();
		await kysely.updateTable("room_docs").set({ peer_list: text }).where("room_id", "=", roomId).execute();
	}

	/** Stores the leader record of a document that another server leads, in the background. */
	storeLeaderRecord(roomId: string, record: LeaderRecord): void {
		this.unsavedRecords.mark(roomId, record);
	}

	/** Saves an unreadable document to a file and resets it in the database. Returns the file's path. */
	async setAside(
		roomId: string,
		{ changes, snapshot }: StoredDocument["saved"],
		fence: Fence = null,
	): Promise<string> {
		const { clock, database, journal } = this.#context;
		const text = (bytes: Uint8Array) => Buffer.from(bytes).toString("base64");
		const file = await journal.setAside(`${roomId}-${clock.now()}.json`, {
			snapshot: snapshot && text(snapshot),
			changes: changes.map(({ bytes, ...change }) => ({ ...change, bytes: text(bytes) })),
		});
		await sql`
			with emptied as (
				update room_docs set epoch = 0, heads = '{}', snapshot = null, updated_at = ${new Date(clock.now())}
				where room_id = ${roomId} and ${holdsFence(fence)} returning room_id
			)
			delete from room_doc_changes where room_id in (select room_id from emptied)`.execute(
			database.get().kysely,
		);
		return file;
	}

	/** Resolves when the changes are stored. @throws SensoctoError `storage_busy`, `storage_unavailable` */
	append(roomId: string, changes: readonly DocChange[]): Promise<void> {
		if (this.#waitingChanges + changes.length > MAX_WAITING)
			return Promise.reject(new SensoctoError("storage_busy"));
		this.#waitingChanges += changes.length;
		const { clock, log } = this.#context;
		const began = clock.monotonic();
		log.debug(
			{ event: "sensocto.iroh.document.change", room: roomId, changes: changes.length },
			"room document changed",
		);
		return new Promise((resolve, reject) => {
			this.#waiting.push({
				changes: changes.map((change) => ({ ...change, roomId })),
				done: (error) => {
					if (error !== undefined) return reject(error);
					this.activity.saved(changes.length, clock.monotonic() - began);
					resolve();
				},
			});
			if (this.#waiting.length === 1) void this.#writes.run(() => this.#write());
		});
	}

	/**
	 * Starts an epoch by storing its first change, unless another owner has already started it.
	 *
	 * @returns whether this call started the epoch
	 */
	async beginEpoch(roomId: string, { bytes, epoch, hash }: DocChange, fence: Fence = null): Promise<boolean> {
		const { clock, database } = this.#context;
		const { rows } = await sql`
			with begun as (
				update room_docs set epoch = ${epoch}, updated_at = ${new Date(clock.now())}
				where room_id = ${roomId} and epoch = ${epoch - 1} and ${holdsFence(fence)} returning room_id, epoch
			)
			insert into room_doc_changes (room_id, hash, epoch, change)
			select room_id, ${hash}, epoch, ${Buffer.from(bytes)} from begun returning hash`.execute(
			database.get().kysely,
		);
		return rows.length > 0;
	}

	/** Stores a snapshot and deletes the changes that it includes. */
	compact(roomId: string, snapshot: DocumentSnapshot, fence: Fence = null): Promise<void> {
		return this.#writeSnapshot(roomId, snapshot, sql`hash = any(${[...snapshot.covers]}::text[])`, fence);
	}

	/** Stores a snapshot of another history, and deletes all changes. @throws SensoctoError `storage_unavailable` */
	replace(roomId: string, snapshot: Omit<DocumentSnapshot, "covers">, fence: Fence = null): Promise<void> {
		return this.#writes.run(async () => {
			const { journal } = this.#context;
			// The journal would otherwise add changes of the replaced history later.
			if (journal.bytes > 0) await journal.drain((changes) => this.#insert(changes));
			await this.#writeSnapshot(roomId, snapshot, sql`true`, fence);
		});
	}

	async #writeLeaderRecord(roomId: string, record: LeaderRecord): Promise<void> {
		const { kysely } = this.#context.database.get();
		const values = { leader_record: JSON.stringify(record) };
		await kysely.updateTable("room_docs").set(values).where("room_id", "=", roomId).execute();
	}

	/** @param isCovered The condition of the changes to delete. */
	async #writeSnapshot(
		roomId: string,
		{ bytes, epoch, heads, needsPurge }: Omit<DocumentSnapshot, "covers">,
		isCovered: RawBuilder<unknown>,
		fence: Fence,
	): Promise<void> {
		const { clock, database } = this.#context;
		await sql`
			with saved as (
				update room_docs
				set epoch = ${epoch}, heads = ${[...heads]}, snapshot = ${Buffer.from(bytes)}, needs_purge = ${needsPurge},
					updated_at = ${new Date(clock.now())}
				where room_id = ${roomId} and ${holdsFence(fence)} returning room_id
			)
			delete from room_doc_changes
			where room_id in (select room_id from saved) and ${isCovered}`.execute(database.get().kysely);
	}

	async #write(): Promise<void> {
		const waiting = this.#waiting;
		this.#waiting = [];
		const changes = waiting.flatMap((each) => each.changes);
		let failure: unknown;
		try {
			await this.#persist(changes);
		} catch (error) {
			failure = error;
		}
		this.#waitingChanges -= changes.length;
		for (const { done } of waiting) done(failure);
	}

	async #persist(changes: readonly RoomChange[]): Promise<void> {
		const { journal, log } = this.#context;
		// While the journal is not empty, new changes go there too, until it is drained.
		if (journal.bytes > 0) return await journal.append(changes);
		try {
			await this.#insert(changes);
		} catch (error) {
			log.warn(
				{ err: error, changes: changes.length },
				"failed to store document changes in the database; writing them to the journal",
			);
			await journal.append(changes);
		}
	}

	#drain(): Promise<void> {
		return this.#writes.run(() => this.#context.journal.drain((changes) => this.#insert(changes)));
	}

	/** @throws SensoctoError `storage_unavailable` on a timeout. An insert that completes later is harmless. */
	async #insert(changes: readonly RoomChange[]): Promise<void> {
		for (let start = 0; start < changes.length; start += BATCH)
			await this.#withTimeout(this.#insertBatch(changes.slice(start, start + BATCH)));
	}

	async #insertBatch(changes: readonly RoomChange[]): Promise<void> {
		// Changes to rooms that no longer exist are skipped.
		await sql`
			insert into room_doc_changes (room_id, hash, epoch, change)
			select rooms.id, given.hash, given.epoch, given.change
			from unnest(
				${changes.map(({ roomId }) => roomId)}::uuid[],
				${changes.map(({ hash }) => hash)}::text[],
				${changes.map(({ epoch }) => epoch)}::integer[],
				${changes.map(({ bytes }) => Buffer.from(bytes))}::bytea[]
			) as given (room_id, hash, epoch, change)
			join rooms on rooms.id = given.room_id
			on conflict do nothing`.execute(this.#context.database.get().kysely);
	}

	async #withTimeout(work: Promise<void>): Promise<void> {
		const { clock } = this.#context;
		const late = Promise.withResolvers<never>();
		const timer = clock.setTimeout(
			() => late.reject(new SensoctoError("storage_unavailable")),
			DATABASE_TIMEOUT_MS,
		);
		try {
			await Promise.race([work, late.promise]);
		} finally {
			clock.clearTimeout(timer);
		}
	}
}
