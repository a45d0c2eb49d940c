import {
	doneSchema,
	guidedSessionSchema,
	newSessionSchema,
	nextPhaseSchema,
	sessionChangeSchema,
	targetChangeSchema,
} from "@sensocto/protocol/schemas";
import { z } from "zod";
import type { CheckFeedbacks } from "../../domain/recordings/sessions/check-feedbacks.ts";
import type { Sessions } from "../../domain/recordings/sessions/sessions.ts";
import type { Wearers } from "../../domain/recordings/wearers.ts";
import type { RoomStore } from "../../domain/rooms/room-store.ts";
import type { TypedApp } from "../../infrastructure/typed-app.ts";
import { type Identity, personOf } from "../../policy/identity.ts";
import type { AuditLog } from "../../storage/audit/audit-log.ts";

/** Dependencies of {@link sessionRoutes}. */
export interface SessionRoutesContext {
	readonly audit: Pick<AuditLog, "record">;
	readonly checkFeedbacks: CheckFeedbacks;
	readonly me: {
		/** @throws SensoctoError `account_needed` */
		account(who: Identity): Promise<string>;
		view(who: Identity): Promise<{ readonly id: string; readonly display_name: string }>;
	};
	readonly sessions: Sessions;
	readonly store: Pick<RoomStore, "get" | "of">;
	readonly wearers: Pick<Wearers, "checkAll">;
}

const TARGET_ACTION = "move a target";

const tags = ["sessions"];
const sessionId = z.uuid().describe("The session's id.");
const roomParams = z.object({ id: z.uuid().describe("The room's id.") });
const params = roomParams.extend({ session: sessionId });
const one = { 200: z.object({ session: guidedSessionSchema }) };
const list = { 200: z.object({ sessions: z.array(guidedSessionSchema) }) };
const done = { 200: doneSchema };

/** Registers the routes of sessions. Only a room's hosts, or a person who practises, can start and change them. */
export async function sessionRoutes(
	app: TypedApp,
	{ audit, checkFeedbacks, me, sessions, store, wearers }: SessionRoutesContext,
): Promise<void> {
	app.get(
		"/api/sessions",
		{
			config: { permission: "platform:see", audit: { exempt: "no past samples" } },
			schema: { summary: "List the sessions that I took part in, newest first", tags, response: list },
		},
		async ({ identity }) => ({ sessions: await sessions.ofPerson(identity, (await me.view(identity)).id) }),
	);

	app.get(
		"/api/me/running-sessions",
		{
			config: { permission: "platform:see", audit: { exempt: "no past samples" } },
			schema: { summary: "List the sessions that are running in my rooms", tags, response: list },
		},
		async ({ identity }) => {
			const roomIds = store.of((await me.view(identity)).id).map(({ id }) => id);
			return { sessions: await sessions.runningIn(identity, roomIds) };
		},
	);

	app.get(
		"/api/sessions/:id",
		{
			config: { permission: "platform:see", audit: { exempt: "no past samples" } },
			schema: { summary: "Get a session", tags, params: z.object({ id: sessionId }), response: one },
		},
		async ({ identity, params: { id } }) => ({ session: await sessions.get(identity, id) }),
	);

	app.get(
		"/api/rooms/:id/sessions",
		{
			config: { permission: "room:see", audit: { exempt: "no past samples" } },
			schema: { summary: "List a room's sessions, newest first", tags, params: roomParams, response: list },
		},
		async ({ identity, params: { id } }) => {
			const room = store.get(id);
			const all = await sessions.withAttendees(identity, room);
			// The practice of the demo's people is stored in their group's room, but is none of its sessions.
			return { sessions: room.roomKind === "practice" ? all : all.filter(({ is_practice }) => !is_practice) };
		},
	);

	app.post(
		"/api/rooms/:id/sessions",
		{
			config: { permission: "room:guide", audit: "start a session" },
			schema: { summary: "Start a session", tags, params: roomParams, body: newSessionSchema, response: one },
		},
		async ({ body, identity, params: { id } }) => {
			const room = store.get(id);
			room.require("sessions");
			await checkFeedbacks(body.plan);
			const hostId = room.practiceOf ?? (await me.account(identity));
			const assignments = wearers.checkAll(identity, body.wearers, {
				room_id: room.id,
				followed_room_id: null,
			});
			const started = await sessions.start(room, hostId, body.name, body.plan, undefined, assignments);
			return { session: await sessions.get(identity, started) };
		},
	);

	app.post(
		"/api/rooms/:id/sessions/:session/next",
		{
			config: { permission: "room:guide", audit: "start the next phase" },
			schema: {
				summary: "Start the next phase; after the last phase, end the session",
				tags,
				params,
				body: nextPhaseSchema,
				response: one,
			},
		},
		async ({ body: { current, phase }, identity, params: { id, session } }) => {
			await checkFeedbacks(phase ? [phase] : []);
			await sessions.advance(id, session, current, phase);
			return { session: await sessions.get(identity, session) };
		},
	);

	app.put(
		"/api/rooms/:id/sessions/:session/targets/:person",
		{
			config: { permission: "room:guide", audit: { inHandler: TARGET_ACTION } },
			schema: {
				summary: "Move the target of a member's feedback in the running phase",
				tags,
				params: params.extend({ person: z.string().min(1).max(1_000).describe("The member's id.") }),
				body: targetChangeSchema,
				response: done,
			},
		},
		async ({ body: { current, target }, identity, params: { id, person, session } }) => {
			const room = store.get(id);
			await sessions.moveTarget(room, session, person, current, target);
			// Admins read the audit log, so the entry names neither the person nor the target.
			audit.record(identity, { action: TARGET_ACTION, entity: "rooms", entityId: room.id });
			return { ok: true };
		},
	);

	app.patch(
		"/api/rooms/:id/sessions/:session",
		{
			config: { permission: "room:guide", audit: "change a session" },
			schema: {
				summary: "Pause, resume, end or rename a session",
				tags,
				params,
				body: sessionChangeSchema,
				response: one,
			},
		},
		async ({ body, identity, params: { id, session } }) => {
			if (body.paused !== undefined) await sessions.setPaused(id, session, body.paused);
			await sessions.change(id, session, body);
			return { session: await sessions.get(identity, session) };
		},
	);

	app.delete(
		"/api/rooms/:id/sessions/:session",
		{
			config: { permission: "room:guide", audit: "delete a session" },
			schema: { summary: "Delete a session (its samples are kept)", tags, params, response: done },
		},
		async ({ params: { id, session } }) => {
			await sessions.remove(id, session);
			return { ok: true };
		},
	);

	app.put(
		"/api/rooms/:id/sessions/:session/attendance",
		{
			config: { permission: "room:take part", audit: { exempt: "own data" } },
			schema: { summary: "Record that I have joined a running session", tags, params, response: done },
		},
		async ({ identity, params: { id, session } }) => {
			await sessions.attend(id, session, personOf(identity)?.id ?? (await me.account(identity)));
			return { ok: true };
		},
	);

	for (const [method, summary] of [
		["PUT", "Ask the hosts for a pause"],
		["DELETE", "Withdraw my request for a pause"],
	] as const)
		app.route({
			method,
			url: "/api/rooms/:id/sessions/:session/pause",
			config: { permission: "room:take part", audit: "pause or resume in a session" },
			schema: { summary, tags, params, response: done },
			handler: async ({ identity, params }) => {
				const { display_name: name, id } = await me.view(identity);
				await sessions.setPause(params.id, params.session, { id, name }, method === "PUT");
				return { ok: true as const };
			},
		});
}
