import type { Base } from "../../part.ts";
import type { DomainParts } from "../domain-parts.ts";
import type { ThresholdWatch } from "../thresholds/threshold-watch.ts";
import { SampleRepairs } from "./sample-repairs.ts";

interface Dependencies
	extends Pick<DomainParts, "cluster" | "database" | "history" | "rooms" | "sensorIndex" | "sensors"> {
	readonly thresholds: { readonly watch: Pick<ThresholdWatch, "followShift" | "followValues"> };
}

/** Edits of stored samples, and their undo: shifting times, rescaling values, and marking values as missing. */
export function repairsPart(
	{ clock, parts }: Base,
	{ cluster, database, history, rooms, sensorIndex, sensors, thresholds }: Dependencies,
) {
	const repairs = new SampleRepairs({
		clock,
		database: database.ref,
		grants: rooms.grants,
		ownership: sensorIndex.ownership,
		peers: cluster.peers,
		removals: history.removals,
		sensors: sensors.removals,
		sources: sensorIndex.sources,
	});
	repairs.shiftListeners.add((shift) => thresholds.watch.followShift(shift));
	repairs.valueListeners.add((changed) => thresholds.watch.followValues(changed, clock.now()));
	return parts.make({}, { repairs });
}
