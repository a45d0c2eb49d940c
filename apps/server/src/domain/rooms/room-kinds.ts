import type { ErrorCode } from "@sensocto/protocol";

/** A remote room is the local copy of a room that has its home on another server. */
export type RoomKind = "ordinary" | "lobby" | "practice" | "remote" | "read-only remote";

/** Something that not every kind of room offers. The policy decides separately which callers may use it. */
export type RoomFeature =
	/** Appear in lists of rooms and in search results. */
	| "listing"
	/** Have members who join, change roles and leave, a room code, and an owner who can delete the room. */
	| "members"
	| "settings"
	| "renaming"
	/** Add and remove sensors. */
	| "sharing"
	| "files"
	| "calls"
	| "pacer"
	/** Show a host's saved view. */
	| "view"
	| "sessions"
	| "tickets"
	/** Change the surfaces and the annotations that the room's document contains. */
	| "editing";

/** The features that each kind of room lacks, with the error for a caller who requests them. */
export const MISSING_FEATURES: Readonly<Record<RoomKind, Partial<Record<RoomFeature, ErrorCode>>>> = {
	ordinary: {},
	lobby: {
		listing: "lobby_is_open",
		members: "lobby_is_open",
		sharing: "lobby_is_open",
		// The lobby contains strangers, and a call reveals names and IP addresses.
		calls: "calls_disabled",
		// The lobby has no host.
		pacer: "forbidden",
		view: "forbidden",
		sessions: "forbidden",
		// Its annotations refer to sensors that not everyone can see, so its document stays on the server.
		tickets: "lobby_is_open",
	},
	// Its fixed settings also turn off calls, tickets, the media player and the 3D scene.
	practice: {
		listing: "forbidden",
		members: "forbidden",
		settings: "forbidden",
		view: "forbidden",
		// A practice room plays nothing, and must not give every guest a quota for files.
		files: "forbidden",
	},
	// `TicketRows` also refuses to issue tickets for a document that has its home elsewhere.
	remote: {
		renaming: "led_elsewhere",
	},
	"read-only remote": {
		renaming: "led_elsewhere",
		sessions: "looking_only",
		editing: "looking_only",
	},
};
