import { existsSync } from "node:fs";
import path from "node:path";
import { Supervisor, systemClock } from "@sensocto/supervision";
import { readConfig } from "../config.ts";
import { Database, type DatabaseOptions } from "../infrastructure/database/database.ts";
import { CLUSTER } from "../infrastructure/database/embedded/cluster-location.ts";
import { DatabaseInUseError } from "../infrastructure/database/server-lease.ts";

const quiet = {
	info() {},
	warn: (fields: object, message: string) => console.error(message, fields),
	error: (fields: object, message: string) => console.error(message, fields),
};

/** Returns a message if the settings lead to no database, as they do in another folder or after a rename. */
function missingDatabase(): string | undefined {
	const { databaseUrl, dataDir } = readConfig(process.env);
	if (databaseUrl || existsSync(path.join(dataDir, CLUSTER))) return undefined;
	return `${dataDir} has no database. Set DATA_DIR or DATABASE_URL as for the server.`;
}

/**
 * For commands that need existing data. An empty database that they created would later be taken for the real one.
 * @throws Error if there is no database
 */
export function requireDatabase(): void {
	const problem = missingDatabase();
	if (problem !== undefined) throw new Error(problem);
}

/** For commands that may also run before the server's first start. */
export function warnOfNewDatabase(): void {
	const problem = missingDatabase();
	if (problem !== undefined) console.error(`Warning: creating an empty database, because ${problem}`);
}

/**
 * Runs `work` with the configured database. Attaches to a running embedded server, or starts one for the duration.
 *
 * @param work returns the command's exit code.
 */
export async function withDatabase(
	work: (database: Database) => Promise<number>,
	options: Pick<DatabaseOptions, "migrates" | "stopServer"> = {},
): Promise<number> {
	const { databaseUrl, dataDir, postgresBin } = readConfig(process.env);
	const database = new Database({
		databaseUrl,
		dataDir,
		postgresBin,
		clock: systemClock,
		logger: quiet,
		...options,
	});
	const supervisor = new Supervisor("sensocto", { strategy: "one_for_one", maxRestarts: 0 }, [
		{ id: "Repo", create: () => database, startMs: Number.POSITIVE_INFINITY },
	]);
	const failure = await supervisor.start().catch((error: Error) => error.cause ?? error);
	if (failure instanceof DatabaseInUseError) {
		console.error(failure.message);
		return 69;
	}
	if (failure !== undefined) throw failure;
	try {
		return await work(database);
	} finally {
		await supervisor.stop();
	}
}
