import type { MyPlans, PracticePlan } from "@sensocto/protocol/schemas";
import { deviceStorage } from "../../api/browser-storage.ts";
import { planApi } from "../../api/plan-api.ts";

/** A change of a person's plan that the server has not confirmed. */
export interface UnsentPlan {
	/** Null returns to the hosts' plans. */
	readonly plan: PracticePlan | null;
	/** The time of the change on the device's clock, in ms. */
	readonly atMs?: number;
}

/** Returns the key under which the browser stores a person's plans, with an {@link UnsentPlan} as `unsent`. */
export const planKey = (personId: string): string => `sensocto:practice-plan:${personId}`;

/** Sends a change with its age, so that it does not replace a later one. */
export const sendPlan = ({ atMs, plan }: UnsentPlan, signal?: AbortSignal): Promise<MyPlans> =>
	planApi.setOwn(plan, Date.now() - (atMs ?? Date.now()), signal);

/** Sends the change that the browser has stored for a person, if there is one. Returns false if that has failed. */
export async function sendStoredPlan(personId: string, signal: AbortSignal): Promise<boolean> {
	const unsent = deviceStorage.getJson<{ unsent?: UnsentPlan }>(planKey(personId))?.unsent;
	try {
		if (unsent !== undefined) await sendPlan(unsent, signal);
		return true;
	} catch {
		return false;
	}
}
