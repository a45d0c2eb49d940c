import path from "node:path";
import { phraseText } from "@sensocto/protocol";
import type { Logger } from "pino";
import { importAuthLibrary } from "./accounts/users/auth.ts";
import { type Config, ConfigError, readConfig } from "./config.ts";
import { drainLimitMs, FINISH_LIMIT_MS } from "./drain.ts";
import { missingDataDisk, recordDataDisk } from "./infrastructure/data-disk.ts";
import { createLog } from "./infrastructure/log/create-log.ts";
import { rememberOwnCode } from "./infrastructure/own-code.ts";
import { followParent } from "./multi-process/follow-parent.ts";
import { LocalServer } from "./multi-process/local-server.ts";
import { SUCCESSOR_VARIABLE } from "./multi-process/messages.ts";
import { restartDatabaseIf } from "./multi-process/prepare-database.ts";
import { createPrimary } from "./multi-process/primary.ts";
import { Reloads } from "./multi-process/reloads.ts";
import { SingleServer } from "./multi-process/single-server.ts";
import type { Environment } from "./setting-names.ts";
import { reportStartFailure } from "./start/start-failure.ts";
import { unfinishedRestore } from "./storage/backup/state-files.ts";

/** Timeout for a graceful shutdown, in ms. */
const STOP_LIMIT_MS = 15_000;

/** The program of child processes. The package has compiled files. */
const PROGRAM = path.join(import.meta.dirname, `main${path.extname(import.meta.filename)}`);

/**
 * Runs the server with the settings in `process.env`, and exits the process when it stops.
 *
 * @param readEnvironment returns the environment for the process that a reload starts
 */
export async function serve(readEnvironment: () => Environment): Promise<void> {
	const config = configOrExit();
	rememberOwnCode();
	const log = createLog(config.logLevel, config.logFormat);
	// There is nowhere to report that the error output of a child process could not be forwarded.
	process.stderr.on("error", () => {});
	const onGiveUp = (error: Error): void => {
		log.fatal({ err: error }, "the supervision tree gave up");
		process.exit(70);
	};
	const fail = (error: unknown): never => process.exit(reportStartFailure(error, config, log));
	const local = new LocalServer(config, log, onGiveUp);
	const limitMs = drainLimitMs(config) + STOP_LIMIT_MS;

	const isSuccessor = process.env[SUCCESSOR_VARIABLE] !== undefined;
	// On first use, the import would lengthen the pause of a reload, or delay the heartbeats of a cluster node.
	if (config.authMode === "required" && (isSuccessor || config.settings.NATS_URL.length > 0))
		await importAuthLibrary();
	if (isSuccessor || config.worker.count > 1) {
		const stop = stopOnce(log, () => limitMs);
		onStopSignals(log, local, (reason) => stop(reason, () => local.stop()));
		return followParent({ config, fail, isSuccessor, local, log, stop });
	}

	await requireDataDisk(config, log);
	const hasWorkers = config.settings.WEB_CONCURRENCY > 1;
	const server = hasWorkers
		? createPrimary(config, log, PROGRAM, onGiveUp)
		: new SingleServer(local, PROGRAM, (status) => process.exit(status));
	const reloads = new Reloads({ config, log, onGiveUp, readEnvironment, server });
	const stop = stopOnce(
		log,
		() => limitMs + (hasWorkers ? 2 * STOP_LIMIT_MS : 0) + (reloads.isRunning ? FINISH_LIMIT_MS : 0),
	);
	onStopSignals(log, local, (reason) =>
		stop(reason, async () => {
			await reloads.close();
			return server.stop();
		}),
	);
	// The database of a killed server keeps running, also through an upgrade.
	await restartDatabaseIf(["replaced"], config, log).catch(fail);
	await server.start().catch(fail);
	await reloads.listen();
	await server.greet();
}

function configOrExit(): Config {
	try {
		const config = readConfig(process.env);
		const restoreProblem = unfinishedRestore(config.dataDir);
		if (restoreProblem === undefined) return config;
		console.error(restoreProblem);
		return process.exit(65);
	} catch (error) {
		if (!(error instanceof ConfigError)) throw error;
		console.error(error.message);
		return process.exit(78);
	}
}

/** Exits while the data disk is missing. Its status lets a service manager retry until the disk is mounted. */
async function requireDataDisk(config: Config, log: Logger): Promise<void> {
	const missing = await missingDataDisk(config);
	if (missing !== undefined) {
		console.error(phraseText(missing.message), phraseText(missing.advice));
		process.exit(69);
	}
	await recordDataDisk(config).catch((err: unknown) => log.warn({ err }, "failed to write DATA_DISK_FILE"));
}

/** Returns a function that shuts down and exits with the resulting status. Only its first call has an effect. */
function stopOnce(log: Logger, limitMs: () => number) {
	let isStopping = false;
	return async (reason: string, shutDown: () => Promise<number>): Promise<void> => {
		if (isStopping) return;
		isStopping = true;
		log.info({ signal: reason }, "stopping");
		const timeout = setTimeout(() => process.exit(70), limitMs()).unref();
		const status = await shutDown();
		clearTimeout(timeout);
		log.info("stopped");
		process.exit(status);
	};
}

function onStopSignals(log: Logger, local: LocalServer, stop: (reason: string) => Promise<void>): void {
	// SIGHUP: the terminal was closed, also on Windows. SIGBREAK: Ctrl-Break on Windows.
	for (const signal of ["SIGTERM", "SIGINT", "SIGHUP", "SIGBREAK"] as const)
		process.on(signal, () => void stop(signal));
	process.on("unhandledRejection", (error) => {
		if (local.hasHandedOver) return log.warn({ err: error }, "unhandled rejection in the replaced server");
		log.fatal({ err: error }, "unhandled rejection");
		void stop("unhandledRejection");
	});
}
