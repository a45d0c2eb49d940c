import { bytesToHex, hexToBytes } from "@noble/hashes/utils.js";
import type { Clock, Scope, Worker } from "@sensocto/supervision";
import { frame } from "../network/frames.ts";
import type { PeerNetwork } from "../network/link.ts";
import { readPeerAddress } from "../network/peer-address.ts";
import { PROTOCOLS } from "../network/protocols.ts";
import { Dialler } from "./dialler.ts";
import { decrementTtl, FRAME, ID_BYTES, messageHead, readMessage } from "./mesh-frames.ts";
import { MAX_FRAME_BYTES, MeshPeer, type MeshPeerListener } from "./mesh-peer.ts";
import { RecentKeys } from "./recent-keys.ts";
import type { Topic, TopicListener } from "./topic.ts";

const BEAT_MS = 1_000;
/** Maximum number of times a message is forwarded. */
const TTL = 4;
/** Number of recent messages tracked to detect duplicates that arrive by another route. */
const RECENT_MESSAGES = 65_536;
/** Maximum size of a payload, in bytes. */
export const MAX_PAYLOAD_BYTES = MAX_FRAME_BYTES - 1_024;

const NOTHING = new Uint8Array();

/** Close reason for a peer without a valid proof. Other nodes match this text. */
const NOT_ADMITTED = "not admitted";

/** Dependencies of {@link TopicMesh}. */
export interface MeshOptions {
	readonly clock: Clock;
	/** Returns uniform random numbers in 0..1. */
	readonly random: () => number;
	readonly log: {
		debug(fields: object, message: string): void;
		info(fields: object, message: string): void;
		error(fields: object, message: string): void;
	};
	readonly network: PeerNetwork;
	/**
	 * Decides whether to admit a peer that this node has not dialled.
	 * @param proof the peer's `proof`, such as a signed capability; empty if it has none
	 */
	readonly admits: (peer: string, proof: Uint8Array) => boolean;
	/** Returns the proof that this node presents to a peer to be admitted. */
	readonly proof?: (peer: string) => Uint8Array;
}

interface Member {
	readonly listener: TopicListener;
	readonly peers: Set<string>;
}

/**
 * Publish/subscribe across nodes: delivers messages to all members of a topic.
 *
 * 1. There is one link per peer. If both sides connect concurrently, they keep the link opened by the smaller node id.
 * 2. A member receives each message once, even if it takes several routes. Only members of the topic forward it.
 * 3. A peer that is silent for 3 to 4 s is disconnected.
 * 4. An error thrown by a listener is logged and does not affect other listeners.
 */
export class TopicMesh implements Worker, MeshPeerListener {
	readonly #options: MeshOptions;
	readonly #dialler: Dialler;
	/** All links, including those that have not sent a hello. */
	readonly #links = new Set<MeshPeer>();
	readonly #neighbours = new Map<string, MeshPeer>();
	readonly #members = new Map<string, Set<Member>>();
	/** Dialled peers that rejected this node on the last attempt. */
	readonly #refusing = new Set<string>();
	readonly #recent = new RecentKeys(RECENT_MESSAGES);
	#boot = 0;
	#seq = 0;
	#lastMessageAt: number | undefined;
	/** Time of the last message in each topic that this node has joined. */
	readonly #lastMessageAtByTopic = new Map<string, number>();
	/** Message counts since the start. */
	readonly counts = { sent: 0, received: 0, repeated: 0, dropped: 0, refused: 0 };

