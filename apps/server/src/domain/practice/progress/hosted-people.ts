import { DAY_MS, type SensorSummary } from "@sensocto/protocol";
import type { HostedPerson, StoredPlan } from "@sensocto/protocol/schemas";
import { BODY_TYPES } from "@sensocto/results";
import type { Clock } from "@sensocto/supervision";
import { getOrInsert } from "../../../infrastructure/get-or-insert.ts";
import { toIso } from "../../../infrastructure/iso-time.ts";
import type { Identity } from "../../../policy/identity.ts";
import { hostsRoom, readsAllResults } from "../../../policy/may.ts";
import type { PracticeGrant } from "../../../policy/rooms.ts";
import type { Attendees, Visit } from "../../recordings/sessions/attendees.ts";
import type { Participants } from "../../recordings/sessions/participants.ts";
import type { ReportAccess } from "../../reports/report-access.ts";
import { SENSOR_PREFIX } from "../../reports/subjects.ts";
import type { Room } from "../../rooms/room.ts";
import type { RoomStore } from "../../rooms/room-store.ts";
import { gapsOf, phoneStops, subtractPeriods } from "../../rooms/sharing/practice/practice-pauses.ts";
import { goalsOf, type PracticePlans, plansFor } from "../practice-plans.ts";
import { type Client, followUpsOf, type Group } from "./follow-up.ts";

/** Sessions that started within this time are recent, in ms. */
export const RECENT_MS = 7 * DAY_MS;

/** Number of rooms whose sessions are read concurrently. */
const CONCURRENT_ROOMS = 4;

/** Dependencies of {@link HostedPeople}. */
export interface HostedPeopleContext {
	readonly access: Pick<ReportAccess, "attendedBy" | "heldIn">;
	readonly attendees: Pick<Attendees, "inRoom">;
	readonly clock: Pick<Clock, "now">;
	readonly participants: Pick<Participants, "names">;
	readonly plans: Pick<PracticePlans, "inRooms" | "pastInRooms">;
	readonly store: Pick<RoomStore, "of" | "practiceRoomsOf">;
	readonly summaryOf: (sensorId: string) => SensorSummary | undefined;
}

/** A person's presence in a session. */
interface Attendance {
	readonly personId: string;
	readonly personName: string;
	readonly room: Room;
	readonly isRunning: boolean;
	readonly session: HostedPerson["recent_sessions"][number];
}

/**
 * Lists the people in a host's rooms.
 *
 * 1. A session is listed only if its report gives the host that person's results.
 * 2. Only the host's rooms and the practice that is shared with the host are read. No samples are read.
 */
export class HostedPeople {
	readonly #context: HostedPeopleContext;

	constructor(context: HostedPeopleContext) {
		this.#context = context;
	}

