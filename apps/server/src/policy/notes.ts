import { LOBBY_ROOM_ID } from "@sensocto/protocol";
import type { Sharing } from "./grants.ts";
import type { SensorResource } from "./resources.ts";
import type { RoomResource } from "./rooms.ts";

/** The reach of a note that was written for no particular room. The lobby contains everyone. */
export const ALL_READERS: readonly string[] = [LOBBY_ROOM_ID];

/** Returns the rooms through which people may read a sensor. For practice, these are the groups whose hosts get it. */
export function audiencesOf({ rooms }: SensorResource): RoomResource[] {
	const all = [...rooms].flatMap(([room]) =>
		room.practiceOf === undefined ? room : (room.sharedWith?.() ?? []).map((shared) => shared.room),
	);
	return [...new Set(all)];
}

/** Returns a sensor without the grants to other rooms, and without the grant to everyone. */
export function sharedOnlyIn(sensor: SensorResource, roomIds: readonly string[]): SensorResource {
	if (roomIds.includes(LOBBY_ROOM_ID)) return sensor;
	const rooms = [...sensor.rooms].flatMap(([room, sharing]): [RoomResource, Sharing][] => {
		if (room.practiceOf !== undefined) return [[practiceOnlyFor(room, roomIds), sharing]];
		return roomIds.includes(room.id) ? [[room, sharing]] : [];
	});
	return { ...sensor, rooms, visibility: sensor.visibility === "public" ? "room" : sensor.visibility };
}

function practiceOnlyFor(practice: RoomResource, groupIds: readonly string[]): RoomResource {
	const { id, isPublic, kind, members, practiceOf } = practice;
	const shared = (practice.sharedWith?.() ?? []).filter(({ room }) => groupIds.includes(room.id));
	return { id, isPublic, kind, members, practiceOf, sharedWith: () => shared };
}
