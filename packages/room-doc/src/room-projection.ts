import type { ProjectedMember, RoomProjection } from "./room-state.ts";
import { type Guard, isNullOr, isNumber, isObject, isOneOf, isText } from "./values/guards.ts";
import { isMap } from "./values/json.ts";

const isBoolean: Guard<boolean> = (value) => typeof value === "boolean";

const isTexts: Guard<readonly string[]> = (value) => Array.isArray(value) && value.every(isText);

const isMember = isObject<ProjectedMember>({
	role: isOneOf("owner", "admin", "member", "viewer"),
	joined_at: isNullOr(isNumber),
});

const isMembers: Guard<RoomProjection["members"]> = (value): value is RoomProjection["members"] =>
	isMap(value) && Object.values(value).every(isMember);

/** Whether a leader's projection has the form of a room. */
export const isRoomProjection: Guard<RoomProjection> = isObject<RoomProjection>({
	id: isText,
	name: isText,
	description: isNullOr(isText),
	owner_id: isText,
	is_public: isBoolean,
	created_at: isNumber,
	updated_at: isNumber,
	members: isMembers,
	sensor_ids: isTexts,
});
