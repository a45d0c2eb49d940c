import { isLiveForAdmins, rangesForAdmins, wasStopped } from "./admins.ts";
import { mayCommand } from "./commands.ts";
import { hasWritten, readsFormula } from "./formulas.ts";
import {
	clipRanges,
	coveredBy,
	type Grant,
	grantsFor,
	isSharedLive,
	isStoppedDuring,
	isWithheld,
	latestStartFor,
	liveGrantsFor,
	mergeRanges,
	type ReadableRange,
	subtractRanges,
	type Wearing,
	wearingStart,
	withheldRanges,
} from "./grants.ts";
import { actorOf, type Identity, isAdmin, type Person, personOf, readerOf } from "./identity.ts";
import { rangesForLink } from "./live-links.ts";
import { ALL_READERS, audiencesOf, sharedOnlyIn } from "./notes.ts";
import { isOwnData } from "./own-data.ts";
import { pairingAllows } from "./pairing.ts";
import {
	type NoteResource,
	type NoteTimes,
	owns,
	type PlanResource,
	type ProfileResource,
	type Resource,
	roomOf,
	type SensorResource,
	type SessionResource,
} from "./resources.ts";
import { hasUnsharedPractice, isRestricted, restrictionAllows } from "./restricted.ts";
import {
	coversPeriod,
	isHostRole,
	mayInRoom,
	mayKick,
	practiceGrantsFor,
	type RoomAction,
	type RoomResource,
	readsFrom,
	roleIn,
} from "./rooms.ts";
import { isOpenToDevices } from "./senders.ts";
import {
	admits,
	isNoteKeptFrom,
	isWearer,
	openPeriods,
	rangesKeptFrom,
	wearsNow,
	withdrawnRanges,
	withWearers,
} from "./wearers.ts";

/**
 * An action to authorise: view a resource, send data to it, modify it, or a room-specific action.
 *
 * To "see" a sensor is to see it live. "see past" also applies while its sharing is paused. It reveals the sensor's name
 * and id, and the samples of {@link readableRanges}, but nothing live. To "share" a sensor is to start or pause sharing
 * its new samples.
 */
export type Action = "see" | "see past" | "feed" | "change" | "command" | RoomAction;

/**
 * Whether a caller may perform an action on a resource. This is the only permission check, for every transport.
 *
 * 1. Operator tokens have full access. So have admins and open mode, except to the samples that an owner has stopped
 *    sharing, and to other people's practice and plans. Anonymous callers have none, except that a device in the
 *    local network may feed the sensors without an owner.
 * 2. A person sees their own resources, public resources, and sensors shared in their rooms, and can change their own
 *    resources. The first person to send data to a new sensor becomes its owner. A replay is visible only to callers
 *    who can also see the original sensor.
 * 3. A formula's sensor can only be read, and of all people only by its author. Only its owner uses a saved view.
 * 4. Commands are the exception to full access; see {@link mayCommand}.
 * 5. A sensor's wearer reads their periods, and decides which other grants apply to them; see `wearers.ts`.
 * 6. Routes and channels must respond to a resource that the caller may not see as if it did not exist.
 */
