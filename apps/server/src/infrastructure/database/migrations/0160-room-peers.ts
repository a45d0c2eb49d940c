import { type Kysely, sql } from "kysely";
import type { Migration } from "kysely/migration";

/** The peers of a shared room: those that its home server has admitted, and the signed list that the others hold. */
export const roomPeersMigration: Migration = {
	async up(db: Kysely<unknown>): Promise<void> {
		await sql`alter table room_docs add column roster jsonb, add column peer_list text`.execute(db);
	},
};
