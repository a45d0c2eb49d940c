import { z } from "zod";
import { checkSchema } from "./maintenance-responses.ts";

const nodeFields = z.object({
	id: z.string(),
	kind: z.enum(["supervisor", "worker"]),
	state: z.string(),
	strategy: z.string().optional(),
	restarts: z.int(),
	last_error: z.string().optional(),
	can_crash: z.boolean().optional().describe("Whether an admin may crash this worker."),
	since: z.number().describe("Server time at which the node entered its state, in ms."),
	mailbox: z.int().optional().describe("Number of messages queued in its mailbox."),
	more: z.int().optional().describe("Number of children that are not listed."),
});

/** One node of the supervision tree. */
export type DashboardNode = z.infer<typeof nodeFields> & { children?: DashboardNode[] };

const nodeSchema = nodeFields.extend({
	children: z.array(z.custom<DashboardNode>()).optional().describe("Child nodes, with the same schema."),
});

/** Load of the server. */
export const loadSchema = z.object({
	label: z.enum(["normal", "elevated", "high", "critical"]),
	pressure: z.number().describe("0 to 1."),
	bottleneck: z.string(),
	injected: z.boolean().describe("Whether the value is a manual override."),
	memory_protection: z.boolean(),
	loop_delay_p99_ms: z.number(),
	signals: z.record(z.string(), z.number()),
});

/** Whether a module of the biomimetic layer is active, only logs its decisions (shadow mode), or is off. */
export const moduleModeSchema = z.enum(["on", "shadow", "off"]);

const moduleSchema = z.object({
	module: z.string(),
	mode: moduleModeSchema,
	status: z.string().nullable().describe("Current activity; null if there is nothing to report."),
	total: z.int().describe("Number of decisions since the server started."),
	decisions: z
		.array(
			z.object({
				at: z.number(),
				subject: z.string().describe("Sensor id, or empty for the whole node."),
				factor: z.string(),
				value: z.number(),
				reason: z.string(),
				shadow: z.boolean().describe("Whether the decision was only logged and not applied."),
			}),
		)
		.describe("The most recent entries, newest first."),
});

const attentionSchema = z.object({
	sensor_id: z.string(),
	sensor_name: z.string(),
	level: z.enum(["none", "low", "medium", "high"]),
	weight: z.number(),
	viewers: z.int(),
	window_ms: z.number().describe("The device's batch window."),
	kinds: z.record(z.string(), z.number()).describe("Number of leases, by kind."),
});

const breakerSchema = z.object({
	name: z.string(),
	state: z.enum(["closed", "open", "half-open"]),
	failures: z.int(),
	retry_at: z.number().nullable().describe("Server time of the next probe in ms."),
});

const wireSchema = z.object({
	name: z.string(),
	producers: z.array(z.string()),
	consumers: z.array(z.string()),
	carried: z.int().describe("Number of values sent since the server started."),
});

const metricSchema = z.object({
	name: z.string(),
	value: z.union([z.number(), z.string()]).nullable().describe("Null while unknown."),
	limit: z.number().optional().describe("Maximum possible value."),
	unit: z.literal("ms").optional(),
	warning: z.string().optional().describe("Description of the problem, if any."),
});

const featureMetricsSchema = z.object({
	title: z.string(),
	figures: z.array(metricSchema),
	missing: z.boolean().describe("Whether reading the metrics timed out."),
});

const jobSchema = z.object({
	name: z.string(),
	running: z.boolean(),
	last: z
		.object({
			at: z.number(),
			took_ms: z.number(),
			done: z
				.number()
				.nullable()
				.describe("Number of items processed; null if the job does not count them or the run failed."),
			error: z.string().nullable(),
		})
		.nullable()
		.describe("Null if the job has not run since the server started."),
	next_at: z.number().nullable().describe("Null if no run is scheduled."),
});

/** Data of the admin dashboard. Times are in ms since 1970, and totals count from server start. */
export const overviewSchema = z.object({
	at: z.number(),
	started_at: z.number(),
	load: loadSchema.nullable(),
	budget: z
		.object({
			units_per_second: z.number(),
			capacity: z.number(),
			set_point: z.number().nullable(),
			demanded: z.number(),
			granted: z.number(),
			contended: z.boolean(),
			reason: z.string(),
		})
		.nullable(),
	day: z.object({ phase: z.string(), headroom: z.number(), quiet: z.boolean() }).nullable(),
	outcome: z
		.object({ age_high_p95_ms: z.number(), loop_delay_p99_ms: z.number(), limited: z.boolean() })
		.nullable()
		.describe("The last full minute."),
	modules: z.array(moduleSchema),
	attention: z.array(attentionSchema).describe("The sensors with the highest attention weight."),
	sensors: z.object({ known: z.int(), online: z.int(), attended: z.int() }),
	totals: z.object({
		samples_stored: z.number(),
		frames_sent: z.number(),
		samples_lost: z.number(),
		samples_dropped_by_devices: z
			.number()
			.optional()
			.describe("The part of `samples_lost` that devices dropped."),
	}),
	delivery: z.object({ connections: z.int(), streams: z.int(), groups: z.int(), stalled: z.int() }),
	history: z.object({ waiting: z.number(), lag_ms: z.number(), spilled: z.number() }),
	process: z.object({
		rss_bytes: z.number(),
		heap_bytes: z.number(),
		cpu_seconds: z.number(),
		node: z.string(),
	}),
	breakers: z.array(breakerSchema),
	features: z.array(featureMetricsSchema).describe("Metrics, grouped by feature."),
	checks: z.array(checkSchema).optional().describe("The results of this node's checks."),
	jobs: z.array(jobSchema).describe("Recurring background jobs."),
	wires: z.array(wireSchema).describe("Internal event topics between modules of the adaptive layer."),
	tree: nodeSchema,
});

