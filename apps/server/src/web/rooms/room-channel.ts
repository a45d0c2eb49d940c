import { type Message, SensoctoError } from "@sensocto/protocol";
import type { RunningSessions } from "../../domain/recordings/sessions/running-sessions.ts";
import type { AnnotationEvent } from "../../domain/rooms/annotations/annotations.ts";
import type { RoomPerson } from "../../domain/rooms/live/presence.ts";
import type { Attendee, RoomHandle } from "../../domain/rooms/live/room-handle.ts";
import type { Room, RoomEvent } from "../../domain/rooms/room.ts";
import { SURFACES } from "../../domain/rooms/surfaces/registry.ts";
import { may, seesEverything } from "../../policy/may.ts";
import {
	type Channel,
	type ChannelReply,
	type ChannelSocket,
	ok,
	refuse,
} from "../socket/channels/channel.ts";
import { replyToPing } from "../socket/channels/ping-and-shout.ts";
import type { RoomViews } from "./room-views.ts";
import { type PresenceContext, visibleControl, visiblePresence } from "./visible-presence.ts";

/** Dependencies of room channels. */
export interface RoomChannelContext {
	readonly views: RoomViews;
	readonly store: PresenceContext["store"];
	readonly sessions: Pick<RunningSessions, "view">;
	/** The person who joins. */
	readonly person: RoomPerson;
	readonly handle: RoomHandle;
	/** Whether the client wants presence and surface updates. Clients written for the Elixir server do not. */
	readonly isLive: boolean;
}

/** One client's channel in a room. */
export class RoomChannel implements Channel, Attendee {
	readonly person: RoomPerson;
	readonly #room: Room;
	readonly #socket: ChannelSocket;
	readonly #context: RoomChannelContext;
	/** Sensors that the client knows to be in the room. Not used in the lobby. */
	readonly #announced = new Set<string>();
	/** The running session that the client knows, as JSON. */
	#session = "null";
	#end: () => void = () => {};

	constructor(socket: ChannelSocket, room: Room, context: RoomChannelContext) {
		this.#socket = socket;
		this.#room = room;
		this.#context = context;
		this.person = context.person;
	}

