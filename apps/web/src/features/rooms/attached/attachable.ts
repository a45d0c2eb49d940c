import type { SensorSummary } from "@sensocto/protocol";
import type { Recording } from "@sensocto/protocol/schemas";
import { readExtent } from "../../../api/history-api.ts";
import { recordingApi } from "../../../api/recording-api.ts";

/** A session, a recording or an imported file that a user can attach to a room. */
export interface Attachable {
	readonly id: string;
	readonly name: string;
	readonly from: string;
	readonly to?: string | null;
	/** Creates the recording that an imported file still lacks, and returns its ID. */
	readonly record?: () => Promise<string>;
}

/** Returns whether a recording contains all samples of a sensor. A running one cannot be attached, so it does not count. */
export function covers(
	{ from, sensors, to }: Recording,
	sensorId: string,
	{ fromMs, toMs }: { fromMs: number; toMs: number },
): boolean {
	return sensors.includes(sensorId) && to !== null && Date.parse(from) <= fromMs && Date.parse(to) > toMs;
}

/** Returns all samples of an imported sensor as one item. Returns no item if it has none, or a recording has them all. */
export async function attachableImport(
	{ sensor_id, sensor_name: name }: SensorSummary,
	recordings: readonly Recording[],
): Promise<Attachable[]> {
	const extent = await readExtent(sensor_id);
	if (extent === null || recordings.some((each) => covers(each, sensor_id, extent))) return [];
	const from = new Date(extent.fromMs).toISOString();
	const to = new Date(extent.toMs + 1).toISOString();
	let recordingId: string | undefined;
	const record = async (): Promise<string> => {
		recordingId ??= (await recordingApi.begin({ name, sensors: [sensor_id], from, to })).id;
		return recordingId;
	};
	return [{ id: sensor_id, name, from, to, record }];
}
