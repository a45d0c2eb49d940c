import { roomSensorId } from "@sensocto/protocol";
import { roomApi } from "../../api/room-api.ts";
import { session } from "../../stores/session.svelte.ts";
import type { deviceSensor } from "../sensing/device-sensor.svelte.ts";
import { ownSensorId } from "../sensing/remembered.ts";
import { SensorShare } from "../sensing/sharing/sensor-share.ts";
import type { SharedAttribute } from "../sensing/sharing/shared-attributes.ts";

/**
 * Streams what this device measures to its sensor in the practice room, for alarms and live viewers. The practice does not
 * depend on the stream, so no failure is shown. Returns a function that stops the stream.
 */
export function streamPractice(sensor: typeof deviceSensor, roomId: string): () => void {
	const identity = { id: roomSensorId(ownSensorId(), roomId), name: sensor.name, roomId };
	const addToRoom = (problem: string): void => {
		if (problem === "") roomApi.bring(roomId, identity.id).catch(() => {});
	};
	const share = new SensorShare(session.socket, () => identity, addToRoom);
	const added = new Set<SharedAttribute>();
	let correctionMs: number | undefined;
	const unfollow = sensor.follow(({ attribute_id, sampling_rate }, value, ageMs) => {
		// After a reload, the stage may hold the clock at the device's own time.
		correctionMs ??= session.clockCorrectionMs;
		if (correctionMs === undefined) return;
		const attribute = attribute_id as SharedAttribute;
		if (!added.has(attribute)) {
			added.add(attribute);
			share.declareRate(attribute, sampling_rate);
			share.add([attribute]);
		}
		share.record(attribute, value, session.serverNow() + correctionMs - ageMs);
	});
	return () => {
		unfollow();
		void share.stop();
	};
}
