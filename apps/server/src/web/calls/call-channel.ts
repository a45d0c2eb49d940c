import { CALL_LIMITS, type CallEndReason, type Message, SensoctoError } from "@sensocto/protocol";
import type { Clock } from "@sensocto/supervision";
import type { CallHandle, CallListener } from "../../domain/calls/call-handle.ts";
import type { Caller, CallRequest } from "../../domain/calls/call-messages.ts";
import type { CallsPart } from "../../domain/calls/part.ts";
import { readCallRequest } from "../../domain/calls/read-call-request.ts";
import type { Room, RoomEvent } from "../../domain/rooms/room.ts";
import type { Identity } from "../../policy/identity.ts";
import { may } from "../../policy/may.ts";
import { isLimitedByTicket } from "../../policy/tickets.ts";
import {
	type Channel,
	type ChannelReply,
	type ChannelSocket,
	ok,
	refuse,
} from "../socket/channels/channel.ts";
import { replyToPing } from "../socket/channels/ping-and-shout.ts";
import { TokenBucket } from "../socket/token-bucket.ts";

/** For the rate limit, a media event counts as one request per this many characters. */
const CHARACTERS_PER_REQUEST = 4_096;

/**
 * For the rate limit, a join or publish counts as this many requests, because it makes all other participants
 * renegotiate.
 */
const NEGOTIATION_COST = 25;

/** Dependencies of a {@link CallChannel}. */
export interface CallChannelContext {
	readonly calls: Pick<CallsPart, "networkFor" | "open">;
	readonly caller: Caller;
	readonly clock: Pick<Clock, "monotonic" | "now">;
}

/** Returns the error for a caller who may not use a room's call. A hidden room is treated like one that does not exist. */
export function callRefusal(who: Identity, room: Room | undefined): SensoctoError | undefined {
	if (room === undefined || !may(who, "see", room)) return new SensoctoError("unauthorized");
	if (!room.offers("calls")) return room.refusalOf("calls");
	if (!room.details.calls_enabled) return new SensoctoError("calls_disabled");
	if (!may(who, "take part", room)) return new SensoctoError("not_room_member");
	return isLimitedByTicket(who, room) ? new SensoctoError("ticket_not_enough") : undefined;
}

/** One client's channel to the call of a room. It reports who is in the call; `join_call` makes the client a participant. */
export class CallChannel implements Channel, CallListener {
	readonly #socket: ChannelSocket;
	readonly #room: Room;
	readonly #context: CallChannelContext;
	readonly #requests: TokenBucket;
	#handle: CallHandle | undefined;
	#endReason: CallEndReason | undefined;
	#end: () => void = () => {};

	constructor(socket: ChannelSocket, room: Room, context: CallChannelContext) {
		this.#socket = socket;
		this.#room = room;
		this.#context = context;
		this.#requests = new TokenBucket(CALL_LIMITS.requestsPerSecond, context.clock.monotonic());
	}

	/** Called after the join reply has been sent. */
	joined(): void {
		this.#handle = this.#context.calls.open(this.#room.id, this);
	}

	/** Registers the callback that closes the channel from the server side. */
	endsBy(end: () => void): void {
		this.#end = end;
	}

	/** Closes the channel if a change of the room has revoked the client's access. */
	roomChanged({ kind }: RoomEvent): void {
		const refusal = callRefusal(this.#socket.connection.identity, kind === "closed" ? undefined : this.#room);
		if (refusal === undefined) return;
		this.#endReason = refusal.code === "calls_disabled" ? "calls_disabled" : "removed";
		this.#socket.push("call_ended", { reason: this.#endReason });
		this.#end();
	}

	/** Takes the client out of the call because its credential is invalid, also while it has time to reconnect. */
	revoked(): void {
		void this.#handle?.request({ kind: "leave" });
	}

	push(event: string, payload: object): void {
		const userId = event === "call_state" ? this.#handle?.userId : undefined;
		this.#socket.push(event, userId ? { ...payload, ...this.#context.calls.networkFor(userId) } : payload);
	}

	lost(): void {
		this.#end();
	}

	receive({ event, payload, ref }: Message): ChannelReply | null {
		if (event === "ping") return replyToPing(payload);
		if (event === "time") return ok({ server_time_ms: this.#context.clock.now() });
		const request = readCallRequest(event, payload, this.#context.caller);
		if (request instanceof SensoctoError) return refuse(request);
		const refusal = this.#check(request);
		if (refusal !== undefined) return refuse(refusal);
		void this.#handle!.request(request).then((answer) =>
			this.#socket.reply(ref, answer instanceof SensoctoError ? refuse(answer) : ok(answer)),
		);
		return null;
	}

	left(goodbye = false): void {
		const isFinal = goodbye || this.#endReason !== undefined;
		this.#handle?.close({ kind: isFinal ? "leave" : "disconnect" });
	}

	#check(request: CallRequest): SensoctoError | undefined {
		if (request.kind === "leave") return undefined;
		if (request.kind === "mute" && !may(this.#socket.connection.identity, "change", this.#room))
			return new SensoctoError("forbidden");
		const length = request.kind === "media" ? JSON.stringify(request.event).length : 0;
		const { signalLength: limit } = CALL_LIMITS;
		if (length > limit) return new SensoctoError("signal_too_large", { limit });
		const negotiates =
			request.kind === "join" || (request.kind === "media" && request.event.kind === "publish");
		const cost = Math.max(negotiates ? NEGOTIATION_COST : 1, Math.ceil(length / CHARACTERS_PER_REQUEST));
		return this.#requests.take(this.#context.clock.monotonic(), cost)
			? undefined
			: new SensoctoError("too_many_signals");
	}
}
