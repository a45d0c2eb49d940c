import type { PresenceUpdate } from "@sensocto/protocol";
import type { RoomStore } from "../../domain/rooms/room-store.ts";
import { type Identity, isGuestId } from "../../policy/identity.ts";
import { maySeeInLobby } from "../../policy/may.ts";
import type { RoomViews } from "./room-views.ts";

/** Dependencies of {@link visiblePresence}. */
export interface PresenceContext {
	readonly store: Pick<RoomStore, "of">;
	readonly views: Pick<RoomViews, "sees">;
}

/** Filters a presence update for one caller: removes the ids of hidden sensors and, in the lobby, guests of other rooms. */
export function visiblePresence(
	{ store, views }: PresenceContext,
	who: Identity,
	update: PresenceUpdate,
	isLobby: boolean,
): PresenceUpdate {
	const visible: PresenceUpdate = { ...update, people: [], gone: [...update.gone] };
	for (const person of update.people) {
		const { cursor, id } = person;
		const isGuest = isGuestId(id);
		if (!isLobby || maySeeInLobby(who, { id, isGuest }, isGuest ? store.of(id) : [])) {
			const isHidden = cursor !== null && cursor.sensor_id !== null && !views.sees(who, cursor.sensor_id);
			visible.people.push(isHidden ? { ...person, cursor: { ...cursor, sensor_id: null } } : person);
		} else if (update.full !== true) visible.gone.push(id); // The guest may have been shown before joining a room.
	}
	return visible;
}
