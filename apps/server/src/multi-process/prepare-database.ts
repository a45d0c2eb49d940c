import { existsSync } from "node:fs";
import path from "node:path";
import { systemClock } from "@sensocto/supervision";
import { Kysely, PostgresDialect } from "kysely";
import type { Logger } from "pino";
import type { Config } from "../config.ts";
import { MIGRATIONS } from "../infrastructure/database/all-migrations.ts";
import type { Database } from "../infrastructure/database/database.ts";
import { CLUSTER } from "../infrastructure/database/embedded/cluster-location.ts";
import { EmbeddedPostgres } from "../infrastructure/database/embedded/embedded-postgres.ts";
import type { BinariesState } from "../infrastructure/database/embedded/running-binaries.ts";
import { migrate } from "../infrastructure/database/migrate.ts";
import type { Schema } from "../infrastructure/database/schema.ts";
import { DatabaseInUseError } from "../infrastructure/database/server-lease.ts";
import { withDatabase } from "../start/with-database.ts";

/** Restarts the embedded database if it is running from binaries in one of these states. */
export async function restartDatabaseIf(
	states: readonly BinariesState[],
	{ databaseUrl, dataDir, postgresBin }: Config,
	log: Logger,
): Promise<void> {
	if (databaseUrl || !existsSync(path.join(dataDir, CLUSTER, "postmaster.pid"))) return;
	const embedded = new EmbeddedPostgres(dataDir, systemClock, { postgresBin, logger: log });
	const programs = await embedded.restartIf(states);
	if (programs !== undefined) log.info({ programs }, "restarted the embedded database with new binaries");
}

/**
 * Prepares the database for a successor while its predecessor serves, so that the pause of the reload stays short.
 *
 * @throws DatabaseInUseError if a migration needs a stop that the handover cannot provide
 */
export async function prepareDatabase(config: Config, log: Logger): Promise<void> {
	// Such a database may refuse the migrations and the predecessor's last writes, so it cannot wait for the handover.
	await restartDatabaseIf(["replaced"], config, log);
	// The handover stops a single server. The operator may have ruled out migrations that prevent a rollback.
	const mayMigrateLater = config.settings.NATS_URL.length === 0 && config.settings.UPGRADE_GATE !== "hold";
	const applyMigrations = async ({ pool }: Database): Promise<number> => {
		const unguarded = new Kysely<Schema>({ dialect: new PostgresDialect({ pool }) });
		try {
			await migrate(unguarded, MIGRATIONS, { logger: log });
		} catch (error) {
			if (!(error instanceof DatabaseInUseError && mayMigrateLater)) throw error;
			log.warn("the previous version cannot run after the migrations, so they wait for the handover");
		}
		return 0;
	};
	await withDatabase(applyMigrations, { migrates: false, stopServer: false });
}
