import type { RoomTicket } from "@sensocto/peer";
import type {
	Annotation,
	MediaItem,
	Object3DItem,
	Object3DState,
	PlayerState,
	PresentPerson,
} from "@sensocto/protocol";
import type { Access } from "@sensocto/room-doc";
import type { DocumentWriter } from "./document-guard.ts";
import type { OwnRecordings } from "./recording-changes.ts";

/** Shortest interval between two writes of a rapidly changing value to a document, in ms. */
export const DEBOUNCE_MS = 100;

/** A playlist and its player state. */
export type ListState =
	| { readonly list: "media"; readonly items: readonly MediaItem[]; readonly player: PlayerState }
	| { readonly list: "object_3d"; readonly items: readonly Object3DItem[]; readonly player: Object3DState };

/** A partial update of a list. It preserves all other content, including concurrent changes. */
export interface ListChange {
	readonly list: ListState["list"];
	/** Added or changed items. */
	readonly put: ListState["items"];
	readonly remove: readonly string[];
	/** Ids of all items, if their order changed. */
	readonly order?: readonly string[];
	readonly player?: ListState["player"];
	/** Id of the person who made the change. */
	readonly by: string | null;
}

/**
 * A call to a room's document. It is plain data, because the worker may run on another server. Rejections are
 * returned, not thrown.
 */
export type DocumentCall =
	/** Returns the resulting list. */
	| { readonly kind: "change list"; readonly change: ListChange }
	| { readonly kind: "put annotations"; readonly annotations: readonly Annotation[] }
	| { readonly kind: "remove annotation"; readonly id: string }
	/** Corrects the author's name in these annotations. */
	| { readonly kind: "rename author"; readonly author: Annotation["author"]; readonly ids: readonly string[] }
	/** Returns the attached recordings by id, after it has made this server's entries equal to `own`, if given. */
	| { readonly kind: "list recordings"; readonly own?: OwnRecordings }
	/** Removes the playlist entries and the attached recordings that use these files. */
	| { readonly kind: "remove files"; readonly sources: readonly string[] }
	/** Discards the change history, which still contains deleted content. */
	| { readonly kind: "forget history" }
	/** Returns a {@link DocumentContent}. */
	| { readonly kind: "read" }
	/** Returns the room as its leader has projected it, or undefined. */
	| { readonly kind: "read projection" }
	/** Returns whether clients cannot use the document, because it is waiting for an unreachable leader. */
	| { readonly kind: "is withheld" }
	/** Repairs the tables if they have missed changes. */
	| { readonly kind: "compare" }
	/** Publishes local presence to the other servers that share the room, for a limited time. */
	| { readonly kind: "show people"; readonly people: readonly PresentPerson[] }
	/**
	 * Opens a link to a peer. Frames for the peer are published under the link's name. If `meets` is set, the server also
	 * assigns the peer other clients to connect to directly.
	 */
	| {
			readonly kind: "connect";
			readonly link: string;
			readonly access: Access;
			readonly writer: DocumentWriter;
			readonly meets?: boolean;
	  }
	| { readonly kind: "receive"; readonly link: string; readonly frame: string }
	/** Relays WebRTC signalling data to an assigned peer. */
	| { readonly kind: "signal"; readonly link: string; readonly to: string; readonly signal: string }
	| { readonly kind: "disconnect"; readonly link: string }
	/** Follows the remote server that leads the document, or switches to a new ticket for the same server. */
	| { readonly kind: "follow"; readonly ticket: RoomTicket }
	/** The room was deleted. */
	| { readonly kind: "end" };

/** The stored content of a room's document. */
export interface DocumentContent {
	readonly lists: readonly ListState[];
	readonly annotations: readonly Annotation[];
}

/** A message that a document's worker publishes. */
export type DocumentMessage =
	/** The new state of a list that a peer changed. */
	| { readonly kind: "list"; readonly state: ListState }
	/** The people who are in the room on other servers. */
	| { readonly kind: "people"; readonly people: readonly PresentPerson[] }
	/** The digests of the first changes of the retained epochs and of the projection, for the peer list. */
	| { readonly kind: "roots"; readonly roots: readonly string[] }
	/** A frame for a peer, in base64. */
	| { readonly kind: "frame"; readonly link: string; readonly frame: string }
	/** The link names of the peers to which this link's client should connect directly. */
	| { readonly kind: "neighbours"; readonly link: string; readonly neighbours: readonly string[] }
	| { readonly kind: "signal"; readonly link: string; readonly from: string; readonly signal: string }
	/** The link's client has lost its access, so its direct peers must disconnect. Its channel publishes this. */
	| { readonly kind: "revoked"; readonly link: string }
	/** The named link, or every link, was closed. Clients must open a new one. */
	| { readonly kind: "ended"; readonly link?: string };
