import { roomSensorId, UPLOADS_SUFFIX } from "@sensocto/protocol";
import type { MyData } from "../../api/account-api.ts";

/** One of the user's sensors, with its rooms. */
export type OwnSensor = MyData["sensors"][number];

/** The server appends a suffix to an ID that another person uses too. */
const plainIdOf = ({ sensor_id }: OwnSensor): string => sensor_id.replace(/~[0-9a-f]{10}$/, "");

/** Whether a sensor has measured practice. */
export const isPracticeSensor = ({ rooms }: OwnSensor): boolean =>
	rooms.some(({ is_practice }) => is_practice);

/** Whether a sensor holds the practice that a phone has sent after its end. */
export const holdsUploads = (sensor: OwnSensor): boolean =>
	isPracticeSensor(sensor) && plainIdOf(sensor).endsWith(UPLOADS_SUFFIX);

/** Groups sensors by device, in a stable order. A browser has a sensor for each room, and one for its uploads. */
export function byDevice(sensors: readonly OwnSensor[]): Map<string, OwnSensor[]> {
	const devices = new Map<string, OwnSensor[]>();
	for (const sensor of sensors.toSorted((a, b) => a.sensor_id.localeCompare(b.sensor_id))) {
		const id = deviceIdOf(sensor);
		devices.set(id, [...(devices.get(id) ?? []), sensor]);
	}
	return devices;
}

function deviceIdOf(sensor: OwnSensor): string {
	const id = plainIdOf(sensor);
	if (holdsUploads(sensor)) return id.slice(0, -UPLOADS_SUFFIX.length);
	const suffix = sensor.rooms
		.map(({ room_id }) => roomSensorId("", room_id))
		.find((each) => id.endsWith(each));
	if (suffix !== undefined) return id.slice(0, -suffix.length);
	// A browser's sensor outlives its room.
	return /^(phone-\w+)(-[0-9a-f]{12})?$/.exec(id)?.[1] ?? sensor.sensor_id;
}
