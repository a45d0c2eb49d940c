import type { DatabasePart } from "../../../infrastructure/database/part.ts";
import type { Base } from "../../../part.ts";
import { linkResources } from "./link-resources.ts";
import { LinkedSensors } from "./linked-sensors.ts";

/** Links between sensors: pairs, and sensors derived from others. */
export function sensorLinksPart({ parts }: Base, { database }: { database: DatabasePart }) {
	const linked = new LinkedSensors(database.ref);
	return parts.make({ resources: linkResources(linked) }, { linked });
}
