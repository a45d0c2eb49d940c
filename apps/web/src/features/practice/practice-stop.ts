import type { RoomView } from "@sensocto/protocol";
import { ownSensorId } from "../sensing/remembered.ts";

/** Returns what keeps this device's practice from the hosts of a room with which it is shared. Another device's stop does not. */
export function practiceStopOf({
	practice_paused,
	stopped_phones = [],
}: RoomView): "private" | "phone" | "room" | undefined {
	const own = stopped_phones.filter(({ sensor_id }) => sensor_id.startsWith(`${ownSensorId()}-`));
	if (own.some(({ is_private }) => is_private)) return "private";
	if (own.length > 0) return "phone";
	return practice_paused ? "room" : undefined;
}
