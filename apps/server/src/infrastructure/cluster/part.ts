import { hostname } from "node:os";
import { type ChildSpec, Ref, Supervisor } from "@sensocto/supervision";
import { type Base, type Part, worker } from "../../part.ts";
import { AttemptCounter, type CreateAttemptCounter } from "../attempt-counter.ts";
import type { DatabasePart } from "../database/part.ts";
import { ROWS } from "../database/replica/written-positions.ts";
import { signingSecret } from "../secret.ts";
import type { Telemetry } from "../telemetry/telemetry.ts";
import type { Bus } from "./bus.ts";
import { ClusterBus } from "./cluster-bus.ts";
import { ClusterOwners } from "./cluster-owners.ts";
import { LocalBus } from "./local-bus.ts";
import { LocalOwners } from "./local-owners.ts";
import { Membership } from "./membership.ts";
import { NatsTransport } from "./nats-transport.ts";
import { NodeRows } from "./node-rows.ts";
import type { Owners } from "./owners.ts";
import { Peers } from "./peers.ts";
import { RowChanges } from "./row-changes.ts";
import { SharedAttemptCounter } from "./shared-attempt-counter.ts";
import { Singleton } from "./singleton.ts";
import type { WorkerSlot } from "./worker-slot.ts";

/** The claim of the node that does cluster-wide housekeeping. */
const LEADER = "leader";

/** The interface through which features work across nodes. A server that runs alone is a cluster of one. */
export interface Cluster {
	readonly bus: Bus;
	readonly owners: Owners;
	readonly peers: Peers;
	/** Undefined for a server that runs alone. */
	readonly node: { readonly membership: Membership; readonly owners: ClusterOwners } | undefined;
	/**
	 * The part that reloads changed rows into the {@link Part.caches}. It must start after the caches have been loaded.
	 */
	readonly invalidation: Part;
	/** Resolves when all linked nodes have reloaded the rows that were committed before the call, or after one second. */
	sync(): Promise<void>;
	/** Whether no other node is running. Crash cleanup at startup is safe only in that case. */
	isAlone(): boolean;
	/** Whether this node is the one that runs the cluster-wide housekeeping. */
	isLeader(): boolean;
	/** Returns the other node that owns a resource; undefined if this node or none does. */
	ownerNode(name: string): string | undefined;
	/** Returns workers that run the given ones on one node at a time, under the claim `name`. */
	singleton(name: string, workers: readonly ChildSpec[]): readonly ChildSpec[];
	/** Returns a value that is the same on all nodes. The first node provides it. */
	shared(name: string, initial: string): Promise<string>;
	/** Creates a rate limit that counts the attempts on all nodes. */
	readonly attemptCounter: CreateAttemptCounter;
}

interface Dependencies {
	readonly database: DatabasePart;
	readonly version: string;
}

/** Connects this server to the other nodes, if `NATS_URL` is set. */
export function clusterPart(base: Base, dependencies: Dependencies): Cluster & Part {
	const peers = new Peers(base);
	return base.config.settings.NATS_URL.length === 0
		? alone(base, peers)
		: clustered(base, peers, dependencies);
}

export type ClusterPart = ReturnType<typeof clusterPart>;

function alone({ clock, parts }: Base, peers: Peers): Cluster & Part {
	return parts.make({}, {
		bus: new LocalBus(),
		owners: new LocalOwners(),
		peers,
		node: undefined,
		invalidation: parts.make({}),
		sync: async () => {},
		isAlone: () => true,
		isLeader: () => true,
		ownerNode: () => undefined,
		singleton: (_name, workers) => workers,
		shared: async (_name, initial) => initial,
		attemptCounter: (_name, limit, windowMs) => new AttemptCounter(clock, limit, windowMs),
	} satisfies Cluster);
}

