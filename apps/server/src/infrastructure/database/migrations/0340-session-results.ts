import { type Kysely, sql } from "kysely";
import type { Migration } from "kysely/migration";

/**
 * Creates the cache of people's results in finished sessions.
 *
 * A row's fingerprint decides whether it is used. The trigger only keeps results from outliving their samples, so it skips
 * a row that another transaction is replacing, and never delays or fails a write to the history.
 */
export const sessionResultsMigration: Migration = {
	async up(db: Kysely<unknown>): Promise<void> {
		await sql`
			create table session_results (
				session_id uuid not null references recordings on delete cascade,
				variant text not null,
				fingerprint text not null,
				source_hours text[] not null,
				results json not null,
				primary key (session_id, variant)
			);
			create index session_results_source_hours on session_results using gin (source_hours) with (fastupdate = off);
			create function discard_session_results() returns trigger language plpgsql set enable_seqscan = off as $$
			declare
				source text[] := array[old.series_id || ' ' || extract(epoch from old.hour)::bigint];
			begin
				if exists (select from session_results where source_hours @> source) then
					begin
						delete from session_results where (session_id, variant) in (
							select session_id, variant from session_results where source_hours @> source for update skip locked);
					exception when serialization_failure then null;
					end;
				end if;
				return null;
			end $$;
			create trigger changed after update or delete on history_hours
				for each row execute function discard_session_results()`.execute(db);
	},
};
