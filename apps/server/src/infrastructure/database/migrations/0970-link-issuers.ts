import { type Kysely, sql } from "kysely";
import type { Migration } from "kysely/migration";

/** Adds the issuer of an OpenID link. Only the settings name that of existing links, so the server fills it in when it starts. */
export const linkIssuersMigration: Migration = {
	async up(db: Kysely<unknown>): Promise<void> {
		await sql`alter table accounts add column issuer text`.execute(db);
	},
};
