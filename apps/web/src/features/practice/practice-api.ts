import type {
	GuidedSession,
	HostedPerson,
	NewPractice,
	Progress,
	ProgressSummary,
	Resonance,
	Trends,
} from "@sensocto/protocol/schemas";
import { isDemoPerson, withDemoName } from "../../api/demo-names.ts";
import { rest } from "../../api/rest-client.ts";
import { withTaggedNames } from "../../text/tagged-names.ts";

/** Selects a page of a person's progress. Without `person`, it is the user's own. */
export interface ProgressQuery {
	readonly person?: string | undefined;
	readonly before?: string | undefined;
	/** Default: paced sessions. */
	readonly kind?: "resting" | "feedback" | undefined;
	readonly limit: number;
	readonly trends?: "wait" | "if_ready" | undefined;
}

const ANNOUNCE_TIMEOUT_MS = 10_000;

const sharingPath = (roomId: string): string => `/api/rooms/${encodeURIComponent(roomId)}/practice`;

/** REST calls for practice and progress. */
export const practiceApi = {
	/** Starts the session that records the practice room's other sensors. A late request would start it too late. */
	announce: async (body: NewPractice) => {
		const signal = AbortSignal.timeout(ANNOUNCE_TIMEOUT_MS);
		return (await rest.request<{ session: GuidedSession }>("/api/practice", { method: "POST", body, signal }))
			.session;
	},
	recentSessions: () => rest.request<Pick<HostedPerson, "recent_sessions">>("/api/me/recent-sessions"),
	resonance: () => rest.request<Resonance>("/api/me/resonance"),
	progress: async ({ before, kind, limit, person, trends }: ProgressQuery): Promise<Progress> => {
		const query = new URLSearchParams({
			limit: String(limit),
			...(person && { person }),
			...(before && { before }),
			...(kind && { kind }),
			...(trends && { trends }),
		});
		const page = await rest.request<Progress>(`/api/progress?${query}`);
		return person && isDemoPerson(person) ? { ...page, sessions: page.sessions.map(withDemoName) } : page;
	},
	/** Returns the summaries of up to `MAX_SUMMARIES` people, in their order. */
	summaries: (people: readonly string[], options: { trends: "wait" | "if_ready"; only?: "concerns" }) => {
		const query = new URLSearchParams({ people: people.join(), ...options });
		return rest.request<{ summaries: ProgressSummary[]; pending?: string[] }>(
			`/api/progress/summaries?${query}`,
		);
	},
	share: (roomId: string, isShared: boolean) =>
		rest.request(sharingPath(roomId), { method: isShared ? "PUT" : "DELETE" }),
	/** Shares future practice again. The practice of the pause stays private. */
	resumeSharing: (roomId: string) =>
		rest.request(sharingPath(roomId), { method: "PATCH", body: { paused: false } }),
	/** Returns the people in the rooms that the user hosts, sorted by name. */
	people: async () =>
		withTaggedNames((await rest.request<{ people: HostedPerson[] }>("/api/me/people")).people),
};

/** Returns the trends of a page that was requested with `if_ready`. If it has none, this waits for the server's analyses. */
export async function trendsOf(
	{ trends }: Progress,
	person?: string,
	kind?: ProgressQuery["kind"],
): Promise<Trends[]> {
	return trends ?? (await practiceApi.progress({ person, kind, limit: 1, trends: "wait" })).trends ?? [];
}

/** Returns the URL of a person's progress, by default of the user's own. */
export const progressHref = (personId?: string): string =>
	personId === undefined ? "/progress" : `/progress?person=${encodeURIComponent(personId)}`;
