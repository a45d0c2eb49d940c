import type { DatabasePart } from "../../../infrastructure/database/part.ts";
import type { Base } from "../../../part.ts";
import { linkRoutes } from "../../../routes/sensors/link-routes.ts";
import type { NamesPart } from "../../sensor-index/part.ts";
import { LinkedSensors } from "./linked-sensors.ts";

/** Links between sensors: pairs, and sensors derived from others. */
export function sensorLinksPart(
	{ parts }: Base,
	{ database, names }: { database: DatabasePart; names: NamesPart },
) {
	const linked = new LinkedSensors(database.ref);
	return parts.make({
		routes: (app) => linkRoutes(app, { linked, names }),
		resources: {
			sensor_sensor_connections: {
				title: "Linked sensors",
				about: "Paired sensors, or a sensor derived from another",
				label: "kind",
				canRemove: true,
			},
		},
	});
}
