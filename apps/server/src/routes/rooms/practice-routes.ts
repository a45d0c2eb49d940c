import { doneSchema, guidedSessionSchema, newSessionSchema } from "@sensocto/protocol/schemas";
import { z } from "zod";
import type { Participants } from "../../domain/recordings/sessions/participants.ts";
import type { PracticeRooms } from "../../domain/rooms/practice-rooms.ts";
import type { PracticeSharing } from "../../domain/rooms/sharing/practice-sharing.ts";
import type { TypedApp } from "../../infrastructure/typed-app.ts";
import type { Identity } from "../../policy/identity.ts";
import type { SessionRoutesContext } from "./session-routes.ts";

interface PracticeRoutesContext extends Pick<SessionRoutesContext, "me" | "sessions" | "store"> {
	readonly participants: Pick<Participants, "names">;
	readonly practice: Pick<PracticeRooms, "open">;
	readonly practiceSharing: Pick<PracticeSharing, "set">;
}

const tags = ["sessions"];
const params = z.object({ id: z.uuid().describe("The room's id.") });
const people = z.object({ people: z.array(z.object({ id: z.string(), name: z.string() })) });

/** Registers the routes that start practice and share it. A running practice is controlled like any session. */
export function practiceRoutes(app: TypedApp, context: PracticeRoutesContext): void {
	const { me, participants, practice, practiceSharing, sessions, store } = context;
	const personIdOf = async (who: Identity): Promise<string> =>
		who.kind === "guest" ? who.id : me.account(who);

	app.post(
		"/api/practice",
		{
			config: { permission: "self:see", audit: { exempt: "own data" } },
			schema: {
				summary: "Start a session in my practice room",
				description:
					"Ends the practice that is running. The session records the sensors that I add to its room.",
				tags,
				body: newSessionSchema,
				response: { 200: z.object({ session: guidedSessionSchema }) },
			},
		},
		async ({ body: { name, plan }, identity }) => {
			const personId = await personIdOf(identity);
			const room = await practice.open(personId);
			await sessions.endRunning(room.id);
			return { session: await sessions.get(identity, await sessions.start(room, personId, name, plan)) };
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
				await practiceSharing.set(store.get(id).id, await personIdOf(identity), method === "PUT");
				return { ok: true as const };
			},
		});
}