	constructor(options: MeshOptions) {
		this.#options = options;
		this.#dialler = new Dialler({
			random: options.random,
			isConnected: (peer) => this.#neighbours.has(peer),
			connect: (address) =>
				options.network.connect(address, PROTOCOLS.mesh, (link) => {
					const neighbour = this.#open(new MeshPeer(link, this));
					neighbour.greet(this.#boot, this.#proof(neighbour.id));
					return neighbour;
				}),
		});
	}

	/** Node ids of the connected peers. */
	get neighbours(): ReadonlySet<string> {
		return new Set(this.#neighbours.keys());
	}

	/** The topics that this node has joined, with their peers and the time of the last message in ms since 1970. */
	get topics(): {
		id: string;
		name: string | undefined;
		neighbours: string[];
		lastMessageAt: number | undefined;
	}[] {
		return Array.from(this.#members, ([id, members]) => {
			const neighbours = [...this.#neighbours.values()].filter(({ topics }) => topics.has(id));
			const [member] = members;
			return {
				id,
				name: member?.listener.name,
				neighbours: neighbours.map((neighbour) => neighbour.id),
				lastMessageAt: this.#lastMessageAtByTopic.get(id),
			};
		});
	}

	/** Checks whether a connected peer has joined a topic. */
	isIn(topic: string, peer: string): boolean {
		return this.#neighbours.get(peer)?.topics.has(topic) ?? false;
	}

	/** Checks whether a dialled peer is reachable, but has rejected this node or has not joined the topic. */
	isRefused(topic: string, peer: string): boolean {
		return this.#refusing.has(peer) || (this.#neighbours.has(peer) && !this.isIn(topic, peer));
	}

	/** Time of the last message received, in ms since 1970. */
	get lastMessageAt(): number | undefined {
		return this.#lastMessageAt;
	}

	start(scope: Scope): void {
		const { network } = this.#options;
		scope.defer(network.accept(PROTOCOLS.mesh, (link) => this.#open(new MeshPeer(link, this))));
		scope.defer(network.onUp(() => this.#begin()));
		scope.defer(() => {
			for (const { link } of this.#links) link.close("stopped");
		});
		scope.every(BEAT_MS, () => {
			for (const neighbour of this.#links) neighbour.beat();
			if (network.id !== undefined) this.#dialler.beat();
		});
		if (network.id !== undefined) this.#begin();
	}

	/**
	 * Connects to a peer and keeps it connected until `forget` has been called as often as `dial`.
	 * @param address an Iroh ticket, or a node id with addresses: `ID@HOST:PORT`
	 * @throws Error for any other text
	 */
	dial(address: string): void {
		const peer = readPeerAddress(address);
		if (peer === undefined)
			throw new Error(`expected a ticket or ID@HOST:PORT, got ${JSON.stringify(address)}`);
		this.#dialler.add(peer);
	}

	/** Stops reconnecting to a dialled peer. An existing link stays open. */
	forget(address: string): void {
		const peer = readPeerAddress(address);
		if (peer === undefined) return;
		this.#dialler.remove(peer);
		if (!this.#dialler.has(peer.id)) this.#refusing.delete(peer.id);
	}

	/** Joins a topic. @param topicId 32 bytes */
	join(topicId: Uint8Array, listener: TopicListener): Topic {
		if (topicId.length !== ID_BYTES)
			throw new RangeError(`expected ${ID_BYTES} bytes, got ${topicId.length}`);
		const topic = bytesToHex(topicId);
		const member: Member = { listener, peers: new Set() };
		const members = this.#members.get(topic) ?? new Set();
		this.#members.set(topic, members.add(member));
		if (members.size === 1) this.#sendAll(FRAME.subscribe, topicId);
		queueMicrotask(() => {
			for (const neighbour of this.#neighbours.values())
				if (neighbour.topics.has(topic) && members.has(member)) this.#enter(member, neighbour.id);
		});
		return {
			peers: member.peers,
			publish: (payload) => {
				if (members.has(member)) this.#publish(topic, payload);
			},
			sendTo: (peer, payload) => {
				const neighbour = member.peers.has(peer) ? this.#neighbours.get(peer) : undefined;
				if (neighbour !== undefined) this.#offer(neighbour, frame(FRAME.direct, topicId, checked(payload)));
			},
			leave: () => {
				if (!members.delete(member)) return;
				member.peers.clear();
				if (members.size > 0) return;
				this.#members.delete(topic);
				this.#lastMessageAtByTopic.delete(topic);
				this.#sendAll(FRAME.unsubscribe, topicId);
			},
		};
	}

	hello(neighbour: MeshPeer, proof: Uint8Array): string | undefined {
		const { admits, log, network } = this.#options;
		const { id, link } = neighbour;
		if (id === network.id || !(this.#dialler.has(id) || admits(id, proof))) {
			this.counts.refused++;
			log.debug({ peer: id }, "a node was not admitted to the mesh");
			return NOT_ADMITTED;
		}
		const other = this.#neighbours.get(id);
		if (other !== undefined) {
			if (!this.#isBetter(neighbour, other)) return "connected already";
			other.link.close("replaced");
		}
		this.#neighbours.set(id, neighbour);
		this.#refusing.delete(id);
		if (!link.isOutgoing) neighbour.greet(this.#boot, this.#proof(id));
		for (const topic of this.#members.keys()) neighbour.send(FRAME.subscribe, hexToBytes(topic));
		log.info({ peer: id }, "a node has joined the mesh");
		return undefined;
	}

	subscribed(neighbour: MeshPeer, topic: string): void {
		neighbour.topics.add(topic);
		for (const member of this.#members.get(topic) ?? []) this.#enter(member, neighbour.id);
	}

	unsubscribed(neighbour: MeshPeer, topic: string): void {
		neighbour.topics.delete(topic);
		for (const member of this.#members.get(topic) ?? []) this.#exit(member, neighbour.id);
	}

	message(neighbour: MeshPeer, body: Uint8Array): void {
		const message = readMessage(body);
		if (message === undefined || !neighbour.topics.has(message.topic)) return;
		const { key, origin, payload, topic, ttl } = message;
		if (origin === this.#options.network.id || !this.#recent.add(key)) {
			this.counts.repeated++;
			return;
		}
		if (ttl > 0 && this.#neighbours.size > 1) {
			const next = frame(FRAME.message, decrementTtl(body));
			for (const other of this.#neighbours.values())
				if (other !== neighbour && other.id !== origin && other.topics.has(topic)) this.#offer(other, next);
		}
		this.#deliver(topic, payload, neighbour.id, false);
	}

	direct(neighbour: MeshPeer, topic: string, payload: Uint8Array): void {
		if (neighbour.topics.has(topic)) this.#deliver(topic, payload, neighbour.id, true);
	}

	closed(neighbour: MeshPeer, reason: string): void {
		this.#links.delete(neighbour);
		if (this.#dialler.has(neighbour.id) && reason.includes(NOT_ADMITTED)) this.#refusing.add(neighbour.id);
		if (this.#neighbours.get(neighbour.id) !== neighbour) return;
		this.#neighbours.delete(neighbour.id);
		for (const topic of neighbour.topics)
			for (const member of this.#members.get(topic) ?? []) this.#exit(member, neighbour.id);
		this.#options.log.info({ peer: neighbour.id }, "a node has left the mesh");
	}

	/** Picks a new boot id when the network comes up. Peers use it to detect that older links are dead. */
	#begin(): void {
		this.#boot = Math.floor(this.#options.random() * 2 ** 32);
		this.#dialler.wake();
	}

	#open(neighbour: MeshPeer): MeshPeer {
		this.#links.add(neighbour);
		return neighbour;
	}

	#proof(peer: string): Uint8Array {
		return this.#options.proof?.(peer) ?? NOTHING;
	}

	/** Decides whether a new link to a peer replaces the existing one. */
	#isBetter({ boot, id, link }: MeshPeer, other: MeshPeer): boolean {
		if (boot !== other.boot || link.isOutgoing === other.link.isOutgoing) return true;
		const isOursToOpen = this.#options.network.id! < id;
		return link.isOutgoing === isOursToOpen;
	}

	#sendAll(type: number, body: Uint8Array): void {
		for (const neighbour of this.#neighbours.values()) neighbour.send(type, body);
	}

	#publish(topic: string, payload: Uint8Array): void {
		const { id } = this.#options.network;
		if (id === undefined) return;
		this.#seq = (this.#seq + 1) >>> 0;
		const head = messageHead(topic, id, this.#boot, this.#seq, TTL);
		const bytes = frame(FRAME.message, head, checked(payload));
		for (const neighbour of this.#neighbours.values())
			if (neighbour.topics.has(topic)) this.#offer(neighbour, bytes);
	}

	#offer(neighbour: MeshPeer, bytes: Uint8Array): void {
		if (neighbour.offer(bytes)) this.counts.sent++;
		else this.counts.dropped++;
	}

	#deliver(topic: string, payload: Uint8Array, peer: string, isDirect: boolean): void {
		this.counts.received++;
		this.#lastMessageAt = this.#options.clock.now();
		if (this.#members.has(topic)) this.#lastMessageAtByTopic.set(topic, this.#lastMessageAt);
		for (const member of this.#members.get(topic) ?? [])
			this.#notify(() => member.listener.received(payload, peer, isDirect));
	}

	#enter(member: Member, peer: string): void {
		if (member.peers.has(peer)) return;
		member.peers.add(peer);
		this.#notify(() => member.listener.joined(peer));
	}

	#exit(member: Member, peer: string): void {
		if (member.peers.delete(peer)) this.#notify(() => member.listener.left(peer));
	}

	#notify(call: () => void): void {
		try {
			call();
		} catch (error) {
			this.#options.log.error({ err: error }, "a listener of the mesh failed");
		}
	}
}

function checked(payload: Uint8Array): Uint8Array {
	if (payload.length > MAX_PAYLOAD_BYTES)
		throw new RangeError(`expected at most ${MAX_PAYLOAD_BYTES} bytes, got ${payload.length}`);
	return payload;
}
