import { LIMITS } from "@sensocto/protocol";
import { doneSchema, roomSensorTypeSchema, roomTypeSettingsSchema } from "@sensocto/protocol/schemas";
import { z } from "zod";
import type { RoomStore } from "../../domain/rooms/room-store.ts";
import type { RoomSensorTypes } from "../../domain/rooms/sensor-types/room-sensor-types.ts";
import type { TypedApp } from "../../infrastructure/typed-app.ts";

const tags = ["rooms"];
const ofRoom = z.object({ id: z.uuid().describe("The room's id.") });
const ofKind = ofRoom.extend({
	type: z.string().min(1).max(LIMITS.nameLength).describe("A sensor type, as in `sensor_type`."),
});
const done = { 200: doneSchema };

/** Routes for a room's display settings per sensor type. */
export async function sensorTypeRoutes(
	app: TypedApp,
	{ sensorTypes, store }: { sensorTypes: RoomSensorTypes; store: Pick<RoomStore, "get"> },
): Promise<void> {
	app.get(
		"/api/rooms/:id/sensor-types",
		{
			config: { permission: "room:see", audit: { exempt: "no personal data" } },
			schema: {
				summary: "List a room's display settings for sensor types",
				tags,
				params: ofRoom,
				response: { 200: z.object({ sensor_types: z.array(roomSensorTypeSchema) }) },
			},
		},
		async ({ params }) => ({ sensor_types: await sensorTypes.of(store.get(params.id).id) }),
	);

	app.put(
		"/api/rooms/:id/sensor-types/:type",
		{
			config: { permission: "room:change", audit: "show a kind of sensor" },
			schema: {
				summary: "Set a room's display settings for a sensor type",
				tags,
				params: ofKind,
				body: roomTypeSettingsSchema,
				response: done,
			},
		},
		async ({ body, params }) => {
			await sensorTypes.set(store.get(params.id), params.type, body);
			return { ok: true };
		},
	);

	app.delete(
		"/api/rooms/:id/sensor-types/:type",
		{
			config: { permission: "room:change", audit: "show a kind of sensor as usual" },
			schema: {
				summary: "Reset a room's display settings for a sensor type",
				tags,
				params: ofKind,
				response: done,
			},
		},
		async ({ params }) => {
			await sensorTypes.forget(store.get(params.id), params.type);
			return { ok: true };
		},
	);
}
