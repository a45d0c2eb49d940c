import { type Kysely, sql } from "kysely";
import type { Migration } from "kysely/migration";

/**
 * Shared practice becomes a list of grants.
 *
 * Version 1.2 reads and writes only `shares_practice`, which means one grant of all times. Triggers keep the two columns
 * in step. For 1.2, practice whose sharing was ever paused is therefore not shared at all.
 */
export const practiceGrantsMigration: Migration = {
	async up(db: Kysely<unknown>): Promise<void> {
		const allTimes = sql.lit('[{"from": null, "until": null}]');
		await sql`
			create function practice_flag_written() returns trigger language plpgsql as $$
			begin
				new.practice_grants := case when new.shares_practice then ${allTimes}::jsonb else '[]' end;
				return new;
			end $$;
			create function practice_grants_written() returns trigger language plpgsql as $$
			begin
				new.shares_practice := new.practice_grants = ${allTimes}::jsonb;
				return new;
			end $$`.execute(db);
		for (const table of [sql.table("room_memberships"), sql.table("room_guests")])
			await sql`
				alter table ${table} add column practice_grants jsonb not null default '[]';
				update ${table} set practice_grants = ${allTimes} where shares_practice;
				create trigger practice_flag_written before update of shares_practice on ${table}
					for each row execute function practice_flag_written();
				create trigger practice_grants_written before update of practice_grants on ${table}
					for each row execute function practice_grants_written()`.execute(db);
	},
};
