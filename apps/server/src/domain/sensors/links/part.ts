import type { DatabasePart } from "../../../infrastructure/database/part.ts";
import type { Base } from "../../../part.ts";
import { linkRoutes } from "../../../routes/sensors/link-routes.ts";
import type { SensorIndexPart } from "../../sensor-index/part.ts";
import { linkResources } from "./link-resources.ts";
import { LinkedSensors } from "./linked-sensors.ts";

/** Links between sensors: pairs, and sensors derived from others. */
export function sensorLinksPart(
	{ parts }: Base,
	{ database, sensorIndex }: { database: DatabasePart; sensorIndex: SensorIndexPart },
) {
	const linked = new LinkedSensors(database.ref);
	return parts.make({
		routes: (app) => linkRoutes(app, { linked, sensorIndex }),
		resources: linkResources(linked),
	});
}
