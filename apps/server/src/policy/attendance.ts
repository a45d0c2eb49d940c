import type { Identity } from "./identity.ts";
import { personOf } from "./identity.ts";
import { may } from "./may.ts";
import { isRestricted } from "./restricted.ts";
import type { RoomResource } from "./rooms.ts";

/** A person who has joined meetings of a room. */
interface Attendee {
	readonly id: string;
	/** Whether they have withdrawn or hidden a sensor's data from the room. */
	readonly hasWithdrawn: boolean;
}

/** Whether a caller may know which meetings a member has joined. The readers are those of a personal plan, until a withdrawal. */
export function maySeeAttendance(who: Identity, room: RoomResource, { hasWithdrawn, id }: Attendee): boolean {
	if (!room.members.has(id) || !may(who, "see", { kind: "plan", room, personId: id })) return false;
	return !hasWithdrawn || (personOf(who)?.id === id && !isRestricted(who));
}
