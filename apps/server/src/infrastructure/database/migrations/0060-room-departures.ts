import { type Kysely, sql } from "kysely";
import type { Migration } from "kysely/migration";

/** How former members left a room, which restricts how they can join again. */
export const roomDeparturesMigration: Migration = {
	async up(db: Kysely<unknown>): Promise<void> {
		await sql`
			create table room_departures (
				room_id uuid not null references rooms (id) on delete cascade,
				user_id uuid not null references users (id) on delete cascade,
				was_viewer boolean not null,
				blocked_code text,
				primary key (room_id, user_id)
			)`.execute(db);
		await sql`create index room_departures_user_id on room_departures (user_id)`.execute(db);
	},
};
