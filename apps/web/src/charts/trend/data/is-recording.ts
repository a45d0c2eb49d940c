import type { SensorSummary } from "@sensocto/protocol";

/** The connectors of imported files and of uploaded practice. */
const RECORDING_CONNECTORS = ["import", "practice"];

/** Whether a sensor's samples come from a file or an upload, so that no live samples are expected. */
export function isRecording(sensor: SensorSummary): boolean {
	return sensor.status !== "online" && RECORDING_CONNECTORS.includes(sensor.connector_id);
}
