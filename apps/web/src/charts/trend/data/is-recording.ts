import { RECORDING_CONNECTORS, type SensorSummary } from "@sensocto/protocol";

/** Whether a sensor's samples come from a file or an upload, so that no live samples are expected. */
export function isRecording(sensor: SensorSummary): boolean {
	return sensor.status !== "online" && RECORDING_CONNECTORS.includes(sensor.connector_id);
}
