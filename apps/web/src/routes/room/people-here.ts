import type { RoomSession } from "../../features/rooms/room-session.svelte.ts";
import { peopleOf } from "../../lenses/people/people-of.ts";
import { counted } from "../../text/counted.ts";

/** Returns the text that counts the people in a room. Simulated people are counted separately. */
export function peopleHere({ people, sensors }: RoomSession): string {
	const present = counted(people.size, "person", "people");
	const simulated = peopleOf(
		sensors.filter(({ provenance, status }) => provenance === "simulated" && status !== "offline"),
	).length;
	return simulated === 0 ? `${present} here` : `${present} here, plus ${simulated} simulated`;
}
