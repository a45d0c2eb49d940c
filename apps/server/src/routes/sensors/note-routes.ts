import { type ClockName, LOBBY_ROOM_ID } from "@sensocto/protocol";
import { doneSchema, type SensorNoteList, sensorNoteListSchema } from "@sensocto/protocol/schemas";
import { z } from "zod";
import type { Me } from "../../accounts/me.ts";
import type { SignalOpener } from "../../domain/reading/signal-opener.ts";
import type { Sessions } from "../../domain/recordings/sessions/sessions.ts";
import type { Annotations } from "../../domain/rooms/annotations/annotations.ts";
import type { RoomStore } from "../../domain/rooms/room-store.ts";
import type { Ownership } from "../../domain/sensor-index/ownership.ts";
import type { TypedApp } from "../../infrastructure/typed-app.ts";
import type { Identity } from "../../policy/identity.ts";
import { may, reachOfNote } from "../../policy/may.ts";
import { serverClock } from "../history/requested-range.ts";
import { withTimes } from "./note-clock.ts";
import { sensorParams } from "./sensor-routes.ts";

interface NoteRoutesContext {
	readonly annotations: Pick<Annotations, "notesOf" | "removeNote" | "removeNotes">;
	readonly me: Pick<Me, "view">;
	readonly opener: Pick<SignalOpener, "timeline">;
	readonly ownership: Pick<Ownership, "resource">;
	readonly sessions: Pick<Sessions, "attendedBy">;
	readonly store: Pick<RoomStore, "find" | "resource">;
}

/** Number of a sensor's newest sessions whose phases are listed. */
const MAX_SESSIONS = 100;

/** Registers the routes that list and delete what people have marked on a sensor's time axis. */
export function noteRoutes(app: TypedApp, context: NoteRoutesContext): void {
	const { annotations, me, opener, ownership, sessions, store } = context;

	async function notesOf(
		who: Identity,
		id: string,
		clock: ClockName,
	): Promise<SensorNoteList["annotations"]> {
		const notes = await annotations.notesOf(who, (await me.view(who)).id, id);
		if (clock === "server") return notes;
		const timeline = await opener.timeline(who, id);
		return notes.map((note) => withTimes(note, (time) => timeline.toDevice(time)));
	}

	async function phasesOf(who: Identity, sensorId: string): Promise<SensorNoteList["phases"]> {
		const bySession: SensorNoteList["phases"][] = [];
		for await (const { phases } of sessions.attendedBy(who, { sensorId }, { expected: MAX_SESSIONS })) {
			bySession.unshift(phases);
			if (bySession.length === MAX_SESSIONS) break;
		}
		return bySession.flat();
	}

	app.get(
		"/api/sensors/:id/notes",
		{
			config: { permission: "sensor:see past", audit: { exempt: "no past samples" } },
			schema: {
				summary: "List a sensor's annotations with my permissions, and the phases of its sessions",
				description: `The phases are those of the newest ${MAX_SESSIONS} sessions that the caller may see.`,
				tags: ["sensors"],
				params: sensorParams,
				querystring: z.object({
					clock: serverClock.describe("The clock of the annotations. Phases are on the server's."),
				}),
				response: { 200: sensorNoteListSchema },
			},
		},
		async ({ identity, params: { id }, query }) => ({
			annotations: await notesOf(identity, id, query.clock),
			phases: await phasesOf(identity, id),
			may_add:
				may(identity, "take part", store.resource(LOBBY_ROOM_ID)) &&
				may(identity, "see", ownership.resource(id)),
			may_remove: may(identity, "change", ownership.resource(id)),
			shared_in: reachOfNote(identity, ownership.resource(id))
				.filter((roomId) => roomId !== LOBBY_ROOM_ID)
				.flatMap((roomId) => store.find(roomId)?.details.name ?? []),
			reaches_only_owner: reachOfNote(identity, ownership.resource(id)).length === 0,
		}),
	);

	app.delete(
		"/api/sensors/:id/notes",
		{
			config: { permission: "sensor:change", audit: "delete all notes" },
			schema: {
				summary: "Delete all notes about a sensor",
				description:
					"Includes other people's private notes, and those in rooms that the caller cannot see. Annotations of a whole room leave the sensor's notes and exports, but stay in their rooms.",
				tags: ["sensors"],
				params: sensorParams,
				response: { 200: doneSchema },
			},
		},
		async ({ identity, params: { id } }) => {
			await annotations.removeNotes(identity, id);
			return { ok: true };
		},
	);

	app.delete(
		"/api/sensors/:id/notes/:annotation",
		{
			config: { permission: "sensor:change", audit: "delete an annotation" },
			schema: {
				summary: "Delete one of a sensor's notes",
				description:
					"An annotation of a whole room leaves the sensor's notes and exports, but stays in its room.",
				tags: ["sensors"],
				params: sensorParams.extend({ annotation: z.uuid() }),
				response: { 200: doneSchema },
			},
		},
		async ({ identity, params: { annotation, id } }) => {
			await annotations.removeNote(identity, id, annotation);
			return { ok: true };
		},
	);
}
