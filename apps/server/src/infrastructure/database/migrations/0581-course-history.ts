import { type Kysely, sql } from "kysely";
import type { Migration } from "kysely/migration";

/** Records who has joined a meeting, and the plans that were replaced or deleted. */
export const courseHistoryMigration: Migration = {
	async up(db: Kysely<unknown>): Promise<void> {
		await sql`
			create table session_attendees (
				id uuid primary key default gen_random_uuid(),
				session_id uuid not null references recordings on delete cascade,
				user_id uuid references users on delete cascade,
				guest_id text references guests on delete cascade,
				unique nulls not distinct (session_id, user_id, guest_id)
			);
			create index session_attendees_user_id on session_attendees (user_id);
			create index session_attendees_guest_id on session_attendees (guest_id);
			create table past_practice_plans (
				id uuid primary key default gen_random_uuid(),
				room_id uuid references rooms on delete cascade,
				user_id uuid references users on delete cascade,
				guest_id text references guests on delete cascade,
				sensor_id text,
				plan jsonb not null,
				set_at timestamptz not null,
				ended_at timestamptz not null,
				foreign key (room_id, user_id) references room_memberships (room_id, user_id) on delete cascade
			);
			create index past_practice_plans_room_id on past_practice_plans (room_id);
			create index past_practice_plans_user_id on past_practice_plans (user_id);
			create index past_practice_plans_guest_id on past_practice_plans (guest_id);
			create index past_practice_plans_sensor_id on past_practice_plans (sensor_id);
			create or replace function end_practice_plan() returns trigger language plpgsql as $$
			begin
				delete from practice_plans where room_id = new.room_id and guest_id = new.guest_id;
				delete from past_practice_plans where room_id = new.room_id and guest_id = new.guest_id;
				return null;
			end $$`.execute(db);
	},
};
