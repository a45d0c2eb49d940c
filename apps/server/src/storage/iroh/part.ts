import { createHmac } from "node:crypto";
import path from "node:path";
import { type MeshOptions, PROTOCOLS, readPeerAddress, TopicMesh } from "@sensocto/peer";
import type { ClusterPart } from "../../infrastructure/cluster/part.ts";
import type { Telemetry } from "../../infrastructure/telemetry/telemetry.ts";
import { type Base, worker } from "../../part.ts";
import { bindAddresses } from "./bind-addresses.ts";
import { IrohConnectionManager } from "./iroh-connection-manager.ts";
import { irohStats } from "./iroh-stats.ts";
import { OwnRelay } from "./relay/own-relay.ts";
import { PeerLinks } from "./relay/peer-links.ts";
import { RelayList } from "./relay/relay-list.ts";

/** Dependencies that become available only after the room documents do. */
export interface IrohDependencies {
	readonly cluster: ClusterPart;
	readonly admits: MeshOptions["admits"];
	/** Whether a node is in a room of this server with a valid ticket. */
	readonly isAdmitted: (roomId: string, peer: string) => boolean;
	readonly proofFor: Required<MeshOptions>["proof"];
}

/** Name of the cluster-wide claim whose owner runs the Iroh node. */
export const IROH_CLAIM = "iroh";

/** Direct connections to other servers and API clients, and the topics shared with them. */
export function irohPart(
	{ clock, config, log, parts, random }: Base,
	{ admits, cluster, isAdmitted, proofFor }: IrohDependencies,
) {
	const { IROH, IROH_PEERS: peers, IROH_PORT, IROH_RELAY_TOKEN, IROH_RELAYS: relays } = config.settings;
	const isOn = IROH === undefined ? peers.length + relays.length > 0 : IROH === "on";
	// In a cluster, a browser could connect to another node than the one that runs Iroh.
	const hasOwnRelay = isOn && relays.length === 0 && cluster.node === undefined;
	/** The own relay's token derives from the node's key, so that passes last as long as their tickets. */
	const token = (): string | undefined =>
		hasOwnRelay
			? createHmac("sha256", connection.identity.secretKey).update("relay").digest("hex")
			: IROH_RELAY_TOKEN;
	const ownRelay = new OwnRelay({ clock, isAdmitted, token });
	const hasRelay = hasOwnRelay || (isOn && relays.length > 0);
	const relayList = new RelayList(relays);
	const peerLinks = hasRelay ? new PeerLinks(relayList, token) : undefined;
	const connection: IrohConnectionManager = new IrohConnectionManager({
		clock,
		log,
		isOn,
		folder: path.join(config.dataDir, "iroh"),
		bind: bindAddresses(config.host, IROH_PORT),
		protocols: Object.values(PROTOCOLS),
		get relays() {
			return hasOwnRelay ? [ownRelay.localUrl] : relays;
		},
		get relayToken() {
			return token();
		},
	});
	const mesh = new TopicMesh({ clock, log, random, network: connection, admits, proof: proofFor });
	for (const peer of peers) mesh.dial(peer);
	const trusted = new Set(peers.map((peer) => readPeerAddress(peer)?.id));
	/** Returns the connected peers that the operator configured. Other peers were admitted by a ticket for one room. */
	const servers = () => new Set([...mesh.neighbours].filter((id) => trusted.has(id)));
	const node = worker("IrohConnectionManager", () => connection);
	const identity = { start: () => connection.shareIdentity((own) => cluster.shared("iroh identity", own)) };
	return parts.make(
		{
			workers: [
				...(cluster.node === undefined ? [] : [worker("IrohIdentity", () => identity)]),
				...(hasOwnRelay ? [worker("OwnRelay", () => ownRelay)] : []),
				...(isOn ? cluster.singleton(IROH_CLAIM, [node]) : [node]),
				worker("TopicMesh", () => mesh),
			],
			...(hasOwnRelay && { upgrades: { "/relay": ownRelay.upgrade } }),
			metrics: (telemetry) => irohMetrics(telemetry, connection, mesh),
			statistics: {
				title: "Direct connections",
				read: () => irohStats(connection, mesh, { now: clock.now(), peers: peers.length }),
			},
		},
		{ connection, isOn, mesh, peerLinks, relayList, servers },
	);
}

export type IrohPart = ReturnType<typeof irohPart>;

function irohMetrics(telemetry: Telemetry, connection: IrohConnectionManager, mesh: TopicMesh): void {
	const gauge = (name: string, help: string, read: () => number) =>
		telemetry.gauge(`sensocto_iroh_${name}`, help, read);
	const counter = (name: string, help: string, read: () => number) =>
		telemetry.counter(`sensocto_iroh_${name}_total`, help, read);
	gauge("up", "Whether other nodes can connect directly: 1 or 0", () =>
		connection.state.kind === "up" ? 1 : 0,
	);
	gauge("relay_connected", "Whether a relay is connected: 1 or 0", () => (connection.health?.relay ? 1 : 0));
	gauge("neighbours", "Directly connected peers", () => mesh.neighbours.size);
	counter("restarts", "Restarts of the node", () => connection.restarts);
	counter("messages_sent", "Messages sent to peers", () => mesh.counts.sent);
	counter("messages_received", "Messages received from peers", () => mesh.counts.received);
	counter("messages_dropped", "Messages dropped because a peer was too slow", () => mesh.counts.dropped);
}
