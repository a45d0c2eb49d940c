import type { Base } from "../../part.ts";
import type { DomainParts } from "../domain-parts.ts";
import { SampleRepairs } from "./sample-repairs.ts";

/** Repairs of stored samples: shifting their times, and marking values as missing. */
export function repairsPart(
	{ clock, parts }: Base,
	{
		database,
		history,
		rooms,
		sensorIndex,
		sensors,
	}: Pick<DomainParts, "database" | "history" | "rooms" | "sensorIndex" | "sensors">,
) {
	const repairs = new SampleRepairs({
		clock,
		gate: database.gate,
		grants: rooms.grants,
		ownership: sensorIndex.ownership,
		removals: history.removals,
		sensors: sensors.removals,
		sources: sensorIndex.sources,
	});
	return parts.make({}, { repairs });
}
