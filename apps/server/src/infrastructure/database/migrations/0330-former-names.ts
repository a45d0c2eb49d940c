import { type Kysely, sql } from "kysely";
import type { Migration } from "kysely/migration";

/** Records the last 20 names of each user and guest, newest first. A trigger does so, whichever version renames them. */
export const formerNamesMigration: Migration = {
	async up(db: Kysely<unknown>): Promise<void> {
		await sql`
			create function record_former_name() returns trigger language plpgsql as $$
			begin
				new.former_names := (old.name || array_remove(new.former_names, new.name))[1:20];
				return new;
			end $$`.execute(db);
		for (const table of [sql.table("users"), sql.table("guests")])
			await sql`
				alter table ${table} add column former_names text[] not null default '{}';
				create trigger record_former_name before update of name on ${table}
					for each row when (new.name <> old.name) execute function record_former_name()`.execute(db);
	},
};