export function may(who: Identity, action: Action, resource: Resource): boolean {
	if (who.kind === "anonymous")
		return who.feedsUnowned === true && action === "feed" && isOpenToDevices(resource);
	if (!pairingAllows(who, action, resource)) return false;
	if (action === "command") return mayCommand(who, resource);
	const isRead = action === "see" || action === "see past";
	if (who.kind === "view" && (!isRead || resource.kind !== "sensor" || !isNamed(who, resource.id)))
		return false;
	if (resource.kind === "sensor" && resource.formulaOf !== undefined)
		return isRead && readsFormula(who, resource);
	if (resource.kind === "saved view") return actorOf(who)?.id === resource.owner;
	const linked = resource.kind === "sensor" ? rangesForLink(who, resource) : undefined;
	if (linked !== undefined) return linked.length > 0;
	if (resource.kind === "session" && resource.isRoomDeleted)
		return (
			action === "see" &&
			resource.sensors.some((each) => isOwnData(who, each) || wore(actorOf(who), each, resource))
		);
	const reader = readerOf(who);
	if (reader === null) return true;
	if (reader.role !== "admin" || resource.kind === "plan" || isOthersPractice(reader, resource))
		return mayPerson(reader, action, resource);
	if (!isRead) return true;
	if (resource.kind === "sensor") return mayWithSensor(reader, action, resource);
	if (resource.kind !== "note" || resource.sensor === undefined) return true;
	return mayWithSensor(reader, "see past", resource.sensor) && !isNoteKeptFrom(reader, resource);
}

/**
 * Whether a client that has subscribed to a sensor's command topic gets its commands. An admin may feed every sensor, but
 * does not get another person's commands merely by subscribing.
 */
export function standsInForDevice(who: Identity, sensor: SensorResource, isFeeding: boolean): boolean {
	const isOwners = sensor.owner === null || sensor.owner === actorOf(who)?.id;
	return (isFeeding || isOwners) && may(who, "feed", sensor);
}

/** Result of {@link historyStart} without a restriction. */
export const ALL_HISTORY = Number.NEGATIVE_INFINITY;

/** Result of {@link historyStart} for a caller who may read no history. */
export const NO_HISTORY = Number.POSITIVE_INFINITY;

const ALL_TIME: readonly ReadableRange[] = [{ from: ALL_HISTORY, to: Number.POSITIVE_INFINITY }];

/**
 * Returns the times of a sensor's samples that a caller may read, in order.
 *
 * @param clockOffsetMs Server time minus device time, to get the result in device time. Without it, the result is in server time.
 */
export function readableRanges(
	who: Identity,
	sensor: SensorResource,
	clockOffsetMs?: number,
): readonly ReadableRange[] {
	if (!may(who, "see past", sensor)) return [];
	const reader = readerOf(who);
	if (reader === null) return ALL_TIME;
	return rangesForLink(who, sensor, clockOffsetMs) ?? rangesFor(reader, sensor, clockOffsetMs);
}

/** Whether a caller may read any of a sensor's samples between two server times in ms. */
export function readsBetween(who: Identity, sensor: SensorResource, from: number, to: number): boolean {
	return readableRanges(who, sensor).some((range) => range.from <= to && range.to >= from);
}

/**
 * Returns the time in ms from which a caller may read a sensor's samples up to now, without a gap. Live features use it
 * to limit how far they look back.
 *
 * @param clockOffsetMs See {@link readableRanges}.
 */
export function historyStart(who: Identity, sensor: SensorResource, clockOffsetMs?: number): number {
	const last = readableRanges(who, sensor, clockOffsetMs).at(-1);
	return last?.to === Number.POSITIVE_INFINITY ? last.from : NO_HISTORY;
}

/**
 * Returns the time in ms from which a sensor has been shared with a caller without a gap, live or as history. It
 * limits the samples that a device has buffered.
 *
 * @param clockOffsetMs See {@link readableRanges}.
 */
export function liveStart(who: Identity, sensor: SensorResource, clockOffsetMs?: number): number {
	const reader = readerOf(who);
	const grants = reader !== null && may(who, "see", sensor) ? liveGrantsFor(reader, sensor) : [];
	const starts = grants.map((grant) => coveredBy(grant, clockOffsetMs).at(-1)?.from ?? NO_HISTORY);
	const kept = reader === null || owns(reader, sensor) ? [] : rangesKeptFrom(reader, sensor, clockOffsetMs);
	const afterWearers = (kept.at(-1)?.to ?? ALL_HISTORY) + 1;
	const sinceJoining = Math.max(Math.min(...starts), latestStart(who, sensor, clockOffsetMs), afterWearers);
	return Math.min(historyStart(who, sensor, clockOffsetMs), sinceJoining);
}

