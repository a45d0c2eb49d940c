import { randomBytes } from "node:crypto";
import { encodeTicket, type RoomTicket } from "@sensocto/peer";
import { SensoctoError } from "@sensocto/protocol";
import { type Kysely, sql } from "kysely";
import type { DatabaseRef } from "../../../infrastructure/database/database.ts";
import type { Schema } from "../../../infrastructure/database/schema.ts";
import { uuidV7 } from "../../../infrastructure/database/uuid-v7.ts";
import type { StoredRoster } from "../peers/peer-roster.ts";

/** A document for which tickets have been issued. */
export interface SharedDocument {
	readonly roomId: string;
	/** The room's name. */
	readonly name: string;
	readonly docId: string;
	readonly secret: string;
}

/** Database access for documents that are shared with other servers. */
export class TicketRows {
	readonly #database: DatabaseRef;

	constructor(database: DatabaseRef) {
		this.#database = database;
	}

	/** Returns the documents that this server leads and has issued tickets for: all, or that of one room. */
	async shared(roomId?: string): Promise<SharedDocument[]> {
		const rows = await this.#kysely
			.selectFrom("room_docs")
			.innerJoin("rooms", "rooms.id", "room_docs.room_id")
			.select(["room_id", "name", "doc_id", "secret"])
			.where("secret", "is not", null)
			.where("ticket", "is", null)
			.where("deleted_at", "is", null)
			.$if(roomId !== undefined, (query) => query.where("room_id", "=", roomId!))
			.execute();
		return rows.map((row) => ({
			roomId: row.room_id,
			name: row.name,
			docId: row.doc_id,
			secret: row.secret!,
		}));
	}

	/** Shares a room's document, unless it is shared already. @throws SensoctoError `room_not_found`, `led_elsewhere` */
	async share(roomId: string, now: number): Promise<SharedDocument> {
		const { rows } = await sql<{ name: string; doc_id: string; secret: string; ticket: string | null }>`
			insert into room_docs (room_id, doc_id, secret)
			select id, ${uuidV7(now)}, ${randomBytes(32).toString("hex")} from rooms where id = ${roomId}
			on conflict (room_id) do update set secret = coalesce(room_docs.secret, excluded.secret)
			returning (select name from rooms where id = room_id), doc_id, secret, ticket`.execute(this.#kysely);
		const [row] = rows;
		if (row === undefined) throw new SensoctoError("room_not_found", { room_id: roomId });
		if (row.ticket !== null) throw new SensoctoError("led_elsewhere");
		return { roomId, name: row.name, docId: row.doc_id, secret: row.secret };
	}

	async unshare(roomId: string): Promise<void> {
		await this.#kysely.updateTable("room_docs").set({ secret: null }).where("room_id", "=", roomId).execute();
	}

	/** Returns the peers that this server has admitted to a room, or null if there have been none. */
	async roster(roomId: string): Promise<StoredRoster | null> {
		const query = this.#kysely.selectFrom("room_docs").select("roster").where("room_id", "=", roomId);
		return (await query.executeTakeFirst())?.roster ?? null;
	}

	async storeRoster(roomId: string, roster: StoredRoster): Promise<void> {
		const values = { roster: JSON.stringify(roster) };
		await this.#kysely.updateTable("room_docs").set(values).where("room_id", "=", roomId).execute();
	}

	/** Returns the local rooms that another server leads, with their tickets, optionally filtered by document or room. */
	async visiting(
		of: { readonly docId?: string; readonly roomId?: string } = {},
	): Promise<{ readonly roomId: string; readonly ticket: string; readonly peerList: string | null }[]> {
		const rows = await this.#kysely
			.selectFrom("room_docs")
			.innerJoin("rooms", "rooms.id", "room_docs.room_id")
			.select(["room_id", "ticket", "peer_list"])
			.where("ticket", "is not", null)
			.where("deleted_at", "is", null)
			.$if(of.docId !== undefined, (query) => query.where("doc_id", "=", of.docId!))
			.$if(of.roomId !== undefined, (query) => query.where("room_id", "=", of.roomId!))
			.execute();
		return rows.map((row) => ({ roomId: row.room_id, ticket: row.ticket!, peerList: row.peer_list }));
	}

	/** Associates a room with a ticket and the ticket's document. */
	async visit(roomId: string, ticket: RoomTicket): Promise<void> {
		const values = { doc_id: ticket.docs_namespace, ticket: encodeTicket(ticket) };
		// A deleted room with the same document is detached, and becomes a local room if it is restored.
		await sql`
			update room_docs set ticket = null from rooms
			where rooms.id = room_id and deleted_at is not null and doc_id = ${values.doc_id}`.execute(
			this.#kysely,
		);
		await this.#kysely
			.insertInto("room_docs")
			.values({ room_id: roomId, ...values })
			.onConflict((conflict) => conflict.column("room_id").doUpdateSet(values))
			.execute();
	}

	get #kysely(): Kysely<Schema> {
		return this.#database.get().kysely;
	}
}
