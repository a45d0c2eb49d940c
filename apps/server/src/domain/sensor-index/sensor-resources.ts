import { z } from "zod";
import type { AdminResources } from "../../resource.ts";
import type { Ownership } from "./ownership.ts";

/** A sensor's owner and visibility. */
export const sensorAccess = z.object({
	owner_id: z.uuid().nullable(),
	visibility: z
		.enum(["private", "room", "public"])
		.describe(
			"Who can see the sensor besides its owner: no one (`private`), members of its rooms (`room`) or everyone (`public`).",
		),
});

/** Returns the admin resources for sensors and their signals. */
export function sensorResources(ownership: Ownership): AdminResources {
	return {
		sensors: {
			title: "Sensors",
			about: "Sources of measurements",
			label: "name",
			audited: "external_id",
			edit: sensorAccess.partial(),
			change: ({ external_id }, { owner_id, visibility }) =>
				ownership.change(external_id, {
					...(owner_id !== undefined && { owner: owner_id }),
					...(visibility !== undefined && { visibility }),
				}),
		},
		sensor_attributes: { title: "Signals", about: "Signals that sensors measure", label: "attribute_id" },
		sensor_types: { title: "Sensor types", about: "Categories of sensors", label: "name" },
		given_names: {
			title: "Display settings",
			about: "Custom names, colours and units of sensors and signals",
			label: "name",
		},
	};
}
