import { type Kysely, sql } from "kysely";
import type { Migration } from "kysely/migration";

/** Stores controls and their commands. A sensor's deletion or transfer ends what its owner has ordered or announced. */
export const controlsMigration: Migration = {
	async up(db: Kysely<unknown>): Promise<void> {
		await sql`
			create table controls (
				sensor_id text not null,
				attribute_id text not null,
				chosen jsonb,
				is_removed boolean not null default false,
				is_announced boolean not null default false,
				declared jsonb,
				device_unit text,
				state_topic text,
				field text,
				primary key (sensor_id, attribute_id)
			);
			create table commands (
				id uuid primary key,
				sensor_id text not null,
				attribute_id text not null,
				control jsonb not null,
				value jsonb not null,
				state text not null,
				is_spent boolean not null,
				reason text,
				created_at timestamptz not null,
				expires_at timestamptz not null,
				ended_at timestamptz
			);
			create index on commands (sensor_id);
			create unique index on commands (sensor_id, attribute_id) where state = 'waiting';
			create trigger row_changed after insert or update or delete on controls
				for each row execute function record_row_change('sensor_id');
			create trigger row_changed after insert or update on commands
				for each row execute function record_row_change('sensor_id');
			create function end_commands() returns trigger language plpgsql as $$
			begin
				execute format('update %I.commands set state = ''refused'', ended_at = now(), reason = $2
					where sensor_id = $1 and state = ''waiting'' and expires_at > now()', tg_table_schema)
					using new.external_id, 'The sensor was deleted or transferred.';
				execute format('update %I.controls set is_announced = false where sensor_id = $1 and is_announced', tg_table_schema)
					using new.external_id;
				return null;
			end $$;
			create trigger end_commands after update of owner_id, guest_id, removed_at on sensors for each row
				when (row(old.owner_id, old.guest_id, old.removed_at) is distinct from row(new.owner_id, new.guest_id, new.removed_at))
				execute function end_commands()`.execute(db);
	},
};
