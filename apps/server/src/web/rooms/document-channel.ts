import { documentTopic, isRecord, LIMITS, type Message, SensoctoError } from "@sensocto/protocol";
import type { Bus } from "../../infrastructure/cluster/bus.ts";
import type { Identity } from "../../policy/identity.ts";
import { may } from "../../policy/may.ts";
import type { RoomResource } from "../../policy/rooms.ts";
import type { DocumentWriter } from "../../storage/documents/document-guard.ts";
import type { DocumentCall, DocumentMessage } from "../../storage/documents/document-messages.ts";
import type { DocumentRegistry } from "../../storage/documents/document-registry.ts";
import {
	type Channel,
	type ChannelReply,
	type ChannelSocket,
	ok,
	refuse,
} from "../socket/channels/channel.ts";

/** Dependencies of document channels. */
export interface DocumentChannelContext {
	readonly bus: Bus;
	readonly documents: Pick<DocumentRegistry, "call" | "session">;
	/** A unique id for this client's connection to the document. */
	readonly link: string;
	readonly writer: DocumentWriter;
	/** Whether the client is a browser that wants direct connections to other browsers. */
	readonly meets: boolean;
	/** STUN servers, from which browsers learn their public address. */
	readonly stun: readonly string[];
}

/** Returns a caller's access level for a room's document. */
const accessOf = (identity: Identity, room: RoomResource) =>
	may(identity, "take part", room) ? "write" : "read";

/** Maximum length of a WebRTC signalling message, in characters. */
const MAX_SIGNAL = 16_384;

/**
 * Carries the base64 frames that synchronise a room's document between a client and the server, and the signalling
 * messages for direct connections between browsers.
 */
export class DocumentChannel implements Channel {
	readonly #socket: ChannelSocket;
	readonly #room: RoomResource;
	readonly #context: DocumentChannelContext;
	readonly #access: "read" | "write";
	#unsubscribe: () => void = () => {};
	#end: () => void = () => {};
	#endSession: () => void = () => {};
	#hasLeft = false;

	constructor(socket: ChannelSocket, room: RoomResource, context: DocumentChannelContext) {
		this.#socket = socket;
		this.#room = room;
		this.#context = context;
		this.#access = accessOf(socket.connection.identity, room);
	}

	/** Called after the join reply has been sent. */
	joined(): void {
		const { bus, link, meets, writer } = this.#context;
		this.#unsubscribe = bus.subscribe(documentTopic(this.#room.id), (message) =>
			this.#onMessage(message as DocumentMessage),
		);
		void this.#call({ kind: "connect", link, access: this.#access, meets, writer }).then(() => {
			if (!this.#hasLeft)
				this.#endSession = this.#context.documents.session(this.#room.id, link, () => this.#end());
		});
	}

	/** Registers the callback that closes the channel from the server side. */
	endsBy(end: () => void): void {
		this.#end = end;
	}

	/** Closes the channel if the client's access level has changed, so that it has to rejoin. */
	checkAccess(): void {
		const { identity } = this.#socket.connection;
		if (may(identity, "see", this.#room) && accessOf(identity, this.#room) === this.#access) return;
		this.revoked();
		if (!this.#hasLeft) this.#end();
	}

	/** Makes the other browsers close their direct connections to this client, which outlast the channel. */
	revoked(): void {
		const { bus, link, meets } = this.#context;
		if (meets) bus.publish(documentTopic(this.#room.id), { kind: "revoked", link } satisfies DocumentMessage);
	}

	receive({ event, payload }: Message): ChannelReply | null {
		if (event === "signal") return this.#signal(payload);
		if (event !== "frame") return refuse(new SensoctoError("unknown_event", { event }));
		const frame = isRecord(payload) ? payload.frame : undefined;
		if (typeof frame !== "string" || frame.length > LIMITS.frameBytes)
			return refuse(
				new SensoctoError("validation_failed", { received: "a missing or invalid base64 `frame`" }),
			);
		void this.#call({ kind: "receive", link: this.#context.link, frame });
		return ok();
	}

	#signal(payload: unknown): ChannelReply {
		const { signal, to } = isRecord(payload) ? payload : {};
		if (typeof to !== "string" || typeof signal !== "string" || signal.length > MAX_SIGNAL)
			return refuse(
				new SensoctoError("validation_failed", { received: "a missing or invalid `to` or `signal`" }),
			);
		void this.#call({ kind: "signal", link: this.#context.link, to, signal });
		return ok();
	}

	left(): void {
		this.#hasLeft = true;
		this.#endSession();
		this.#unsubscribe();
		void this.#call({ kind: "disconnect", link: this.#context.link });
	}

	#onMessage(message: DocumentMessage): void {
		const { link, meets, stun } = this.#context;
		if (message.kind === "frame" && message.link === link)
			this.#socket.push("frame", { frame: message.frame });
		if (message.kind === "neighbours" && message.link === link)
			this.#socket.push("neighbours", { page: link, neighbours: message.neighbours, stun });
		if (message.kind === "signal" && message.link === link)
			this.#socket.push("signal", { from: message.from, signal: message.signal });
		if (message.kind === "revoked" && meets) this.#socket.push("revoked", { page: message.link });
		if (message.kind === "ended" && (message.link ?? link) === link) this.#end();
	}

	/** If the document is unavailable, the channel closes and the client rejoins automatically. */
	async #call(call: DocumentCall): Promise<void> {
		await this.#context.documents.call(this.#room.id, call).catch(() => this.#end());
	}
}
