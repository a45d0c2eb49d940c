import { SensoctoError } from "@sensocto/protocol";
import type { StorageStatus } from "@sensocto/protocol/schemas";
import type { Ref, TreeNode } from "@sensocto/supervision";
import type { FastifyRequest } from "fastify";
import type { SystemLoad } from "../../domain/load/system-load.ts";
import type { Breakers } from "../../infrastructure/circuit-breakers.ts";
import type { Cluster } from "../../infrastructure/cluster/part.ts";
import type { Database } from "../../infrastructure/database/database.ts";
import type { Telemetry } from "../../infrastructure/telemetry/telemetry.ts";
import type { RouteConfig, TypedApp } from "../../infrastructure/typed-app.ts";

const PUBLIC = { permission: "public", audit: { exempt: "no personal data" } } satisfies RouteConfig;

/** The InfluxDB release whose routes for writing and for connection checks the server has. */
const INFLUXDB_VERSION = "1.8.0";

interface HealthContext {
	readonly cluster: Pick<Cluster, "node" | "peers">;
	readonly isDraining: () => boolean;
	readonly database: { peek(): Database | undefined };
	readonly telemetry: Ref<Telemetry>;
	readonly load: SystemLoad;
	readonly breakers: Breakers;
	readonly storage: () => Promise<StorageStatus>;
	readonly now: () => number;
	/** Whether the caller may read the metrics, which aggregate the data of all users. */
	readonly mayMeasure: (request: FastifyRequest) => Promise<boolean>;
	/** Returns the supervision tree. The children of its root are the server's layers. */
	readonly tree: () => TreeNode;
}

/** `/health`, the routes below it, `/ping` and `/metrics`. */
export async function healthRoutes(app: TypedApp, context: HealthContext): Promise<void> {
	const timestamp = () => new Date(context.now()).toISOString();

	app.get("/health/live", { config: PUBLIC, schema: { hide: true } }, () => ({
		status: "ok",
		timestamp: timestamp(),
	}));

	// Load balancers use this route instead of `/health/ready`, which fails on all nodes at once when the database is
	// down, although live data still works.
	app.get("/health/serving", { config: PUBLIC, schema: { hide: true } }, (_request, reply) => {
		const isDraining = context.isDraining();
		return reply
			.code(isDraining ? 503 : 200)
			.send({ status: isDraining ? "draining" : "serving", timestamp: timestamp() });
	});

	app.get("/health/ready", { config: PUBLIC, schema: { hide: true } }, async (_request, reply) => {
		const checks = {
			database: await databaseCheck(context),
			supervisors: supervisorCheck(context),
			dependencies: breakerCheck(context),
			system_load: loadCheck(context),
			...clusterCheck(context),
		};
		const healthy = Object.values(checks).every((check) => check.healthy);
		return reply
			.code(healthy ? 200 : 503)
			.send({ status: healthy ? "healthy" : "degraded", checks, timestamp: timestamp() });
	});

	// The web UI polls this route. It needs no sign-in, because checking one can need the database.
	app.get("/health/storage", { config: PUBLIC, schema: { hide: true } }, () => context.storage());

	// InfluxDB clients check their connection with these two routes, and expect InfluxDB's responses.
	app.get("/ping", { config: PUBLIC, schema: { hide: true } }, (request, reply) => {
		const { verbose = "false" } = request.query as { verbose?: string };
		reply.headers({ "x-influxdb-version": INFLUXDB_VERSION, "x-influxdb-build": "Sensocto" });
		if (verbose === "false" || verbose === "0") return reply.code(204).send();
		return reply.send({ version: INFLUXDB_VERSION });
	});

	app.get("/health", { config: PUBLIC, schema: { hide: true } }, (_request, reply) => {
		const isDraining = context.isDraining();
		return reply.code(isDraining ? 503 : 200).send({
			name: "sensocto",
			message: isDraining ? "shutting down" : "ready for writes",
			status: isDraining ? "fail" : "pass",
			checks: [],
			version: INFLUXDB_VERSION,
		});
	});

	app.get(
		"/metrics",
		{ config: { permission: "in handler", audit: { exempt: "no personal data" } }, schema: { hide: true } },
		async (request, reply) => {
			if (!(await context.mayMeasure(request))) throw new SensoctoError("unauthorized");
			const { body, contentType } = await context.telemetry.get().text();
			return reply.type(contentType).send(body);
		},
	);
}

async function databaseCheck({ database }: HealthContext) {
	const health = await database.peek()?.health();
	return health ?? { healthy: false, error: "not started" };
}

function clusterCheck({ cluster: { node, peers } }: HealthContext) {
	if (node === undefined) return {};
	const { others, problem } = node.membership;
	const unreachable = others.filter((id) => !peers.isLinked(id));
	// Another node's failure is reported, but does not make this one unready.
	const error = problem && `NATS is unreachable: ${problem}`;
	return {
		cluster: { healthy: problem === undefined, node: peers.id, nodes: others.length + 1, unreachable, error },
	};
}

function supervisorCheck({ tree }: HealthContext) {
	const details = Object.fromEntries(
		(tree().children ?? []).map((layer) => [layer.id, layer.state === "up" ? "alive" : "dead"]),
	);
	return { healthy: Object.values(details).every((state) => state === "alive"), details };
}

/**
 * Reports the circuit breakers. An open breaker is not a failure, because the dependency that it protects has its own
 * check.
 */
function breakerCheck({ breakers }: HealthContext) {
	const details = Object.fromEntries(breakers.list().map(({ name, state }) => [name, state]));
	return { healthy: true, details };
}

/** A manually overridden load level is reported but does not make the node unhealthy. */
function loadCheck({ load }: HealthContext) {
	const { signals = {} } = load.reading ?? {};
	return {
		healthy: load.measuredLabel !== "critical",
		level: load.reading === undefined ? "unknown" : load.label,
		injected: load.reading?.injected ?? false,
		pressure: percent(load.pressure),
		bottleneck: load.reading?.bottleneck ?? null,
		scheduler_utilization: percent(signals["event loop"]),
		memory_pressure: percent(Math.max(signals.heap ?? 0, signals.memory ?? 0)),
		message_queue_pressure: percent(signals.ingress),
		memory_protection: load.memoryProtection,
	};
}

/** Converts a fraction to a percentage with one decimal. */
function percent(share = 0): number {
	return Math.round(share * 1_000) / 10;
}
