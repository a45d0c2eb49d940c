import { type Kysely, sql } from "kysely";
import type { Migration } from "kysely/migration";

/** Creates the table of the recordings that are attached to rooms. A row is deleted with its room's file. */
export const attachedRecordingsMigration: Migration = {
	async up(db: Kysely<unknown>): Promise<void> {
		await sql`
			create table attached_recordings (
				id uuid primary key,
				room_id uuid not null,
				source text not null,
				recording_id uuid not null,
				name text not null,
				author_id text not null,
				author_name text not null,
				from_at timestamptz not null,
				to_at timestamptz not null,
				sensors jsonb not null,
				created_at timestamptz not null default now(),
				foreign key (room_id, source) references blob_refs (room_id, name) on delete cascade
			);
			create index attached_recordings_source on attached_recordings (room_id, source);
			create trigger row_changed after insert or delete on attached_recordings
				for each row execute function record_row_change('room_id')`.execute(db);
	},
};
