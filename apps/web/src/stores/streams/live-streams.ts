import { type AttentionLevel, SensoctoError } from "@sensocto/protocol";
import { changes } from "../changes.svelte.ts";
import { liveOffsetMs } from "../clock/sensor-clock.ts";
import { windowByLoad } from "../device-battery.ts";
import { directory } from "../directory.svelte.ts";
import { session } from "../session.svelte.ts";
import { Streams } from "./streams.ts";

/** This tab's live streams. */
export const streams = new Streams({
	source: session.viewer,
	facts: (sensorId, attributeId) => {
		const sensor = directory.get(sensorId);
		const attribute = sensor?.attributes.find((candidate) => candidate.attribute_id === attributeId);
		if (sensor === undefined || attribute === undefined) return undefined;
		return {
			attributeType: attribute.attribute_type,
			samplingRateHz: attribute.sampling_rate,
			rateHz: attribute.rate_hz,
			windowMs: isWatched(sensor.attention_level) ? windowByLoad(sensor) : 0,
			clockOffsetMs: liveOffsetMs(sensor),
		};
	},
	setTimeout: (callback, ms) => setTimeout(callback, ms),
	clearTimeout: (timer) => clearTimeout(timer as number | undefined),
	onError: (error) => {
		if (!isTransient(error)) reportError(error);
	},
});

session.viewer.onBatch((batch) => streams.receive(batch));
changes.sensors.listeners.add((sensorId) => streams.discard(sensorId));
directory.onChange(() => streams.followClocks());

/** Whether an attention level means that the device has a viewer. */
function isWatched(level: AttentionLevel): boolean {
	return level === "high" || level === "medium";
}

/** Whether an error is transient. The session resends requests that were lost with the connection. */
function isTransient(error: unknown): boolean {
	return error instanceof SensoctoError && ["disconnected", "timeout", "not_joined"].includes(error.code);
}
