import { bytesToHex } from "@noble/hashes/utils.js";
import { viewOf } from "../bytes.ts";
import { FrameError, FrameReader, frame } from "../network/frames.ts";
import type { Link, LinkListener } from "../network/link.ts";
import { FRAME, ID_BYTES, MESH_VERSION } from "./mesh-frames.ts";

/** Maximum size of a frame, in bytes. The first synchronisation of a document can be large. */
export const MAX_FRAME_BYTES = 16_777_216;
/** Send buffer limit per peer, in bytes, above which messages are dropped. It fits 20 000 messages of 200 bytes. */
const MAX_WAITING_BYTES = 8_388_608;
/** Maximum number of topics that one peer may subscribe to. */
const MAX_TOPICS = 100_000;
/** Number of heartbeats without incoming data after which a peer is considered dead: 3 to 4 s. */
const MAX_SILENT_BEATS = 3;

/** Receives the events of a {@link MeshPeer}. */
export interface MeshPeerListener {
	/** Handles the peer's hello. @returns the reason if the peer is rejected */
	hello(neighbour: MeshPeer, proof: Uint8Array): string | undefined;
	subscribed(neighbour: MeshPeer, topic: string): void;
	unsubscribed(neighbour: MeshPeer, topic: string): void;
	message(neighbour: MeshPeer, body: Uint8Array): void;
	direct(neighbour: MeshPeer, topic: string, payload: Uint8Array): void;
	closed(neighbour: MeshPeer, reason: string): void;
}

/**
 * A directly connected peer.
 *
 * 1. No messages are sent to the peer or processed from it until its hello has been accepted.
 * 2. An invalid frame closes the link.
 */
export class MeshPeer implements LinkListener {
	readonly link: Link;
	/** The topics that the peer has subscribed to. */
	readonly topics = new Set<string>();
	readonly #listener: MeshPeerListener;
	readonly #reader: FrameReader;
	#isAccepted = false;
	#boot = 0;
	#silentBeats = 0;

	constructor(link: Link, listener: MeshPeerListener) {
		this.link = link;
		this.#listener = listener;
		this.#reader = new FrameReader(MAX_FRAME_BYTES, (type, body) => this.#read(type, body));
	}

	get id(): string {
		return this.link.peer;
	}

	/** Boot id, which changes each time the peer's endpoint starts. */
	get boot(): number {
		return this.#boot;
	}

	greet(boot: number, proof: Uint8Array): void {
		const head = new Uint8Array(5).fill(MESH_VERSION);
		viewOf(head).setUint32(1, boot);
		this.send(FRAME.hello, head, proof);
	}

	/** Sends a frame that must not be dropped. Such frames are rare. */
	send(type: number, ...body: readonly Uint8Array[]): void {
		this.link.write(frame(type, ...body));
	}

	/** Sends a frame whose loss the caller can recover from. Drops it if the peer is too slow. @returns whether it was sent */
	offer(bytes: Uint8Array): boolean {
		if (this.link.waiting > MAX_WAITING_BYTES) return false;
		this.link.write(bytes);
		return true;
	}

	/** Sends a ping, or closes the link if the peer has been silent for too long. */
	beat(): void {
		if (++this.#silentBeats > MAX_SILENT_BEATS) this.link.close("no sign of life");
		else if (this.#isAccepted) this.send(FRAME.ping);
	}

	received(bytes: Uint8Array): void {
		this.#silentBeats = 0;
		try {
			this.#reader.push(bytes);
		} catch (error) {
			if (!(error instanceof FrameError)) throw error;
			this.link.close(error.message);
		}
	}

	closed(reason: string): void {
		this.#listener.closed(this, reason);
	}

	#read(type: number, body: Uint8Array): void {
		if (!this.#isAccepted) {
			if (type !== FRAME.hello || body.length < 5 || body[0] !== MESH_VERSION)
				throw new FrameError(`expected a hello of version ${MESH_VERSION}`);
			this.#boot = viewOf(body).getUint32(1);
			const refusal = this.#listener.hello(this, body.subarray(5));
			if (refusal !== undefined) throw new FrameError(refusal);
			this.#isAccepted = true;
			return;
		}
		switch (type) {
			case FRAME.subscribe:
				if (this.topics.size >= MAX_TOPICS) throw new FrameError(`expected at most ${MAX_TOPICS} topics`);
				return this.#listener.subscribed(this, readTopic(body));
			case FRAME.unsubscribe:
				return this.#listener.unsubscribed(this, readTopic(body));
			case FRAME.message:
				return this.#listener.message(this, body);
			case FRAME.direct:
				return this.#listener.direct(this, readTopic(body), body.subarray(ID_BYTES));
			case FRAME.ping:
				return this.send(FRAME.pong, body);
		}
	}
}

function readTopic(body: Uint8Array): string {
	if (body.length < ID_BYTES)
		throw new FrameError(`expected a topic of ${ID_BYTES} bytes, got ${body.length}`);
	return bytesToHex(body.subarray(0, ID_BYTES));
}
