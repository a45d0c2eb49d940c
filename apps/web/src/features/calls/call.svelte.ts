import type { Channel } from "@sensocto/client";
import {
	CALL_SOURCES,
	type CallEndReason,
	type CallJoin,
	type CallNetwork,
	type CallParticipant,
	type CallQuality,
	type CallState,
	type CallTopology,
	callTopic,
	SENDING_FIELD,
	type SensoctoError,
	type ServerMediaEvent,
} from "@sensocto/protocol";
import { untrack } from "svelte";
import { SvelteMap } from "svelte/reactivity";
import { randomId } from "../../stores/random-id.ts";
import { session } from "../../stores/session.svelte.ts";
import { RoomClock } from "../rooms/room-clock.ts";
import { ownSensorId } from "../sensing/remembered.ts";
import { type CallAttention, cameraQuality } from "./call-attention.ts";
import { isSending } from "./call-need.ts";
import { CallPlace } from "./call-place.svelte.ts";
import type { LocalMedia } from "./local-media.svelte.ts";
import { Participant } from "./participant.svelte.ts";
import { JanusTransport } from "./transports/janus-transport.ts";
import { MeshTransport } from "./transports/mesh-transport.ts";
import type { Activity, Transport, TransportContext, Wants } from "./transports/transport.ts";

const CHECK_MS = 1_000;

/**
 * Maximum time that the previous transport stays open while participants switch to a new one, in ms. It allows for a
 * second attempt to connect to the Janus media server.
 */
const HANDOVER_MS = 25_000;

/** Time to wait for a participant to rejoin if the server no longer lists them after a restart, in ms. */
const ABSENCE_MS = 15_000;

/** Minimum time between changes of the speaker, in ms. */
const SPEAKER_HOLD_MS = 1_500;

const TOGGLES = {
	audio_enabled: "toggle_audio",
	video_enabled: "toggle_video",
	screen_enabled: "toggle_screen",
} as const;

/** Why a call has ended for good. A client that finds the call full waits for a place instead. */
export type FinalReason = Exclude<CallEndReason, "call_full">;

/** Join errors that end the call. After any other error, the client retries. */
const FINAL: Readonly<Record<string, FinalReason>> = {
	unauthorized: "removed",
	not_room_member: "removed",
	calls_disabled: "calls_disabled",
};

/**
 * This tab's participation in a call. A generation is one set of media connections. The server starts a new one when
 * the topology (peer-to-peer mesh or Janus media server) changes or Janus restarts.
 *
 * 1. The media connections outlive the channel. After a rejoin, a restarted server adopts their generation.
 * 2. A new generation gets a new transport. A previous mesh stays open until every participant has switched.
 * 3. `participant_left` closes a connection at once. If a participant is only missing from `call_state`, the connection
 *    closes after a delay.
 * 4. The client is a participant only while it needs a {@link CallPlace}. Otherwise it watches who is in the call.
 */
export class Call {
	readonly media: LocalMedia;
	readonly place: CallPlace;
	readonly others = new SvelteMap<string, Participant>();
	/** The server's clock, as a function of `performance.now()`. */
	readonly clock: RoomClock;
	/** This client's entry in the server's list of participants; undefined while it only watches. */
	me = $state.raw<CallParticipant>();
	topology = $state<CallTopology>("mesh");
	/** Whether the server counts this client as a participant at the moment. */
	isJoined = $state(false);
	/** The highest camera quality that the network can carry. */
	maxQuality = $state<CallQuality>("high");
	speakerId = $state<string>();
	pinnedId = $state<string>();
	focusedId = $state<string>();
	/** Whether the call is shown as a small window. */
	isSmall = $state(false);
	/** Name of the host who muted the user. */
	mutedBy = $state<string>();
	endReason = $state<FinalReason>();
	/** Whether this client was a participant when the call ended for it. */
	wasParticipant = false;
	readonly #channel: Channel;
	readonly #endpointId = randomId();
	readonly #stops: (() => void)[] = [];
	#isTabVisible = $state(!document.hidden);
	#state = $state.raw<CallState & CallNetwork>();
	#transport = $state.raw<Transport>();
	#previous: { readonly transport: Transport; readonly closesAt: number } | undefined;
	/** The activity last reported to the server. */
	#reported: Activity | undefined;
	#arrivalReported: Transport | undefined;
	#speakerChangedAt = Number.NEGATIVE_INFINITY;
	#speakerTimer: ReturnType<typeof setTimeout> | undefined;
	#isJoining = false;
	#userId: string | undefined;

