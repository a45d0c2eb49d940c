import type { Annotation } from "@sensocto/protocol";
import { rangeOf } from "@sensocto/results";
import type { Clock } from "@sensocto/supervision";
import { type Identity, personOf } from "../../policy/identity.ts";
import { may, readsAllResults, readsBetween } from "../../policy/may.ts";
import type { Recordings } from "../recordings/recordings.ts";
import type { Attendee, SessionFilter, Sessions } from "../recordings/sessions/sessions.ts";
import type { Annotations } from "../rooms/annotations/annotations.ts";
import type { RoomStore } from "../rooms/room-store.ts";
import type { Ownership } from "../sensor-index/ownership.ts";
import type { Registry } from "../sensor-index/registry.ts";
import type { SensorRecord } from "../sensor-index/sensor-record.ts";
import { type Attendance, type Member, SENSOR_PREFIX, type Subject, subjectOf } from "./subjects.ts";

/** Dependencies of {@link ReportAccess}. */
export interface ReportAccessContext {
	readonly clock: Clock;
	readonly accountOf: (who: Identity) => Promise<string | null>;
	readonly identityOf: (personId: string) => Identity;
	readonly annotations: Pick<Annotations, "ofSensor" | "read">;
	readonly ownership: Pick<Ownership, "resource">;
	readonly recordings: Pick<Recordings, "findPlain" | "rows">;
	readonly registry: Pick<Registry<SensorRecord>, "lookup">;
	readonly sessions: Pick<Sessions, "attendedBy" | "get" | "heldIn" | "newestOf">;
	readonly store: Pick<RoomStore, "resource">;
}

/** Applies the policy to reports: which sessions, people and notes a reader gets. */
export class ReportAccess {
	readonly #context: ReportAccessContext;

	constructor(context: ReportAccessContext) {
		this.#context = context;
	}