	/** Returns the other members of a host's rooms and the simulated people of their sessions, sorted by name. */
	async list(who: Identity, hostId: string): Promise<HostedPerson[]> {
		const { clock, participants, store } = this.#context;
		const recentFrom = new Date(clock.now() - RECENT_MS).toISOString();
		const roomsByPerson = new Map<string, Room[]>();
		/** The people to look for in each room's sessions. */
		const sought = new Map<Room, readonly string[]>();
		for (const room of store.of(hostId).filter((each) => hostsRoom(who, hostId, each))) {
			const ids = [...room.members.keys(), ...this.#simulatedIn(room)].filter((id) => id !== hostId);
			sought.set(room, ids);
			for (const id of ids) getOrInsert(roomsByPerson, id, () => []).push(room);
		}
		const hosted = [...sought];
		const plans = await this.#context.plans.inRooms(who, [...sought.keys()]);
		const allPlans = [...plans, ...(await this.#context.plans.pastInRooms(who, [...sought.keys()]))];
		const visits = new Map<Room, Visit[]>();
		for (const [room] of hosted) visits.set(room, await this.#context.attendees.inRoom(who, room));
		const oldestFirst = [...visits.values()].flat().sort((a, b) => a.from.getTime() - b.from.getTime());
		const lastVisits = new Map(oldestFirst.map(({ from, personId }) => [personId, from]));
		for (const id of roomsByPerson.keys())
			for (const room of store.practiceRoomsOf(id)) if (readsAllResults(who, room)) sought.set(room, [id]);

		const attendances = await this.#attendances(who, sought, recentFrom);
		const byPerson = Map.groupBy(attendances, ({ personId }) => personId);
		const names = await participants.names([...roomsByPerson.keys()].filter((id) => !isSensor(id)));
		const planOf = (id: string) => plansFor(id, roomsByPerson.get(id) ?? [], plans)[0];
		const visibleIn = (id: string, room: Room): PracticeGrant[] =>
			subtractPeriods(
				practiceGrantsOf(id, room, byPerson.get(id) ?? []),
				phoneStops(store.practiceRoomsOf(id)),
			);
		const groups = hosted.map(([room, ids]) =>
			withVisits(groupOf(room, ids, byPerson, planOf, visibleIn), visits.get(room)!, lastVisits),
		);
		const followUps = followUpsOf(groups, clock.now());
		const people = [...roomsByPerson].flatMap(([id, rooms]): HostedPerson[] => {
			const attended = byPerson.get(id) ?? [];
			const name = names.get(id) ?? attended[0]?.personName;
			if (name === undefined) return [];
			const sessions = attended.map(({ session }) => session);
			const isShared = rooms.some((room) => practiceGrantsOf(id, room, attended).length > 0);
			const pauses = isShared ? gapsOf(rooms.flatMap((room) => visibleIn(id, room))) : [];
			return [
				{
					id,
					name,
					...(isSensor(id) && { is_simulated: true }),
					room_ids: rooms.map((room) => room.id),
					shares_practice: isShared,
					practice_pauses: pauses.map(({ from, until }) => ({ from: toIso(from), until: toIso(until) })),
					plan: planOf(id) ?? null,
					goals: goalsOf(id, rooms, allPlans),
					last_attended_at: lastVisits.get(id)?.toISOString(),
					follow_up: followUps.get(id) ?? null,
					last_session: sessions[0] ?? null,
					recent_sessions: sessions.filter(({ from }) => from >= recentFrom),
				},
			];
		});
		return people.sort((a, b) => a.name.localeCompare(b.name) || a.id.localeCompare(b.id));
	}

	/** Returns the caller's own recent sessions, selected like those of a hosted person. */
	async ownRecentSessions(who: Identity, personId: string): Promise<HostedPerson["recent_sessions"]> {
		const { access, clock } = this.#context;
		const recentFrom = clock.now() - RECENT_MS;
		const sessions: HostedPerson["recent_sessions"] = [];
		for await (const { subject } of access.attendedBy(who, personId, {})) {
			const { from, id, is_practice, name } = subject.outline;
			if (Date.parse(from) < recentFrom) break;
			sessions.push({ id, name, from, ...(is_practice && { is_practice }) });
		}
		return sessions;
	}

	/** Returns each person's recent sessions and their last one in each room, newest first. */
	async #attendances(
		who: Identity,
		sought: ReadonlyMap<Room, readonly string[]>,
		recentFrom: string,
	): Promise<Attendance[]> {
		const found: Attendance[] = [];
		const waiting = sought.entries();
		const readRooms = async (): Promise<void> => {
			for (const [room, ids] of waiting)
				for await (const each of this.#attendancesIn(who, room, ids, recentFrom)) found.push(each);
		};
		await Promise.all(Array.from({ length: CONCURRENT_ROOMS }, readRooms));
		return found.sort((a, b) => Date.parse(b.session.from) - Date.parse(a.session.from));
	}

	async *#attendancesIn(
		who: Identity,
		room: Room,
		personIds: readonly string[],
		recentFrom: string,
	): AsyncGenerator<Attendance> {
		const unseen = new Set(personIds);
		for await (const [{ outline }, members] of this.#context.access.heldIn(who, room.id)) {
			const { from, id, is_practice, is_running: isRunning, name } = outline;
			const isRecent = from >= recentFrom;
			if (!isRecent && unseen.size === 0) return;
			const session = { id, name, from, ...(is_practice && { is_practice }) };
			for (const member of members) {
				const isLast = unseen.delete(member.id);
				if (isLast || isRecent)
					yield { personId: member.id, personName: member.name, room, isRunning, session };
			}
		}
	}

	/** A real sensor without a known wearer is not a person, because different people may have worn it. */
	#simulatedIn(room: Room): string[] {
		const isPerson = (sensorId: string): boolean => {
			const summary = this.#context.summaryOf(sensorId);
			if (summary?.provenance !== "simulated") return false;
			return summary.attributes.some(({ attribute_type }) => BODY_TYPES.has(attribute_type));
		};
		return [...room.sensors.keys()].filter(isPerson).map((id) => SENSOR_PREFIX + id);
	}
}

const isSensor = (personId: string): boolean => personId.startsWith(SENSOR_PREFIX);

/** A simulated person cannot give a grant. The demo's people have practice that their host reads without one. */
function practiceGrantsOf(
	personId: string,
	room: Room,
	attended: readonly Attendance[],
): readonly PracticeGrant[] {
	if (!isSensor(personId)) return room.practiceGrants.get(personId) ?? [];
	return attended.some(({ session }) => session.is_practice) ? [{ from: null, until: null }] : [];
}

/** Returns the clients among a room's people. `byPerson` has each person's sessions, newest first. */
function groupOf(
	room: Room,
	personIds: readonly string[],
	byPerson: ReadonlyMap<string, readonly Attendance[]>,
	planOf: (personId: string) => StoredPlan | undefined,
	visibleIn: (personId: string, room: Room) => PracticeGrant[],
): Group {
	const ids = personIds.filter((id) => isSensor(id) || room.members.get(id) === "member");
	const stopped = [...room.sharing.values()].filter(({ isHidden, isPaused }) => isPaused || isHidden);
	const paused = new Set(stopped.map(({ owner }) => owner));
	const clients = ids.map((id): Client => {
		const attended = byPerson.get(id) ?? [];
		const plan = planOf(id);
		const practiceGrants = visibleIn(id, room);
		const isPracticePaused = room.practiceGrants.has(id) && practiceGrants.at(-1)?.until !== null;
		return {
			id,
			// Simulated people and some guests have no such time.
			joinedAt: room.joinedAt.get(id) ?? 0,
			lastSessionAt: attended[0] && Date.parse(attended[0].session.from),
			isPaused: paused.has(id) || isPracticePaused,
			practiceGrants,
			plan:
				plan?.room_id === room.id
					? { setAt: Date.parse(plan.set_at), daysPerWeek: plan.days_per_week }
					: undefined,
		};
	});
	const meetings = ids
		.flatMap((id) => byPerson.get(id) ?? [])
		.filter((each) => each.room === room && !each.isRunning && !each.session.is_practice)
		.map(({ session }) => Date.parse(session.from));
	return { clients, lastMeetingAt: meetings.sort((a, b) => b - a)[0] };
}

/** Adds the meetings that clients have joined without being measured. `visits` are those of the group's room, newest first. */
function withVisits(
	{ clients, lastMeetingAt }: Group,
	visits: readonly Visit[],
	lastVisits: ReadonlyMap<string, Date>,
): Group {
	const later = (ms: number | undefined, date: Date | undefined): number | undefined =>
		date === undefined ? ms : Math.max(ms ?? 0, date.getTime());
	const ids = new Set(clients.map(({ id }) => id));
	const last = visits.find(({ isRunning, personId }) => !isRunning && ids.has(personId));
	return {
		clients: clients.map((each) => ({
			...each,
			lastSessionAt: later(each.lastSessionAt, lastVisits.get(each.id)),
		})),
		lastMeetingAt: later(lastMeetingAt, last?.from),
	};
}
