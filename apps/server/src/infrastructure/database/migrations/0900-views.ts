import { type Kysely, sql } from "kysely";
import type { Migration } from "kysely/migration";

/** Stores saved views, and the view that each room shows. */
export const viewsMigration: Migration = {
	async up(db: Kysely<unknown>): Promise<void> {
		await sql`
			create table views (
				id uuid primary key,
				owner_id uuid not null references users (id) on delete cascade,
				name text not null,
				definition jsonb not null,
				created_at timestamptz not null default now(),
				updated_at timestamptz not null default now()
			);
			create index on views (owner_id);
			create index on views using gin (jsonb_path_query_array(definition, '$.**.sensor_id'));
			create trigger row_changed after insert or update or delete on views
				for each row execute function record_row_change('id');

			create table room_views (
				room_id uuid primary key references rooms (id) on delete cascade,
				view_id uuid not null references views (id) on delete cascade
			);
			create index on room_views (view_id);
			create trigger row_changed after insert or update or delete on room_views
				for each row execute function record_row_change('room_id')`.execute(db);
	},
};
