import { LOBBY_ROOM_ID, type RoomView } from "@sensocto/protocol";
import { dashboard } from "./dashboard/dashboard-surface.ts";
import { media } from "./media/media-surface.ts";
import { object3d } from "./object3d/object3d-surface.ts";
import { pacer } from "./pacer/pacer-surface.ts";
import type { Surface } from "./surface.ts";

/** The surfaces of a room, in display order. */
export const SURFACES: readonly Surface[] = [media, object3d, pacer, dashboard];

/** Finds a surface by its name. */
export function findSurface(name: string | null): Surface | undefined {
	return SURFACES.find((surface) => surface.name === name);
}

/** Returns the surfaces that are enabled in a room; none until the room is loaded. */
export function enabledSurfaces(room: RoomView | undefined): Surface[] {
	if (room === undefined) return [];
	return SURFACES.filter(
		({ name, needsHost, setting }) =>
			!(name === dashboard.name && room.is_practice) &&
			!(needsHost && room.id === LOBBY_ROOM_ID) &&
			(setting === undefined || room[setting.field]),
	);
}
