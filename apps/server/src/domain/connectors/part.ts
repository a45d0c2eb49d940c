import type { DatabasePart } from "../../infrastructure/database/part.ts";
import { type Base, worker } from "../../part.ts";
import type { SensorIndexPart } from "../sensor-index/part.ts";
import type { SensorsPart } from "../sensors/part.ts";
import { ConnectorNames } from "./connector-names.ts";
import { connectorResources } from "./connector-resources.ts";
import { Connectors } from "./connectors.ts";

interface Dependencies {
	readonly database: DatabasePart;
	readonly sensorIndex: SensorIndexPart;
	readonly sensors: SensorsPart;
}

/** The devices and apps that send sensor data, as shown to their owners. */
export function connectorsPart(
	{ clock, parts, retries }: Base,
	{ database: { ref: database }, sensorIndex: { ownership, registry }, sensors }: Dependencies,
) {
	const { directory, onChange } = sensors;
	const connectorNames = new ConnectorNames({
		database,
		ownership,
		registry,
		onChange,
		changed: (record) => directory.peek()?.changed(record, "state"),
	});
	const connectors = new Connectors({ clock, database, names: connectorNames, registry, retries });
	return parts.make(
		{
			workers: [worker("ConnectorNames", () => connectorNames)],
			caches: { owned_connectors: (ids) => connectorNames.reload(ids) },
			resources: connectorResources,
		},
		{ connectors },
	);
}

export type ConnectorsPart = ReturnType<typeof connectorsPart>;