/** Returns the server time in ms since which a sensor has been shared with a caller without a gap, and they have been a member. */
export function clockStart(who: Identity, sensor: SensorResource): number {
	return Math.min(historyStart(who, sensor), Math.max(liveStart(who, sensor), latestStart(who, sensor)));
}

/**
 * Returns the server times for which a caller may learn how a sensor's clock has changed, in order. A period that starts
 * at another time would reveal that the device was in use.
 */
export function clockRanges(who: Identity, sensor: SensorResource): ReadableRange[] {
	const reader = readerOf(who);
	const grants = reader === null ? [] : grantsFor(reader, sensor);
	return mergeRanges([
		...readableRanges(who, sensor),
		...grants.flatMap(({ shifted }) => shifted?.covered ?? []),
		...clipRanges(ALL_TIME, { from: clockStart(who, sensor), to: Number.MAX_SAFE_INTEGER }),
	]);
}

/**
 * Returns the time in ms before which a new member gets a signal's newest sample only if they may read it.
 *
 * @param clockOffsetMs See {@link readableRanges}.
 */
export function latestStart(who: Identity, sensor: SensorResource, clockOffsetMs?: number): number {
	const reader = readerOf(who);
	if (reader === null || readsAll(reader, sensor)) return ALL_HISTORY;
	if (wearsNow(reader, sensor)) return wearingStart(sensor, clockOffsetMs);
	if (reader.role === "admin") return ALL_HISTORY;
	return latestStartFor(reader, sensor, clockOffsetMs);
}

/** Whether a sample was shared only before a caller joined the rooms in which they see its sensor live. */
export function precedesJoining(
	who: Identity,
	sensor: SensorResource,
	deviceMs: number,
	clockOffsetMs: number,
): boolean {
	if (deviceMs >= latestStart(who, sensor, clockOffsetMs)) return false;
	return !readableRanges(who, sensor, clockOffsetMs).some(
		({ from, to }) => from <= deviceMs && deviceMs <= to,
	);
}

/**
 * Whether a caller who sees a sensor live gets a signal's newest sample, which has this device time in ms.
 *
 * @param clockOffsetMs Server time minus device time.
 */
export function seesLatest(
	who: Identity,
	sensor: SensorResource,
	deviceMs: number,
	clockOffsetMs: number,
): boolean {
	if (readsAsOwner(who, sensor)) {
		const time = { from: Math.floor(deviceMs), to: Math.floor(deviceMs) };
		return clipRanges(withdrawnFrom(who, sensor, clockOffsetMs), time).length === 0;
	}
	if (isWithheld(sensor, deviceMs) || precedesJoining(who, sensor, deviceMs, clockOffsetMs)) return false;
	// An admin also sees a sensor that is in no room, and whose stops only the grants to everyone have recorded.
	return !isAdmin(who) || !isWithheld({ ...sensor, visibility: "public" }, deviceMs);
}

/**
 * Returns the device times of the samples that a caller who sees a sensor live gets as a signal's newest, or may read.
 *
 * @param clockOffsetMs Server time minus device time.
 */
export function latestRanges(
	who: Identity,
	sensor: SensorResource,
	clockOffsetMs: number,
): readonly ReadableRange[] {
	if (!may(who, "see", sensor)) return [];
	if (readsAsOwner(who, sensor)) return subtractRanges(ALL_TIME, withdrawnFrom(who, sensor, clockOffsetMs));
	const fromAdmins = isAdmin(who) ? withheldRanges({ ...sensor, visibility: "public" }) : [];
	const sinceJoining = { from: latestStart(who, sensor, clockOffsetMs), to: Number.POSITIVE_INFINITY };
	const seen = subtractRanges([sinceJoining], [...withheldRanges(sensor), ...fromAdmins]);
	return mergeRanges([...seen, ...readableRanges(who, sensor, clockOffsetMs)]);
}

