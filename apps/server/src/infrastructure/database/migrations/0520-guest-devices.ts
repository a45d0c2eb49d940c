import { type Kysely, sql } from "kysely";
import type { Migration } from "kysely/migration";

/** Describes each device of a guest, and records when they were last replaced, whichever version replaces them. */
export const guestDevicesMigration: Migration = {
	async up(db: Kysely<unknown>): Promise<void> {
		await sql`
			alter table guests
				add column devices jsonb not null default '{}',
				add column generation_at timestamptz not null default now();
			create function date_generation() returns trigger language plpgsql as $$
			begin
				new.generation_at := now();
				return new;
			end $$;
			create trigger date_generation before update of generation on guests
				for each row when (new.generation <> old.generation) execute function date_generation()`.execute(db);
	},
};
