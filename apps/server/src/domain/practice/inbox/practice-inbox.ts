import { phrase, SensoctoError } from "@sensocto/protocol";
import type { FinishedPractice, NewPractice } from "@sensocto/protocol/schemas";
import type { Clock } from "@sensocto/supervision";
import type pg from "pg";
import type { DatabaseRef } from "../../../infrastructure/database/database.ts";
import { inTransaction } from "../../../infrastructure/database/in-transaction.ts";
import { timeOfUuid, uuidV7 } from "../../../infrastructure/database/uuid-v7.ts";
import { KeyedQueue } from "../../../infrastructure/keyed-queue.ts";
import type { Identity } from "../../../policy/identity.ts";
import { may } from "../../../policy/may.ts";
import type { Recordings } from "../../recordings/recordings.ts";
import { FEELING_ATTRIBUTES, feelingSignals } from "../../recordings/sessions/feeling-signals.ts";
import type { Sessions } from "../../recordings/sessions/sessions.ts";
import type { StoredPhase } from "../../recordings/tables.ts";
import type { Room } from "../../rooms/room.ts";
import type { RoomStore } from "../../rooms/room-store.ts";
import type { Phones } from "../../rooms/sharing/practice/phones.ts";
import type { RoomSharing } from "../../rooms/sharing/room-sharing.ts";
import type { PracticeRooms } from "../practice-rooms.ts";
import { checkPractice, invalidPractice } from "./check-practice.ts";
import type { PracticeReceipts } from "./practice-receipts.ts";
import type { PracticeSensors } from "./practice-sensors.ts";

/** Age from which the announcement of a practice starts no session, in ms. */
const LATE_MS = 30_000;

/** Dependencies of {@link PracticeInbox}. */
export interface PracticeInboxContext {
	readonly clock: Pick<Clock, "now">;
	readonly database: DatabaseRef;
	readonly phones: Pick<Phones, "holdsUploads" | "takeBack">;
	readonly practice: Pick<PracticeRooms, "open">;
	readonly receipts: PracticeReceipts;
	readonly recordings: Pick<Recordings, "load" | "rows" | "running">;
	readonly sessions: Pick<Sessions, "endRunning" | "start">;
	readonly sensors: PracticeSensors;
	readonly sharing: Pick<RoomSharing, "addPractice">;
	readonly store: Pick<RoomStore, "find">;
}

/**
 * Receives the practice that a device has run by itself, and turns it into a session in the person's practice room.
 *
 * 1. A session, its samples and its receipt are stored in one transaction. Every step before that can be repeated.
 * 2. A practice with a receipt is never stored again. A repeated request can only add the feeling afterwards.
 * 3. A device announces its practice if it can, so that the room's other sensors are recorded. The device's own account
 *    of the practice then replaces that session's times, and the sensor as which the device has streamed, which can have
 *    gaps. An announcement that is repeated or late changes nothing.
 * 4. A practice has one grant, even without samples. It is stored before the samples, and no repeated request changes it.
 */
export class PracticeInbox {
	readonly #context: PracticeInboxContext;
	readonly #people = new KeyedQueue<string>();

	constructor(context: PracticeInboxContext) {
		this.#context = context;
	}

	/** Starts a session, ends the one that is running, and returns the id. @throws SensoctoError `invalid_practice`, `phase_ended` */
	async start(who: Identity, personId: string, { id, name, person_id, plan }: NewPractice): Promise<string> {
		const { clock, sessions } = this.#context;
		checkPerson(person_id ?? personId, personId);
		return this.#people.run(personId, async () => {
			if (id !== undefined && (await this.#roomOf(who, personId, id)) !== undefined) return id;
			if (id !== undefined && timeOfUuid(id) < clock.now() - LATE_MS) throw new SensoctoError("phase_ended");
			const room = await this.#context.practice.open(personId);
			await sessions.endRunning(room.id);
			return sessions.start(room, personId, name, plan, id);
		});
	}

