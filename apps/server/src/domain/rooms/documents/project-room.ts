import type { ProjectedMember, RoomProjection } from "@sensocto/room-doc";
import { isSharedWithAllReaders } from "../../../policy/grants.ts";
import type { Ownership } from "../../sensor-index/ownership.ts";
import type { Room } from "../room.ts";

/** Returns the part of a room that every reader of its document may know. It contains neither the code nor names of people. */
export function projectRoom(room: Room, ownership: Pick<Ownership, "resource">): RoomProjection {
	const members: Record<string, ProjectedMember> = {};
	for (const id of [...room.members.keys()].sort())
		members[id] = { role: room.members.get(id)!, joined_at: room.joinedAt.get(id) ?? null };
	const sensorIds = [...room.sensors.keys()].filter((id) =>
		isSharedWithAllReaders(ownership.resource(id), room),
	);
	return {
		id: room.id,
		name: room.details.name,
		description: room.details.description,
		owner_id: room.ownerId,
		is_public: room.isPublic,
		created_at: room.createdAt.getTime(),
		updated_at: room.updatedAt.getTime(),
		members,
		sensor_ids: sensorIds.sort(),
	};
}
