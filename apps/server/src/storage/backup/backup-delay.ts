import { type Kysely, sql } from "kysely";
import type { Schema } from "../../infrastructure/database/schema.ts";

/** The name of the row in `cluster_values`, which every node and every later start reads. */
const NAME = "backup delay";

/** A period that starts when a backup is due or has failed, and ends when one succeeds. Times are in ms since 1970. */
export interface BackupDelay {
	readonly since: number;
	/** When the admins were last notified in this period. */
	readonly notifiedAt: number | null;
}

/** Returns the current period, or null if there is none. */
export async function readBackupDelay(kysely: Kysely<Schema>): Promise<BackupDelay | null> {
	const query = sql<{ value: string }>`select value from cluster_values where name = ${NAME}`;
	const [row] = (await query.execute(kysely)).rows;
	return row === undefined ? null : JSON.parse(row.value);
}

/** Stores the current period, or that there is none. */
export async function storeBackupDelay(kysely: Kysely<Schema>, delay: BackupDelay | null): Promise<void> {
	if (delay === null) await sql`delete from cluster_values where name = ${NAME}`.execute(kysely);
	else
		await sql`insert into cluster_values (name, value) values (${NAME}, ${JSON.stringify(delay)})
			on conflict (name) do update set value = excluded.value`.execute(kysely);
}
