import { type Annotation, withMembership } from "@sensocto/protocol";
import type { RoomProjection } from "./room-state.ts";

/** Marks an author who is not a member on the home server. Without a projection, the members are unknown. */
export const withHomeMembership = (note: Annotation, room: RoomProjection | null | undefined): Annotation =>
	room ? withMembership(note, (id) => Object.hasOwn(room.members, id)) : note;