/** URLs at which other devices can reach the server. */
export const serverUrlsSchema = z.object({
	shared: z.boolean(),
	address: z
		.string()
		.nullable()
		.describe(
			"URL for phones, such as `https://192.168.1.20:4443`; null while other devices cannot connect.",
		),
	names: z.array(z.string()).readonly().describe("Equivalent URLs that use the machine's host name."),
	others: z.array(z.string()).readonly().describe("URLs in other networks; for operators."),
	root: z
		.string()
		.nullable()
		.describe(
			"Path of the root certificate for phones to install; null if they already trust the server's certificate.",
		),
	mqtt: z.object({
		port: z.number().nullable().describe("Port for MQTT; null if there is none."),
		tls_port: z.number().nullable().describe("Port for MQTT over TLS; null if there is none."),
		is_local: z.boolean().describe("Whether the ports accept connections only from the server's machine."),
		needs_token: z.boolean().describe("Whether the caller's devices need an access token as their password."),
	}),
});

const documentSchema = z.object({
	room_id: z.string(),
	name: z.string().describe("Name of the room."),
	leader: z.string().nullable().describe("Node id of the room's home server; null if it is this server."),
	shared: z.boolean().describe("Whether the room is on other servers or has outstanding tickets."),
	in_use: z.boolean(),
	epoch: z.int().describe("Number of times the document's change history has been compacted away."),
	heads: z
		.array(z.string())
		.describe("Hashes of the latest changes. Servers with the same hashes have the same content."),
	bytes: z.int().describe("Size in the database."),
	last_sync_at: z
		.number()
		.nullable()
		.describe(
			"Time of the last update from another server, in ms since 1970; null if there was none since the document was opened.",
		),
	conflicts: z.int().describe("Number of conflicts with another copy since the server started."),
});

/** A server's Iroh node, its peers and the data shared with them. Totals count from server start. */
export const gossipSchema = z.object({
	state: z.enum(["off", "missing", "starting", "up", "down"]),
	reason: z.string().nullable().describe("Why it is missing or down."),
	id: z.string().nullable(),
	ticket: z.string().nullable().describe("Address to use in the IROH_PEERS setting of other servers."),
	restarts: z.int(),
	relays: z.array(z.string()),
	relay_connected: z.boolean().nullable().describe("Null without relays, and before the first check."),
	neighbours: z.array(
		z.object({
			id: z.string(),
			ways: z
				.array(z.object({ address: z.string(), relay: z.boolean(), rtt_ms: z.number() }))
				.describe("Network path of the connection at the last check."),
		}),
	),
	topics: z.array(
		z.object({
			id: z.string(),
			name: z.string().nullable().describe("Purpose of the topic."),
			neighbours: z.array(z.string()).describe("Ids of the peers subscribed to the topic."),
		}),
	),
	messages: z.object({
		sent: z.int(),
		received: z.int(),
		repeated: z.int().describe("Duplicates received over another path."),
		dropped: z.int().describe("Messages dropped because a peer was too slow."),
		last_at: z.number().nullable().describe("Time of the last message received, in ms since 1970."),
	}),
	refused: z.int().describe("Number of nodes that were rejected."),
	documents: z
		.array(documentSchema)
		.nullable()
		.describe(
			"Up to 100 room documents: shared ones first, then the most recently changed. Null while the database is unavailable.",
		),
});

const clusterNodeSchema = z.object({
	id: z.string(),
	address: z.string().describe("Host name and port."),
	version: z.string(),
	started_at: z.iso.datetime(),
	status: z
		.object({
			draining: z.boolean().describe("Whether the node is shutting down."),
			nats_problem: z.string().nullable().describe("Why the node cannot reach NATS."),
			load: z.string().describe("The load label."),
			pressure: z.number().describe("Utilisation of the scarcest resource, from 0 to 1."),
			links: z.array(z.string()).describe("Ids of the nodes that it has a link to."),
			connections: z.int(),
			sensors: z.int().describe("Sensors that it owns."),
			mirrors: z.int().describe("Sensors of other nodes that it mirrors for its viewers."),
			rooms: z.int(),
			documents: z.int(),
			calls: z.int(),
			singletons: z.array(z.string()).describe("Tasks that it runs for the whole cluster."),
		})
		.nullable()
		.describe("Null if the node that answered cannot reach this node."),
});

/** A node of a cluster. */
export type ClusterNode = z.infer<typeof clusterNodeSchema>;

/** Response of `GET /api/admin/nodes`. */
export const clusterNodesSchema = z.object({ nodes: z.array(clusterNodeSchema) });