/** Returns the device times of the ended periods that wearers have withdrawn. An owner always sees their device live. */
function withdrawnFrom(who: Identity, sensor: SensorResource, clockOffsetMs: number): ReadableRange[] {
	if (readerOf(who) === null) return [];
	return withdrawnRanges(sensor, clockOffsetMs).filter(({ to }) => Number.isFinite(to));
}

/** Whether a caller may assign a sensor to its wearer. An admin cannot do so for its owner. */
export function mayAssign(who: Identity, sensor: SensorResource): boolean {
	if (sensor.original ?? sensor.inputs ?? sensor.sources) return false;
	return may(who, "change", sensor) && (sensor.owner === null || sensor.owner === actorOf(who)?.id);
}

/** Whether a caller may learn who has worn a sensor in a period. */
export function knowsWearer(who: Identity, sensor: SensorResource, wearing: Wearing): boolean {
	if (!may(who, "see past", sensor)) return false;
	const reader = readerOf(who);
	return reader === null || owns(reader, sensor) || admits(reader, wearing, sensor);
}

/** Whether no stop keeps a sensor's samples from a caller. */
export function readsAsOwner(who: Identity, sensor: SensorResource): boolean {
	const reader = readerOf(who);
	return may(who, "share", sensor) && (reader === null || readsAll(reader, sensor));
}

/** Whether a caller gets more of a sensor than its owner shares, because the caller is an admin on a route with full access. */
export function usesAdminAccess(who: Identity, sensor: SensorResource): boolean {
	return who.ignoresStops === true && sensor.owner !== actorOf(who)?.id && wasStopped(sensor);
}

/**
 * Whether a caller may start or resume sharing a sensor. An admin may do so for its owner, but cannot undo a stop.
 *
 * @param includesPast Whether all earlier samples are to be shared too.
 */
export function mayConsent(who: Identity, sensor: SensorResource, includesPast: boolean): boolean {
	if (!may(who, "share", sensor)) return false;
	if (!isAdmin(who) || sensor.owner === actorOf(who)?.id || !wasStopped(sensor)) return true;
	return !includesPast && isLiveForAdmins(sensor);
}

/**
 * Whether a caller may edit a note about a sensor. The note bears its author's name, so no one else may, not even an
 * admin, or a host who has signed in with a guest's link.
 *
 * @param personId The caller's id. In open mode, it is the local user's.
 */
export function mayEditNote(who: Identity, personId: string, note: NoteResource): boolean {
	if (note.sensor === undefined || note.authorId !== personId || isRestricted(who)) return false;
	return may(who, "see", note) && may(who, "take part", note.room);
}

/**
 * Returns the ids of the rooms that an author's shared note about a sensor reaches from the lobby: those of the author's
 * rooms that show them the sensor and let them annotate. The note of an author who depends on no room reaches
 * {@link ALL_READERS}.
 */
export function reachOfNote(author: Identity, sensor: SensorResource): readonly string[] {
	if (!may(author, "see past", sensor)) return [];
	const person = actorOf(author);
	if (person === null || sensor.visibility === "public" || owns(person, sensor)) return ALL_READERS;
	const member: Person = { ...person, role: "user" };
	const roomIds = audiencesOf(sensor)
		.filter((room) => (roleIn(person, room) ?? "viewer") !== "viewer")
		.map(({ id }) => id)
		.filter((id) => mayWithSensor(member, "see past", sharedOnlyIn(sensor, [id])));
	return roomIds.length === 0 && person.role === "admin" ? ALL_READERS : roomIds;
}

/** Whether a sensor is shared with a caller for the time that an annotation marks, or in which it was written. */
export function readsAnnotatedTime(who: Identity, sensor: SensorResource, times: NoteTimes): boolean {
	const reader = readerOf(who);
	if (!may(who, "see past", sensor)) return false;
	if (reader === null) return true;
	return readsTimes(reader, sensor, times, may(who, "see", sensor) ? liveGrantsFor(reader, sensor) : []);
}

