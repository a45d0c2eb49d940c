import { type Kysely, sql } from "kysely";
import type { Migration } from "kysely/migration";

/** Stores the definitions of formulas. Their results are never stored. */
export const formulasMigration: Migration = {
	async up(db: Kysely<unknown>): Promise<void> {
		await sql`
			create table formulas (
				id uuid primary key,
				owner_id uuid not null references users (id) on delete cascade,
				name text not null,
				expression text not null,
				unit text,
				every_ms float8,
				inputs jsonb not null,
				created_at timestamptz not null default now(),
				updated_at timestamptz not null default now()
			);
			create index on formulas (owner_id);
			create index on formulas using gin (jsonb_path_query_array(inputs, '$[*].sensorId'));
			create trigger row_changed after insert or update or delete on formulas
				for each row execute function record_row_change('id')`.execute(db);
	},
};
