import { type Kysely, sql } from "kysely";
import type { Migration } from "kysely/migration";

/** The completed steps of setting up the demo room. They outlive the room, so that it stays deleted. */
export const demoRoomMigration: Migration = {
	async up(db: Kysely<unknown>): Promise<void> {
		await sql`create table demo_room_steps (step text primary key check (step in ('room', 'sessions')))`.execute(
			db,
		);
	},
};