function clustered(
	{ clock, config, log, parts }: Base,
	peers: Peers,
	{ database, version }: Dependencies,
): Cluster & Part {
	const rows = new NodeRows(database.ref, database.gate.allowed);
	const membership = new Membership({
		log,
		peers,
		rows,
		version,
		address: `${hostname()}:${config.port}${config.worker.count > 1 ? ` (worker ${config.worker.index + 1})` : ""}`,
		secret: signingSecret(config.secretKeyBase, config.dataDir),
		openTransport: (prefix) => NatsTransport.open(config.settings.NATS_URL, log, prefix),
	});
	const owners = new ClusterOwners({ clock, membership, peers, rows });
	const changes = new RowChanges({
		clock,
		log,
		peers,
		database: database.ref,
		caches: () => parts.all.flatMap(({ caches }) => caches ?? []),
		onRemoteWrite: () => database.written?.changed(ROWS),
	});
	const singleton = (name: string, workers: readonly ChildSpec[]): ChildSpec[] => {
		const supervisor = new Ref<Supervisor>(`the workers of the claim "${name}"`);
		const id = `Singleton (${name})`;
		return [
			worker(id, () => new Supervisor(id, { strategy: "one_for_one" }), supervisor),
			worker(`Claim (${name})`, () => new Singleton({ name, owners, supervisor, workers })),
		];
	};
	return parts.make(
		{
			workers: [
				worker("Membership", () => membership),
				worker("RowChangesCursor", () => ({ start: () => changes.mark() })),
				...singleton(LEADER, []),
			],
			metrics: (telemetry) => {
				const gauge = (name: string, help: string, read: () => number) =>
					telemetry.gauge(`sensocto_cluster_${name}`, help, read);
				const counter = (name: string, help: string, read: () => number) =>
					telemetry.counter(`sensocto_cluster_${name}_total`, help, read);
				if (config.worker.count > 1) shareMetrics(telemetry, peers, config.worker);
				telemetry.gauges("sensocto_cluster_node_info", "This node's id", "node", () => [[peers.id, 1]]);
				gauge("nodes", "Nodes in the cluster, including this one", () => membership.others.length + 1);
				gauge("links", "Other nodes that this node has a link to", () => peers.linked.length);
				gauge("nats_connected", "Whether NATS is connected: 1 or 0", () =>
					Number(membership.problem === undefined),
				);
				gauge("claims", "Rooms, documents and singletons that this node owns", () => owners.names.length);
				counter("link_opens", "Links opened, or reopened after lost messages", () => peers.counts.opened);
				counter(
					"message_bytes",
					"Size of the control messages sent to other nodes",
					() => peers.counts.textBytes,
				);
				counter(
					"sample_bytes",
					"Size of the sample frames sent to other nodes",
					() => peers.counts.binaryBytes,
				);
			},
		},
		{
			bus: new ClusterBus(peers),
			owners,
			peers,
			node: { membership, owners },
			invalidation: parts.make({ workers: [worker("RowChanges", () => changes)], jobs: [changes.job] }),
			sync: () => changes.sync(),
			isAlone: () =>
				membership.nodes.every(({ id, is_expired }) => id === peers.id || is_expired) &&
				peers.linked.length === 0,
			isLeader: () => owners.owns(LEADER),
			ownerNode: (name) => owners.nodeOf(name),
			singleton,
			shared: (name, initial) => rows.shared(name, initial),
			attemptCounter: (name, limit, windowMs) =>
				new SharedAttemptCounter(peers, name, clock, limit, windowMs),
		} satisfies Cluster,
	);
}

/** Makes `/metrics` of any worker process report all of them, each under a `worker` label. */
function shareMetrics(telemetry: Telemetry, peers: Peers, { index, startedAt }: WorkerSlot): void {
	const kind = `metrics of ${hostname()} ${startedAt}`;
	telemetry.registry.setDefaultLabels({ worker: index + 1 });
	peers.on(kind, () => telemetry.json());
	telemetry.siblings = () => peers.callAll(kind, null);
}
