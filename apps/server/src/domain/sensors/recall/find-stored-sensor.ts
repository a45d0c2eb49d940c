import type { SensorSummary } from "@sensocto/protocol";
import type { SensorStore } from "../../../storage/history/sensor-store.ts";
import { toRecord, toSummary } from "../../sensor-index/known-sensors.ts";
import { summarise } from "../listing/summarise.ts";

/** Returns the summary of a stored sensor that is not in the registry, or undefined if none has this id. */
export async function findStoredSensor(
	store: Pick<SensorStore, "find">,
	sensorId: string,
): Promise<SensorSummary | undefined> {
	const [sensor] = await store.find([sensorId]);
	if (sensor === undefined) return undefined;
	const record = toRecord(sensor, 0);
	record.lastSummary = toSummary(sensor);
	return summarise(record, { level: () => "none" });
}
