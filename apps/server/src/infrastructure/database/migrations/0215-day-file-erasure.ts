import { type Kysely, sql } from "kysely";
import type { Migration } from "kysely/migration";

/** Marks the files that the history has stopped using, so that a purge can tell them from uploads that await a reference. */
export const dayFileErasureMigration: Migration = {
	async up(db: Kysely<unknown>): Promise<void> {
		await sql`
			alter table blobs add column was_day_file boolean not null default false;
			create function mark_day_file() returns trigger language plpgsql as $$
			begin
				update blobs set was_day_file = true where hash = old.hash;
				return null;
			end $$;
			create trigger unregistered after delete on history_files
				for each row execute function mark_day_file()`.execute(db);
	},
};
