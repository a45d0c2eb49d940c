import { randomBytes, randomUUID } from "node:crypto";
import { LeaderLink, readTicket, signPeerList, signTicket, TopicMesh } from "@sensocto/peer";
import { documentTopic } from "@sensocto/protocol";
import { type Link, loadAutomerge, RoomDoc } from "@sensocto/room-doc";
import { Supervisor, systemClock } from "@sensocto/supervision";
import { LocalBus } from "../../../infrastructure/cluster/local-bus.ts";
import type { IrohConnectionManager } from "../../iroh/iroh-connection-manager.ts";
import type { DocumentCall } from "../document-messages.ts";
import type { StoredRoster } from "../peers/peer-roster.ts";
import { DocumentEndpoint } from "../tickets/document-endpoint.ts";

/** A document that two nodes share. */
export interface SharedDocument {
	/** The leader's copy. */
	readonly led: RoomDoc;
	/** The follower's copy. */
	readonly copy: RoomDoc;
	close(): Promise<void>;
}

/** Shares a new document between two running nodes. The follower connects with a ticket from the leader. */
export async function shareDocument(
	leader: IrohConnectionManager,
	follower: IrohConnectionManager,
): Promise<SharedDocument> {
	await loadAutomerge();
	const [led, copy] = [0, 1].map(
		() => new RoomDoc({ session: randomBytes(16).toString("hex"), now: () => systemClock.now() }),
	) as [RoomDoc, RoomDoc];
	const log = { debug: () => {}, info: () => {}, error: () => {} };
	const meshes = [leader, follower].map(
		(network) => new TopicMesh({ clock: systemClock, log, random: () => 0.5, network, admits: () => true }),
	) as [TopicMesh, TopicMesh];
	const supervisor = new Supervisor(
		"Meshes",
		{ strategy: "one_for_one", maxRestarts: 0 },
		meshes.map((mesh, index) => ({ id: `mesh ${index}`, create: () => mesh })),
	);
	await supervisor.start();

	const roomId = randomUUID();
	const topicId = randomBytes(32).toString("hex");
	const bus = new LocalBus();
	const links = new Map<string, Link>();
	const call = async (_room: string, request: DocumentCall): Promise<void> => {
		if (request.kind === "receive") links.get(request.link)?.receive(Buffer.from(request.frame, "base64"));
		else if (request.kind === "disconnect") links.get(request.link)?.close();
		else if (request.kind === "connect") {
			const { access, link } = request;
			const send = (bytes: Uint8Array) =>
				bus.publish(documentTopic(roomId), {
					kind: "frame",
					link,
					frame: Buffer.from(bytes).toString("base64"),
				});
			links.set(link, led.connect(send, access));
		}
	};
	const roster = {
		clock: systemClock,
		isUp: () => true,
		mayList: () => true,
		sign: (content: StoredRoster) => signPeerList({ ...content, home_addrs: [] }, leader.identity),
		load: async () => null,
		save: () => {},
	};
	const context = { bus, mesh: meshes[0], holds: () => true, call, read: readTicket, roster };
	const endpoint = new DocumentEndpoint({ name: "Shared", roomId }, topicId, context);

	const addrs = leader.state.kind === "up" ? [...leader.state.addresses] : [];
	const createdAt = Math.floor(systemClock.now() / 1_000);
	const ticket = signTicket(
		{
			room_id: roomId,
			room_name: "Shared",
			docs_namespace: roomId,
			gossip_topic: topicId,
			docs_secret: "0".repeat(64),
			rights: "write",
			created_at: createdAt,
			expires_at: createdAt + 86_400,
			bootstrap_peers: [{ node_id: leader.identity.id, addrs, relay_url: null }],
		},
		leader.identity,
	);
	const link = new LeaderLink(copy, ticket, meshes[1]);
	const close = async () => {
		link.close();
		endpoint.close();
		await supervisor.stop();
	};
	return { led, copy, close };
}
