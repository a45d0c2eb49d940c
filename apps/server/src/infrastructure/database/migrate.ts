import type { Kysely } from "kysely";
import { Migrator } from "kysely/migration";
import { MIGRATIONS } from "./all-migrations.ts";
import type { Schema } from "./schema.ts";

/**
 * Brings the database to the newest schema, forward only, in one transaction.
 *
 * Kysely holds an advisory lock meanwhile, so servers that start together migrate once.
 * @returns the names of the migrations applied now
 * @throws Error that names the failing migration
 */
export async function migrate(kysely: Kysely<Schema>, migrations = MIGRATIONS): Promise<string[]> {
	// Features that are developed side by side bring theirs in any order.
	const options = { allowUnorderedMigrations: true, provider: { getMigrations: async () => migrations } };
	const migrator = new Migrator({ db: kysely, ...options });
	const { error, results = [] } = await migrator.migrateToLatest();
	if (error) {
		const failed = results.find((result) => result.status === "Error")?.migrationName ?? "start";
		throw new Error(`The database could not be migrated (${failed}).`, { cause: error });
	}
	return results.map((result) => result.migrationName);
}
