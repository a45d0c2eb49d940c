import type { Clock, Scope, Worker } from "@sensocto/supervision";
import { sql } from "kysely";
import type { Logger } from "pino";
import type { DatabaseRef } from "../../../infrastructure/database/database.ts";
import { Job } from "../../../infrastructure/job.ts";
import type { DocumentCall } from "../../../storage/documents/document-messages.ts";
import type { DocumentRegistry } from "../../../storage/documents/document-registry.ts";

const CHECK_MS = 600_000;

/** Time that a change may take to reach the tables, in ms. */
const SETTLED_MS = 10_000;

/** Dependencies of {@link RoomStatePhase}. */
export interface RoomStatePhaseContext {
	readonly clock: Clock;
	readonly database: DatabaseRef;
	readonly documents: Pick<DocumentRegistry, "call" | "has" | "callIfRunning">;
	readonly log: Logger;
	/** The setting `ROOM_STATE`. */
	readonly phase: "pg" | "dual" | "doc";
}

/**
 * Applies the `ROOM_STATE` setting: whether shared room state is stored in documents or in tables only.
 *
 * 1. A room that is shared between servers has a document in every phase.
 * 2. Any phase can follow any other: a new document is initialised from the tables, and the tables are brought up to
 *    date before a document is removed.
 */
export class RoomStatePhase implements Worker {
	readonly #context: RoomStatePhaseContext;
	#checkedUntil = 0;
	/** The job that compares documents with the tables. It runs only with `ROOM_STATE=dual`. */
	readonly check: Job;
	/** The job that removes documents when the server starts with `ROOM_STATE=pg`. */
	readonly removal: Job;

	constructor(context: RoomStatePhaseContext) {
		this.#context = context;
		this.check = new Job({
			name: "Compare room documents with the tables",
			everyMs: CHECK_MS,
			...context,
		});
		this.removal = new Job({ name: "Remove room documents at startup", everyMs: CHECK_MS, ...context });
	}

	async start(scope: Scope): Promise<void> {
		const { phase } = this.#context;
		if (phase === "dual") {
			// Compare immediately, because after a crash the tables may lag behind a document. No writes are in flight yet,
			// so there is no need to wait for them.
			const now = this.#context.clock.now();
			scope.run(this.check.run(() => this.#check(scope, now)));
			this.check.start(scope, () => this.#check(scope, this.#context.clock.now() - SETTLED_MS));
		}
		// This job has no schedule and no retry, because it must run before clients can open one of these documents.
		if (phase === "pg") await this.removal.run(() => this.#removeDocuments());
	}

	/** Whether changes of a room go through its document. */
	async hasDocument(roomId: string): Promise<boolean> {
		return this.#context.phase !== "pg" || (await this.#context.documents.has(roomId));
	}

	/** Calls a room's document. Returns undefined if the room has none. */
	async ask(roomId: string, call: DocumentCall): Promise<unknown> {
		return (await this.hasDocument(roomId)) ? await this.#context.documents.call(roomId, call) : undefined;
	}

	/** Removes the documents that are not shared with other servers, after bringing the tables up to date. */
	async #removeDocuments(): Promise<void> {
		const { database, documents, log } = this.#context;
		const { kysely } = database.get();
		const own = await kysely
			.selectFrom("room_docs")
			.select("room_id")
			.where("secret", "is", null)
			.where("ticket", "is", null)
			.execute();
		for (const { room_id } of own) {
			await this.#compare(room_id);
			await documents.callIfRunning(room_id, { kind: "end" });
			await kysely.transaction().execute(async (transaction) => {
				// Delete in the order in which the document's worker writes, to avoid a deadlock. It may still be stopping.
				await transaction.deleteFrom("room_docs").where("room_id", "=", room_id).execute();
				await transaction.deleteFrom("room_doc_changes").where("room_id", "=", room_id).execute();
			});
		}
		if (own.length > 0)
			log.info({ rooms: own.length }, "removed room documents; these rooms now use tables only");
	}

	/** Compares the documents that have changed since the last run. Returns their number. */
	async #check(scope: Scope, until: number): Promise<number> {
		const { database } = this.#context;
		const [from, end] = [this.#checkedUntil, new Date(until)];
		// A document that was closed cleanly has no rows in `room_doc_changes`. The first run checks every document that
		// has such rows.
		const { rows } = await sql<{ room_id: string }>`
			select room_id from room_docs where updated_at > ${new Date(from || until - CHECK_MS)} and updated_at <= ${end}
			union
			select room_id from room_doc_changes group by room_id
			having max(created_at) > ${new Date(from)} and max(created_at) <= ${end}`.execute(
			database.get().kysely,
		);
		for (const { room_id } of rows) {
			if (scope.signal.aborted) return 0;
			await this.#compare(room_id);
		}
		this.#checkedUntil = until;
		return rows.length;
	}

	/**
	 * Makes the document's worker compare the tables with the document and repair them. A repair is logged as a conflict.
	 */
	async #compare(roomId: string): Promise<void> {
		await this.#context.documents.call(roomId, { kind: "compare" });
	}
}
