import { DAY_MS, PRACTICE_LIMITS } from "@sensocto/protocol";
import type { MyPlans, PracticePlan, StoredPlan } from "@sensocto/protocol/schemas";
import { rest } from "./rest-client.ts";

const OWN_PATH = "/api/me/practice-plan";
const MAX_AGE_MS = PRACTICE_LIMITS.ageDays * DAY_MS;

const roomPath = (roomId: string): string => `/api/rooms/${encodeURIComponent(roomId)}`;
const change = (plan: PracticePlan | null) =>
	plan === null ? ({ method: "DELETE" } as const) : ({ method: "PUT", body: plan } as const);

/** REST calls for the plans of practice. Setting a plan to null deletes it. */
export const planApi = {
	mine: () => rest.request<MyPlans>(OWN_PATH),
	/** `ageMs` is the time since the user made the change. */
	setOwn: (plan: PracticePlan | null, ageMs: number, signal?: AbortSignal) =>
		rest.request<MyPlans>(`${OWN_PATH}?age_ms=${Math.min(MAX_AGE_MS, Math.max(0, ageMs))}`, {
			...change(plan),
			signal,
		}),
	ofRoom: async (roomId: string) =>
		(await rest.request<{ plans: StoredPlan[] }>(`${roomPath(roomId)}/practice-plans`)).plans,
	/** Without a person, it sets the plan of the whole room. */
	setAsHost: (roomId: string, personId: string | null, plan: PracticePlan | null) => {
		const member = personId === null ? "" : `/members/${encodeURIComponent(personId)}`;
		return rest.request(`${roomPath(roomId)}${member}/practice-plan`, change(plan));
	},
};
