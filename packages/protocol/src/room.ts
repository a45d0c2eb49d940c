import type { z } from "zod";
import type { roomMemberSchema, roomSchema } from "./schemas/responses/room-responses.ts";

/** Id of the lobby, the room that contains all users and every sensor that they may see. */
export const LOBBY_ROOM_ID = "00000000-0000-8000-8000-000000000001";

/** Id of the room with simulated people that `sensocto start --demo` creates. */
export const DEMO_ROOM_ID = "00000000-0000-8000-8000-000000000002";

/** A room as sent to clients. */
export type RoomView = z.infer<typeof roomSchema>;

/** A member of a room, whether online or not. */
export type RoomMember = z.infer<typeof roomMemberSchema>;

/** Role in a room. Viewers have read-only access. */
export type RoomRole = RoomMember["role"];

/** A user who is currently present in a room. */
export interface PresentPerson {
	id: string;
	name: string;
	role: RoomRole | null;
	/** Number of tabs and devices that the user is connected with. */
	sessions: number;
	/** The panel that the user is viewing: a lens, "media" or "object3d". Null for the room itself. */
	panel: string | null;
	/** The user's cursor on a signal's time axis, or null if there is none. */
	cursor: SharedCursor | null;
	/** The server that the user is connected to, if it is a remote one. */
	server?: string;
}

/** The point in time under a user's cursor. */
export interface SharedCursor {
	/** Milliseconds since 1970. */
	at: number;
	sensor_id: string | null;
}

/** Presence changes in a room. With `full`, it lists all present users. */
export interface PresenceUpdate {
	full?: true;
	people: PresentPerson[];
	/** Ids of the users who left. */
	gone: string[];
}
