import { hash } from "node:crypto";
import { sql } from "kysely";
import type { DatabaseRef } from "../../../infrastructure/database/database.ts";

/** The ids that all nodes of a server share. Each has eight hexadecimal digits. */
export interface InstallationIds {
	/** Follows from the time of the first migration, so a copy of the server has the same. */
	readonly installation: string;
	/** Differs in a backup that is restored elsewhere, and in a copy of the data folder. */
	readonly instance: string;
}

/** @param folder the data folder if it contains the database, or else empty */
export async function installationIds(database: DatabaseRef, folder: string): Promise<InstallationIds> {
	const { rows } = await sql<{ timestamp: string; id: string }>`
		select timestamp, id from kysely_migration, store_identity order by name limit 1`.execute(
		database.get().kysely,
	);
	const { id, timestamp } = rows[0]!;
	return { installation: shortHash(timestamp), instance: shortHash(`${id} ${folder}`) };
}

const shortHash = (text: string): string => hash("sha256", text).slice(0, 8);
