import { z } from "zod";
import { type AdminResources, creation } from "../../../resource.ts";
import type { LinkedSensors } from "./linked-sensors.ts";

const newLink = z.object({
	from_sensor_id: z.uuid(),
	to_sensor_id: z.uuid(),
	kind: z.enum(["pair", "derived"]),
});

/** Returns the admin resource for links between sensors. */
export function linkResources(linked: LinkedSensors): AdminResources {
	return {
		sensor_sensor_connections: {
			title: "Linked sensors",
			about: "Paired sensors, or a sensor derived from another",
			label: "kind",
			create: creation(newLink, async (link) => {
				await linked.linkRows(
					link.from_sensor_id,
					link.to_sensor_id,
					link.kind === "pair" ? "pair" : "result",
				);
				return link;
			}),
			canRemove: true,
		},
	};
}
