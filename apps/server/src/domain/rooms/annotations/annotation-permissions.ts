import { createHmac } from "node:crypto";
import { type Annotation, type ClockPeriod, LOBBY_ROOM_ID } from "@sensocto/protocol";
import { actorOf, type Identity, isGuestId, UNRESTRICTED } from "../../../policy/identity.ts";
import { may, mayEditNote, reachOfNote, readsAnnotatedTime } from "../../../policy/may.ts";
import type { NoteResource, NoteTimes } from "../../../policy/resources.ts";
import type { AnnotationRights } from "../../../storage/documents/document-guard.ts";
import type { Ownership } from "../../sensor-index/ownership.ts";
import { shownInLobby } from "../live/presence.ts";
import type { RoomStore } from "../room-store.ts";
import type { NoteAccess } from "./annotation-rows.ts";
import { measuredTime } from "./measured-time.ts";

/** Dependencies of {@link AnnotationPermissions}. */
export interface AnnotationPermissionsContext {
	readonly clockPeriodsOf: (sensorId: string) => readonly ClockPeriod[];
	readonly identityOf: (personId: string) => Identity;
	readonly ownership: Pick<Ownership, "resource">;
	/** The server's signing secret. */
	readonly secret: string;
	readonly store: Pick<RoomStore, "find" | "of" | "resource">;
}

/** Applies the policy to annotations, for both the REST API and room documents. */
export class AnnotationPermissions {
	readonly #context: AnnotationPermissionsContext;

	constructor(context: AnnotationPermissionsContext) {
		this.#context = context;
	}

	/** Whether a caller may read (`see`) or delete (`change`) an annotation. */
	allows(who: Identity, action: "see" | "change", roomId: string, note: NoteAccess): boolean {
		return may(who, action, this.#resource(roomId, note));
	}

	/** Returns an annotation as a caller gets it. One that everyone in the lobby can read hides its author's name from strangers. */
	shownTo(who: Identity, roomId: string, annotation: Annotation): Annotation {
		const { ownership, store } = this.#context;
		const { author, sensor_id } = annotation;
		if (roomId !== LOBBY_ROOM_ID) return annotation;
		if (sensor_id !== null && ownership.resource(sensor_id).visibility !== "public") return annotation;
		return { ...annotation, author: shownInLobby(who, author, (id) => store.of(id)) };
	}

	/** See {@link mayEditNote}. */
	allowsEdit(who: Identity, personId: string, roomId: string, note: NoteAccess): boolean {
		return mayEditNote(who, personId, this.#resource(roomId, note));
	}

	/** Returns the ids of the rooms that an annotation reaches if its author shares it now. Null if its own room decides. */
	reachOf(roomId: string, { author, sensor_id }: NoteAccess): readonly string[] | null {
		if (roomId !== LOBBY_ROOM_ID || sensor_id === null) return null;
		return reachOfNote(this.#authorOf(author.id), this.#context.ownership.resource(sensor_id));
	}

	/** Returns the ids of the sensors that an annotation refers to, and that its author may read now. Null for all sensors. */
	sensorsSeen(roomId: string, { author, sensor_id }: NoteAccess): string[] | null {
		const { ownership, store } = this.#context;
		const who = this.#authorOf(author.id);
		if (who === UNRESTRICTED) return null;
		const ids = sensor_id === null ? [...(store.find(roomId)?.sensors.keys() ?? [])] : [sensor_id];
		return ids.filter((id) => may(who, "see past", ownership.resource(id)));
	}

	/**
	 * Whether an annotation's author may read a sensor at its time, or sees it in that room now. The caller may have more
	 * access than their role gives.
	 */
	authorReads(caller: Identity, roomId: string, sensorId: string, note: NoteAccess): boolean {
		const { ownership, store } = this.#context;
		const { id } = note.author;
		const isCaller = id === actorOf(caller)?.id;
		// A peer can write under any id but a member's. The lobby has no peers.
		if (!isCaller && roomId !== LOBBY_ROOM_ID && !store.resource(roomId).members.has(id)) return false;
		const author = isCaller ? caller : this.#authorOf(id);
		const sensor = ownership.resource(sensorId);
		if (store.find(roomId)?.sensors.has(sensorId) && may(author, "see", sensor)) return true;
		return readsAnnotatedTime(author, sensor, this.#timesOf(note));
	}

	#resource(roomId: string, note: NoteAccess): NoteResource {
		const { ownership, store } = this.#context;
		const { audience, author, sensor_id } = note;
		const roomIds = note.sharedIn ?? this.reachOf(roomId, note);
		return {
			kind: "note",
			authorId: author.id,
			audience: audience ?? "room",
			room: store.resource(roomId),
			...(sensor_id !== null && { sensor: ownership.resource(sensor_id), times: this.#timesOf(note) }),
			...(roomIds !== null && { reach: { roomIds, times: this.#timesOf(note) } }),
		};
	}

	#timesOf({ at, created_at, data, sensor_id }: NoteAccess): NoteTimes {
		const writtenAt = Date.parse(created_at);
		const followsSamples = sensor_id !== null && data.follows_samples === true;
		const periods = followsSamples ? this.#context.clockPeriodsOf(sensor_id) : [];
		const { deviceMs, serverMs } = measuredTime(periods, at, writtenAt);
		return {
			annotated: { from: serverMs, to: serverMs + Math.max(0, (data.until ?? at) - at) },
			writtenAt,
			clockOffsetMs: followsSamples ? serverMs - deviceMs : undefined,
		};
	}

	/** A guest's annotations outlive the guest. */
	#authorOf(id: string): Identity {
		return isGuestId(id) ? { kind: "guest", id, name: "" } : this.#identityOf(id);
	}

	/** Only operator tokens get a signing key for an id that starts with `token:`, so such an author has full access. */
	#identityOf(id: string): Identity {
		return id.startsWith("token:") ? UNRESTRICTED : this.#context.identityOf(id);
	}

	/** Returns the key with which a person signs annotations in a room's document. */
	keyOf(roomId: string, { id, name }: Annotation["author"]): string {
		return createHmac("sha256", this.#context.secret)
			.update(JSON.stringify(["note key", roomId, id, name]))
			.digest("base64url");
	}

	rightsIn(roomId: string): AnnotationRights {
		const { ownership, store } = this.#context;
		return {
			mayAdd: ({ author, sensor_id }) => {
				const who = this.#identityOf(author.id);
				if (!may(who, "take part", store.resource(roomId))) return false;
				// An annotation that was written offline can arrive after its sensor has left the room.
				return (
					sensor_id === null ||
					may(who, "see", ownership.resource(sensor_id)) ||
					store.find(roomId)?.sharing.has(sensor_id) === true
				);
			},
			mayRemove: (personId, note) =>
				this.allows(this.#identityOf(personId), "change", roomId, { ...note, audience: undefined }),
			isMember: (personId) => store.resource(roomId).members.has(personId),
			keyOf: (person) => this.keyOf(roomId, person),
		};
	}
}
