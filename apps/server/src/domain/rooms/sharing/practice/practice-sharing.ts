import { isDeepStrictEqual } from "node:util";
import { SensoctoError } from "@sensocto/protocol";
import type { Clock } from "@sensocto/supervision";
import { sql } from "kysely";
import type { DatabaseRef } from "../../../../infrastructure/database/database.ts";
import type { PracticeGrant } from "../../../../policy/rooms.ts";
import type { RoomRows } from "../../room-rows.ts";
import type { RoomStore } from "../../room-store.ts";
import type { GrantEvent } from "../grant-events.ts";
import type { GrantStore } from "../grant-store.ts";
import type { SharingStep } from "../sharing-step.ts";
import type { Phones } from "./phones.ts";
import { afterPracticeEvent, type PracticeEvent } from "./practice-events.ts";
import { subtractPeriods } from "./practice-pauses.ts";
import { hasOpenStop, stopsOf } from "./stops.ts";

/** Dependencies of {@link PracticeSharing}. */
export interface PracticeSharingContext {
	readonly clock: Pick<Clock, "now">;
	readonly database: DatabaseRef;
	readonly grants: Pick<GrantStore, "commit">;
	readonly phones: Phones;
	readonly rows: Pick<RoomRows, "grants">;
	readonly store: Pick<RoomStore, "isLoaded" | "practiceRoomsOf">;
}

/**
 * The grants with which people share their practice with the hosts of a room. They are stored with the membership, and
 * end with it. They follow the same events as the grants of a sensor, also in a deleted room.
 *
 * A host reads those grants of the practice room's sensors that lie within a grant of practice. Live sensors' grants are
 * split wherever a grant of practice starts or ends, because only their ends have device times.
 */
export class PracticeSharing {
	readonly #context: PracticeSharingContext;

	constructor(context: PracticeSharingContext) {
		this.#context = context;
	}

