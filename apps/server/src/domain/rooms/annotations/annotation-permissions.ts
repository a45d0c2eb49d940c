import { createHmac } from "node:crypto";
import type { Annotation } from "@sensocto/protocol";
import { type Identity, UNRESTRICTED } from "../../../policy/identity.ts";
import { may, mayEditNote } from "../../../policy/may.ts";
import type { NoteResource } from "../../../policy/resources.ts";
import type { AnnotationRights } from "../../../storage/documents/document-guard.ts";
import type { Ownership } from "../../sensor-index/ownership.ts";
import type { RoomStore } from "../room-store.ts";

/** Dependencies of {@link AnnotationPermissions}. */
export interface AnnotationPermissionsContext {
	readonly identityOf: (personId: string) => Identity;
	readonly ownership: Pick<Ownership, "resource">;
	/** The server's signing secret. */
	readonly secret: string;
	readonly store: Pick<RoomStore, "find" | "resource">;
}

/** The fields of an annotation that decide who may access it. */
interface NoteAccess {
	readonly audience?: "room" | Annotation["audience"];
	readonly author: { readonly id: string };
	readonly sensor_id: string | null;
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

	/** See {@link mayEditNote}. */
	allowsEdit(who: Identity, personId: string, roomId: string, note: NoteAccess): boolean {
		return mayEditNote(who, personId, this.#resource(roomId, note));
	}

	#resource(roomId: string, { audience, author, sensor_id }: NoteAccess): NoteResource {
		const { ownership, store } = this.#context;
		return {
			kind: "note",
			authorId: author.id,
			audience: audience ?? "room",
			room: store.resource(roomId),
			...(sensor_id !== null && { sensor: ownership.resource(sensor_id) }),
		};
	}

	/** Returns the key with which a person signs annotations in a room's document. */
	keyOf(roomId: string, { id, name }: Annotation["author"]): string {
		return createHmac("sha256", this.#context.secret)
			.update(JSON.stringify(["note key", roomId, id, name]))
			.digest("base64url");
	}

	rightsIn(roomId: string): AnnotationRights {
		const { identityOf, ownership, store } = this.#context;
		// Only operator tokens get a signing key for an id that starts with `token:`, so such an author has full access.
		const whoIs = (id: string): Identity => (id.startsWith("token:") ? UNRESTRICTED : identityOf(id));
		return {
			mayAdd: ({ author, sensor_id }) => {
				const who = whoIs(author.id);
				if (!may(who, "take part", store.resource(roomId))) return false;
				// An annotation that was written offline can arrive after its sensor has left the room.
				return (
					sensor_id === null ||
					may(who, "see", ownership.resource(sensor_id)) ||
					store.find(roomId)?.sharing.has(sensor_id) === true
				);
			},
			mayRemove: (personId, note) =>
				this.allows(whoIs(personId), "change", roomId, { ...note, audience: undefined }),
			isMember: (personId) => store.resource(roomId).members.has(personId),
			keyOf: (person) => this.keyOf(roomId, person),
		};
	}
}
