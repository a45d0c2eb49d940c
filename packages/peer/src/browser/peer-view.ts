import type { Annotation, PresentPerson, SharedMedia, SharedObject3D } from "@sensocto/protocol";
import { type RoomDoc, withHomeMembership } from "@sensocto/room-doc";
import type { Clock } from "@sensocto/supervision";
import { isFileAddress, isRecordingFile } from "../playlists/file-kinds.ts";
import type { SyncState } from "../room/home-status.ts";
import { mediaPlayerOf, scenePlayerOf } from "./document-lists.ts";

/** An upload or an attached recording. */
export interface ListedFile {
	/** URL path. */
	readonly source: string;
	readonly title: string;
}

/** The valid content of a room's document, for display. */
export interface PeerContent {
	readonly annotations: readonly Annotation[];
	readonly media: SharedMedia;
	readonly object3d: SharedObject3D;
	readonly files: readonly ListedFile[];
}

/** The connections of a browser, and the state of its changes. */
export interface PeerStatus {
	/** The browser's id as an author and in `people`. */
	readonly ownId: string;
	readonly roomName: string;
	/** Whether the home server has ever admitted this browser. Until then, the copy is empty. */
	readonly hasJoined: boolean;
	readonly people: readonly Pick<PresentPerson, "id" | "name" | "server">[];
	readonly relay: "connecting" | "connected" | "unreachable";
	readonly home: SyncState | "revoked";
	/** Number of connected peers, without the home server. */
	readonly peers: number;
	/** The safest place that has stored all changes. */
	readonly savedOn: "home" | "peer" | "device" | "nowhere";
	readonly hasStorageFailed: boolean;
}

/** Control belongs to a server, so a peer always finds it free. */
const FREE = { revision: 0, holder: null, queue: [], passes_at: null, free_at: null };

const isDisplayable = (key: string, { at, id, sensor_id }: Annotation): boolean =>
	id === key && sensor_id === null && !Number.isNaN(new Date(at).getTime());

/** Reads a document, without the invalid entries that other peers may have written. */
export function contentOf(doc: RoomDoc, clock: Pick<Clock, "now">, ownId: string): PeerContent {
	const media = mediaPlayerOf(doc, clock);
	const scenes = scenePlayerOf(doc);
	const recordings = [...doc.recordings.values()]
		.filter(({ source }) => isRecordingFile(source))
		.map(({ author_name, name, source }) => ({ source, title: `${name} · ${author_name}` }));
	const files = [...media.items, ...scenes.items, ...recordings].filter(({ source }) =>
		isFileAddress(source),
	);
	// The view of the last person who moved the camera must not follow its own delayed movements.
	const holder = doc.state.object_3d.player.updated_by === ownId ? { id: ownId, name: "" } : null;
	return {
		annotations: Object.entries(doc.state.annotations).flatMap(([key, note]) =>
			isDisplayable(key, note) ? withHomeMembership(note, doc.state.room) : [],
		),
		media: { items: media.items, player: media.state, control: FREE },
		object3d: { items: scenes.items, player: scenes.state, control: { ...FREE, holder } },
		files: [...new Map(files.map((file) => [file.source, file])).values()],
	};
}
