import { LIMITS, phrase, SensoctoError } from "@sensocto/protocol";
import { annotationAudienceSchema, annotationSchema, doneSchema } from "@sensocto/protocol/schemas";
import { z } from "zod";
import type { Me } from "../../accounts/me.ts";
import type { SignalOpener } from "../../domain/reading/signal-opener.ts";
import type { Annotations } from "../../domain/rooms/annotations/annotations.ts";
import type { RoomStore } from "../../domain/rooms/room-store.ts";
import type { Ownership } from "../../domain/sensor-index/ownership.ts";
import type { TypedApp } from "../../infrastructure/typed-app.ts";
import { may } from "../../policy/may.ts";
import type { AuditLog } from "../../storage/audit/audit-log.ts";
import type { RoomViews } from "../../web/rooms/room-views.ts";
import { instant } from "../history/instant.ts";
import { serverClock } from "../history/requested-range.ts";
import { withTimes } from "../sensors/note-clock.ts";
import { sensorParams } from "../sensors/sensor-routes.ts";
import { roomParams } from "./room-routes.ts";

interface AnnotationRoutesContext {
	readonly annotations: Annotations;
	readonly audit: Pick<AuditLog, "record">;
	readonly me: Me;
	readonly opener: Pick<SignalOpener, "timeline">;
	readonly ownership: Pick<Ownership, "resource">;
	readonly store: RoomStore;
	readonly views: Pick<RoomViews, "nameIn" | "sees">;
}

const tags = ["rooms"];

const DELETION = "delete an annotation";

const moment = z.union([z.number().min(0).max(LIMITS.timestampMs), instant]);

const text = z.string().trim().max(2_000).optional();

const body = z.object({
	type: z.enum(["marker", "note", "highlight"]).default("marker"),
	at: moment.describe("Time of the annotation: ms since 1970, or ISO 8601."),
	sensor_id: z.string().min(1).max(LIMITS.idBytes).nullable().default(null).describe("Null for all signals."),
	data: z
		.object({
			text,
			until: moment.optional().describe("End of the time range."),
			follows_samples: annotationSchema.shape.data.shape.follows_samples,
		})
		.default({}),
	audience: annotationAudienceSchema.default("room").describe("Who can read it besides the author."),
});

const rangeQuery = z.object({ from: instant.optional(), to: instant.optional() });

const listed = { 200: z.object({ annotations: z.array(annotationSchema) }) };

const rangeOf = ({ from = 0, to = LIMITS.timestampMs }: z.infer<typeof rangeQuery>) => ({ from, to });

