import { type Kysely, sql } from "kysely";
import type { Migration } from "kysely/migration";

/** The list of each sensor's edits, and the conversion that a threshold's limits await after a change of a recipe. */
export const sampleEditsMigration: Migration = {
	async up(db: Kysely<unknown>): Promise<void> {
		await sql`
			create table sample_edits (
				id uuid primary key,
				number bigint not null default nextval('sensor_attribute_chunk_seq'),
				sensor_id text not null,
				kind text not null check (kind in ('delete', 'mark', 'shift', 'rescale')),
				attribute_id text,
				from_at timestamptz not null,
				to_at timestamptz not null,
				samples bigint,
				by_ms bigint,
				factor float8,
				value_offset float8,
				is_layered boolean not null default false,
				corrects_clock boolean not null default false,
				recording_ids uuid[] not null default '{}',
				kept_as int unique,
				undo_until timestamptz,
				undone_at timestamptz,
				created_at timestamptz not null
			);
			create index sample_edits_sensor_id on sample_edits (sensor_id, number);
			insert into sample_edits (id, sensor_id, kind, attribute_id, from_at, to_at, undo_until, created_at)
			select id, sensor_id, 'delete', attribute_id, from_at, to_at, purge_at, created_at from removals
			where purge_at > now() order by id;
			alter table thresholds add column rescaling jsonb`.execute(db);
	},
};
