import { hexToBytes } from "@noble/hashes/utils.js";
import type { Link, RoomDoc } from "@sensocto/room-doc";
import type { Clock } from "@sensocto/supervision";
import { decodeText, encodeText } from "../bytes.ts";
import type { Topic, TopicListener } from "../mesh/topic.ts";
import type { TopicMesh } from "../mesh/topic-mesh.ts";
import type { PeerNetwork } from "../network/link.ts";
import { askOnce } from "../network/one-request.ts";
import { PROTOCOLS } from "../network/protocols.ts";
import { DialledPeers } from "./dialled-peers.ts";
import type { HeldTicket, HeldTickets } from "./held-tickets.ts";
import { HomeStatus } from "./home-status.ts";
import { LeaderLink, type LeaderLinkOptions } from "./leader-link.ts";
import { LinkRateLimit } from "./link-rate-limit.ts";
import {
	type ListedPeer,
	MAX_PEER_LIST_LENGTH,
	type PeerList,
	readPeerList,
	rootDigest,
} from "./peer-list.ts";
import { PEER_MESSAGE, peerMessage } from "./peer-message.ts";
import { encodeTicket, isExpired, leaderAddress, leaderOf, type RoomTicket } from "./room-ticket.ts";

/** This node. Its id is known even while it is not running. */
interface OwnNode extends Pick<PeerNetwork, "connect"> {
	readonly identity: { readonly id: string };
	readonly state:
		| { readonly kind: "up"; readonly addresses: readonly string[] }
		| { readonly kind: "off" | "missing" | "starting" | "down" };
}

/** The services with which a node reaches the other nodes of a room. */
export interface PeerServices {
	readonly clock: Clock;
	readonly held: Pick<HeldTickets, "hold">;
	readonly mesh: Pick<TopicMesh, "dial" | "forget" | "isIn" | "isRefused" | "join">;
	readonly node: OwnNode;
}

/** The owner of the document that {@link DocumentPeers} synchronises. */
export interface PeersHost {
	readonly doc: RoomDoc;
	/** The peer list that was last stored, if any. */
	readonly storedList: string | undefined;
	/** Stores a newer peer list. After a failure, it is called again. */
	storeList(text: string): Promise<void>;
	/** Called with the name that the room has on its home server. */
	named(name: string): void;
	/**
	 * Calls `deliver`, which sends a frame to a peer, unless the document is withheld. A read-only peer must get only
	 * stored changes: it cannot pass a change on, so its copy would differ forever if a crash lost the original.
	 */
	send(deliver: () => void, rights: ListedPeer["rights"]): void;
	/** Called for each document frame that is sent to a node, or received from it. */
	readonly onFrame?: LeaderLinkOptions["onFrame"];
	/** Passes a peer's frame to its link. Returns false if the frame is malformed. */
	receive(link: Link, frame: Uint8Array): Promise<boolean>;
}

interface PeerLink {
	readonly link: Link;
	readonly rights: ListedPeer["rights"];
	readonly allowance: LinkRateLimit;
}

/**
 * Synchronises a document that another server leads: with that home server, and with the peers on its signed list.
 *
 * 1. Frames pass between two peers only while the newest list names both, and neither it nor their entries have expired.
 * 2. A link has the rights that the list gives its peer. A read-only peer therefore cannot write or relay changes.
 * 3. A peer can pass on the start of an epoch, or a projection, only if the list authorises it.
 * 4. A newer list is passed on to the peers, so that admissions and revocations spread without the home server.
 */
export class DocumentPeers implements HeldTicket, TopicListener {
	readonly ticket: RoomTicket;
	readonly status: HomeStatus;
	readonly #services: PeerServices;
	readonly #host: PeersHost;
	readonly #ownId: string;
	readonly #leader: LeaderLink;
	readonly #topic: Topic;
	readonly #release: () => void;
	readonly #links = new Map<string, PeerLink>();
	readonly #dialled: DialledPeers;
	#list: PeerList | undefined;
	#storedText: string | undefined;
	#isStoring = false;
	#isClosed = false;

