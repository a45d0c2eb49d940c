import type { GuidedSession, PlannedPhase, Progress } from "@sensocto/protocol/schemas";
import { rest } from "../../api/rest-client.ts";

/** Selects a page of a person's progress. Without `person`, it is the user's own. */
export interface ProgressQuery {
	readonly person?: string | undefined;
	readonly before?: string | undefined;
	readonly limit: number;
}

const sharingPath = (roomId: string): string => `/api/rooms/${encodeURIComponent(roomId)}/practice`;

/** REST calls for practice and progress. */
export const practiceApi = {
	start: async (name: string, plan: readonly PlannedPhase[]) =>
		(
			await rest.request<{ session: GuidedSession }>("/api/practice", {
				method: "POST",
				body: { name, plan },
			})
		).session,
	resonanceRate: async () => (await rest.request<{ rate: number | null }>("/api/me/resonance")).rate,
	progress: ({ before, limit, person }: ProgressQuery) => {
		const query = new URLSearchParams({
			limit: String(limit),
			...(person && { person }),
			...(before && { before }),
		});
		return rest.request<Progress>(`/api/progress?${query}`);
	},
	share: (roomId: string, isShared: boolean) =>
		rest.request(sharingPath(roomId), { method: isShared ? "PUT" : "DELETE" }),
	sharers: async (roomId: string) =>
		(await rest.request<{ people: { id: string; name: string }[] }>(sharingPath(roomId))).people,
};

/** Returns the URL of a person's progress, by default of the user's own. */
export const progressHref = (personId?: string): string =>
	personId === undefined ? "/progress" : `/progress?person=${encodeURIComponent(personId)}`;
