import { Ref } from "@sensocto/supervision";
import { type Base, worker } from "../../part.ts";
import { dataRoutes } from "../../routes/devices/data-routes.ts";
import type { WebParts } from "../web-parts.ts";
import { DataSenders } from "./data-senders.ts";

type Dependencies = Pick<WebParts, "accounts" | "devices" | "http" | "payloads" | "sensorIndex">;

/** The ingress endpoint for devices that send data in HTTP requests. */
export function httpDataPart(
	{ clock, config, parts }: Base,
	{ http, accounts, devices, sensorIndex, payloads }: Dependencies,
) {
	const { ALLOWED_ORIGINS: allowedOrigins, RATE_LIMIT: rateLimit } = config.settings;
	const senders = new Ref<DataSenders>("the HTTP data endpoint");
	const create = () =>
		new DataSenders({ clock, rateLimit, join: devices.joinSensor, configOf: devices.configOf });
	return parts.make({
		workers: [worker("DataSenders", create, senders)],
		openRoutes: (app) =>
			dataRoutes(app, {
				authenticator: accounts.authenticator,
				allowedOrigins,
				forwarder: http.forwarder,
				reader: payloads.reader,
				senders,
				ownership: sensorIndex.ownership,
			}),
	});
}
