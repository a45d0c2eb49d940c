import type { connectorSchema, ResponseBody } from "@sensocto/protocol/schemas";
import type { AdminResources } from "../../resource.ts";

/** A device or app that sends sensor data, as shown to its owner. */
export type Connector = ResponseBody<typeof connectorSchema>;

/** Admin resources for connectors. */
export const connectorResources: AdminResources = {
	connectors: { title: "Connectors", about: "Devices and apps that send sensor data", label: "name" },
	connector_sensor_types: {
		title: "Sensor types by connector",
		about: "Sensor types that each device has registered, per owner",
		label: "sensor_type",
	},
	owned_connectors: {
		title: "Owned connectors",
		about: "Device settings per sensor owner",
		label: "connector_id",
	},
};
