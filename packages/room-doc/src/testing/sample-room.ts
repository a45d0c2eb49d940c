import type { RoomProjection } from "../room-state.ts";

/** A projected room with one member and one sensor. */
export const sampleRoom: RoomProjection = {
	id: "room",
	name: "Choir",
	description: null,
	owner_id: "ada",
	is_public: false,
	created_at: 1,
	updated_at: 2,
	members: { ada: { role: "owner", joined_at: 1 } },
	sensor_ids: ["withdrawn-belt"],
};
