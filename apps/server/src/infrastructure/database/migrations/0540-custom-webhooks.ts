import { type Kysely, sql } from "kysely";
import type { Migration } from "kysely/migration";

/** A webhook's custom body and headers. The body is text, so that it keeps the user's layout. */
export const customWebhooksMigration: Migration = {
	async up(db: Kysely<unknown>): Promise<void> {
		await sql`alter table thresholds add column webhook_body text, add column webhook_headers jsonb`.execute(
			db,
		);
	},
};
