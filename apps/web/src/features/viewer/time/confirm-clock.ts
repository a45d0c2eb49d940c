import { sensorApi } from "../../../api/sensor-api.ts";
import { changes } from "../../../stores/changes.svelte.ts";
import { directory } from "../../../stores/directory.svelte.ts";

/** Confirms a sensor's inferred clock offset or withdraws the confirmation, and reloads the samples and notes. */
export async function confirmClock(sensorId: string, confirmed: boolean): Promise<void> {
	directory.learn(await sensorApi.confirmClock(sensorId, confirmed));
	changes.sensors.report(sensorId);
}
