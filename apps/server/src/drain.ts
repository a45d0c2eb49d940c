import type { Config } from "./config.ts";
import type { ClusterPart } from "./infrastructure/cluster/part.ts";
import type { Base } from "./part.ts";
import type { HistoryPart } from "./storage/history/part.ts";
import { FIRST_REQUEST_MS, type FinishLimits } from "./web/http/open-requests.ts";
import type { HttpPart } from "./web/http/part.ts";
import type { SocketsPart } from "./web/socket/part.ts";

/** Sockets are closed gradually over this period, in ms. */
const SPREAD_MS = 5_000;
/** Time for the last devices to reconnect to another node, which fetches their recent samples from this one, in ms. */
const LINGER_MS = 1_500;
/** Limit for each step that needs the database, in ms. */
const STEP_MS = 4_000;
/** A reload's wait for requests while the server still accepts new ones. Busy clients give up keep-alive meanwhile. */
const LONG_REQUESTS: FinishLimits = { minMs: 1_000, maxMs: 20_000 };
/** Its wait for the requests that have started since. It is short, because new connections wait meanwhile. */
const LAST_REQUESTS: FinishLimits = { minMs: 0, maxMs: 3_000 };

/** Upper bound for the time that {@link finishRequests} adds to a drain, in ms. */
export const FINISH_LIMIT_MS = LONG_REQUESTS.maxMs + FIRST_REQUEST_MS + LAST_REQUESTS.maxMs;

interface Dependencies {
	readonly cluster: ClusterPart;
	readonly history: HistoryPart;
	readonly sockets: SocketsPart;
}

/** Time for the load balancer to notice that `/health/serving` fails, in ms. */
function balancerWaitMs({ settings }: Config): number {
	return (settings.DRAIN_WAIT_S ?? (settings.NATS_URL.length > 0 ? 3 : 0)) * 1_000;
}

/** Upper bound for the duration of {@link drain}, in ms. */
export function drainLimitMs(config: Config): number {
	return (
		balancerWaitMs(config) + (config.settings.NATS_URL.length > 0 ? SPREAD_MS + LINGER_MS + 2 * STEP_MS : 0)
	);
}

/**
 * Moves a node's rooms and clients to the other nodes. The links between nodes stay open throughout, so that the node
 * to which a device reconnects can fetch the device's in-memory samples from this one.
 */
export async function drain(
	{ clock, config, log }: Base,
	{ cluster, history, sockets }: Dependencies,
): Promise<void> {
	const sleep = (ms: number) => new Promise<void>((resolve) => clock.setTimeout(resolve, ms));
	const waitMs = balancerWaitMs(config);
	cluster.node?.owners.stopStarting();
	if (waitMs > 0) {
		log.info({ waitMs }, "draining: waiting for the load balancer");
		await sleep(waitMs);
	}
	if (cluster.node === undefined || cluster.peers.linked.length === 0) return;
	await Promise.race([cluster.node.owners.handOver(), sleep(STEP_MS)]);
	await sockets.closeGradually(SPREAD_MS);
	await sleep(LINGER_MS);
	await Promise.race([history.pool.drain(), sleep(STEP_MS)]);
}

/** Prepares a reload: stops accepting connections, and lets the HTTP requests finish. Live values still flow. */
export async function finishRequests(
	{ config, listeners, log }: Base,
	{ requests }: HttpPart,
	drainNode: () => Promise<void>,
): Promise<void> {
	let unfinished = await requests.finish(LONG_REQUESTS);
	// The other workers take a worker's new connections. A node with a port of its own serves until it has drained.
	if (config.worker.count > 1) listeners.stopAccepting();
	if (config.settings.NATS_URL.length > 0) await drainNode();
	listeners.stopAccepting();
	await requests.awaitFirstRequests();
	listeners.close();
	unfinished += await requests.finish(LAST_REQUESTS);
	if (unfinished > 0) log.warn({ requests: unfinished }, "the reload stopped waiting for slow requests");
}
