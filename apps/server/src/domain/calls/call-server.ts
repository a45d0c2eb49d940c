import {
	CALL_LIMITS,
	type CallEndReason,
	type CallJoin,
	type CallParticipant,
	type CallSource,
	type CallState,
	type CallTopology,
	type ClientMediaEvent,
	callTopic,
	SENDING_FIELD,
	SensoctoError,
	type ServerMediaEvent,
} from "@sensocto/protocol";
import type { Release, Scope, Worker } from "@sensocto/supervision";
import type { Bus } from "../../infrastructure/cluster/bus.ts";
import type { Owners } from "../../infrastructure/cluster/owners.ts";
import type { RoomPerson } from "../rooms/live/presence.ts";
import { invalid } from "../rooms/live/read-request.ts";
import type { RoomEvent } from "../rooms/room.ts";
import type { RoomStore } from "../rooms/room-store.ts";
import type { Caller, CallMessage, LinkedRequest } from "./call-messages.ts";
import type { JanusProcess } from "./janus/janus-process.ts";
import { JanusRoom } from "./janus/janus-room.ts";

/** Time for which a participant whose socket has closed keeps their place, in ms. */
export const RECONNECT_MS = 10_000;

/** Time for which a call waits for Janus to restart before it returns to the mesh, in ms. */
export const JANUS_RESTART_MS = 5_000;

/** Time after which the server of an empty call stops, in ms. */
export const IDLE_MS = 10_000;

const CHANGE_EVENT: Readonly<Record<CallSource, string>> = {
	microphone: "participant_audio_changed",
	camera: "participant_video_changed",
	screen: "participant_screen_changed",
};

/** Dependencies of {@link CallServer}. */
export interface CallServerContext {
	readonly bus: Bus;
	readonly owners: Owners;
	readonly store: Pick<RoomStore, "onChange">;
	readonly janus: Pick<JanusProcess, "client" | "onChange">;
	/** The calls that run on this node. */
	readonly running: Set<CallServer>;
}

interface Member {
	readonly view: CallParticipant;
	readonly personId: string;
	/** Id of the participant's channel. */
	readonly link: string;
	cancelTimeout?: Release;
	/** Name of the host who muted everyone while this participant was reconnecting. */
	mutedBy?: string;
}

type Answer = object | SensoctoError;

/**
 * Runs the call of one room: its participants, its topology and the signalling between them.
 *
 * 1. A person is in the call once. A second join replaces the first.
 * 2. A call that has moved to Janus stays there until it is empty or Janus stays down.
 * 3. A new topology or a restarted Janus starts a new generation. Media events of other generations are rejected.
 * 4. It stores nothing. After a restart, the new server rebuilds its state from the clients that rejoin. It adopts
 *    their generation, so their mesh connections stay open.
 * 5. A client that only listens never keeps another kind of client out of a full call.
 */
export class CallServer implements Worker {
	readonly #roomId: string;
	readonly #context: CallServerContext;
	/** By user id, in the order of joining. */
	readonly #members = new Map<string, Member>();
	#generation = 0;
	/** Set while the call goes through Janus. */
	#janusRoom: JanusRoom | undefined;
	#epoch = 0;
	#cancelIdle: Release | undefined;
	#cancelFallback: Release | undefined;
	#scope!: Scope;

	constructor(roomId: string, context: CallServerContext) {
		this.#roomId = roomId;
		this.#context = context;
	}

	get topology(): CallTopology {
		return this.#janusRoom === undefined ? "mesh" : "janus";
	}

	/** Number of participants. */
	get size(): number {
		return this.#members.size;
	}

