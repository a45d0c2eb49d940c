import { type SensorSummary, UPLOADS_SUFFIX } from "@sensocto/protocol";

/** The ids under which a browser or a paired phone shares its measurements. */
const PHONE_ID = /^(phone|paired)-/;

/**
 * Whether a sensor is a device or an import of the user's. A phone that measures in the browser does not count, nor does a formula.
 *
 * @param isOperator Operators look after the sensors that have no owner.
 */
export function isOwnDevice(sensor: SensorSummary, userId: string, isOperator: boolean): boolean {
	const { owner_id: ownerId = null, provenance, sensor_id, sensor_type } = sensor;
	if (PHONE_ID.test(sensor_id) || sensor.formula_id) return false;
	// An app that uploads practice chooses its own device ID.
	if (sensor_type === "phone" && sensor_id.includes(UPLOADS_SUFFIX)) return false;
	if (ownerId !== null) return ownerId === userId;
	// The server creates the host's sensor, the simulated ones and a room's synchrony by itself.
	return isOperator && provenance === "real" && sensor_type !== "host" && !sensor_id.startsWith("sync:");
}