	/** Returns a session, or a plain recording of the reader's. @throws SensoctoError `session_not_found` */
	async open(who: Identity, id: string): Promise<Subject> {
		const { accountOf, clock, recordings, registry, sessions } = this.#context;
		const account = await accountOf(who);
		const recording = account === null ? undefined : await recordings.findPlain(account, id);
		if (recording === undefined) return subjectOf(await sessions.get(who, id), clock.now());
		const { from, name, sensors, to } = recording;
		// One account can own the sensors of many people, so each sensor stands alone.
		const participants = sensors
			.filter((sensorId) => this.#reads(who, sensorId, { from, to }))
			.map((each) => ({ user_id: null, name: registry.lookup(each)?.name ?? each, sensors: [each] }));
		const phases = [{ name, from, to, paced: false }];
		return subjectOf({ id, name, from, to, room_id: null, participants, phases }, clock.now());
	}

	/** Returns the clock offsets that applied during a session or recording in ms, by sensor id. */
	async clockOffsets({ outline }: Subject): Promise<ReadonlyMap<string, number> | undefined> {
		return (await this.#context.recordings.rows.clockOffsets([outline.id])).get(outline.id);
	}

	/** Returns the people whose results a reader gets: all for a host, and their own for a participant. */
	shown(who: Identity, { members, roomId }: Subject): readonly Member[] {
		const { ownership, store } = this.#context;
		if (roomId === null || readsAllResults(who, store.resource(roomId))) return members;
		return members.filter(({ sensors }) => sensors.every((id) => may(who, "share", ownership.resource(id))));
	}

	/** Returns the group for a person's part, which is handed to that person: only those whom the person may read too. */
	groupOf({ userId }: Member, { members, outline }: Subject): Member[] {
		if (userId === null) return [];
		const person = this.#context.identityOf(userId);
		return members.map((member) => ({
			...member,
			sensors: member.sensors.filter((id) => this.#reads(person, id, outline)),
		}));
	}

	/** Returns up to `limit` earlier sessions in which the reader gets a person's results, newest first. */
	async earlier(
		who: Identity,
		person: Member,
		{ outline, roomId }: Subject,
		limit: number,
	): Promise<Subject[]> {
		const { clock, sessions } = this.#context;
		if (roomId === null) return [];
		const before = new Date(outline.from);
		const older =
			person.userId === null
				? sessions.heldIn(who, roomId, before)
				: sessions.attendedBy(who, { personId: person.userId }, { before });
		const found: Subject[] = [];
		for await (const session of older) {
			const subject = subjectOf(session, clock.now());
			if (this.shown(who, subject).some(({ id }) => id === person.id)) found.push(subject);
			if (found.length === limit) break;
		}
		return found;
	}

	/** Yields the sessions in which the reader gets the results of a person or a sensor, newest first. */
	async *attendedBy(who: Identity, memberId: string, filter: SessionFilter): AsyncGenerator<Attendance> {
		const { clock, sessions } = this.#context;
		for await (const session of sessions.attendedBy(who, attendeeOf(memberId), filter)) {
			const subject = subjectOf(session, clock.now());
			const member = this.shown(who, subject).find(({ id }) => id === memberId);
			if (member !== undefined) yield { subject, member };
		}
	}

	/** Like {@link attendedBy} for each of several people. One query reads about `expected` sessions for each of them. */
	async attendedByEach(
		who: Identity,
		memberIds: readonly string[],
		expected: number,
	): Promise<AsyncGenerator<Attendance>[]> {
		const { clock, sessions } = this.#context;
		const limit = expected * memberIds.length;
		const { before, sessions: newest } = await sessions.newestOf(who, memberIds.map(attendeeOf), limit);
		const attendances = newest
			.map((session) => subjectOf(session, clock.now()))
			.flatMap((subject) => this.shown(who, subject).map((member) => ({ subject, member })));
		const byMember = Map.groupBy(attendances, ({ member }) => member.id);
		const olderOf = (id: string) => this.attendedBy(who, id, { before, expected });
		return memberIds.map(async function* (id) {
			yield* byMember.get(id) ?? [];
			if (before !== undefined) yield* olderOf(id);
		});
	}

	/** Yields a room's sessions, newest first, each with the people whose results the reader gets. */
	async *heldIn(who: Identity, roomId: string): AsyncGenerator<[Subject, readonly Member[]]> {
		const { clock, sessions } = this.#context;
		for await (const session of sessions.heldIn(who, roomId)) {
			const subject = subjectOf(session, clock.now());
			yield [subject, this.shown(who, subject)];
		}
	}

	/**
	 * Returns the notes that the reader may see, in time order. A person's part keeps only that person's own notes, and
	 * the hosts' shared notes about the person or the whole room.
	 */
	async notes(who: Identity, { members, outline, roomId }: Subject, part?: Member): Promise<Annotation[]> {
		const { annotations, identityOf, store } = this.#context;
		const range = rangeOf(outline);
		const notes = new Map<string, Annotation>();
		const add = (found: readonly Annotation[]): void => {
			for (const note of found) notes.set(note.id, note);
		};
		if (roomId !== null) add(await annotations.read(who, roomId, range));
		else for (const { sensors } of members) add(await annotations.ofSensor(who, sensors[0]!, range));
		const isPhaseStart = ({ at, data }: Annotation): boolean =>
			outline.phases.some(({ from, name }) => Date.parse(from) === at && name === data.text);
		const isByHost = ({ author }: Annotation): boolean =>
			roomId === null
				? author.id === personOf(who)?.id
				: may(identityOf(author.id), "change", store.resource(roomId));
		const belongs = (note: Annotation): boolean =>
			part === undefined ||
			((note.sensor_id === null || part.sensors.includes(note.sensor_id)) &&
				(note.author.id === part.userId || (note.audience === undefined && isByHost(note))));
		return [...notes.values()]
			.filter((note) => !isPhaseStart(note) && belongs(note))
			.sort((a, b) => a.at - b.at);
	}

	#reads(who: Identity, sensorId: string, { from, to }: { from: string; to: string | null }): boolean {
		const { clock, ownership } = this.#context;
		const end = to === null ? clock.now() : Date.parse(to) - 1;
		return readsBetween(who, ownership.resource(sensorId), Date.parse(from), end);
	}
}

const attendeeOf = (memberId: string): Attendee =>
	memberId.startsWith(SENSOR_PREFIX)
		? { sensorId: memberId.slice(SENSOR_PREFIX.length) }
		: { personId: memberId };
