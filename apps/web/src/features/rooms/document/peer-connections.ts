import type { Channel } from "@sensocto/client";
import { PEER_GRACE_MS, type RoomDoc } from "@sensocto/room-doc";
import { syncOverDataChannel } from "./sync-over-data-channel.ts";

/** The server's message that lists the peers to connect to directly. */
interface Introduction {
	/** This tab's peer id. */
	readonly page: string;
	readonly neighbours: readonly string[];
	/** STUN servers for discovering this tab's public address. */
	readonly stun: readonly string[];
}

/** A WebRTC signalling message, relayed between two peers by the server. */
interface Signal {
	readonly description?: RTCSessionDescriptionInit;
	readonly candidate?: RTCIceCandidateInit;
}

/** A connection to a peer. */
interface Peer {
	readonly connection: RTCPeerConnection;
	endSync(): void;
}

/** Delay before a failed connection is retried, in ms. */
const RETRY_MS = 1_000;

/**
 * Syncs a document over WebRTC with a few other clients in the room, so that they can continue without the server.
 *
 * 1. Only peers introduced by the server are accepted.
 * 2. The peer with the greater id sends the offer. If both did, Chromium might fail to connect them.
 * 3. Each offer creates a new connection.
 */
export class PeerConnections {
	readonly #doc: RoomDoc;
	readonly #channel: Channel;
	readonly #peers = new Map<string, Peer>();
	readonly #unsubscribe: readonly (() => void)[];
	#known: Introduction = { page: "", neighbours: [], stun: [] };

	/** @param channel the document's channel; the caller joins it */
	constructor(doc: RoomDoc, channel: Channel) {
		this.#doc = doc;
		this.#channel = channel;
		this.#unsubscribe = [
			channel.on("neighbours", (introduction) => this.#updatePeers(introduction as Introduction)),
			channel.on("revoked", (payload) => this.#end((payload as { page: string }).page)),
			channel.on("signal", (payload) => {
				const { from, signal } = payload as { from: string; signal: string };
				// An invalid message closes only this connection.
				this.#handleSignal(from, signal).catch(() => this.#end(from));
			}),
		];
	}

	close(): void {
		for (const unsubscribe of this.#unsubscribe) unsubscribe();
		for (const page of [...this.#peers.keys()]) this.#end(page);
	}

	#updatePeers(introduction: Introduction): void {
		this.#known = introduction;
		this.#call();
		const gone = [...this.#peers.keys()].filter((page) => !introduction.neighbours.includes(page));
		if (gone.length > 0) setTimeout(() => this.#part(gone), PEER_GRACE_MS);
	}

	#call(): void {
		const { neighbours, page } = this.#known;
		if (this.#channel.state !== "joined") return;
		for (const other of neighbours) {
			if (other > page || this.#peers.has(other)) continue;
			this.#describe(other, this.#open(other)).catch(() => this.#end(other));
		}
	}

	#part(pages: readonly string[]): void {
		if (this.#channel.state !== "joined") return;
		for (const page of pages) if (!this.#known.neighbours.includes(page)) this.#end(page);
	}

	async #handleSignal(page: string, signal: string): Promise<void> {
		const { candidate, description } = JSON.parse(signal) as Signal;
		const isCall = description?.type === "offer";
		const connection = isCall ? this.#open(page) : this.#peers.get(page)?.connection;
		if (description !== undefined) await connection?.setRemoteDescription(description);
		else await connection?.addIceCandidate(candidate);
		if (isCall && connection !== undefined) await this.#describe(page, connection);
	}

	async #describe(page: string, connection: RTCPeerConnection): Promise<void> {
		await connection.setLocalDescription();
		if (connection.localDescription !== null)
			this.#signal(page, { description: connection.localDescription });
	}

	#open(page: string): RTCPeerConnection {
		this.#end(page);
		const { stun } = this.#known;
		const connection = new RTCPeerConnection({ iceServers: stun.length > 0 ? [{ urls: [...stun] }] : [] });
		const channel = connection.createDataChannel("document", { negotiated: true, id: 0 });
		const neighbour = { connection, endSync: syncOverDataChannel(this.#doc, channel) };
		this.#peers.set(page, neighbour);
		connection.addEventListener("icecandidate", ({ candidate }) => {
			if (candidate !== null) this.#signal(page, { candidate: candidate.toJSON() });
		});
		const end = (): void => {
			if (this.#peers.get(page) === neighbour) this.#end(page);
		};
		connection.addEventListener("connectionstatechange", () => {
			if (connection.connectionState === "failed") end();
		});
		channel.addEventListener("close", () => {
			end();
			setTimeout(() => this.#call(), RETRY_MS);
		});
		return connection;
	}

	#end(page: string): void {
		const neighbour = this.#peers.get(page);
		this.#peers.delete(page);
		neighbour?.endSync();
		neighbour?.connection.close();
	}

	#signal(to: string, signal: Signal): void {
		this.#channel.send("signal", { to, signal: JSON.stringify(signal) });
	}
}
