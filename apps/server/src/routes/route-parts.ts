import type { Base, Part } from "../part.ts";
import { accountRoutesPart } from "./accounts/part.ts";
import { adminRoutesPart } from "./admin/part.ts";
import { blobRoutesPart } from "./blobs/part.ts";
import { deviceRoutesPart } from "./devices/part.ts";
import { historyRoutesPart } from "./history/part.ts";
import { roomRoutesPart } from "./rooms/part.ts";
import { sensorRoutesPart } from "./sensors/part.ts";
import type { ServerParts } from "./server-parts.ts";
import { socketRoutesPart } from "./socket/part.ts";
import { viewRoutesPart } from "./views/part.ts";

const SUBJECTS = [
	accountRoutesPart,
	adminRoutesPart,
	blobRoutesPart,
	deviceRoutesPart,
	historyRoutesPart,
	roomRoutesPart,
	sensorRoutesPart,
	socketRoutesPart,
	viewRoutesPart,
];

/** Returns the parts that mount the HTTP routes, one for each subject. */
export function routeParts(base: Base, server: ServerParts): Part[] {
	return SUBJECTS.map((create) => create(base, server));
}
