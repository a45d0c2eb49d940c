import { type Kysely, sql } from "kysely";
import type { Migration } from "kysely/migration";

/**
 * Stores what was added to old grants whenever they were loaded. Everyone can read what they could before.
 *
 * Version 1.1 resumed a withdrawn sensor without clearing the withdrawal. Version 1.4 marked the grant of an uploaded
 * practice only if its start was a guess.
 */
export const completeGrantsMigration: Migration = {
	async up(db: Kysely<unknown>): Promise<void> {
		await sql`
			update sensor_grants set is_withdrawn = false where is_withdrawn and not is_paused;
			update sensor_grants set grants = (
				select jsonb_agg(case when g @> '{"isGuess": true}' then g || '{"isUpload": true}' else g end order by n)
				from jsonb_array_elements(grants) with ordinality as each (g, n))
			where grants @? '$[*] ? (@.isGuess == true && !exists(@.isUpload))'`.execute(db);
	},
};
