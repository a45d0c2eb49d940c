import { Supervisor, systemClock } from "@sensocto/supervision";
import { readConfig } from "../config.ts";
import { Database, type DatabaseOptions } from "../infrastructure/database/database.ts";
import { DatabaseInUseError } from "../infrastructure/database/server-lease.ts";

const quiet = {
	info() {},
	warn: (fields: object, message: string) => console.error(message, fields),
	error: (fields: object, message: string) => console.error(message, fields),
};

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
