import {
	DialledPeers,
	PEER_MESSAGE,
	type PeerList,
	peerMessage,
	type RoomTicket,
	readAddresses,
	type Topic,
	type TopicListener,
	type TopicMesh,
} from "@sensocto/peer";
import { documentTopic } from "@sensocto/protocol";
import type { Bus } from "../../../infrastructure/cluster/bus.ts";
import type { DocumentCall, DocumentMessage } from "../document-messages.ts";
import { PeerRoster, type PeerRosterContext } from "../peers/peer-roster.ts";
import type { SharedDocument } from "./ticket-rows.ts";

/** Dependencies of {@link DocumentEndpoint}. */
export interface DocumentEndpointContext {
	readonly bus: Bus;
	readonly mesh: Pick<TopicMesh, "dial" | "forget" | "join">;
	/** Whether a ticket that was accepted is still valid. */
	readonly holds: (ticket: RoomTicket) => boolean;
	/** Calls a room's document. */
	readonly call: (roomId: string, call: DocumentCall) => Promise<unknown>;
	/** Parses a ticket. Returns undefined unless it is currently valid for this document. */
	readonly read: (ticket: string) => RoomTicket | undefined;
	readonly roster: PeerRosterContext;
}

/**
 * The endpoint through which other nodes access one document that this server leads.
 *
 * 1. A node without a valid ticket receives nothing, and its frames are ignored.
 * 2. Only direct messages are accepted, because nodes also relay what others publish in the topic.
 * 3. Access ends when the ticket expires or the endpoint closes.
 */
export class DocumentEndpoint implements TopicListener {
	#roomName: string;
	readonly #roomId: string;
	readonly #context: DocumentEndpointContext;
	readonly #topic: Topic;
	readonly #unsubscribe: () => void;
	readonly #roster: PeerRoster;
	/** The ticket of each connected node, by node id, which is also the name of its link. */
	readonly #admitted = new Map<string, RoomTicket>();

	constructor(
		{ name, roomId }: Pick<SharedDocument, "name" | "roomId">,
		topicId: string,
		context: DocumentEndpointContext,
	) {
		this.#roomName = name;
		this.#roomId = roomId;
		this.#context = context;
		const dialled = new DialledPeers(context.mesh);
		this.#roster = new PeerRoster(topicId, context.roster, dialled, (peer, list) =>
			this.#sendList(peer, list),
		);
		this.#topic = context.mesh.join(Buffer.from(topicId, "hex"), this);
		this.#unsubscribe = context.bus.subscribe(documentTopic(roomId), (message) =>
			this.#onMessage(message as DocumentMessage),
		);
	}

	get name(): string {
		return `Room “${this.#roomName}”`;
	}

	/** Renames the room and sends the new name to the connected nodes. */
	rename(name: string): void {
		if (name === this.#roomName) return;
		this.#roomName = name;
		for (const peer of this.visitors) this.#sendName(peer);
	}

	/** Ids of the admitted nodes. */
	get visitors(): string[] {
		return [...this.#admitted.keys()].filter((peer) => this.isAdmitted(peer));
	}

	/** Ids of the admitted nodes with write access. */
	get writers(): string[] {
		return this.visitors.filter((peer) => this.#admitted.get(peer)?.rights === "write");
	}

	/** Must be called once per second. */
	beat(): void {
		this.#roster.beat();
	}

	/** Sends the list that revokes all peers, which pass it on to those that are not connected here. */
	announceRevocation(): void {
		if (this.#topic.peers.size === 0) return;
		const list = this.#roster.revokeAll();
		for (const peer of this.#topic.peers) this.#sendList(peer, list);
	}

	/** Nothing to do: nodes send their tickets unprompted. */
	joined(): void {}

	left(peer: string): void {
		this.#roster.leave(peer);
		if (this.#admitted.delete(peer)) this.#call({ kind: "disconnect", link: peer });
	}

	received(payload: Uint8Array, peer: string, isDirect: boolean): void {
		if (!isDirect) return;
		const content = Buffer.from(payload.subarray(1));
		if (payload[0] === PEER_MESSAGE.ticket) this.#admit(peer, content.toString());
		else if (payload[0] === PEER_MESSAGE.frame && this.isAdmitted(peer))
			this.#call({ kind: "receive", link: peer, frame: content.toString("base64") });
		else if (payload[0] === PEER_MESSAGE.addresses && this.isAdmitted(peer))
			this.#roster.enter(peer, this.#admitted.get(peer)!, readAddresses(content.toString()));
	}

	close(): void {
		this.#unsubscribe();
		this.#roster.close();
		for (const peer of [...this.#admitted.keys()]) this.left(peer);
		this.#topic.leave();
	}

	#admit(peer: string, text: string): void {
		this.left(peer);
		const ticket = this.#context.read(text);
		if (ticket === undefined) return;
		this.#admitted.set(peer, ticket);
		this.#sendName(peer);
		this.#call({
			kind: "connect",
			link: peer,
			access: ticket.rights,
			writer: { kind: "peer" },
			meets: false,
		});
	}

	#sendName(peer: string): void {
		this.#topic.sendTo(peer, peerMessage(PEER_MESSAGE.name, Buffer.from(this.#roomName)));
	}

	#sendList(peer: string, { text }: PeerList): void {
		this.#topic.sendTo(peer, peerMessage(PEER_MESSAGE.list, Buffer.from(text)));
	}

	#onMessage(message: DocumentMessage): void {
		if (message.kind === "roots") this.#roster.setRoots(message.roots);
		if (message.kind === "frame" && this.isAdmitted(message.link))
			this.#topic.sendTo(message.link, peerMessage(PEER_MESSAGE.frame, Buffer.from(message.frame, "base64")));
		if (message.kind !== "ended") return;
		// A node that is removed here resends its ticket when it notices that it no longer receives frames.
		if (message.link === undefined) this.#admitted.clear();
		else this.#admitted.delete(message.link);
	}

	isAdmitted(peer: string): boolean {
		const ticket = this.#admitted.get(peer);
		if (ticket !== undefined && this.#context.holds(ticket)) return true;
		this.left(peer);
		return false;
	}

	/** Errors are ignored: the other node receives no frames and retries. */
	#call(call: DocumentCall): void {
		this.#context.call(this.#roomId, call).catch(() => {});
	}
}
