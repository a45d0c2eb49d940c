import { LinkRateLimit } from "@sensocto/peer";
import type { Link, RoomDoc } from "@sensocto/room-doc";
import type { Clock } from "@sensocto/supervision";
import type { Logger } from "pino";
import type { DocumentWriter } from "./document-guard.ts";
import type { DocumentCall, DocumentMessage } from "./document-messages.ts";
import { PeerRing } from "./peer-ring.ts";

/** Dependencies of {@link DocumentLinks}. */
export interface DocumentLinksContext {
	readonly clock: Clock;
	readonly log: Logger;
	readonly publish: (message: DocumentMessage) => void;
	/** Calls `deliver`, which sends a frame, if and when the frame may be sent. */
	readonly send: (deliver: () => void, isReadOnlyPeer: boolean) => void;
	/** Calls `open` when a new reader may get the document's history. */
	readonly admit: (writer: DocumentWriter, open: () => void) => void;
	/** Applies the allowed changes of a frame. Returns false if the frame is malformed. */
	readonly apply: (link: Link, writer: DocumentWriter, frame: Uint8Array) => Promise<boolean>;
	/** Settles when the frames that have been received so far are applied. */
	readonly applied: () => Promise<unknown>;
}

type ConnectCall = DocumentCall & { kind: "connect" };

interface Peer {
	readonly link: Link;
	readonly allowance: LinkRateLimit;
	readonly writer: DocumentWriter;
}

/** The links that clients and ticket holders have opened to one document. Their frames travel as calls and messages. */
export class DocumentLinks {
	readonly #roomId: string;
	readonly #doc: RoomDoc;
	readonly #context: DocumentLinksContext;
	readonly #links = new Map<string, Peer>();
	/** The links that are not admitted yet. Their frames are dropped, and the sync protocol recovers them afterwards. */
	readonly #waiting = new Map<string, ConnectCall>();
	/** Assigns direct connections between browsers, so that they keep synchronising if this server goes down. */
	readonly #ring = new PeerRing();

	constructor(roomId: string, doc: RoomDoc, context: DocumentLinksContext) {
		this.#roomId = roomId;
		this.#doc = doc;
		this.#context = context;
	}

	get size(): number {
		return this.#links.size + this.#waiting.size;
	}

	connect(call: ConnectCall): void {
		this.#waiting.set(call.link, call);
		this.#context.admit(call.writer, () => {
			if (this.#waiting.get(call.link) === call) this.#open(call);
		});
	}

	#open({ access, link, meets, writer }: ConnectCall): void {
		this.#waiting.delete(link);
		const { clock, publish, send } = this.#context;
		const deliver = (bytes: Uint8Array) => {
			this.logFrame("send", link, bytes.length);
			publish({ kind: "frame", link, frame: Buffer.from(bytes).toString("base64") });
		};
		const isReadOnlyPeer = writer.kind === "peer" && access === "read";
		const connection = this.#doc.connect((bytes) => send(() => deliver(bytes), isReadOnlyPeer), access);
		this.#links.set(link, { link: connection, allowance: new LinkRateLimit(clock), writer });
		// Read-only clients get no direct peers, because the server would reject the changes that they relay.
		if (meets && access !== "read") this.#introduce(this.#ring.enter(link));
	}

	async receive(name: string, frame: string): Promise<void> {
		const peer = this.#links.get(name);
		if (peer === undefined) return;
		this.logFrame("receive", name, frame.length);
		const { apply, publish } = this.#context;
		const { allowance, link, writer } = peer;
		if (allowance.allows(frame.length) && (await apply(link, writer, Buffer.from(frame, "base64")))) return;
		this.disconnect(name);
		publish({ kind: "ended", link: name });
	}

	/** Relays WebRTC signalling data between two clients that are assigned to each other. */
	signal({ link, signal, to }: DocumentCall & { kind: "signal" }): void {
		if (this.#ring.neighbours(link).includes(to))
			this.#context.publish({ kind: "signal", link: to, from: link, signal });
	}

	disconnect(name: string): void {
		const peer = this.#links.get(name);
		// The peer's last frames may still be queued.
		void this.#context.applied().then(() => peer?.link.close());
		this.#links.delete(name);
		this.#waiting.delete(name);
		this.#introduce(this.#ring.leave(name));
	}

	disconnectAll(): void {
		for (const link of [...this.#links.keys(), ...this.#waiting.keys()]) this.disconnect(link);
		this.#context.publish({ kind: "ended" });
	}

	/** Logs the telemetry event of a frame. */
	logFrame(direction: "send" | "receive", link: string, size: number): void {
		const { log } = this.#context;
		const room = this.#roomId;
		if (direction === "send")
			log.debug(
				{ event: "sensocto.iroh.sync.send", room, link, bytes: size },
				"sent a document frame to a peer",
			);
		else
			log.debug(
				{ event: "sensocto.iroh.sync.receive", room, link, length: size },
				"received a document frame from a peer",
			);
	}

	/** Sends these clients their current list of direct peers. */
	#introduce(links: readonly string[]): void {
		for (const link of links)
			this.#context.publish({ kind: "neighbours", link, neighbours: this.#ring.neighbours(link) });
	}
}