	/** @throws SensoctoError `invalid_practice`, `forbidden`, `quota_exceeded`, `too_many_recordings` */
	async receive(who: Identity, personId: string, id: string, practice: FinishedPractice): Promise<void> {
		const { receipts } = this.#context;
		checkPerson(practice.person_id, personId);
		const hasReceipt = async (): Promise<boolean> => (await receipts.roomOf(id)) !== undefined;
		await this.#people.run(personId, async () => {
			if (await hasReceipt()) return this.#repeat(who, personId, id, practice);
			try {
				await this.#add(who, personId, id, practice);
			} catch (error) {
				// Another node may have received the same practice meanwhile.
				if (!(await hasReceipt())) throw error;
				await this.#repeat(who, personId, id, practice);
			}
		});
	}

	/** Returns the room of a practice that was announced or received. @throws SensoctoError if it is not the person's */
	async #roomOf(who: Identity, personId: string, id: string): Promise<Room | undefined> {
		const { receipts, recordings, store } = this.#context;
		const roomId = (await receipts.roomOf(id)) ?? (await recordings.rows.find(id))?.room_id;
		if (roomId === undefined) return undefined;
		const room = roomId === null ? undefined : store.find(roomId);
		if (room?.practiceOf !== personId || !may(who, "guide", room))
			throw invalidPractice(phrase`its ID is in use`);
		return room;
	}

	async #add(who: Identity, personId: string, id: string, practice: FinishedPractice): Promise<void> {
		const { clock, database, receipts, recordings, sensors } = this.#context;
		const { from, signals: measured } = await checkPractice(practice, clock.now());
		const room = (await this.#roomOf(who, personId, id)) ?? (await this.#context.practice.open(personId));
		if (!may(who, "guide", room)) throw new SensoctoError("forbidden");
		const to = from + practice.duration_ms;
		const phases = practice.plan.map((phase) => storedPhase(phase, from, uuidV7(clock.now())));
		const replacedSensors = measured.length === 0 ? [] : [sensors.streamedId(who, practice.device, room.id)];
		const add = (client: pg.ClientBase): Promise<void> =>
			receipts.add(client, { id, roomId: room.id, name: practice.name, from, to, phases, replacedSensors });
		const signals = [...measured, ...feelingSignals(practice.feeling, practice.duration_ms)];
		// A practice without samples needs no sensor, so no quota refuses it. Only the person then sees it.
		if (signals.length === 0 && !sensors.hasRoomFor(who, practice.device))
			await inTransaction(database.get().pool, add);
		else {
			const sensor = await sensors.claim(who, practice.device, signals);
			await this.#context.sharing.addPractice(room, sensor.id, {
				from,
				until: to,
				earliestFrom: practice.earliest_from === undefined ? undefined : Date.parse(practice.earliest_from),
				signals: [...new Set([...signals.map(({ attribute_id }) => attribute_id), FEELING_ATTRIBUTES.after])],
			});
			await sensors.store({ sensor, signals, from, to }, async (client) => {
				await add(client);
				await receipts.addSensor(client, id, sensor.id, signals.length === 0);
			});
		}
		if (recordings.running.some((row) => row.id === id)) await recordings.load();
	}

	/** Adds the feeling to the sensor that has the practice. It brings back neither a deleted session nor a deleted sensor. */
	async #repeat(who: Identity, personId: string, id: string, practice: FinishedPractice): Promise<void> {
		const { phones, receipts, recordings, sensors, sharing } = this.#context;
		const room = await this.#roomOf(who, personId, id);
		const session = await recordings.rows.find(id);
		const { after } = practice.feeling;
		if (
			room === undefined ||
			session?.kind !== "practice" ||
			session.room_id !== room.id ||
			!session.to_at ||
			after === undefined
		)
			return;
		const [from, to] = [session.from_at.getTime(), session.to_at.getTime()];
		const signals = feelingSignals({ after }, to - from);
		const storedId = session.sensors.find((each) => phones.holdsUploads(each));
		const sensor = await (storedId === undefined
			? sensors.claim(who, practice.device, signals)
			: sensors.find(who, storedId, signals));
		if (sensor === undefined) return;
		if (storedId === undefined) {
			// The practice has no grant, and a feeling gives it none.
			await sharing.addPractice(room, sensor.id, { from, until: to, earliestFrom: undefined, signals: [] });
			await phones.takeBack({ ...session, sensors: [sensor.id] });
		}
		await sensors.store({ sensor, signals, from, to }, (client) => receipts.addSensor(client, id, sensor.id));
	}
}

/** Another tab may have signed someone else in since the practice has started. */
function checkPerson(namedId: string, callerId: string): void {
	if (namedId !== callerId) throw invalidPractice(phrase`it belongs to another person`);
}

function storedPhase(phase: FinishedPractice["plan"][number], from: number, id: string): StoredPhase {
	const { actual_ms, paused, ...planned } = phase;
	const rate = planned.paced ? planned.rhythm?.rate : undefined;
	return {
		...planned,
		id,
		...(actual_ms !== undefined && { actual_ms }),
		...(paused && { paused: paused.map((pause) => ({ from: from + pause.from, to: from + pause.to })) }),
		...(rate !== undefined && { pacer_rate: { min: rate, max: rate } }),
	};
}