/** Whether a caller may remove a member from a room. The owner can never be removed. */
export function mayRemoveMember(who: Identity, other: string, room: RoomResource): boolean {
	const person = personOf(who);
	if (person !== null && person.role !== "admin") return mayKick(person, other, room);
	return may(who, "change", room) && room.members.get(other) !== "owner";
}

/** Whether a caller gets the results of all participants in a room's sessions, as far as the caller may read their signals. */
export function readsAllResults(who: Identity, room: RoomResource): boolean {
	if (room.practiceOf === undefined) return may(who, "guide", room);
	return may(who, "see", { kind: "session", room, sensors: [] });
}

/**
 * Whether a room's members count as a caller's people. The admin role alone does not make a host.
 *
 * @param personId The caller's id. In open mode, it is the local user's.
 */
export function hostsRoom(who: Identity, personId: string, room: RoomResource): boolean {
	return isHostRole(room.members.get(personId)) && may(who, "change", room);
}

/** Whether a caller may see a person's name: if the profile is visible to the caller, or if they share a room. */
export function mayKnowName(who: Identity, profile: ProfileResource, rooms: Iterable<RoomResource>): boolean {
	if (may(who, "see", profile)) return true;
	const person = personOf(who);
	if (person !== null)
		for (const room of rooms) if (room.members.has(person.id) && may(who, "see", room)) return true;
	return false;
}

/**
 * Whether a caller may see a person's presence and name in the lobby, which anyone can enter. They must share a room.
 *
 * @param rooms Rooms that the person has joined.
 */
export function maySeeInLobby(who: Identity, personId: string, rooms: readonly RoomResource[]): boolean {
	return mayKnowName(who, { kind: "profile", id: personId, isPublic: false }, rooms);
}

/** Whether a caller can see every room, person and device. Sensors still need their own check. */
export function seesEverything(who: Identity): boolean {
	const person = personOf(who);
	return who.kind !== "anonymous" && who.kind !== "view" && (person === null || person.role === "admin");
}

/** A practice room has no host, so the admin role gives no access to it, its sessions or its annotations. */
function isOthersPractice({ id }: Person, resource: Resource): boolean {
	const practiceOf = roomOf(resource)?.practiceOf;
	return practiceOf !== undefined && practiceOf !== id;
}

function isNamed({ sensors }: { sensors: ReadonlySet<string> | null }, id: string): boolean {
	return sensors?.has(id) ?? true;
}

function mayPerson(person: Person, action: Action, resource: Resource): boolean {
	if (!restrictionAllows(person, action, resource)) return false;
	switch (resource.kind) {
		case "sensor":
			return mayWithSensor(person, action, resource);
		case "room":
			return mayInRoom(person, action as RoomAction, resource);
		case "note":
			return mayWithNote(person, action, resource);
		case "session":
			if (action === "see" && tookPart(person, resource)) return true;
			if (action === "see" && readsPracticeSession(person, resource)) return true;
			return mayInRoom(person, action === "see" ? "see" : "guide", resource.room);
		case "plan":
			return mayWithPlan(person, action, resource);
		case "connector":
			return resource.owner === person.id || (resource.owner === null && action === "feed");
		case "messages":
			return resource.owner === person.id && (action === "see" || person.role !== "guest");
		case "profile":
			return resource.id === person.id || (action === "see" && resource.isPublic);
		case "self":
			return action === "see" || person.role !== "guest";
		case "view":
		case "platform":
			return action === "see";
		case "saved view":
		case "operations":
			return false;
	}
}

