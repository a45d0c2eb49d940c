import { type Kysely, sql } from "kysely";
import type { Migration } from "kysely/migration";

/** Adds the one row that decides what may expire: the confirmed time, and when an existing installation was upgraded. */
export const housekeepingMigration: Migration = {
	async up(db: Kysely<unknown>): Promise<void> {
		await sql`
			create table housekeeping (
				id boolean primary key default true check (id),
				upgraded_at timestamptz,
				confirmed_at timestamptz,
				jumped_at timestamptz,
				seen_at timestamptz
			);
			insert into housekeeping (upgraded_at, confirmed_at) select
				(select now() where exists (select from server_runs) or exists (select from sensors)),
				(select max(alive_at) from server_runs where alive_at <= now())`.execute(db);
	},
};
