import { PRACTICE_LIMITS } from "@sensocto/protocol";
import {
	doneSchema,
	finishedPracticeSchema,
	guidedSessionSchema,
	newPracticeSchema,
} from "@sensocto/protocol/schemas";
import type { Clock } from "@sensocto/supervision";
import { z } from "zod";
import type { Me } from "../../accounts/me.ts";
import type { PracticeInbox } from "../../domain/practice/inbox/practice-inbox.ts";
import type { RestrictedPractice } from "../../domain/practice/restricted-practice.ts";
import type { Participants } from "../../domain/recordings/sessions/participants.ts";
import type { PracticeSharing } from "../../domain/rooms/sharing/practice/practice-sharing.ts";
import type { TypedApp } from "../../infrastructure/typed-app.ts";
import type { SessionRoutesContext } from "./session-routes.ts";

interface PracticeRoutesContext extends Pick<SessionRoutesContext, "checkFeedbacks" | "sessions" | "store"> {
	readonly me: Pick<Me, "personId">;
	readonly clock: Pick<Clock, "now">;
	readonly inbox: Pick<PracticeInbox, "receive" | "start">;
	readonly participants: Pick<Participants, "names">;
	readonly practiceSharing: Pick<PracticeSharing, "resume" | "set">;
	readonly restricted: RestrictedPractice;
}

const tags = ["sessions"];
const params = z.object({ id: z.uuid().describe("The room's id.") });
const people = z.object({ people: z.array(z.object({ id: z.string(), name: z.string() })) });

/** Registers the routes that start, receive and share practice. A running practice is controlled like any session. */
export function practiceRoutes(app: TypedApp, context: PracticeRoutesContext): void {
	const { checkFeedbacks, clock, inbox, me, participants, practiceSharing, restricted, sessions, store } =
		context;

	app.post(
		"/api/practice",
		{
			config: { permission: "self:see", audit: { exempt: "own data" } },
			schema: {
				summary: "Start a session in my practice room",
				description:
					"Ends the practice that is running. The session records the sensors that I add to its room.",
				tags,
				body: newPracticeSchema,
				response: { 200: z.object({ session: guidedSessionSchema }) },
			},
		},
		async ({ body, identity }) => {
			const personId = await me.personId(identity);
			await restricted.checkStart(identity, personId);
			await checkFeedbacks(body.plan);
			const id = await inbox.start(identity, personId, {
				...body,
				id: body.id?.toLowerCase(),
			});
			return { session: await sessions.get(identity, id) };
		},
	);

	app.put(
		"/api/practice/:id",
		{
			bodyLimit: PRACTICE_LIMITS.bodyBytes,
			config: { permission: "self:see", audit: { exempt: "own data" } },
			schema: {
				summary: "Store a practice that my device has run by itself",
				description: "A repeated request stores only `feeling.after`, and never restores a deleted session.",
				tags,
				params: z.object({ id: z.uuidv7().describe("The session's id, which the device chooses.") }),
				body: finishedPracticeSchema,
				response: { 200: doneSchema },
			},
		},
		async ({ body, identity, params: { id } }) => {
			const personId = await me.personId(identity);
			await restricted.checkUpload(identity, personId, id, body);
			await checkFeedbacks(body.plan);
			await inbox.receive(identity, personId, id.toLowerCase(), body);
			return { ok: true as const };
		},
	);

	app.get(
		"/api/time",
		{
			config: { permission: "platform:see", audit: { exempt: "no past samples" } },
			schema: {
				summary: "Get the server's time, from which a device dates its practice",
				tags,
				response: { 200: z.object({ server_time_ms: z.number() }) },
			},
		},
		async (_request, reply) => {
			reply.header("cache-control", "no-store");
			return { server_time_ms: clock.now() };
		},
	);

	app.get(
		"/api/rooms/:id/practice",
		{
			config: { permission: "room:change", audit: { exempt: "no past samples" } },
			schema: {
				summary: "List the members who share their practice with the room's hosts",
				tags,
				params,
				response: { 200: people },
			},
		},
		async ({ params: { id } }) => {
			const names = await participants.names([...store.get(id).practiceGrants.keys()]);
			const sharers = Array.from(names, ([personId, name]) => ({ id: personId, name }));
			return { people: sharers.sort((a, b) => a.name.localeCompare(b.name)) };
		},
	);

	app.patch(
		"/api/rooms/:id/practice",
		{
			config: { permission: "room:see", audit: "change sharing" },
			schema: {
				summary: "Resume sharing my practice with a room's hosts",
				description: "The practice of the pause stays private, and other rooms stay paused.",
				tags,
				params,
				body: z.object({ paused: z.literal(false) }),
				response: { 200: doneSchema },
			},
		},
		async ({ identity, params: { id } }) => {
			await practiceSharing.resume(store.get(id).id, await me.personId(identity));
			return { ok: true as const };
		},
	);

	for (const [method, summary] of [
		["PUT", "Share my past and future practice with a room's hosts"],
		["DELETE", "Stop sharing my practice with a room's hosts"],
	] as const)
		app.route({
			method,
			url: "/api/rooms/:id/practice",
			config: { permission: "room:see", audit: "change sharing" },
			schema: { summary, tags, params, response: { 200: doneSchema } },
			handler: async ({ identity, params: { id } }) => {
				await practiceSharing.set(store.get(id).id, await me.personId(identity), method === "PUT");
				return { ok: true as const };
			},
		});
}