/** A room's hosts see and change its plans. Other members see the room's plan and their personal one. */
function mayWithPlan(person: Person, action: Action, { personId, room }: PlanResource): boolean {
	if (mayInRoom(person, "change", room)) return true;
	const isTheirs = personId === null || personId === person.id;
	return action === "see" && isTheirs && roleIn(person, room) !== undefined;
}

/** A participant keeps access after leaving the room. A practice stays with its person when a sensor is transferred. */
function tookPart(person: Person, session: SessionResource): boolean {
	const isTheirs = (sensor: SensorResource): boolean =>
		sensor.owner === person.id || wore(person, sensor, session);
	return session.room.practiceOf === undefined && session.sensors.some(isTheirs);
}

function wore(person: Person | null, { wearers = [] }: SensorResource, { id }: SessionResource): boolean {
	return person !== null && wearers.some((each) => each.recordingId === id && isWearer(person, each));
}

/** A practice's start must be shared, and lie in no stop of its phone. An upload also needs the grant of its samples. */
function readsPracticeSession(person: Person, { room, sensors, startedAt }: SessionResource): boolean {
	const shared = practiceGrantsFor(person, room);
	if (startedAt === undefined) return shared.length > 0;
	const start = { from: startedAt, until: startedAt + 1 };
	if (!coversPeriod(shared, start)) return false;
	return sensors
		.flatMap(({ rooms }) => [...rooms])
		.every(([, sharing]) => {
			if (isStoppedDuring(sharing, start)) return false;
			const upload = sharing.grants.findLast(
				(grant) => grant.isUpload && grant.deviceFrom! <= startedAt && startedAt < grant.deviceUntil!,
			);
			return (
				upload === undefined ||
				(!sharing.isHidden && upload.audience !== "none" && coversPeriod(shared, upload))
			);
		});
}

function readsAll(person: Person, sensor: SensorResource): boolean {
	return owns(person, sensor) && !hasUnsharedPractice(sensor, person.restrictedTo);
}

function mayWithSensor(person: Person, action: Action, sensor: SensorResource): boolean {
	if (sensor.formulaOf !== undefined)
		return (action === "see" || action === "see past") && hasWritten(person, sensor);
	if (action === "see past")
		return mayWithSensor(person, "see", sensor) || rangesFor(person, sensor, undefined).length > 0;
	if (action === "see" && !seesOriginal(person, sensor)) return false;
	if (action === "see" && sensor.inputs?.some((input) => !mayWithSensor(person, "see", input))) return false;
	if (action === "see" ? readsAll(person, sensor) : owns(person, sensor)) return true;
	if (action === "feed") return sensor.isNew === true;
	if (action !== "see" || sensor.visibility === "private") return false;
	if (!openPeriods(sensor).every((each) => admits(person, each, sensor))) return false;
	if (wearsNow(person, sensor)) return true;
	if (person.role === "admin" && isLiveForAdmins(sensor)) return true;
	return sensor.visibility === "public" || isSharedLive(person, sensor);
}

function seesOriginal(person: Person, { original, replayed }: SensorResource): boolean {
	if (original === undefined) return true;
	if (replayed === undefined) return mayWithSensor(person, "see", original);
	const readable = rangesFor(person, original, replayed.clockOffsetMs);
	const isReadable = ({ from, to }: ReadableRange): boolean =>
		readable.some((each) => each.from <= from && to <= each.to);
	return readable.length > 0 && replayed.ranges.every(isReadable);
}

function rangesFor(
	person: Person,
	sensor: SensorResource,
	clockOffsetMs: number | undefined,
): readonly ReadableRange[] {
	if (!seesOriginal(person, sensor)) return [];
	// A computed sensor only contains values from the time in which its inputs were in the room.
	if (sensor.inputs?.some((input) => rangesFor(person, input, undefined).length === 0)) return [];
	const granted = readsAll(person, sensor)
		? subtractRanges(ALL_TIME, withdrawnRanges(sensor, clockOffsetMs))
		: grantedRanges(person, sensor, clockOffsetMs);
	const unreadable = sensor.sources?.flatMap((source) =>
		subtractRanges(source.periods, rangesFor(person, source.sensor, undefined)),
	);
	return unreadable === undefined ? granted : subtractRanges(granted, unreadable);
}

