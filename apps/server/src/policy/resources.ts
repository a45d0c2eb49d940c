import type { AnnotationAudience } from "@sensocto/protocol/schemas";
import type { LinkSharing, ReadableRange, Sharing, Wearing } from "./grants.ts";
import type { Person } from "./identity.ts";
import type { RoomResource } from "./rooms.ts";

/** Who may see a sensor besides its owner: no one, the members of rooms that it is shared with, or everyone. */
export type Visibility = "private" | "room" | "public";

/** A sensor in a permission check. */
export interface SensorResource {
	readonly kind: "sensor";
	readonly id: string;
	/** Id of the owning user or guest; null if the sensor belongs to the platform. */
	readonly owner: string | null;
	readonly visibility: Visibility;
	/** Rooms that it is or was shared with. */
	readonly rooms: Iterable<readonly [RoomResource, Sharing]>;
	/** The grants to everyone, which count while the sensor is public. Without them, a public sensor shares all times. */
	readonly publicSharing?: Sharing | undefined;
	readonly linkSharing?: LinkSharing | undefined;
	/** The people to whom it was assigned, in time order. */
	readonly wearers?: readonly Wearing[] | undefined;
	/** Whether the sensor was ever withdrawn from a room. */
	readonly wasWithdrawn?: boolean;
	/** True if the sensor has never received data. The first sender becomes its owner. */
	readonly isNew?: boolean;
	/** For a replay, the original sensor. A caller must be able to see it too. */
	readonly original?: SensorResource;
	/** The replayed device times, and the original's clock offset in ms. Viewers need that part of the original's history. */
	readonly replayed?: { readonly ranges: readonly ReadableRange[]; readonly clockOffsetMs: number };
	/** Sensors that this one is computed from. A caller must be able to see all of them. */
	readonly inputs?: readonly SensorResource[];
	/** The sources of its stored values. A caller reads a time only if they may read all of that time's sources. */
	readonly sources?: readonly Source[];
	/** Set for a formula: the ids of the sensors that it reads. Reading it checks the caller's access to each of them. */
	readonly formulaOf?: readonly string[];
}

/** A sensor from which values were computed, and the server times of these values, in order. */
export interface Source {
	readonly sensor: SensorResource;
	readonly periods: readonly ReadableRange[];
}

/** An annotation in a room. */
export interface NoteResource {
	readonly kind: "note";
	readonly authorId: string;
	readonly audience: AnnotationAudience;
	readonly room: RoomResource;
	/** The sensor that it is about, if any. */
	readonly sensor?: SensorResource;
	/** For a note about a sensor in the lobby. Without it, the note reaches only its author and the sensor's owner. */
	readonly reach?: { readonly roomIds: readonly string[]; readonly times: NoteTimes };
	/** The times of a note about a sensor. */
	readonly times?: NoteTimes;
}

/** The server times of an annotation, in ms. */
export interface NoteTimes {
	readonly annotated: ReadableRange;
	readonly writtenAt: number;
	/** Server time minus device time. It is set if the annotation moves with a shift of its sensor's samples. */
	readonly clockOffsetMs?: number | undefined;
}

/** A guided session. Seeing it gives access to its name and phases, but not to its sensors. */
export interface SessionResource {
	readonly kind: "session";
	readonly id?: string;
	readonly room: RoomResource;
	readonly sensors: readonly SensorResource[];
	/** Set if the room is deleted. The session then remains only for its participants. */
	readonly isRoomDeleted?: boolean;
	/** Server time in ms. Without it, the check is about any of the room's sessions. */
	readonly startedAt?: number;
}

/** A plan for practice that a room's hosts set. */
export interface PlanResource {
	readonly kind: "plan";
	readonly room: RoomResource;
	/** Null for the plan of the whole room. */
	readonly personId: string | null;
}

/** A user's profile in a permission check. */
export interface ProfileResource {
	readonly kind: "profile";
	readonly id: string;
	/** Whether the user has made the profile public. */
	readonly isPublic: boolean;
}

/** A saved view. Seeing it gives no access to its signals. */
export interface SavedViewResource {
	readonly kind: "saved view";
	readonly owner: string;
}

/** The resource of a permission check. */
export type Resource =
	| SensorResource
	| RoomResource
	| NoteResource
	| SessionResource
	| PlanResource
	| ProfileResource
	| SavedViewResource
	/** A device or client that provides sensors. */
	| { readonly kind: "connector"; readonly id: string; readonly owner: string | null }
	/** The unrecognised messages of one owner's devices, and their mappings. Null stands for senders without an account. */
	| { readonly kind: "messages"; readonly owner: string | null }
	/** The view of one browser client. */
	| { readonly kind: "view"; readonly id: string }
	/** The caller's own account. */
	| { readonly kind: "self" }
	/** Platform-wide information that every authenticated caller may see. */
	| { readonly kind: "platform" }
	/** Operational data, which reveals information about all users' sensors. */
	| { readonly kind: "operations" };

/** Whether a person owns a sensor. Admins act for the platform, whose sensors have no owner. */
export function owns(person: Person, { owner }: SensorResource): boolean {
	return owner === null ? person.role === "admin" : owner === person.id;
}

/** Returns the room that a resource is, or is in. */
export function roomOf(resource: Resource): RoomResource | undefined {
	if (resource.kind === "room") return resource;
	return "room" in resource ? resource.room : undefined;
}

/** Fields of a sensor that has no owner and that every authenticated caller may see. */
export const PUBLIC = { kind: "sensor", owner: null, visibility: "public", rooms: [] } as const;

/** The platform as a whole. */
export const PLATFORM: Resource = { kind: "platform" };