	async start(scope: Scope): Promise<void> {
		const { janus, owners, running, store } = this.#context;
		this.#scope = scope;
		this.#generation = Math.floor(scope.clock.now());
		const open = (epoch: number) => {
			this.#epoch = epoch;
			return scope.bind((request: object) => this.#handle(request as LinkedRequest));
		};
		const claim = await owners.claim(callTopic(this.#roomId), open, () => scope.done());
		if (claim === undefined) return scope.done();
		running.add(this);
		scope.defer(() => {
			running.delete(this);
			this.#janusRoom?.close();
			// Release the claim before announcing the stop, so that the clients that rejoin start a new server.
			const released = claim.release();
			this.#publish({ epoch: this.#epoch, stopped: true });
			return released;
		});
		scope.defer(janus.onChange(scope.bind(() => this.#janusChanged())));
		scope.defer(store.onChange((room, event) => room.id === this.#roomId && this.#roomChanged(event)));
		if (this.#members.size === 0) this.#startIdleTimer();
	}

	/** Changes a participant's name. */
	rename({ id, name }: RoomPerson): void {
		const own = [...this.#members.values()].filter(({ personId }) => personId === id);
		for (const { view } of own) view.user_info = { name };
		if (own.length > 0) this.#emitState();
	}

	#handle(request: LinkedRequest): Answer {
		const { link } = request;
		if (request.kind === "join") return this.#join(link, request.caller, request.join);
		if (request.kind === "participants") return { participants: this.#participants() };
		if (request.kind === "state") return this.#emit("call_state", this.#state(), link);
		const member = [...this.#members.values()].find((each) => each.link === link);
		if (member === undefined) return new SensoctoError("not_in_call");
		switch (request.kind) {
			case "leave":
				return this.#remove(member, request.reason);
			case "disconnect":
				return this.#disconnect(member);
			case "toggle":
				return this.#toggle(member, request.source, request.enabled);
			case "speaking":
				return this.#setSpeaking(member, request.speaking);
			case "mute":
				return request.userId === undefined ? this.#muteAll(member) : this.#mute(request.userId, member);
			case "media":
				if (request.generation !== this.#generation) return new SensoctoError("stale_generation");
				return this.#receiveMedia(member, request.event);
			default:
				throw new Error(`unknown request ${request.kind}`);
		}
	}

	#join(link: string, { isShared, name, personId }: Caller, join: CallJoin): Answer {
		const endpoint_id = join.endpoint_id ?? link;
		const user_id = isShared ? `${personId}:${endpoint_id}` : personId;
		const earlier =
			this.#members.get(user_id) ?? [...this.#members.values()].find((each) => each.link === link);
		const hasJanus = this.#janusRoom !== undefined || this.#context.janus.client !== undefined;
		const limit = hasJanus ? CALL_LIMITS.janusPeople : CALL_LIMITS.meshPeople;
		const isSending = Object.values(SENDING_FIELD).some((field) => join[field]);
		const listensOnly = join.listen_only === true && !isSending;
		if (earlier === undefined && this.#members.size >= limit) {
			const listener = [...this.#members.values()].findLast(({ view }) => view.listen_only);
			if (listener === undefined || listensOnly) return new SensoctoError("call_full", { limit });
			this.#drop(listener, "call_full");
		}
		const isFirst = this.#members.size === 0;
		const isReturning = earlier?.view.endpoint_id === endpoint_id;
		if (earlier !== undefined && isReturning) {
			earlier.cancelTimeout?.();
			this.#janusRoom?.remove(user_id);
		} else if (earlier !== undefined) this.#drop(earlier, earlier.link === link ? undefined : "replaced");
		if (isReturning && earlier.link !== link) this.#emit("call_ended", { reason: "replaced" }, earlier.link);

		const view: CallParticipant = {
			user_id,
			endpoint_id,
			user_info: { name },
			...(isShared && join.sensor_id !== undefined && { sensor_id: join.sensor_id }),
			joined_at: isReturning ? earlier.view.joined_at : new Date(this.#scope.clock.now()).toISOString(),
			audio_enabled: join.audio_enabled ?? false,
			video_enabled: join.video_enabled ?? false,
			screen_enabled: join.screen_enabled ?? false,
			speaking: false,
			arrived: false,
			connected: true,
			...(join.listen_only !== undefined && { listen_only: listensOnly }),
		};
		this.#members.set(user_id, { view, personId, link });
		this.#cancelIdle?.();
		if (isFirst && join.topology === "mesh") this.#generation = join.generation!;
		if (this.#members.size >= CALL_LIMITS.janusFrom || (isFirst && join.topology === "janus"))
			this.#moveToJanus();
		this.#emit("call_joined", { user_id, endpoint_id }, link);
		if (earlier?.mutedBy !== undefined) this.#emit("muted", { by: earlier.mutedBy }, link);
		if (!isReturning) this.#emit("participant_joined", view);
		this.#emitState();
		return { user_id, endpoint_id, participants: this.#participants() };
	}

	/** Keeps the place of a participant whose socket has closed, so that a reconnect does not interrupt the mesh. */
	#disconnect(member: Member): Answer {
		if (!member.view.connected) return {};
		Object.assign(member.view, { connected: false, speaking: false });
		member.cancelTimeout = this.#scope.after(RECONNECT_MS, () => this.#remove(member));
		this.#janusRoom?.remove(member.view.user_id);
		return this.#emitState();
	}

	#remove(member: Member, reason?: CallEndReason): Answer {
		this.#drop(member, reason);
		if (this.#members.size === 0) {
			this.#startGeneration("mesh");
			this.#startIdleTimer();
		}
		return this.#emitState();
	}

	#drop({ cancelTimeout, link, view }: Member, reason: CallEndReason | undefined): void {
		const { connected, user_id } = view;
		cancelTimeout?.();
		this.#members.delete(user_id);
		this.#janusRoom?.remove(user_id);
		this.#emit("call_ended", reason === undefined ? {} : { reason }, link);
		this.#emit("participant_left", connected ? { user_id } : { user_id, crashed: true });
	}

	#toggle(member: Member, source: CallSource, enabled: boolean): Answer {
		const { view } = member;
		const field = SENDING_FIELD[source];
		if (source === "microphone" && !enabled) this.#setSpeaking(member, false);
		if (view[field] === enabled) return {};
		view[field] = enabled;
		this.#emit(CHANGE_EVENT[source], { user_id: view.user_id, [field]: enabled });
		if (!view.listen_only) return {};
		view.listen_only = false;
		return this.#emitState();
	}

	#setSpeaking({ view }: Member, speaking: boolean): Answer {
		if (view.speaking === speaking) return {};
		view.speaking = speaking;
		return this.#emit("participant_speaking", { user_id: view.user_id, speaking });
	}

	/**
	 * Asks a participant's client to mute its microphone. The client then reports the change. In a mesh call, audio does
	 * not pass through the server, so the server cannot mute it.
	 */
	#mute(userId: string, host: Member): Answer {
		const target = this.#members.get(userId);
		if (target?.view.connected !== true) return new SensoctoError("not_in_call", { id: userId });
		return this.#emit("muted", { by: host.view.user_info.name }, target.link);
	}

	#muteAll(host: Member): Answer {
		for (const member of this.#members.values()) {
			// A participant who is reconnecting may still be audible in the mesh.
			if (!member.view.connected) member.mutedBy = host.view.user_info.name;
			else if (member !== host && member.view.audio_enabled) this.#mute(member.view.user_id, host);
		}
		return {};
	}

	#receiveMedia({ view }: Member, event: ClientMediaEvent): Answer {
		const id = view.user_id;
		if (event.kind === "arrived") {
			if (view.arrived) return {};
			view.arrived = true;
			if (event.round_trip_ms !== undefined) view.round_trip_ms = event.round_trip_ms;
			return this.#emitState();
		}
		const janusRoom = this.#janusRoom;
		if (event.kind === "unreachable") return this.#moveToJanus() ? this.#emitState() : {};
		if ((event.kind === "signal") !== (janusRoom === undefined)) return new SensoctoError("stale_generation");
		const other = "to" in event ? event.to : "of" in event ? event.of : id;
		if (!this.#members.has(other)) return new SensoctoError("not_in_call", { id: other });
		switch (event.kind) {
			case "signal":
				if (other === id) return invalid("data.to", "another participant");
				return this.#emitMedia(other, { kind: "signal", from: id, signal: event.signal });
			case "publish":
				return janusRoom!.publish(id, event.sdp, event.attempt) ?? {};
			case "answer":
				return janusRoom!.answer(id, event.sdp) ?? {};
			case "want":
				return janusRoom!.want(id, other, event.source, event.quality) ?? {};
		}
	}

	/** Moves a mesh call to Janus, if that is running. Returns whether it did. */
	#moveToJanus(): boolean {
		if (this.#janusRoom !== undefined || this.#context.janus.client === undefined) return false;
		this.#startGeneration("janus");
		return true;
	}

	#startGeneration(topology: CallTopology): void {
		const { client } = this.#context.janus;
		this.#cancelFallback?.();
		this.#janusRoom?.close();
		this.#janusRoom =
			topology === "janus"
				? new JanusRoom(client!, this.#scope, (id, event) => this.#emitMedia(id, event))
				: undefined;
		this.#generation++;
		for (const { view } of this.#members.values()) view.arrived = false;
	}

	#janusChanged(): void {
		const isOnJanus = this.#janusRoom !== undefined;
		if (this.#context.janus.client === undefined) {
			if (!isOnJanus) return;
			this.#janusRoom!.close();
			this.#cancelFallback = this.#scope.after(JANUS_RESTART_MS, () => this.#returnToMesh());
		} else if (isOnJanus || this.#members.size >= CALL_LIMITS.janusFrom) {
			this.#startGeneration("janus");
			this.#emitState();
		}
	}

	#returnToMesh(): void {
		this.#startGeneration("mesh");
		const rank = ({ view }: Member): number => (view.listen_only ? 1 : 0);
		const members = [...this.#members.values()].sort((a, b) => rank(a) - rank(b));
		for (const member of members.slice(CALL_LIMITS.meshPeople)) this.#drop(member, "call_full");
		this.#emitState();
	}

	/**
	 * Removes the disconnected participants whose permission a room change may affect. Connected participants are checked
	 * by their channels. A disconnected one has no channel, so it must join again and is checked then.
	 */
	#roomChanged(event: RoomEvent): void {
		const concerns = ({ personId }: Member): boolean =>
			"personId" in event ? event.personId === personId : event.kind === "changed" || event.kind === "closed";
		for (const member of [...this.#members.values()])
			if (!member.view.connected && concerns(member)) this.#remove(member);
	}

	#startIdleTimer(): void {
		this.#cancelIdle = this.#scope.after(IDLE_MS, () => this.#scope.done());
	}

	#participants(): Record<string, CallParticipant> {
		return Object.fromEntries(this.#state().people.map((person) => [person.user_id, person]));
	}

	#state(): CallState {
		const people = Array.from(this.#members.values(), ({ view }) => ({ ...view }));
		return { topology: this.topology, generation: this.#generation, people };
	}

	#emitState(): Answer {
		return this.#emit("call_state", this.#state());
	}

	#emitMedia(userId: string, event: ServerMediaEvent): Answer {
		const member = this.#members.get(userId);
		if (member?.view.connected !== true) return new SensoctoError("not_in_call", { id: userId });
		return this.#emit("media_event", { data: { ...event, generation: this.#generation } }, member.link);
	}

	/** Pushes an event to all channels, or to one. Returns the empty reply. */
	#emit(event: string, payload: object, to?: string): Answer {
		this.#publish({ epoch: this.#epoch, event, payload, ...(to !== undefined && { to }) });
		return {};
	}

	#publish(message: CallMessage): void {
		this.#context.bus.publish(callTopic(this.#roomId), message);
	}
}
