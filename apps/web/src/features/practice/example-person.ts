import { DEMO_ROOM_ID } from "@sensocto/protocol";
import { DEMO_PERSON_ID } from "../../api/demo-names.ts";
import { myRooms } from "../../stores/account/my-rooms.svelte.ts";

/** Returns the simulated person whose results are shown while the user has none. Undefined outside the demo. */
export const examplePersonId = (): string | undefined =>
	myRooms.hosted.some(({ id }) => id === DEMO_ROOM_ID) ? DEMO_PERSON_ID : undefined;
