import { connectionLimits, openFileLimit } from "../../infrastructure/connection-limits.ts";
import type { Base } from "../../part.ts";
import { streamRoutes } from "../../routes/sensors/stream-routes.ts";
import type { WebParts } from "../web-parts.ts";
import { LiveValues, type Subscriber } from "./live-values.ts";
import type { ValueStream } from "./value-stream.ts";

type Dependencies = Pick<WebParts, "accounts" | "quotas" | "sensorIndex" | "sensors" | "sockets">;

/** Live values for clients that do not use the channel protocol: `GET /api/stream`, and the source for MQTT. */
export function liveValuesPart(
	{ clock, config, log, parts }: Base,
	{ accounts: { whileValid }, sensorIndex: { ownership }, quotas, sensors, sockets }: Dependencies,
) {
	const context = { ...sensors.viewing, log, ownership, onSensorChange: sensors.onChange };
	const liveValues = (subscriber: Subscriber): LiveValues => new LiveValues(context, subscriber);
	const { sockets: maxConnections } = connectionLimits(openFileLimit(), config.settings);
	const streams = new Set<ValueStream>();
	return parts.make(
		{
			routes: (app) =>
				streamRoutes(app, {
					clock,
					liveValues,
					maxConnections,
					ownership,
					quota: quotas.connectionQuota,
					streams,
					whileValid,
					sockets: sockets.connections,
				}),
			metrics: (telemetry) =>
				telemetry.gauge("sensocto_value_streams", "Open requests to /api/stream", () => streams.size),
		},
		{ open: liveValues },
	);
}
