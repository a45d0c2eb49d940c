import type { LeaderRecord } from "@sensocto/room-doc";
import type { ColumnType, Generated } from "kysely";
import type { Stamp, Stamped } from "../../infrastructure/database/schema.ts";
import type { StoredRoster } from "./peers/peer-roster.ts";

declare module "../../infrastructure/database/schema.ts" {
	interface Schema {
		room_docs: RoomDocsTable;
		room_doc_changes: RoomDocChangesTable;
		room_tickets: RoomTicketsTable;
	}
}

/** The latest snapshot of a room's shared document. */
export interface RoomDocsTable extends Stamped {
	room_id: string;
	/** Identical on all servers that participate in the room. */
	doc_id: string;
	epoch: Generated<number>;
	heads: Generated<string[]>;
	snapshot: Buffer | null;
	/** Included in every ticket issued for the document; null if there is no ticket. */
	secret: string | null;
	/** The ticket for the room's home server; null if this server is the home server. */
	ticket: string | null;
	/** On the home server: the peers that it has admitted. */
	roster: ColumnType<StoredRoster | null, never, string>;
	/** On the other servers: the newest peer list that the home server has signed. */
	peer_list: string | null;
	/** On the other servers: the changes that the home server has confirmed, and its projection of the room. */
	leader_record: ColumnType<LeaderRecord | null, never, string>;
	/** Whether the snapshot can contain annotations about sensors, which clients must not receive. */
	needs_purge: Generated<boolean>;
}

/** A change of a room's document since its last snapshot. */
export interface RoomDocChangesTable {
	room_id: string;
	hash: string;
	epoch: number;
	change: Buffer;
	created_at: Stamp;
}

/** A ticket that a user or guest issued. */
export interface RoomTicketsTable {
	signature: string;
	room_id: string;
	/** Null once the ticket is revoked. */
	issuer_id: string | null;
	/** Name of the session or token that issued the ticket. Null in open mode, and for tickets of earlier versions. */
	parent: string | null;
	rights: "read" | "write";
	expires_at: Date;
}