	/** Called after the join reply has been sent. Pushes the current state and subscribes to changes. */
	joined(): void {
		const { identity } = this.#socket.connection;
		const { handle, isLive, sessions, views } = this.#context;
		const session = isLive ? sessions.view(this.#room, identity, this.person.id) : null;
		this.#session = JSON.stringify(session);
		// Omit the lobby's sensors for a browser client, which already receives the directory of all sensors.
		const sensors = this.#room.isLobby && isLive ? [] : views.sensors(this.#room, identity);
		this.#socket.push("room_state", {
			room_id: this.#room.id,
			room: views.room(this.#room, identity, this.person.id),
			sensors,
			member_count: this.#room.members.size,
			...(session !== null && { session }),
		});
		if (!this.#room.isLobby) for (const { sensor_id } of sensors) this.#announced.add(sensor_id);
		handle.enter(this);
	}

	/** Pushes the room's running session, if it has changed for this client. */
	pushSession(): void {
		const { identity } = this.#socket.connection;
		const json = JSON.stringify(this.#context.sessions.view(this.#room, identity, this.person.id));
		if (json !== this.#session) this.push("session", `{"session":${json}}`);
		this.#session = json;
	}

	/** Registers the callback that closes the channel from the server side. */
	endsBy(end: () => void): void {
		this.#end = end;
	}

	/** Handles a room event. */
	happened(event: RoomEvent): void {
		const { identity } = this.#socket.connection;
		const { views } = this.#context;
		const room_id = this.#room.id;
		if (event.kind === "closed") {
			this.#socket.push("room_closed", { room_id });
			return this.#end();
		}
		if (!may(identity, "see", this.#room)) {
			// Notify a browser client, which would otherwise show the room until its next join is rejected.
			if (this.#context.isLive) this.#socket.push("access_ended", { room_id });
			return this.#end();
		}
		if ("sensorId" in event) {
			this.#announce(event.sensorId);
			// The session lists the sensors' wearers.
			return this.pushSession();
		}
		// Settings and roles decide which sensors the client may see.
		if (event.kind === "changed" || ("personId" in event && event.personId === this.person.id))
			for (const id of this.#room.sensors.keys()) this.#announce(id);
		if (event.kind === "sensor types changed") {
			// The event carries no settings. Browsers fetch them when they receive it, as they do when joining.
			if (this.#context.isLive) this.#socket.push("sensor_types_changed", { room_id });
			return;
		}
		// Other members must not learn when someone changes this choice.
		if (event.kind === "practice sharing changed") return;
		if (event.kind === "joined") {
			const role = this.#room.members.get(event.personId);
			this.#socket.push("member_joined", { room_id, user_id: event.personId, role });
		}
		if (event.kind === "left" || event.kind === "kicked")
			this.#socket.push("member_left", { room_id, user_id: event.personId });
		this.#socket.push("room_updated", views.room(this.#room, identity, this.person.id));
		// Roles and membership decide which requests for a pause the client sees.
		this.pushSession();
	}

	/** Reports a sensor that was added to the room before it first connected, as simulated sensors are. */
	sensorChanged(sensorId: string): void {
		if (!this.#announced.has(sensorId)) this.#announce(sensorId);
	}

	/** Reports a sensor that the client has started or stopped seeing in the room. */
	#announce(sensor_id: string): void {
		const room_id = this.#room.id;
		const { identity } = this.#socket.connection;
		const { views } = this.#context;
		if (!views.lists(this.#room, sensor_id, identity)) {
			if (this.#announced.delete(sensor_id)) this.#socket.push("sensor_removed", { room_id, sensor_id });
		} else if (!this.#announced.has(sensor_id)) {
			const sensor = views.sensor(sensor_id, identity);
			if (sensor === undefined) return;
			this.#announced.add(sensor_id);
			this.#socket.push("sensor_added", { room_id, sensor });
		}
	}

	/** Pushes an added or removed annotation, if the client may see it. */
	annotationChanged(event: AnnotationEvent): void {
		const { isLive, views } = this.#context;
		if (!isLive) return;
		const { annotation, kind, sharedIn } = event;
		const { identity } = this.#socket.connection;
		if (!views.seesAnnotation(identity, this.#room, { ...annotation, sharedIn })) return;
		if (kind === "added")
			this.#socket.push("annotation_added", views.annotation(identity, this.#room, annotation));
		else this.#socket.push("annotation_removed", { id: annotation.id });
	}

	push(event: string, payloadJson: string): void {
		if (!this.#context.isLive) return;
		const { identity } = this.#socket.connection;
		const { isLobby } = this.#room;
		// Outside the lobby, only a cursor on a sensor needs filtering.
		if (event === "people" && (isLobby || payloadJson.includes('"sensor_id":"')) && !seesEverything(identity))
			this.#socket.push(event, visiblePresence(this.#context, identity, JSON.parse(payloadJson), isLobby));
		else if (isLobby && payloadJson.includes('"holder":{'))
			this.#socket.push(event, visibleControl(this.#context, identity, payloadJson));
		else this.#socket.pushJson(event, payloadJson);
	}

	ended(): void {
		this.#end();
	}

	receive({ event, payload, ref }: Message): ChannelReply | null {
		if (event === "ping") return replyToPing(payload);
		const { identity } = this.#socket.connection;
		// Members with the viewer role may request the server time, because they also play media in sync.
		if (event !== "time" && !may(identity, "take part", this.#room))
			return refuse(new SensoctoError("forbidden"));
		const refusal = Object.hasOwn(SURFACES, event) ? this.#room.refusalOf("editing") : undefined;
		if (refusal !== undefined) return refuse(refusal);
		const actor = {
			...this.#context.views.nameIn(this.#room, this.person),
			mayForce: may(identity, "change", this.#room),
		};
		this.#context.handle.request(event, payload, actor).then(
			(answer = new SensoctoError("unknown_event", { event })) =>
				this.#socket.reply(
					ref,
					answer instanceof SensoctoError ? refuse(this.#withoutName(answer)) : ok(answer),
				),
			() => this.#socket.reply(ref, refuse(new SensoctoError("unavailable"))),
		);
		return null;
	}

	/** In the lobby, the controller may be a stranger. */
	#withoutName(error: SensoctoError): SensoctoError {
		const isHidden = this.#room.isLobby && !seesEverything(this.#socket.connection.identity);
		return isHidden && error.code === "not_in_control" ? new SensoctoError(error.code) : error;
	}

	left(): void {
		this.#context.handle.leave();
	}
}
