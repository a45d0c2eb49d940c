import { Ref } from "@sensocto/supervision";
import { type Base, worker } from "../../part.ts";
import type { WebParts } from "../web-parts.ts";
import { DataSenders } from "./data-senders.ts";

type Dependencies = Pick<WebParts, "devices">;

/** The ingress endpoint for devices that send data in HTTP requests. */
export function httpDataPart({ clock, config, parts }: Base, { devices }: Dependencies) {
	const { RATE_LIMIT: rateLimit } = config.settings;
	const senders = new Ref<DataSenders>("the HTTP data endpoint");
	const create = () =>
		new DataSenders({ clock, rateLimit, join: devices.joinSensor, configOf: devices.configOf });
	return parts.make(
		{
			workers: [worker("DataSenders", create, senders)],
		},
		{ senders },
	);
}
