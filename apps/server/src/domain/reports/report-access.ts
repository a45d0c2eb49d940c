import { type Annotation, SensoctoError } from "@sensocto/protocol";
import { rangeOf } from "@sensocto/results";
import type { Clock } from "@sensocto/supervision";
import { type Identity, personOf } from "../../policy/identity.ts";
import { may, readsAllResults, readsBetween } from "../../policy/may.ts";
import type { Recordings } from "../recordings/recordings.ts";
import type { Participants } from "../recordings/sessions/participants.ts";
import type { Attendee, SessionFilter, Sessions } from "../recordings/sessions/sessions.ts";
import type { Annotations } from "../rooms/annotations/annotations.ts";
import type { RoomStore } from "../rooms/room-store.ts";
import type { Ownership } from "../sensor-index/ownership.ts";
import { type Attendance, type Member, SENSOR_PREFIX, type Subject, subjectOf } from "./subjects.ts";

/** Dependencies of {@link ReportAccess}. */
export interface ReportAccessContext {
	readonly clock: Clock;
	readonly accountOf: (who: Identity) => Promise<string | null>;
	readonly identityOf: (personId: string) => Identity;
	readonly annotations: Pick<Annotations, "ofSensor" | "read">;
	readonly ownership: Pick<Ownership, "resource">;
	readonly recordings: Pick<Recordings, "rows">;
	readonly participants: Pick<Participants, "of">;
	readonly sessions: Pick<Sessions, "attendedBy" | "get" | "heldIn" | "newestOf">;
	readonly store: Pick<RoomStore, "resource">;
}

/** Applies the policy to reports: which sessions, people and notes a reader gets. */
export class ReportAccess {
	readonly #context: ReportAccessContext;

	constructor(context: ReportAccessContext) {
		this.#context = context;
	}

	/**
	 * Returns a session, a plain recording of the reader's, or the reader's own part of one in which they have worn a sensor.
	 * @throws SensoctoError `session_not_found`
	 */
	async open(who: Identity, id: string): Promise<Subject> {
		const { accountOf, clock, recordings, sessions } = this.#context;
		const row = await recordings.rows.find(id);
		if (row?.kind !== "plain") return subjectOf(await sessions.get(who, id), clock.now());
		const isOwn = row.owner_id === (await accountOf(who));
		const [all] = await this.#context.participants.of(who, [row]);
		const participants = all!.filter(({ user_id }) => isOwn || user_id === personOf(who)?.id);
		if (!isOwn && participants.length === 0) throw new SensoctoError("session_not_found", { id });
		const [name, from, to] = [row.name, row.from_at.toISOString(), row.to_at?.toISOString() ?? null];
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
		const isOwn = ({ sensors, userId }: Member): boolean =>
			userId === personOf(who)?.id || sensors.every((id) => may(who, "share", ownership.resource(id)));
		return members.filter(isOwn);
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
		const older = person.id.startsWith(SENSOR_PREFIX)
			? sessions.heldIn(who, roomId, before)
			: sessions.attendedBy(who, { personId: person.id }, { before });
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
		else
			for (const id of members.flatMap(({ sensors }) => sensors))
				add(await annotations.ofSensor(who, id, range));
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
