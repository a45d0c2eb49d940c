import { type Kysely, sql } from "kysely";
import type { Migration } from "kysely/migration";

/** Practice rooms, whose sessions have no host, and the members who share their practice with a room's hosts. */
export const practiceMigration: Migration = {
	async up(db: Kysely<unknown>): Promise<void> {
		await sql`
			alter table rooms
				add column practice_user_id uuid references users (id) on delete cascade,
				add column practice_guest_id text references guests (id) on delete cascade,
				drop constraint rooms_owned,
				add constraint rooms_owned check (
					id = '00000000-0000-8000-8000-000000000001'
					or (owner_id is not null and join_code is not null)
					or num_nonnulls(practice_user_id, practice_guest_id) = 1
				);
			create index rooms_practice_user_id on rooms (practice_user_id);
			create index rooms_practice_guest_id on rooms (practice_guest_id);
			alter table recordings alter column owner_id drop not null;
			alter table room_memberships add column shares_practice boolean not null default false;
			alter table room_guests add column shares_practice boolean not null default false`.execute(db);
	},
};
