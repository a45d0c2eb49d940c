import { person } from "../../stores/account/me.svelte.ts";
import { myRooms } from "../../stores/account/my-rooms.svelte.ts";
import { practiceStopOf } from "./practice-stop.ts";

/** Whether the server would accept the user's practice. After a host's link, it must be shared with that host's room. */
export function userMayPractise(): boolean {
	const { me } = person;
	if (me === undefined || me.role === "token") return false;
	// Without a connection, the rooms may be unknown. A refused practice stays on the device.
	if (me.restricted_to === undefined || myRooms.all === undefined) return true;
	const room = myRooms.all.find(({ id }) => id === me.restricted_to);
	return room?.shares_practice === true && practiceStopOf(room) === undefined;
}
