import cluster from "node:cluster";
import { randomBytes } from "node:crypto";
import { hostname } from "node:os";
import { type ChildSpec, systemClock as clock, Supervisor } from "@sensocto/supervision";
import type { Logger } from "pino";
import type { Config } from "../config.ts";
import { SLOT_VARIABLE, type WorkerSlot } from "../infrastructure/cluster/worker-slot.ts";
import { Database } from "../infrastructure/database/database.ts";
import { signingSecret } from "../infrastructure/secret.ts";
import { LocalNats } from "./local-nats.ts";
import { WorkerProcesses } from "./worker-processes.ts";

const UNLIMITED = { startMs: Infinity, shutdownMs: Infinity } satisfies Partial<ChildSpec>;

/**
 * Creates the primary process's supervisor for `WEB_CONCURRENCY`. It runs what the workers share, and then the workers,
 * which are ordinary nodes of a cluster.
 * @param program the file that a worker runs
 */
export function createPrimary(
	config: Config,
	log: Logger,
	program: string,
	onGiveUp: (error: Error) => void,
): Supervisor {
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
	cluster.setupPrimary({ exec: program, args: [] });
	const children: ChildSpec[] = [
		...(nats === undefined ? [] : [{ id: "Nats", create: () => nats }]),
		// The workers attach to the embedded database. The primary runs it, so that it is migrated once and stops after the
		// last worker.
		...(database === undefined ? [] : [{ id: "Repo", create: () => database, ...UNLIMITED }]),
		{ id: "Workers", create: () => new WorkerProcesses(count, environment, log), ...UNLIMITED },
	];
	return new Supervisor("Sensocto.Primary", { strategy: "one_for_one", clock, onGiveUp }, children);
}
