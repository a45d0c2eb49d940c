import { Ref } from "@sensocto/supervision";
import type { SensorIndexPart } from "../../domain/sensor-index/part.ts";
import { type Base, worker } from "../../part.ts";
import type { DevicesPart } from "../devices/part.ts";
import { DataSenders } from "./data-senders.ts";

interface Dependencies {
	readonly devices: DevicesPart;
	readonly sensorIndex: SensorIndexPart;
}

/** The ingress endpoint for devices that send data in HTTP requests. */
export function httpDataPart({ clock, config, parts }: Base, { devices, sensorIndex }: Dependencies) {
	const { RATE_LIMIT: rateLimit } = config.settings;
	const senders = new Ref<DataSenders>("the HTTP data endpoint");
	const noteRequest = (sensorId: string, intervalMs: number): void => {
		const record = sensorIndex.registry.lookup(sensorId);
		if (record !== undefined) record.lastRequest = { at: clock.now(), intervalMs };
	};
	const create = () =>
		new DataSenders({ clock, rateLimit, noteRequest, join: devices.joinSensor, configOf: devices.configOf });
	return parts.make(
		{
			workers: [worker("DataSenders", create, senders)],
		},
		{ senders },
	);
}