	constructor(ticket: RoomTicket, services: PeerServices, host: PeersHost) {
		const { held, mesh, node } = services;
		this.ticket = ticket;
		this.#services = services;
		this.#host = host;
		this.#ownId = node.identity.id;
		this.#storedText = host.storedList;
		this.#release = held.hold(this);
		this.#dialled = new DialledPeers(mesh);
		this.status = new HomeStatus(host.doc, ticket, services);
		this.#leader = new LeaderLink(host.doc, ticket, mesh, {
			status: this.status,
			named: (name) => host.named(name),
			onFrame: host.onFrame,
			addresses: () => (node.state.kind === "up" ? node.state.addresses : []),
		});
		this.#topic = mesh.join(hexToBytes(ticket.gossip_topic), this);
		this.#take(readPeerList(host.storedList ?? ""));
	}

	get list(): PeerList | undefined {
		return this.#list !== undefined && !this.#isExpired(this.#list) ? this.#list : undefined;
	}

	/** Whether the newest list names this node. */
	get isListed(): boolean {
		return this.#entryOf(this.#ownId) !== undefined;
	}

	/** The links to the connected peers with write access. */
	get writers(): Link[] {
		return [...this.#links].flatMap(([peer, { link }]) => (this.rightsOf(peer) === "write" ? link : []));
	}

	/** Number of connected peers, without the home server. */
	get size(): number {
		return this.#links.size;
	}

	rightsOf(peer: string): ListedPeer["rights"] | undefined {
		if (peer === this.#ownId || !this.isListed) return undefined;
		return this.#entryOf(peer)?.rights;
	}

	proofFor(peer: string): string | undefined {
		return this.#entryOf(peer) === undefined ? undefined : this.#list?.text;
	}

	admits(peer: string, shown: PeerList): boolean {
		if (!this.#isForRoom(shown)) return false;
		this.#take(shown);
		// After all peers were revoked, a former peer is admitted to learn of it.
		return this.#mayKnowList(peer) && shown.peers.some(({ node_id }) => node_id === peer);
	}

	/** Must be called on every heartbeat of the document. */
	beat(): void {
		const { mesh } = this.#services;
		this.#leader.beat();
		this.#evaluate();
		if (this.isListed && mesh.isRefused(this.ticket.gossip_topic, leaderOf(this.ticket)))
			this.#askForRevocation();
	}

	joined(peer: string): void {
		if (this.#mayKnowList(peer)) this.#sendList(peer);
		this.#evaluate();
	}

	left(): void {
		this.#evaluate();
	}

	received(payload: Uint8Array, peer: string, isDirect: boolean): void {
		// Peers also relay what others publish in the topic.
		if (!isDirect) return;
		if (payload[0] === PEER_MESSAGE.list) this.#takeText(decodeText(payload.subarray(1)), peer);
		if (payload[0] === PEER_MESSAGE.frame) this.#receive(peer, payload.subarray(1));
	}

	close(): void {
		this.#isClosed = true;
		this.#topic.leave();
		this.#evaluate();
		this.#leader.close();
		this.status.close();
		this.#release();
	}

	#receive(peer: string, frame: Uint8Array): void {
		const open = this.#links.get(peer);
		if (open === undefined || this.rightsOf(peer) !== open.rights) return;
		this.#host.onFrame?.("receive", peer, frame.length);
		// The next heartbeat opens a new link.
		const drop = (): void => {
			open.link.close();
			if (this.#links.get(peer) === open) this.#links.delete(peer);
		};
		if (open.allowance.allows(frame.length))
			this.#host.receive(open.link, frame).then((isTaken) => isTaken || drop(), drop);
		else drop();
	}

	#takeText(text: string, from?: string): void {
		if (text !== this.#list?.text) this.#take(readPeerList(text), from);
	}

	#take(list: PeerList | undefined, from?: string): void {
		const before = this.#list;
		if (list === undefined || !this.#isForRoom(list) || list.issued_at <= (before?.issued_at ?? -1)) return;
		this.#list = list;
		// The list goes first, because a new peer's frames are ignored without it. A removed peer gets it too.
		const wasListed = new Set(before?.peers.map(({ node_id }) => node_id));
		for (const peer of this.#topic.peers)
			if (peer !== from && (wasListed.has(peer) || this.#mayKnowList(peer))) this.#sendList(peer);
		this.#leader.dial(list.home_addrs);
		this.#evaluate();
		// The home server's response shows whether it has revoked the ticket, or only has a full list.
		if (wasListed.has(this.#ownId) && !this.isListed) this.#leader.present();
		// The peers send again what only this list authorises.
		if (list.roots.join() !== before?.roots.join()) this.#host.doc.beat();
	}

	/** Makes the connections, the links and the stored list match the newest list. */
	#evaluate(): void {
		const peers = this.#isClosed ? [] : (this.list?.peers ?? []);
		const partners = peers.filter(({ node_id }) => this.rightsOf(node_id) !== undefined);
		this.#dialled.set(partners);
		for (const [peer, { link, rights }] of this.#links) {
			if (this.#topic.peers.has(peer) && this.rightsOf(peer) === rights) continue;
			link.close();
			this.#links.delete(peer);
		}
		for (const { node_id, rights } of partners)
			if (this.#topic.peers.has(node_id) && !this.#links.has(node_id)) this.#open(node_id, rights);
		this.#store();
	}

	#open(peer: string, rights: ListedPeer["rights"]): void {
		const deliver = (frame: Uint8Array): void => {
			if (this.rightsOf(peer) !== rights) return;
			this.#host.onFrame?.("send", peer, frame.length);
			this.#topic.sendTo(peer, peerMessage(PEER_MESSAGE.frame, frame));
		};
		const link = this.#host.doc.connect(
			(frame) => this.#host.send(() => deliver(frame), rights),
			rights,
			undefined,
			(root) => this.#list?.roots.includes(rootDigest(root)) === true,
		);
		this.#links.set(peer, { link, rights, allowance: new LinkRateLimit(this.#services.clock) });
	}

	#store(): void {
		const text = this.#list?.text;
		if (text === undefined || text === this.#storedText || this.#isStoring) return;
		this.#isStoring = true;
		this.#host.storeList(text).then(
			() => {
				this.#isStoring = false;
				this.#storedText = text;
				this.#store();
			},
			() => {
				// The next heartbeat retries.
				this.#isStoring = false;
			},
		);
	}

	/** A home server that refuses this node may only be starting, so its refusal alone does not end the mesh. */
	#askForRevocation(): void {
		const question = { ticket: encodeTicket(this.ticket) };
		const target = { peer: leaderAddress(this.ticket), protocol: PROTOCOLS.revocation };
		askOnce(this.#services, target, question, MAX_PEER_LIST_LENGTH).then(
			(answer) => this.#isClosed || this.#takeText(decodeText(answer)),
			() => {}, // The room's tickets are not revoked, or the next heartbeat asks again.
		);
	}

	#sendList(peer: string): void {
		this.#topic.sendTo(peer, peerMessage(PEER_MESSAGE.list, encodeText(this.#list!.text)));
	}

	/** A list contains addresses, so only the peers that it names may know it, unless it is empty. */
	#mayKnowList(peer: string): boolean {
		return this.list?.peers.length === 0 || this.#entryOf(peer) !== undefined;
	}

	#entryOf(peer: string): ListedPeer | undefined {
		return this.list?.peers.find((entry) => entry.node_id === peer && !this.#isExpired(entry));
	}

	#isForRoom({ gossip_topic, home }: PeerList): boolean {
		return home === leaderOf(this.ticket) && gossip_topic === this.ticket.gossip_topic;
	}

	#isExpired(signed: { readonly expires_at: number }): boolean {
		return isExpired(signed, this.#services.clock.now());
	}
}