/** Routes for annotations, which appear on the plots of everyone in the room. */
export async function annotationRoutes(
	app: TypedApp,
	{ annotations, audit, me, opener, ownership, store, views }: AnnotationRoutesContext,
): Promise<void> {
	app.get(
		"/api/rooms/:id/annotations",
		{
			config: { permission: "room:see", audit: { exempt: "no past samples" } },
			schema: {
				summary: "List a room's annotations",
				tags,
				params: roomParams,
				querystring: rangeQuery,
				response: listed,
			},
		},
		async ({ identity, params, query }) => ({
			annotations: await annotations.read(identity, store.get(params.id).id, rangeOf(query)),
		}),
	);

	app.get(
		"/api/rooms/:id/annotated-sensors",
		{
			config: { permission: "room:see", audit: { exempt: "no past samples" } },
			schema: {
				summary: "List the sensors that were in a room at the time of an annotation",
				description: "Omits sensors whose history at that time you may not read.",
				tags,
				params: roomParams,
				querystring: z.object({ at: instant.describe("The annotation's time.") }),
				response: { 200: z.object({ sensors: z.array(z.string()) }) },
			},
		},
		async ({ identity, params, query }) => ({
			sensors: await annotations.sensorsAt(identity, store.get(params.id).id, query.at),
		}),
	);

	app.get(
		"/api/sensors/:id/annotations",
		{
			config: { permission: "sensor:see past", audit: { exempt: "no past samples" } },
			schema: {
				summary: "List the annotations about a sensor, from all rooms",
				tags: ["sensors"],
				params: sensorParams,
				querystring: rangeQuery.extend({ clock: serverClock }),
				response: listed,
			},
		},
		async ({ identity, params, query }) => {
			const range = rangeOf(query);
			if (query.clock === "server")
				return { annotations: await annotations.ofSensor(identity, params.id, range) };
			const timeline = await opener.timeline(identity, params.id);
			const notes = (await annotations.ofSensor(identity, params.id, rangeOf({}))).map((note) =>
				withTimes(note, (time) => timeline.toDevice(time)),
			);
			return {
				annotations: notes.filter(({ at, data }) => at <= range.to && (data.until ?? at) >= range.from),
			};
		},
	);

	app.post(
		"/api/rooms/:id/annotations",
		{
			config: { permission: "room:take part", audit: { exempt: "stored with its author" } },
			schema: {
				summary: "Add an annotation",
				tags,
				params: roomParams,
				querystring: z.object({ clock: serverClock }),
				body,
				response: { 201: z.object({ annotation: annotationSchema }) },
			},
		},
		async ({ body, identity, params, query }, reply) => {
			const room = store.get(params.id);
			const { audience, ...note } = body;
			if (note.sensor_id !== null && !views.sees(identity, note.sensor_id))
				throw new SensoctoError("sensor_not_found", { sensor_id: body.sensor_id });
			if (note.sensor_id === null && note.data.follows_samples !== undefined)
				throw new SensoctoError("validation_failed", { received: phrase`follows_samples needs a sensor_id` });
			if (note.sensor_id === null && query.clock === "device")
				throw new SensoctoError("validation_failed", { received: phrase`clock=device needs a sensor_id` });
			const timeline =
				query.clock === "device" ? await opener.timeline(identity, note.sensor_id!) : undefined;
			const toServer = (time: number): number =>
				Math.min(Math.max(0, timeline!.toServer(time)), LIMITS.timestampMs);
			const { display_name: name, id } = await me.view(identity);
			// A guest needs no anonymity in a note that reaches only the people with whom its sensor is shared.
			const isNamed = note.sensor_id !== null && ownership.resource(note.sensor_id).visibility !== "public";
			const author = isNamed ? { id, name } : views.nameIn(room, { id, name });
			reply.code(201);
			const added = await annotations.add(room.id, author, {
				...(timeline ? withTimes(note, toServer) : note),
				...(audience !== "room" && { audience }),
			});
			return { annotation: timeline ? withTimes(added, (time) => timeline.toDevice(time)) : added };
		},
	);

	app.patch(
		"/api/rooms/:id/annotations/:annotation",
		{
			config: { permission: "room:take part", audit: { exempt: "stored with its author" } },
			schema: {
				summary: "Edit my annotation about a sensor",
				tags,
				params: roomParams.extend({ annotation: z.uuid() }),
				body: z.strictObject({ text, audience: annotationAudienceSchema.optional() }),
				response: { 200: z.object({ annotation: annotationSchema }) },
			},
		},
		async ({ body, identity, params }) => {
			const { id } = await me.view(identity);
			return {
				annotation: await annotations.edit(identity, id, store.get(params.id).id, params.annotation, body),
			};
		},
	);

	app.delete(
		"/api/rooms/:id/annotations/:annotation",
		{
			// The owner of the annotation's sensor needs no access to the room.
			config: { permission: "platform:see", audit: { inHandler: DELETION } },
			schema: {
				summary: "Delete an annotation",
				tags,
				params: roomParams.extend({ annotation: z.uuid() }),
				response: { 200: doneSchema },
			},
		},
		async ({ identity, params: { annotation, id } }) => {
			const room = store.get(id);
			await annotations.remove(identity, id, annotation).catch((error: unknown) => {
				if (!may(identity, "see", room)) throw new SensoctoError("room_not_found", { room_id: id });
				throw may(identity, "take part", room) ? error : new SensoctoError("forbidden");
			});
			audit.record(identity, { action: DELETION, entity: "rooms", entityId: id, changes: { annotation } });
			return { ok: true };
		},
	);
}
