import { phrase, SensoctoError } from "@sensocto/protocol";
import { doneSchema, linkedSensorSchema } from "@sensocto/protocol/schemas";
import { z } from "zod";
import type { SensorIndexPart } from "../../domain/sensor-index/part.ts";
import type { LinkedSensors } from "../../domain/sensors/links/linked-sensors.ts";
import type { TypedApp } from "../../infrastructure/typed-app.ts";
import { may } from "../../policy/may.ts";
import { sensorParams } from "./sensor-routes.ts";

const tags = ["sensors"];
const params = sensorParams.extend({ other: sensorParams.shape.id });
const done = { 200: doneSchema };

/** Registers the routes for links between sensors. */
export async function linkRoutes(
	app: TypedApp,
	{
		linked,
		sensorIndex: { ownership, registry, idResolver },
	}: { linked: LinkedSensors; sensorIndex: SensorIndexPart },
): Promise<void> {
	app.get(
		"/api/sensors/:id/links",
		{
			config: { permission: "sensor:see", audit: { exempt: "no past samples" } },
			schema: {
				summary: "List a sensor's linked sensors",
				tags,
				params: sensorParams,
				response: { 200: z.object({ links: z.array(linkedSensorSchema) }) },
			},
		},
		async ({ identity, params: { id } }) => {
			const links = (await linked.of(id)).filter(({ sensor_id }) =>
				may(identity, "see", ownership.resource(sensor_id)),
			);
			return {
				links: links.map((link) => ({
					...link,
					sensor_name: registry.lookup(link.sensor_id)?.name ?? link.sensor_name,
				})),
			};
		},
	);

	app.put(
		"/api/sensors/:id/links/:other",
		{
			config: { permission: "sensor:change", audit: "link" },
			schema: {
				summary: "Link two sensors",
				tags,
				params,
				body: linkedSensorSchema.pick({ relation: true }),
				response: done,
			},
		},
		async ({ body, identity, params }) => {
			const otherId = idResolver.resolveVisible(identity, params.other);
			if (otherId === params.id)
				throw new SensoctoError("bad_request", { received: phrase`the same sensor twice` });
			await linked.link(params.id, otherId, body.relation);
			return { ok: true };
		},
	);

	app.delete(
		"/api/sensors/:id/links/:other",
		{
			config: { permission: "sensor:change", audit: "unlink" },
			schema: { summary: "Unlink two sensors", tags, params, response: done },
		},
		async ({ identity, params }) => {
			await linked.unlink(params.id, idResolver.resolveVisible(identity, params.other));
			return { ok: true };
		},
	);
}
