import { type Kysely, sql } from "kysely";
import type { Migration } from "kysely/migration";

/** Stores the live links of views, and each link's grants with the sensors that it shows. */
export const liveLinksMigration: Migration = {
	async up(db: Kysely<unknown>): Promise<void> {
		await sql`
			create table view_links (
				id uuid primary key,
				view_id uuid not null references views (id) on delete cascade,
				key_hash bytea not null unique,
				formulas jsonb not null,
				expires_at timestamptz,
				last_opened_at timestamptz,
				created_at timestamptz not null,
				updated_at timestamptz not null
			);
			create index on view_links (view_id);
			create trigger journal after delete or update of updated_at on view_links
				for each row execute function journal_row('id');

			alter table sensors add column link_sharing jsonb;
			create index on sensors using gin (link_sharing) where link_sharing is not null;
			create trigger link_sharing_changed after update of link_sharing on sensors
				for each row execute function record_row_change('external_id');
			create trigger journal_links after update of link_sharing on sensors
				for each row execute function journal_row('id');

			create function forget_link() returns trigger language plpgsql as $$
			begin
				update sensors set link_sharing = nullif(link_sharing - old.id::text, '{}') where link_sharing ? old.id::text;
				return null;
			end $$;
			create trigger forget_link after delete on view_links for each row execute function forget_link()`.execute(
			db,
		);
	},
};