	constructor(roomId: string, media: LocalMedia) {
		this.media = media;
		this.place = new CallPlace(roomId);
		this.#channel = session.socket.channel(callTopic(roomId));
		this.clock = new RoomClock(
			async () => ((await this.#channel.push("time", {})) as { server_time_ms: number }).server_time_ms,
			() => performance.now(),
		);
	}

	get attention(): CallAttention {
		return {
			topology: this.topology,
			size: this.others.size + 1,
			speakerId: this.speakerId,
			chosenId: this.pinnedId ?? this.focusedId,
			limits: [this.maxQuality, this.isSmall ? "low" : "high"],
		};
	}

	get hasSpeech(): boolean {
		return this.media.isSpeaking || [...this.others.values()].some(({ view }) => view.speaking);
	}

	/** Whether the browser refuses to play until the user taps. */
	get isBlocked(): boolean {
		return this.#players().some(({ isBlocked }) => isBlocked);
	}

	/** Starts to follow the call. @throws SensoctoError if the server rejects the join; the caller must then call {@link leave} */
	async join(): Promise<void> {
		this.#listen();
		await this.#channel.join();
		if (this.#stops.length === 0) return;
		const timer = setInterval(() => this.#check(), CHECK_MS);
		this.#stops.push(
			() => clearInterval(timer),
			this.#channel.onJoin(() => this.#rejoin()),
			this.#channel.onRefused((error) => this.#channel.state !== "joined" && this.#refused(error)),
			$effect.root(() => {
				$effect(() => this.#takeOrGiveUpPlace());
			}),
		);
	}

	leave(): void {
		for (const stop of this.#stops.splice(0)) stop();
		void this.#channel.leave();
		this.#disconnect();
	}

	/** Returns the qualities in which this client wants a participant's videos. */
	wants(id: string): Wants {
		const isVisible = (this.#isTabVisible && this.others.get(id)?.isVisible) || {
			camera: false,
			screen: false,
		};
		return {
			camera: cameraQuality(this.attention, id, isVisible.camera),
			screen: isVisible.screen ? "high" : "none",
		};
	}

	/** Resumes all playback. After a tap, this also lifts an autoplay block. */
	readonly resume = (): void => {
		for (const player of this.#players()) player.resume();
	};

	/** Mutes another participant; only hosts may. @throws SensoctoError */
	async mute(id: string): Promise<void> {
		await this.#channel.push("mute_participant", { user_id: id });
	}

	/** Mutes all other participants, who can unmute themselves; only hosts may. @throws SensoctoError */
	async muteAll(): Promise<void> {
		await this.#channel.push("mute_all", {});
	}

	#listen(): void {
		const on = <T>(event: string, take: (payload: T) => void) =>
			this.#stops.push(this.#channel.on(event, (payload) => take(payload as T)));
		on<CallState>("call_state", (state) => {
			this.place.listed = state.people;
			if (state.ice_servers && this.#userId) this.#takeState(state as CallState & CallNetwork);
		});
		on<{ user_id: string }>("call_joined", ({ user_id }) => (this.#userId = user_id));
		on<{ user_id: string }>("participant_left", ({ user_id }) => this.#drop(user_id));
		for (const change of ["audio_changed", "video_changed", "screen_changed", "speaking"])
			on<CallParticipant>(`participant_${change}`, (fields) => {
				const { place } = this;
				place.listed = place.listed.map((each) =>
					each.user_id === fields.user_id ? { ...each, ...fields } : each,
				);
				this.#takeActivity(fields.user_id, fields);
			});
		on<{ data: ServerMediaEvent & { generation: number } }>("media_event", ({ data }) => {
			if (data.generation === this.#state?.generation) this.#transport?.receive(data);
		});
		on<{ by: string }>("muted", ({ by }) => {
			this.media.setMicrophone(false);
			this.mutedBy = by;
		});
		on<{ reason?: CallEndReason }>("call_ended", ({ reason }) => reason && this.#end(reason));
		const listeners = new AbortController();
		const onVisibility = (): void => {
			this.#isTabVisible = !document.hidden;
			this.resume();
		};
		document.addEventListener("visibilitychange", onVisibility, listeners);
		navigator.mediaDevices?.addEventListener("devicechange", this.resume, listeners);
		this.#stops.push(
			() => listeners.abort(),
			// Use faster heartbeats in a meeting. The default would take 30 s to detect a network change.
			session.socket.watch(),
			this.#channel.onState((state) => (this.isJoined &&= state === "joined")),
			$effect.root(() => {
				$effect(() => this.#sendChanges());
				$effect(() => this.#settle());
				$effect(() => {
					for (const { players } of this.others.values()) players.microphone.setSpeaker(this.media.speakerId);
				});
			}),
		);
	}

	get #needsPlace(): boolean {
		// A restarted server lists only those who have rejoined so far.
		return this.place.isNeeded(this.me && Array.from(this.others.values(), ({ view }) => view));
	}

	/** Runs in an effect. */
	#takeOrGiveUpPlace(): void {
		const { media, place } = this;
		if (!place.hasSent && (isSending(media.sending) || media.pushToTalk)) {
			place.hasSent = true;
			// A listener gives up its place to a sender.
			place.fullAt = undefined;
		}
		if (this.#needsPlace) untrack(() => this.isJoined || this.#rejoin());
		else if (this.me !== undefined) {
			this.#channel.send("leave_call", {});
			untrack(() => this.#disconnect());
		}
	}

	/** Closes the media connections. The channel stays open. */
	#disconnect(): void {
		this.isJoined = false;
		this.me = undefined;
		this.topology = "mesh";
		this.maxQuality = "high";
		this.#userId = undefined;
		this.#state = undefined;
		this.#transport?.close();
		this.#transport = undefined;
		this.#closePrevious();
		for (const other of this.others.values()) other.close();
		this.others.clear();
	}

	async #joinCall(): Promise<void> {
		const { sending } = this.media;
		const last = this.#state && { topology: this.#state.topology, generation: this.#state.generation };
		const join: CallJoin = {
			endpoint_id: this.#endpointId,
			sensor_id: ownSensorId(),
			listen_only: !this.place.hasSent,
			...sending,
			...last,
		};
		this.#reported = { ...sending, speaking: false };
		this.#arrivalReported = undefined;
		await this.#channel.push("join_call", join);
		// If the measurement fails, the previous clock estimate stays valid, and the next rejoin measures again.
		this.clock.measure().catch(() => {});
	}

	#rejoin(): void {
		if (this.#isJoining || this.#channel.state !== "joined") return;
		if (!this.#needsPlace || !this.place.mayTry) return;
		this.#isJoining = true;
		this.#joinCall()
			.catch((error: SensoctoError) => this.#refused(error))
			.finally(() => (this.#isJoining = false));
	}

	#refused({ code }: SensoctoError): void {
		const reason = code === "call_full" ? code : FINAL[code];
		if (reason !== undefined) this.#end(reason);
	}

	#end(reason: CallEndReason): void {
		if (reason === "call_full") this.place.fullAt = performance.now();
		// A listener that another device of the user replaces just stops playing the call.
		if (reason === "call_full" || (reason === "replaced" && !this.place.hasSent)) return this.#disconnect();
		this.wasParticipant = this.me !== undefined;
		this.leave();
		this.endReason = reason;
	}

	#takeState(state: CallState & CallNetwork): void {
		const isRejoin = !this.isJoined;
		const isNewGeneration = state.generation !== this.#state?.generation || state.topology !== this.topology;
		this.me = state.people.find(({ user_id }) => user_id === this.#userId);
		this.#state = state;
		this.topology = state.topology;
		this.isJoined = true;
		this.place.fullAt = undefined;
		for (const other of this.others.values())
			if (!state.people.some(({ user_id }) => user_id === other.id)) other.absentSince ??= performance.now();
		for (const view of state.people) {
			if (view === this.me) continue;
			const other =
				this.others.get(view.user_id) ?? new Participant(view, () => this.#transport?.roundTripMs);
			this.others.set(other.id, Object.assign(other, { view, absentSince: undefined }));
		}
		if (isNewGeneration) this.#startTransport(state);
		this.#transport!.meet(state.people);
		if (isRejoin && !isNewGeneration) this.#transport!.rejoined();
		this.#refresh();
	}

	#startTransport({ generation, topology }: CallState): void {
		const old = this.#transport;
		// Only a mesh stays open during the handover. The server has already closed the connections of a Janus transport.
		if (old?.topology === "mesh") {
			this.#closePrevious();
			this.#previous = { transport: old, closesAt: performance.now() + HANDOVER_MS };
		} else old?.close();
		const context: TransportContext = {
			me: this.me!.user_id,
			network: () => this.#state!,
			track: (source) => this.media.track(source),
			activity: () => this.#activity(),
			wants: (id) => this.wants(id),
			send: (event) =>
				this.isJoined &&
				transport === this.#transport &&
				this.#channel.send("media_event", { data: { ...event, generation } }),
			play: (id, source, receiver) => this.others.get(id)?.players[source].play(receiver, transport),
			onActivity: (id, activity) => {
				if (!this.isJoined || this.others.get(id)?.absentSince !== undefined)
					this.#takeActivity(id, activity);
			},
			onStatus: () => this.#refresh(),
		};
		const transport: Transport =
			topology === "mesh" ? new MeshTransport(context) : new JanusTransport(context);
		this.#transport = transport;
	}

	#closePrevious(): void {
		this.#previous?.transport.close();
		this.#previous = undefined;
	}

	#takeActivity(id: string, change: Partial<Activity>): void {
		const other = this.others.get(id);
		if (other === undefined) return;
		other.view = { ...other.view, ...change };
		this.#chooseSpeaker();
	}

	#drop(id: string): void {
		this.#transport?.drop(id);
		this.#previous?.transport.drop(id);
		this.others.get(id)?.close();
		this.others.delete(id);
		if (this.pinnedId === id) this.pinnedId = undefined;
		if (this.focusedId === id) this.focusedId = undefined;
		this.#chooseSpeaker();
	}

	#check(): void {
		const now = performance.now();
		if (this.#previous !== undefined && now >= this.#previous.closesAt) this.#closePrevious();
		if (this.isJoined) this.#transport?.check();
		else this.#rejoin();
		for (const other of [...this.others.values()]) {
			if (other.absentSince === undefined) continue;
			if (!this.isJoined) other.absentSince = now;
			else if (now - other.absentSince >= ABSENCE_MS) this.#drop(other.id);
		}
		this.#refresh();
		this.#settle();
	}

	#refresh(): void {
		this.maxQuality = this.#transport?.maxQuality ?? "high";
		for (const other of this.others.values()) {
			const statuses = [this.#transport, this.#previous?.transport].map((each) => each?.status(other.id));
			// While the server is unreachable, a lost connection does not indicate a problem between the two clients, so show
			// it as connecting.
			const down = this.isJoined ? statuses[0]! : "connecting";
			other.status = statuses.includes("connected") ? "connected" : down;
		}
		this.#chooseSpeaker();
	}

	/** Selects the active speaker, who changes when they are silent and another participant speaks, or when they mute. */
	#chooseSpeaker(): void {
		const others = [...this.others.values()];
		const current = others.find(({ id }) => id === this.speakerId);
		const next =
			others.find(({ view }) => view.speaking) ??
			(current?.view.audio_enabled ? undefined : others.find(({ view }) => view.audio_enabled));
		clearTimeout(this.#speakerTimer);
		if (current !== undefined) {
			if (current.view.speaking || next === undefined) return;
			const holdMs = this.#speakerChangedAt + SPEAKER_HOLD_MS - performance.now();
			// Someone who keeps speaking causes no further event.
			if (holdMs > 0) {
				this.#speakerTimer = setTimeout(() => this.#chooseSpeaker(), holdMs);
				return;
			}
		}
		this.speakerId = (next ?? others[0])?.id;
		this.#speakerChangedAt = performance.now();
	}

	#activity(): Activity {
		return { ...this.media.sending, speaking: this.media.isSpeaking };
	}

	/** Sends the user's changes to the transports and the server. Runs in an effect. */
	#sendChanges(): void {
		const activity = this.#activity();
		for (const source of CALL_SOURCES) this.media.track(source);
		for (const id of this.others.keys()) this.wants(id);
		const [transport, isJoined] = [this.#transport, this.isJoined];
		untrack(() => {
			if (activity.audio_enabled) this.mutedBy = undefined;
			transport?.update();
			this.#previous?.transport.update();
			if (!isJoined) return;
			for (const field of Object.values(SENDING_FIELD))
				if (activity[field] !== this.#reported?.[field])
					this.#channel.send(TOGGLES[field], { enabled: activity[field] });
			if (activity.speaking !== this.#reported?.speaking)
				this.#channel.send("speaking_state", { speaking: activity.speaking });
			this.#reported = activity;
		});
	}

	/**
	 * Notifies the server once all media arrive over the current transport. Closes the previous transport once every
	 * participant has reported the same. Runs in an effect.
	 */
	#settle(): void {
		const [state, transport] = [this.#state, this.#transport];
		if (!this.isJoined || state === undefined || transport === undefined) return;
		const hasArrived = [...this.others.values()].every(({ id, players, view }) =>
			CALL_SOURCES.every((source) => {
				const isExpected =
					view[SENDING_FIELD[source]] && (source === "microphone" || this.wants(id)[source] !== "none");
				return !isExpected || players[source].transport === transport;
			}),
		);
		if (!hasArrived) return;
		const { roundTripMs: round_trip_ms, topology } = transport;
		if (this.#arrivalReported !== transport && (topology === "mesh" || round_trip_ms !== undefined)) {
			this.#arrivalReported = transport;
			this.#channel.send("media_event", {
				data: { kind: "arrived", generation: state.generation, round_trip_ms },
			});
		}
		if (state.people.every(({ arrived }) => arrived)) this.#closePrevious();
	}

	#players() {
		return [...this.others.values()].flatMap(({ players }) => Object.values(players));
	}
}
