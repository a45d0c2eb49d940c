import cluster from "node:cluster";
import { randomBytes } from "node:crypto";
import { hostname } from "node:os";
import { type ChildSpec, systemClock as clock, Supervisor } from "@sensocto/supervision";
import type { Logger } from "pino";
import type { Config } from "../config.ts";
import { SLOT_VARIABLE, type WorkerSlot } from "../infrastructure/cluster/worker-slot.ts";
import { Database } from "../infrastructure/database/database.ts";
import { signingSecret } from "../infrastructure/secret.ts";
import type { Environment } from "../setting-names.ts";
import { CHILD_STDIO } from "./child-server.ts";
import { LocalNats } from "./local-nats.ts";
import { WorkerProcesses } from "./worker-processes.ts";

const UNLIMITED = { startMs: Infinity, shutdownMs: Infinity } satisfies Partial<ChildSpec>;

/** The primary process of `WEB_CONCURRENCY`. */
export interface Primary {
	start(): Promise<void>;
	/** Lets a worker print where the server can be reached. */
	greet(): void;
	/** Replaces the workers in turn. @throws ReloadError */
	reload(environment: Environment, signal: AbortSignal): Promise<void>;
	/** Returns the exit status. */
	stop(): Promise<number>;
}

/**
 * Creates the primary process for `WEB_CONCURRENCY`. It runs what the workers share, and then the workers,
 * which are ordinary nodes of a cluster.
 * @param program the file that a worker runs
 */
export function createPrimary(
	config: Config,
	log: Logger,
	program: string,
	onGiveUp: (error: Error) => void,
): Primary {
	const { databaseUrl, dataDir, postgresBin, settings } = config;
	const { DATABASE_WAIT_S, DRAIN_WAIT_S, NATS_URL, WEB_CONCURRENCY: count } = settings;
	const nats = NATS_URL.length === 0 ? new LocalNats(dataDir) : undefined;
	const address = `http://${hostname()}:${config.port}`;
	const database =
		databaseUrl === undefined
			? new Database({ dataDir, postgresBin, address, clock, logger: log, waitMs: DATABASE_WAIT_S * 1_000 })
			: undefined;
	const shared = { count, secret: randomBytes(32).toString("base64url"), startedAt: clock.now() };
	const environment = (index: number): Record<string, string> => ({
		[SLOT_VARIABLE]: JSON.stringify({ ...shared, index, natsPid: nats?.pid } satisfies WorkerSlot),
		SECRET_KEY_BASE: signingSecret(config.secretKeyBase, dataDir),
		...(nats !== undefined && { NATS_URL: nats.url, DRAIN_WAIT_S: String(DRAIN_WAIT_S ?? 0) }),
	});
	cluster.setupPrimary({ exec: program, args: [], stdio: [...CHILD_STDIO] });
	const workers = new WorkerProcesses(count, environment, log);
	const children: ChildSpec[] = [
		...(nats === undefined ? [] : [{ id: "Nats", create: () => nats }]),
		// The workers attach to the embedded database. The primary runs it, so that it is migrated once and stops after the
		// last worker.
		...(database === undefined ? [] : [{ id: "Repo", create: () => database, ...UNLIMITED }]),
		{ id: "Workers", create: () => workers, ...UNLIMITED },
	];
	const root = new Supervisor("Sensocto.Primary", { strategy: "one_for_one", clock, onGiveUp }, children);
	return {
		start: () => root.start(),
		greet: () => workers.greet(),
		reload: (settings, signal) => workers.reload(settings, signal),
		stop: () => root.stop().then(() => workers.exitStatus),
	};
}
