import type { Identity } from "./identity.ts";
import { may, mayRemoveMember, readableRanges, readsAllResults, seesEverything } from "./may.ts";
import type { NoteResource, SensorResource } from "./resources.ts";
import type { RoomResource } from "./rooms.ts";

/** Everything that a guest has, and that signing in as that guest would reveal. */
export interface GuestHoldings {
	readonly id: string;
	/** The rooms that the guest is in or has been in. */
	readonly rooms: readonly RoomResource[];
	readonly sensors: readonly SensorResource[];
	readonly notes: readonly NoteResource[];
}

/**
 * Whether a caller may create a link that signs a new device in as a guest.
 *
 * The caller could open the link, so it must reveal nothing new: the caller is a host of every room of the guest, and can
 * already read all of the guest's sensors and annotations.
 */
export function mayLinkDevice(who: Identity, { id, notes, rooms, sensors }: GuestHoldings): boolean {
	if (seesEverything(who)) return true;
	return (
		rooms.some(({ members }) => members.has(id)) &&
		rooms.every((room) =>
			room.members.has(id) ? mayRemoveMember(who, id, room) : may(who, "change", room),
		) &&
		sensors.every((sensor) => readsWholeSensor(who, sensor)) &&
		notes.every((note) => may(who, "see", note))
	);
}

function readsWholeSensor(who: Identity, sensor: SensorResource): boolean {
	const shares = [...sensor.rooms];
	if (!shares.every(([room]) => readsAllResults(who, room))) return false;
	// An open grant shows whether samples preceded it. For closed grants, the caller must check the stored samples.
	const candidates = shares.filter(
		([, { grants }]) =>
			grants[0]?.from === null || grants[0]?.deviceFrom === null || grants[0]?.until !== null,
	);
	return readableRanges(who, { ...sensor, rooms: candidates }).length > 0;
}
