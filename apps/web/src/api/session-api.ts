import type { Assignments, GuidedSession, PlannedPhase, SessionProgress } from "@sensocto/protocol/schemas";
import { withDemoNames } from "./demo-names.ts";
import { rest } from "./rest-client.ts";

type SessionKey = Pick<SessionProgress, "id" | "room_id">;

const inRoom = (roomId: string): string => `/api/rooms/${encodeURIComponent(roomId)}/sessions`;
const pathOf = ({ id, room_id }: SessionKey, suffix = ""): string => `${inRoom(room_id)}/${id}${suffix}`;
const list = async (path: string): Promise<readonly GuidedSession[]> =>
	(await rest.request<{ sessions: GuidedSession[] }>(path)).sessions.map((each) =>
		withDemoNames(each, each.room_id),
	);

/** REST calls for guided sessions. Lists start with the newest session. */
export const sessionApi = {
	mine: () => list("/api/sessions"),
	running: () => list("/api/me/running-sessions"),
	get: async (id: string) => (await rest.request<{ session: GuidedSession }>(`/api/sessions/${id}`)).session,
	inRoom: (roomId: string) => list(inRoom(roomId)),
	start: (roomId: string, name: string, plan: readonly PlannedPhase[], wearers?: Assignments) =>
		rest.request(inRoom(roomId), { method: "POST", body: { name, plan, wearers } }),
	/** Ends the running phase, and starts `phase` or else the next one of the plan. */
	advance: (session: SessionProgress, phase?: PlannedPhase) =>
		rest.request(pathOf(session, "/next"), {
			method: "POST",
			body: { current: session.phases.length - 1, phase },
		}),
	/** Pauses or resumes the running phase; only hosts may. */
	setPaused: (session: SessionKey, paused: boolean) =>
		rest.request(pathOf(session), { method: "PATCH", body: { paused } }),
	/** Moves the target of a person's feedback in the running phase; only hosts may. */
	moveTarget: (session: SessionProgress, personId: string, target: number) =>
		rest.request(pathOf(session, `/targets/${encodeURIComponent(personId)}`), {
			method: "PUT",
			body: { current: session.phases.length - 1, target },
		}),
	end: (session: SessionKey) => rest.request(pathOf(session), { method: "PATCH", body: { ended: true } }),
	remove: (session: SessionKey) => rest.request(pathOf(session), { method: "DELETE" }),
	attend: (session: SessionKey) => rest.request(pathOf(session, "/attendance"), { method: "PUT" }),
	setPause: (session: SessionKey, isWanted: boolean) =>
		rest.request(pathOf(session, "/pause"), { method: isWanted ? "PUT" : "DELETE" }),
};

/** Returns the URL of a room's join form, which leads to its stage. */
export const screenHref = (roomId: string): string => `/rooms/${encodeURIComponent(roomId)}/session`;

/** Returns the URL of a session's report. */
export const reportHref = (sessionId: string): string => `/reports/${sessionId}`;