function grantedRanges(
	person: Person,
	sensor: SensorResource,
	clockOffsetMs: number | undefined,
): ReadableRange[] {
	const ranges = grantsFor(person, sensor).flatMap((grant) => coveredBy(grant, clockOffsetMs));
	if (person.role === "admin") ranges.push(...rangesForAdmins(sensor, clockOffsetMs));
	return withWearers(ranges, person, sensor, clockOffsetMs);
}

/** The author and the hosts may delete a note that they can read. A sensor's owner may delete any note about it. */
function mayWithNote(person: Person, action: Action, note: NoteResource): boolean {
	const { audience, authorId, room, sensor } = note;
	if (action === "change" && sensor !== undefined && mayPerson(person, "change", sensor)) return true;
	if (action === "see" && readsNoteAsOwner(person, note)) return true;
	if (!mayInRoom(person, action === "see" ? "see" : "take part", room)) return false;
	if (isNoteKeptFrom(person, note)) return false;
	const isAuthor = authorId === person.id;
	const isHost = mayInRoom(person, "change", room);
	if (!isAuthor && (audience === "author" || (audience === "hosts" && !isHost))) return false;
	if (action !== "see") return isAuthor || isHost;
	if (sensor === undefined) return true;
	if (isAuthor || owns(person, sensor)) return mayWithSensor(person, "see past", sensor);
	return isReachedBy(person, note, sensor);
}

/** A sensor's owner needs no access to a room to read their own notes, or the shared ones while the room has their grants. */
function readsNoteAsOwner(person: Person, { audience, authorId, room, sensor }: NoteResource): boolean {
	if (sensor?.owner !== person.id || !readsAll(person, sensor)) return false;
	if (authorId === person.id) return true;
	const [, sharing] = [...sensor.rooms].find(([{ id }]) => id === room.id) ?? [];
	return audience === "room" && sharing?.owner === person.id && sharing.grants.length > 0;
}

/**
 * A note about a sensor reaches only the people who read the sensor through the rooms for which it was written. A person who
 * has joined the room since must also read the note's time.
 */
function isReachedBy(person: Person, { reach, room, times }: NoteResource, sensor: SensorResource): boolean {
	if (room.isLobby === true)
		return reach !== undefined && readsTimes(person, sharedOnlyIn(sensor, reach.roomIds), reach.times);
	const shared = sensor.visibility === "public" ? sensor : sharedOnlyIn(sensor, [room.id]);
	if (!mayWithSensor(person, "see past", shared)) return false;
	const joinedAt = readsFrom(person, room);
	if (joinedAt === ALL_HISTORY) return true;
	return times !== undefined && (times.writtenAt >= joinedAt || readsTimes(person, shared, times));
}

/** @param live Grants that count although they give the person no history. */
function readsTimes(
	person: Person,
	sensor: SensorResource,
	times: NoteTimes,
	live: readonly Grant[] = [],
): boolean {
	const overlaps = ({ from, to }: ReadableRange, offsetMs?: number): boolean => {
		const ranges = [
			...rangesFor(person, sensor, offsetMs),
			...live.flatMap((grant) => coveredBy(grant, offsetMs)),
		];
		return clipRanges(ranges, { from: from - (offsetMs ?? 0), to: to - (offsetMs ?? 0) }).length > 0;
	};
	const { annotated, clockOffsetMs, writtenAt } = times;
	// Grants follow a shift only in device time.
	const isShifted = grantsFor(person, sensor).some(({ shifted }) => shifted !== undefined);
	return (
		overlaps({ from: writtenAt, to: writtenAt }) || overlaps(annotated, isShifted ? clockOffsetMs : undefined)
	);
}
