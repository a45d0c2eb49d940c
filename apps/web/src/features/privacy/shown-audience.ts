import type { RoomAudience } from "@sensocto/protocol";
import { deviceStorage } from "../../api/browser-storage.ts";

const keyOf = (roomId: string): string => `sensocto:audience:${roomId}`;

/**
 * Stores the audience that the user sees while choosing to share with a room, and returns it. Sharing can start much
 * later, such as after the waiting room or a reload, and must not cover a wider audience then.
 */
export function acceptAudience(roomId: string, room: RoomAudience): RoomAudience {
	const { guest_retention, history_audience, is_public, live_audience } = room;
	const audience = { guest_retention, history_audience, is_public, live_audience };
	deviceStorage.setJson(keyOf(roomId), audience);
	return audience;
}

/** Returns the audience that the user last accepted for a room in this browser. */
export function acceptedAudience(roomId: string): RoomAudience | undefined {
	return deviceStorage.getJson<RoomAudience>(keyOf(roomId));
}
