import type { DatabasePart } from "../../../infrastructure/database/part.ts";
import type { Base } from "../../../part.ts";
import type { RoomsPart } from "../part.ts";
import { RoomSensorTypes } from "./room-sensor-types.ts";

/** Per-room display settings for sensor types. */
export function roomSensorTypesPart(
	{ parts }: Base,
	{ database, rooms: { rows, store } }: { database: DatabasePart; rooms: RoomsPart },
) {
	const sensorTypes = new RoomSensorTypes({ database: database.ref, rows, store });
	return parts.make(
		{
			resources: {
				room_sensor_types: {
					title: "Sensor types in rooms",
					about: "A room's display settings for a sensor type",
					label: "sensor_type",
					canRemove: true,
					remove: ({ room_id, sensor_type }) => sensorTypes.forget(store.get(room_id), sensor_type),
				},
			},
		},
		{ sensorTypes },
	);
}
