import { sql } from "kysely";
import type { Migration } from "kysely/migration";

/** Allows the tokens with which a phone is paired. */
export const pairedPhonesMigration: Migration = {
	async up(db) {
		await sql`alter table tokens
			drop constraint tokens_purpose_check,
			add constraint tokens_purpose_check check (purpose in (
				'viewer', 'session', 'connector', 'magic_link', 'api', 'first_admin', 'invitation', 'device_link',
				'phone_code', 'phone_key'
			))`.execute(db);
	},
};
