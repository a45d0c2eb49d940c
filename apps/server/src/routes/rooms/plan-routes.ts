import { DAY_MS, PRACTICE_LIMITS, SensoctoError } from "@sensocto/protocol";
import {
	doneSchema,
	myPlansSchema,
	type PracticePlan,
	practicePlanSchema,
	storedPlanSchema,
} from "@sensocto/protocol/schemas";
import { z } from "zod";
import type { Me } from "../../accounts/me.ts";
import type { PracticePlans } from "../../domain/practice/practice-plans.ts";
import type { CheckFeedbacks } from "../../domain/recordings/sessions/check-feedbacks.ts";
import type { RoomStore } from "../../domain/rooms/room-store.ts";
import type { RouteConfig, TypedApp } from "../../infrastructure/typed-app.ts";
import type { Identity } from "../../policy/identity.ts";
import { may } from "../../policy/may.ts";
import type { AuditLog } from "../../storage/audit/audit-log.ts";
import { roomParams } from "./room-routes.ts";

interface PlanRoutesContext {
	readonly audit: Pick<AuditLog, "record">;
	readonly checkFeedbacks: CheckFeedbacks;
	readonly me: Pick<Me, "personId">;
	readonly plans: Pick<PracticePlans, "changeOwn" | "inRooms" | "mine" | "remove" | "set">;
	readonly store: Pick<RoomStore, "get">;
}

const AUDIT_ACTION = "change a practice plan";
const OWN = { permission: "self:see", audit: { exempt: "own data" } } satisfies RouteConfig;
const BY_HOST = { permission: "room:change", audit: { inHandler: AUDIT_ACTION } } satisfies RouteConfig;

const tags = ["sessions"];
const body = practicePlanSchema;
const mine = { tags, response: { 200: myPlansSchema } };
const querystring = z.object({
	age_ms: z.coerce
		.number()
		.min(0)
		.max(PRACTICE_LIMITS.ageDays * DAY_MS)
		.optional()
		.describe("Time since the person made this change. A plan that was set since then still applies."),
});
const done = { tags, response: { 200: doneSchema } };
const personParams = roomParams.extend({
	person: z.string().min(1).max(1_000).describe("The `id` of a person in `GET /api/me/people`."),
});

/** Registers the routes for the plans of practice at home. */
export function planRoutes(
	app: TypedApp,
	{ audit, checkFeedbacks, me, plans, store }: PlanRoutesContext,
): void {
	async function changeOwn(who: Identity, plan: PracticePlan | null, ageMs: number | undefined) {
		const personId = await me.personId(who);
		await checkFeedbacks(plan ? [plan] : []);
		await plans.changeOwn(personId, plan, ageMs);
		return plans.mine(who, personId);
	}

	async function changeAsHost(
		who: Identity,
		roomId: string,
		personId: string | null,
		plan: PracticePlan | null,
	) {
		const room = store.get(roomId);
		if (!may(who, "change", { kind: "plan", room, personId })) throw new SensoctoError("forbidden");
		room.require("members");
		await checkFeedbacks(plan ? [plan] : []);
		const target = { roomId: room.id, personId };
		await (plan === null ? plans.remove(target) : plans.set(target, plan));
		// Admins read the audit log, so the entry names neither the person nor the plan.
		audit.record(who, { action: AUDIT_ACTION, entity: "rooms", entityId: room.id });
		return { ok: true as const };
	}

	app.get(
		"/api/me/practice-plan",
		{ config: OWN, schema: { summary: "Get the practice plan that applies to me", ...mine } },
		async ({ identity }) => plans.mine(identity, await me.personId(identity)),
	);

	app.put(
		"/api/me/practice-plan",
		{
			config: OWN,
			schema: {
				summary: "Set my own practice plan",
				description: "It applies until a host sets a new plan for me. No host sees it.",
				body,
				querystring,
				...mine,
			},
		},
		({ body, identity, query }) => changeOwn(identity, body, query.age_ms),
	);

	app.delete(
		"/api/me/practice-plan",
		{ config: OWN, schema: { summary: "Delete my own practice plan", querystring, ...mine } },
		({ identity, query }) => changeOwn(identity, null, query.age_ms),
	);

	app.get(
		"/api/rooms/:id/practice-plans",
		{
			config: { permission: "room:see", audit: { exempt: "no past samples" } },
			schema: {
				summary: "List a room's practice plans, newest first",
				description: "Members get the room's plan and their personal one. Hosts get all personal plans.",
				tags,
				params: roomParams,
				response: { 200: z.object({ plans: z.array(storedPlanSchema) }) },
			},
		},
		async ({ identity, params }) => ({ plans: await plans.inRooms(identity, [store.get(params.id)]) }),
	);

	app.put(
		"/api/rooms/:id/practice-plan",
		{ config: BY_HOST, schema: { summary: "Set a room's practice plan", params: roomParams, body, ...done } },
		({ body, identity, params }) => changeAsHost(identity, params.id, null, body),
	);

	app.delete(
		"/api/rooms/:id/practice-plan",
		{ config: BY_HOST, schema: { summary: "Delete a room's practice plan", params: roomParams, ...done } },
		({ identity, params }) => changeAsHost(identity, params.id, null, null),
	);

	app.put(
		"/api/rooms/:id/members/:person/practice-plan",
		{
			config: BY_HOST,
			schema: { summary: "Set a member's personal practice plan", params: personParams, body, ...done },
		},
		({ body, identity, params }) => changeAsHost(identity, params.id, params.person, body),
	);

	app.delete(
		"/api/rooms/:id/members/:person/practice-plan",
		{
			config: BY_HOST,
			schema: { summary: "Delete a member's personal practice plan", params: personParams, ...done },
		},
		({ identity, params }) => changeAsHost(identity, params.id, params.person, null),
	);
}
