import { type Kysely, sql } from "kysely";
import type { Migration } from "kysely/migration";

/** Whether a chat gets summaries of an outage. */
export const groupedWebhooksMigration: Migration = {
	async up(db: Kysely<unknown>): Promise<void> {
		await sql`alter table thresholds add column webhook_grouped boolean not null default false`.execute(db);
	},
};
