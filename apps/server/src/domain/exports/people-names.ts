import { sql } from "kysely";
import type { DatabaseRef } from "../../infrastructure/database/database.ts";
import { onlyUuids } from "../../infrastructure/database/uuid-v7.ts";

/** Returns the names of these users and guests. */
export async function peopleNames(database: DatabaseRef, ids: readonly string[]): Promise<string[]> {
	const { rows } = await sql<{ name: string }>`
		select name from users where id = any(${onlyUuids(ids)}::uuid[])
		union select name from guests where id = any(${ids})`.execute(database.get().kysely);
	return rows.map(({ name }) => name);
}