	/** Shares all past and future practice, or none. @throws SensoctoError `not_in_room` */
	async set(roomId: string, personId: string, isShared: boolean): Promise<void> {
		await this.#checkMember(roomId, personId);
		await this.#context.grants.commit([
			...(isShared ? await this.#releasePhones(personId, roomId) : []),
			{ of: "practice", roomId, personId, event: { kind: isShared ? "share all" : "withdraw" } },
		]);
	}

	/** Ends the pause and the stop that keep new practice from a room. Their periods stay private. @throws SensoctoError `not_in_room` */
	async resume(roomId: string, personId: string): Promise<void> {
		await this.#checkMember(roomId, personId);
		await this.#context.grants.commit([
			...(await this.#releasePhones(personId, roomId)),
			...(await this.steps({ kind: "end stop and pause" }, personId, roomId)),
		]);
	}

	/** Returns the steps that apply an event to a person's practice in one room, or in all of them. */
	async steps(event: PracticeEvent, personId: string, roomId?: string): Promise<SharingStep[]> {
		const { clock, rows } = this.#context;
		const nowMs = clock.now();
		const steps: SharingStep[] = [];
		const newEnds: number[] = [];
		for (const stored of await rows.grants.readPractice(personId, roomId)) {
			const expected = afterPracticeEvent(event, stored, nowMs);
			if (isDeepStrictEqual(expected, stored.grants)) continue;
			steps.push({ of: "practice", roomId: stored.roomId, personId, event });
			const known = new Set(endsOf(stored.grants));
			newEnds.push(...endsOf(expected).filter((end) => !known.has(end)));
		}
		if (steps.length === 0 || event.kind === "withdraw") return steps;
		const earlier = newEnds.filter((end) => end < nowMs);
		return [...steps, ...this.#split(personId, earlier)];
	}

	/** Returns the ids of the people who have grants to a room, which may be deleted. */
	async sharersOf(roomId: string): Promise<string[]> {
		const { rows } = await sql<{ id: string }>`
			select user_id::text as id from room_memberships where room_id = ${roomId} and practice_grants <> '[]'
			union all select guest_id from room_guests where room_id = ${roomId} and practice_grants <> '[]'`.execute(
			this.#context.database.get().kysely,
		);
		return rows.map(({ id }) => id);
	}

	/** Gives an account a guest's grants. A room gets no earlier practice that either of them has kept from it. */
	async transfer(guestId: string, userId: string): Promise<void> {
		const { grants, rows, store } = this.#context;
		const roomIdsOf = (personId: string): string[] => store.practiceRoomsOf(personId).map(({ id }) => id);
		const rooms = { account: roomIdsOf(userId), guest: roomIdsOf(guestId) };
		const guestRows = await rows.grants.readPractice(guestId);
		const steps = [...this.#split(guestId, []), ...this.#split(userId, [])];
		for (const { roomId } of await rows.grants.readPractice(userId)) {
			const ofGuest = guestRows.find((row) => row.roomId === roomId)?.grants ?? [];
			const event: PracticeEvent = { kind: "merge", ofGuest, rooms };
			steps.push(...(await this.steps(event, userId, roomId)));
		}
		await grants.commit(steps);
	}

	/** Leaves a phone's stops to its person, before they are erased with the sensor that has them. */
	async inheritStops(sensorId: string): Promise<void> {
		const { clock, grants, phones, rows, store } = this.#context;
		const stored = await rows.grants.read({ sensorId });
		const sharing = stored.find((row) => row.sharing.stops?.length)?.sharing;
		if (!sharing?.owner) return;
		if (!store.isLoaded) throw new Error("A phone cannot be purged before the rooms are loaded.");
		const phone = phones.sensorsOf(sensorId);
		if (!phones.holdsUploads(sensorId) && phone.some((id) => phones.holdsUploads(id))) return;
		const stops = stopsOf(sharing);
		// The hosts keep what the person's other devices have shared in these periods.
		const ofOthers = store
			.practiceRoomsOf(sharing.owner)
			.flatMap((room) => [...room.sharing])
			.flatMap(([id, other]) => (phone.includes(id) ? [] : other.grants));
		const periods = subtractPeriods(stops, [...ofOthers, { from: clock.now(), until: null }]);
		const steps = hasOpenStop(stops) ? await this.steps({ kind: "stop" }, sharing.owner) : [];
		await grants.commit([...steps, ...(await this.steps({ kind: "withhold", periods }, sharing.owner))]);
	}

	/** Ends the pauses of a person's phones for one room. All other rooms keep them, as a stop of practice. */
	async #releasePhones(personId: string, roomId: string): Promise<SharingStep[]> {
		const { phones } = this.#context;
		const resumed = phones.stoppedOf(personId).flatMap((id) => phones.resumeSteps(id));
		if (phones.stoppedOf(personId, "pause").length === 0) return resumed;
		const stopped = await this.steps({ kind: "stop" }, personId);
		return [...stopped.filter((step) => step.of !== "practice" || step.roomId !== roomId), ...resumed];
	}

	#split(personId: string, earlier: readonly number[]): SharingStep[] {
		const events: GrantEvent[] = [{ kind: "split", earlier }];
		return this.#context.store
			.practiceRoomsOf(personId)
			.flatMap(({ id, sharing }) =>
				Array.from(
					sharing.keys(),
					(sensorId): SharingStep => ({ of: "sensor", roomId: id, sensorId, events }),
				),
			);
	}

	async #checkMember(roomId: string, personId: string): Promise<void> {
		const stored = await this.#context.rows.grants.readPractice(personId, roomId);
		if (stored.length === 0) throw new SensoctoError("not_in_room", { id: personId });
	}
}

const endsOf = (grants: readonly PracticeGrant[]): number[] =>
	grants.flatMap(({ from, until }) => [from, until]).filter((end) => end !== null);
