import type {
	Annotation,
	MediaItem,
	Object3DItem,
	Object3DState,
	PlayerState,
	PresentPerson,
	RoomRole,
} from "@sensocto/protocol";
import type { Json } from "./values/json.ts";

/** A playlist item with its position. */
export type Listed<Item> = Item & {
	/** The sort key. Ties are broken by id. */
	readonly order: number;
};

/** A value that is written atomically. Of two writes, the later one wins. */
export type Register<T> = T & {
	readonly updated_by: string | null;
	/** Milliseconds since 1970. */
	readonly updated_at: number;
};

/** A playlist's items by id, and its player state. */
export interface Playlist<Item, Player> {
	readonly items: Readonly<Record<string, Listed<Item>>>;
	readonly player: Register<Player>;
}

/** A person in the room, with their open panel and cursor. */
export interface Participant extends Omit<PresentPerson, "id"> {
	/** Milliseconds since 1970. */
	readonly last_seen: number;
}

/** A file with one person's part of a recording. It names no sensor. */
export interface ListedRecording {
	/** URL path of the file. It contains the room's id on the server that has attached the file. */
	readonly source: string;
	readonly name: string;
	readonly author_name: string;
	/** Milliseconds since 1970. */
	readonly from: number;
	readonly to: number;
	/** The BLAKE3 hash of the file, and its size in bytes. */
	readonly hash: string;
	readonly size: number;
}

/** An attached recording, or the marker of a removed one. The server that has attached it deletes the marker. */
export type RecordingEntry = ListedRecording | { readonly source: string; readonly is_removed: true };

/** The persistent shared state of a room. */
export interface SharedRoom {
	readonly media: Playlist<MediaItem, PlayerState>;
	readonly object_3d: Playlist<Object3DItem, Object3DState>;
	/** By id. */
	readonly annotations: Readonly<Record<string, Annotation>>;
	/** By id. Absent until the first one is attached, because a new document must be the same in every version. */
	readonly recordings?: Readonly<Record<string, RecordingEntry>>;
}

/** Shared state that expires and is never stored in the document. */
export interface EphemeralRoom {
	/** By person id. */
	readonly participants: Readonly<Record<string, Participant>>;
	/** Rapidly changing values by name, such as a playback position or a moving camera. */
	readonly ticks: Readonly<Record<string, Json>>;
}

/** A member of a room on its home server. */
export interface ProjectedMember {
	readonly role: RoomRole;
	/** Milliseconds since 1970. Null if the home server has not recorded it. */
	readonly joined_at: number | null;
}

/** The metadata, members and sensors that a room has in the database of its home server. */
export interface RoomProjection {
	/** The room's id on its home server. */
	readonly id: string;
	readonly name: string;
	readonly description: string | null;
	readonly owner_id: string;
	readonly is_public: boolean;
	/** Milliseconds since 1970. */
	readonly created_at: number;
	readonly updated_at: number;
	/** By person id. */
	readonly members: Readonly<Record<string, ProjectedMember>>;
	/** The sensors that every reader of the document may know, sorted. */
	readonly sensor_ids: readonly string[];
}

/** State that only the room's home server writes. It has no history. */
export interface ProjectedRoom {
	/** Absent unless the room is shared with other servers. */
	readonly room?: RoomProjection;
}
