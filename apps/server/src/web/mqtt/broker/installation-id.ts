import { hash } from "node:crypto";
import { sql } from "kysely";
import type { DatabaseRef } from "../../../infrastructure/database/database.ts";

/** Returns eight hexadecimal digits that all nodes of a server share. They follow from the time of its first migration. */
export async function installationId(database: DatabaseRef): Promise<string> {
	const query = sql<{ timestamp: string }>`select timestamp from kysely_migration order by name limit 1`;
	const { rows } = await query.execute(database.get().kysely);
	return hash("sha256", rows[0]!.timestamp).slice(0, 8);
}
