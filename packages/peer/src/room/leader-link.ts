import { hexToBytes } from "@noble/hashes/utils.js";
import type { Link, RoomDoc } from "@sensocto/room-doc";
import { decodeText, encodeText } from "../bytes.ts";
import type { Topic, TopicListener } from "../mesh/topic.ts";
import type { TopicMesh } from "../mesh/topic-mesh.ts";
import { DialledPeers } from "./dialled-peers.ts";
import type { HomeStatus } from "./home-status.ts";
import { PEER_MESSAGE, peerMessage } from "./peer-message.ts";
import { encodeTicket, leaderOf, type RoomTicket } from "./room-ticket.ts";

/** Options of a {@link LeaderLink}. */
export interface LeaderLinkOptions {
	/** Called with the name that the room has on the leader. */
	readonly named?: (name: string) => void;
	/** Returns this node's addresses. Without this option, the leader does not put the node on its peer list. */
	readonly addresses?: () => readonly string[];
	readonly status?: Pick<HomeStatus, "answered" | "left" | "presented">;
	/** Called for each document frame that is sent to a node, or received from it. */
	readonly onFrame?: ((direction: "send" | "receive", peer: string, bytes: number) => void) | undefined;
}

/**
 * Synchronises a document with its leader whenever the leader is reachable.
 *
 * 1. The ticket is sent only to the leader, because anyone who sees it could use it.
 * 2. It is resent after a heartbeat interval without frames, because the leader may have dropped the link.
 */
export class LeaderLink implements TopicListener {
	readonly #doc: RoomDoc;
	readonly #ticket: RoomTicket;
	readonly #dialled: DialledPeers;
	readonly #topic: Topic;
	readonly #options: LeaderLinkOptions;
	#link: Link | undefined;
	#hasReceived = false;

	constructor(
		doc: RoomDoc,
		ticket: RoomTicket,
		mesh: Pick<TopicMesh, "dial" | "forget" | "join">,
		options: LeaderLinkOptions = {},
	) {
		this.#options = options;
		this.#doc = doc;
		this.#ticket = ticket;
		this.#dialled = new DialledPeers(mesh);
		this.#topic = mesh.join(hexToBytes(ticket.gossip_topic), this);
		this.dial([]);
	}

	get name(): string {
		return `Room “${this.#ticket.room_name}”, hosted on another server`;
	}

	/** Dials the leader at the addresses in the ticket, and at these newer ones. */
	dial(newer: readonly string[]): void {
		const { addrs, node_id } = this.#ticket.bootstrap_peers[0]!;
		this.#dialled.set([{ node_id, addrs: [...new Set([...addrs, ...newer])] }]);
	}

	/** Presents the ticket again, if the leader is connected. */
	present(): void {
		if (this.#topic.peers.has(leaderOf(this.#ticket))) this.#enter();
	}

	/** Must be called on every heartbeat of the document. */
	beat(): void {
		if (!this.#hasReceived) this.present();
		this.#hasReceived = false;
	}

	joined(peer: string): void {
		if (peer === leaderOf(this.#ticket)) this.#enter();
	}

	left(peer: string): void {
		if (peer !== leaderOf(this.#ticket)) return;
		this.#leave();
		this.#options.status?.left();
	}

	received(payload: Uint8Array, peer: string, isDirect: boolean): void {
		// The leader also relays what others publish in the topic.
		if (!isDirect || peer !== leaderOf(this.#ticket)) return;
		if (payload[0] === PEER_MESSAGE.name) this.#options.named?.(decodeText(payload.subarray(1)));
		else if (payload[0] === PEER_MESSAGE.frame) this.#receive(payload.subarray(1));
		else return;
		this.#options.status?.answered();
	}

	close(): void {
		this.#leave();
		this.#topic.leave();
		this.#dialled.set([]);
	}

	#receive(frame: Uint8Array): void {
		this.#hasReceived = true;
		this.#options.onFrame?.("receive", leaderOf(this.#ticket), frame.length);
		if (this.#link?.receive(frame) !== undefined) this.#link = undefined;
	}

	#enter(): void {
		this.#leave();
		this.#options.status?.presented();
		this.#send(PEER_MESSAGE.ticket, encodeText(encodeTicket(this.#ticket)));
		const addresses = this.#options.addresses?.();
		if (addresses !== undefined) this.#send(PEER_MESSAGE.addresses, encodeText(addresses.join(" ")));
		this.#link = this.#doc.connect((frame) => {
			this.#options.onFrame?.("send", leaderOf(this.#ticket), frame.length);
			this.#send(PEER_MESSAGE.frame, frame);
		}, "lead");
	}

	#leave(): void {
		this.#link?.close();
		this.#link = undefined;
	}

	#send(kind: number, content: Uint8Array): void {
		this.#topic.sendTo(leaderOf(this.#ticket), peerMessage(kind, content));
	}
}
