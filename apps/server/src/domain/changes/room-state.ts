import { accessTo } from "../../policy/changes.ts";
import { actorOf, type Identity } from "../../policy/identity.ts";
import { may } from "../../policy/may.ts";
import { practiceGrantsFor } from "../../policy/rooms.ts";
import type { RoomStore } from "../rooms/room-store.ts";
import { phoneStops, subtractPeriods } from "../rooms/sharing/practice/practice-pauses.ts";
import type { Ownership } from "../sensor-index/ownership.ts";

/** Dependencies of {@link roomState}. */
export interface RoomStateContext {
	readonly ownership: Pick<Ownership, "ownedBy" | "resource">;
	readonly store: Pick<RoomStore, "find" | "practiceRoomsOf">;
}

/**
 * Describes a room as a member knows it: its name and their role. A host also knows the members and what they share, and
 * any other member what they share themselves.
 */
export function roomState({ ownership, store }: RoomStateContext, who: Identity, roomId: string): string {
	const [room, person] = [store.find(roomId), actorOf(who)];
	const role = person && room?.members.get(person.id);
	if (!room || !person || !role || !may(who, "see", room)) return "";
	const accessToAll = (ids: Iterable<string>): string[] =>
		Array.from(ids, (id) => accessTo(who, ownership.resource(id)))
			.filter(Boolean)
			.sort();
	if (!may(who, "change", room)) {
		const own = ownership.ownedBy(person.id).flatMap((id) => room.sharing.get(id)?.isPaused ?? []);
		return JSON.stringify([room.details.name, role, own]);
	}
	const members = Array.from(room.members, ([id, memberRole]) => {
		const rooms = store.practiceRoomsOf(id);
		const shared = rooms.flatMap((each) => practiceGrantsFor(person, each));
		const phones = rooms.flatMap(({ sharing }) => [...sharing.keys()]);
		return [id, memberRole, subtractPeriods(shared, phoneStops(rooms)), accessToAll(phones)];
	});
	return JSON.stringify([room.details.name, role, members, accessToAll(room.sharing.keys())]);
}
