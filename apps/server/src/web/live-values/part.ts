import type { ReadingPart } from "../../domain/reading/part.ts";
import type { SensorIndexPart } from "../../domain/sensor-index/part.ts";
import type { SensorsPart } from "../../domain/sensors/part.ts";
import type { Base } from "../../part.ts";
import type { HistoryPart } from "../../storage/history/part.ts";
import { LiveValues, type Subscriber } from "./live-values.ts";
import type { ValueStream } from "./value-stream.ts";

interface Dependencies {
	readonly history: HistoryPart;
	readonly reading: ReadingPart;
	readonly sensorIndex: SensorIndexPart;
	readonly sensors: SensorsPart;
}

/** Live values for clients that do not use the channel protocol: `GET /api/stream`, and the source for MQTT. */
export function liveValuesPart(
	{ log, parts }: Base,
	{ history, reading, sensorIndex: { audience, idResolver, ownership }, sensors }: Dependencies,
) {
	const context = {
		...sensors.viewing,
		log,
		audience,
		opener: reading.opener,
		settled: () => history.pool.drain(),
		idResolver,
		ownership,
		onSensorChange: sensors.onChange,
	};
	const liveValues = (subscriber: Subscriber): LiveValues => new LiveValues(context, subscriber);
	const streams = new Set<ValueStream>();
	return parts.make(
		{
			metrics: (telemetry) =>
				telemetry.gauge("sensocto_value_streams", "Open requests to /api/stream", () => streams.size),
		},
		{ open: liveValues, streams },
	);
}

export type LiveValuesPart = ReturnType<typeof liveValuesPart>;
