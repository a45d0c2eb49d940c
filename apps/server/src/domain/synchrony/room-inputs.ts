import type { SensorResource } from "../../policy/resources.ts";
import type { Room } from "../rooms/room.ts";
import type { Ownership } from "../sensor-index/ownership.ts";
import { SYNC_PREFIX } from "./sync-recorder.ts";

/** Returns the sensors from which a room's synchrony is computed. */
export function roomInputs(room: Room | undefined, ownership: Pick<Ownership, "resource">): SensorResource[] {
	// A room can contain its own stored index, which is not an input.
	return [...(room?.sensors.keys() ?? [])]
		.filter((id) => !id.startsWith(SYNC_PREFIX))
		.map((id) => ownership.resource(id));
}
