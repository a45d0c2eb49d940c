import type { SensorSummary } from "@sensocto/protocol";
import { person } from "../../../stores/account/me.svelte.ts";

/** Whether the user owns a sensor that a person could wear. Operators act for the sensors without an owner. */
export function mayAssign({
	formula_id,
	owner_id,
	provenance,
	sensor_id,
	sensor_type,
}: SensorSummary): boolean {
	const isComputed = formula_id !== undefined || sensor_id.startsWith("sync:") || provenance === "replayed";
	return !isComputed && sensor_type !== "host" && (owner_id ? owner_id === person.me?.id : person.isOperator);
}
