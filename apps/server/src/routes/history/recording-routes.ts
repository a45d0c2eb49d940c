import { SensoctoError } from "@sensocto/protocol";
import {
	doneSchema,
	newRecordingSchema,
	type Recording,
	recordingChangeSchema,
	recordingSchema,
} from "@sensocto/protocol/schemas";
import { z } from "zod";
import type { Recordings } from "../../domain/recordings/recordings.ts";
import type { RoomStore } from "../../domain/rooms/room-store.ts";
import type { Ownership } from "../../domain/sensor-index/ownership.ts";
import type { SensorIdResolver } from "../../domain/sensor-index/sensor-id-resolver.ts";
import type { TypedApp } from "../../infrastructure/typed-app.ts";
import type { Identity } from "../../policy/identity.ts";
import { may, readableRanges } from "../../policy/may.ts";

interface RecordingRoutesContext {
	readonly recordings: Recordings;
	readonly store: Pick<RoomStore, "find">;
	readonly ownership: Pick<Ownership, "resource">;
	readonly idResolver: Pick<SensorIdResolver, "resolveVisible">;
	/** Returns the caller's account id. @throws SensoctoError `account_needed` */
	readonly account: (who: Identity) => Promise<string>;
}

const tags = ["recordings"];
const params = z.object({ id: z.uuid().describe("The recording's id.") });
const answer = { 200: z.object({ recording: recordingSchema }) };

/** Registers the routes for the caller's recordings. */
export async function recordingRoutes(
	app: TypedApp,
	{ account, ownership, recordings, idResolver, store }: RecordingRoutesContext,
): Promise<void> {
	/** Omits the sensors whose data was withdrawn from the caller. */
	const shown = (who: Identity, recording: Recording): Recording => {
		const sensors = recording.sensors.filter((id) => may(who, "see past", ownership.resource(id)));
		const wearers = recordings.wearers.of(who, recording.id, sensors);
		return { ...recording, sensors, ...(wearers.length > 0 && { wearers }) };
	};

	app.get(
		"/api/recordings",
		{
			config: { permission: "self:see", audit: { exempt: "own data" } },
			schema: {
				summary: "List my recordings, newest first",
				tags,
				response: { 200: z.object({ recordings: z.array(recordingSchema) }) },
			},
		},
		async ({ identity }) => ({
			recordings: (await recordings.of(identity, await account(identity))).map((each) =>
				shown(identity, each),
			),
		}),
	);

	app.post(
		"/api/recordings",
		{
			config: { permission: "self:change", audit: "begin a recording" },
			schema: {
				summary: "Start a recording, or create one from a past time range",
				tags,
				body: newRecordingSchema,
				response: answer,
			},
		},
		async ({ body: { follow_room, from, name, sensors, to, wearers }, identity }) => {
			const owner = await account(identity);
			const follows = follow_room === undefined ? undefined : store.find(follow_room.toLowerCase());
			if (follow_room !== undefined && (follows === undefined || !may(identity, "see", follows)))
				throw new SensoctoError("room_not_found", { room_id: follow_room });
			follows?.require("sharing");
			const ids = sensors.map((id) => idResolver.resolveVisible(identity, id, "see past"));
			if (ids.some((id) => readableRanges(identity, ownership.resource(id)).length === 0))
				throw new SensoctoError("history_not_shared");
			const recording = await recordings.add(owner, {
				name,
				sensors: ids,
				follows,
				assignments: recordings.wearers.checkAll(identity, wearers, {
					room_id: null,
					followed_room_id: follows?.id ?? null,
				}),
				...(from !== undefined && { from: Date.parse(from) }),
				...(to && { to: Date.parse(to) }),
			});
			return { recording: shown(identity, recording) };
		},
	);

	app.patch(
		"/api/recordings/:id",
		{
			config: { permission: "self:change", audit: "change a recording" },
			schema: {
				summary: "Stop or rename a recording",
				tags,
				params,
				body: recordingChangeSchema,
				response: answer,
			},
		},
		async ({ body, identity, params: { id } }) => {
			const owner = await account(identity);
			return { recording: shown(identity, await recordings.change(identity, owner, id, body)) };
		},
	);

	app.delete(
		"/api/recordings/:id",
		{
			config: { permission: "self:change", audit: "forget a recording" },
			schema: {
				summary: "Delete a recording (its samples are kept)",
				tags,
				params,
				response: { 200: doneSchema },
			},
		},
		async ({ identity, params: { id } }) => {
			const owner = await account(identity);
			await recordings.remove(identity, owner, id);
			return { ok: true };
		},
	);
}
