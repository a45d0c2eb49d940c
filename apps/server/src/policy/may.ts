import { type Identity, type Person, personOf } from "./identity.ts";
import { mayInRoom, mayKick, type RoomAction, type RoomThing } from "./rooms.ts";
import type { ProfileThing, SensorThing, Thing } from "./things.ts";

/** What somebody wants: to see something, to feed it with data, to change how it is, or something that only rooms know. */
export type Action = "see" | "feed" | "change" | RoomAction;

/**
 * Whether somebody may do something to a thing: the one place where that is decided, for every transport.
 *
 * 1. In open mode, with one of the operator's tokens and as an admin everything is allowed; to who is not known nothing is.
 * 2. A person sees what is theirs, what is public, and what others brought into rooms they are in; they change what is
 *    theirs. A sensor that nobody has fed yet is theirs once they feed it. One that plays what another one recorded is seen
 *    by none but those who see that one, too.
 * 3. What somebody may not see is to be answered like what does not exist.
 */
export function may(who: Identity, action: Action, thing: Thing): boolean {
	if (who.kind === "anonymous") return false;
	if (who.kind === "view" && (action !== "see" || thing.kind !== "sensor" || !isNamed(who, thing.id)))
		return false;
	const person = personOf(who);
	return person === null || person.role === "admin" || mayPerson(person, action, thing);
}

/** Whether somebody may send a person out of a room: nobody the owner, and else as `may` says of the room. */
export function maySendAway(who: Identity, other: string, room: RoomThing): boolean {
	const person = personOf(who);
	if (person !== null && person.role !== "admin") return mayKick(person, other, room);
	return may(who, "change", room) && room.members.get(other) !== "owner";
}

/** Whether somebody is told a person's name: who sees the profile is, and who is in a room with them. */
export function mayKnowName(who: Identity, profile: ProfileThing, rooms: Iterable<RoomThing>): boolean {
	if (may(who, "see", profile)) return true;
	const person = personOf(who);
	if (person !== null) for (const { members } of rooms) if (members.has(person.id)) return true;
	return false;
}

/**
 * Whether a caller may see that a person is in the lobby. A guest who has joined rooms is shown only to members of those rooms.
 *
 * @param rooms Rooms that the person has joined.
 */
export function maySeeInLobby(
	who: Identity,
	person: { readonly id: string; readonly isGuest: boolean },
	rooms: readonly RoomThing[],
): boolean {
	return (
		!person.isGuest ||
		rooms.length === 0 ||
		mayKnowName(who, { kind: "profile", id: person.id, isPublic: false }, rooms)
	);
}

/** Whether somebody sees everything there is, so that nothing need be left out for them. */
export function seesEverything(who: Identity): boolean {
	const person = personOf(who);
	return who.kind !== "anonymous" && who.kind !== "view" && (person === null || person.role === "admin");
}

function isNamed({ sensors }: { sensors: ReadonlySet<string> | null }, id: string): boolean {
	return sensors?.has(id) ?? true;
}

function mayPerson(person: Person, action: Action, thing: Thing): boolean {
	switch (thing.kind) {
		case "sensor":
			return mayWithSensor(person, action, thing);
		case "room":
			return mayInRoom(person, action as RoomAction, thing);
		case "connector":
			return thing.owner === person.id || (thing.owner === null && action === "feed");
		case "profile":
			return thing.id === person.id || (action === "see" && thing.isPublic);
		case "self":
			return action === "see" || person.role !== "guest";
		case "view":
		case "platform":
			return action === "see";
		case "operations":
			return false;
	}
}

function mayWithSensor(person: Person, action: Action, sensor: SensorThing): boolean {
	if (action === "see" && sensor.original && !mayWithSensor(person, "see", sensor.original)) return false;
	if (action === "see" && sensor.inputs?.some((input) => !mayWithSensor(person, "see", input))) return false;
	if (sensor.owner === person.id) return true;
	if (action === "feed") return sensor.isNew === true;
	if (action !== "see" || sensor.visibility === "private") return false;
	return sensor.visibility === "public" || isShared(person, sensor);
}

function isShared(person: Person, { rooms }: SensorThing): boolean {
	for (const room of rooms) if (mayInRoom(person, "see", room)) return true;
	return false;
}
