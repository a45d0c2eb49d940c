import type { GuidedSession, StoredPlan } from "@sensocto/protocol/schemas";
import { planApi } from "../../api/plan-api.ts";
import { sessionApi } from "../../api/session-api.ts";

/** What makes a room a group's room. */
export interface RoomCourse {
	/** The user's personal plan in the room, or else the room's. */
	readonly plan: StoredPlan | undefined;
	/** The newest finished session that the user may see. */
	readonly lastMeeting: GuidedSession | undefined;
}

/** Reads a room's plan and its last meeting. */
export async function readRoomCourse(roomId: string, userId: string | undefined): Promise<RoomCourse> {
	const [plans, sessions] = await Promise.all([planApi.ofRoom(roomId), sessionApi.inRoom(roomId)]);
	const planOf = (id: string | null | undefined) => plans.find(({ person_id }) => person_id === id);
	return { plan: planOf(userId) ?? planOf(null), lastMeeting: sessions.find(({ to }) => to !== null) };
}
