import type { RoomView } from "@sensocto/protocol";
import type { RoomClock } from "../room-clock.ts";
import type { RoomSession } from "../room-session.svelte.ts";

/** A type of surface that a room can share. Its component is `NAME/NAME-panel.svelte` in this directory. */
export interface Surface {
	/** The channel event, the directory name and the value of `?panel=`. */
	readonly name: string;
	/** Short label in English, such as "Watch". */
	readonly label: string;
	/** Whether only a host controls the surface. The lobby has no host, and therefore no such surface. */
	readonly needsHost?: true;
	/** The room setting that enables the surface, and its English label. Without one, the surface is always enabled. */
	readonly setting?: { readonly field: keyof RoomView & `${string}_enabled`; readonly label: string };
}

/** The means of a browser that is a peer of a room. It cannot upload, take control or fetch a file by its URL. */
export interface PeerAccess {
	readonly id: string;
	readonly download: (source: string) => Promise<Blob>;
}

/** The room of a playlist, as a member or a peer has it. */
export interface PlaylistRoom extends Pick<RoomSession, "ask" | "mayWrite" | "surface"> {
	readonly room?: Pick<RoomView, "id"> | undefined;
	readonly peer?: PeerAccess;
}

/** Props of a surface's panel. During a session, the stage hides the panel's elements that have `data-tools`. */
export interface SurfaceProps<Room = RoomSession> {
	live: Room;
	/** Whether the user may take control from the current holder immediately. */
	mayForce: boolean;
	clock: RoomClock;
	/** Server time in ms, updated a few times per second. */
	now: number;
}
