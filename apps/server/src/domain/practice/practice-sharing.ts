import { isDeepStrictEqual } from "node:util";
import { SensoctoError } from "@sensocto/protocol";
import type { Clock } from "@sensocto/supervision";
import { sql } from "kysely";
import type { DatabaseRef } from "../../infrastructure/database/database.ts";
import { UUID } from "../../infrastructure/database/uuid-v7.ts";
import { isActive, type Sharing, UNLIMITED } from "../../policy/grants.ts";
import { isGuestId } from "../../policy/identity.ts";
import type { PracticeGrant } from "../../policy/rooms.ts";
import { NO_CONSENT } from "../../policy/sharing.ts";
import type { RoomEvent } from "../rooms/room.ts";
import type { RoomRows } from "../rooms/room-rows.ts";
import type { RoomStore } from "../rooms/room-store.ts";
import { divideAt, interrupt, newSharing, settle } from "../rooms/sharing/grant-changes.ts";
import { afterEvent, type GrantEvent } from "../rooms/sharing/grant-events.ts";
import type { GrantStore } from "../rooms/sharing/grant-store.ts";
import type { Moment } from "../rooms/sharing/moment.ts";
import type { Phones } from "./phones/phones.ts";
import { gapsOf, subtractPeriods } from "./practice-pauses.ts";

type Grants = readonly PracticeGrant[];

interface StoredGrants {
	readonly grants: Grants;
	/** Server time in ms, or null unless the room is deleted. */
	readonly roomDeletedAt: number | null;
}

/** Dependencies of {@link PracticeSharing}. */
export interface PracticeSharingContext {
	readonly clock: Pick<Clock, "now">;
	readonly database: DatabaseRef;
	readonly grants: Pick<GrantStore, "change">;
	readonly phones: Pick<Phones, "resumeAll">;
	readonly rows: Pick<RoomRows, "with">;
	readonly store: Pick<RoomStore, "follow" | "of" | "practiceRoomsOf">;
}

const ALL_TIMES: Grants = [{ from: null, until: null }];

const isOpen = (grants: Grants): boolean => grants.at(-1)?.until === null;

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
		const isMember = await this.#change(roomId, personId, () => (isShared ? ALL_TIMES : []));
		if (!isMember) throw new SensoctoError("not_in_room", { id: personId });
		if (isShared) await this.#context.phones.resumeAll(personId);
	}

	/** Ends the pauses that keep new practice from a room. Their periods stay private. @throws SensoctoError `not_in_room` */
	async resume(roomId: string, personId: string): Promise<void> {
		if ((await this.#read(roomId, personId)) === undefined)
			throw new SensoctoError("not_in_room", { id: personId });
		await this.apply({ kind: "resume" }, roomId, personId);
		await this.#context.phones.resumeAll(personId);
	}

	/** Applies an event to a person's grants. Practice that was never shared, or was withdrawn, stays private. */
	async apply(event: GrantEvent, roomId: string, personId: string): Promise<void> {
		const { clock } = this.#context;
		const stored = await this.#read(roomId, personId);
		if (stored === undefined) return;
		const next = (grants: Grants): Grants => grantsAfter(event, grants, clock.now(), stored.roomDeletedAt);
		const expected = next(stored.grants);
		if (isDeepStrictEqual(expected, stored.grants)) return;
		// A sensor's grant must end no later, and start no earlier, than the grant of practice that contains it.
		if (isOpen(stored.grants) && expected.length > 0)
			await this.#splitSensorGrants(personId, stored.roomDeletedAt);
		await this.#change(roomId, personId, next);
		if (isOpen(expected)) await this.#splitSensorGrants(personId, null);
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
		const { clock, store } = this.#context;
		const earlier: Grants = [{ from: null, until: clock.now() }];
		const withheld = (personId: string, grants: Grants): Grants => {
			if (grants.length > 0) return gapsOf(grants);
			return store.practiceRoomsOf(personId).length > 0 ? earlier : [];
		};
		for (const room of store.of(userId)) {
			const ofGuest = room.practiceGrants.get(guestId) ?? [];
			await this.#change(room.id, userId, (own) =>
				subtractPeriods([...own, ...ofGuest], [...withheld(userId, own), ...withheld(guestId, ofGuest)]),
			);
		}
		for (const personId of [guestId, userId]) await this.#splitSensorGrants(personId, null);
	}

	/** Splits the grants of a person's practice rooms now, and at an earlier server time in ms if there is one. */
	async #splitSensorGrants(personId: string, earlier: number | null): Promise<void> {
		const { grants, store } = this.#context;
		const split = (before: Sharing, now: Moment): Sharing => {
			const closed = isActive(before) ? interrupt(before, now.serverMs, now) : before;
			return earlier === null ? closed : divideAt(closed, earlier, now);
		};
		for (const room of store.practiceRoomsOf(personId))
			for (const sensorId of [...room.sharing.keys()])
				await grants.change(room.id, sensorId, (before, now) => before && split(before, now));
	}

	/** Changes the stored grants, and starts again if another request was faster. Returns false without a membership. */
	async #change(roomId: string, personId: string, change: (grants: Grants) => Grants): Promise<boolean> {
		const { rows, store } = this.#context;
		const event: RoomEvent = { kind: "practice sharing changed" };
		for (;;) {
			const before = (await this.#read(roomId, personId))?.grants;
			if (before === undefined) return false;
			const after = change(before);
			if (isDeepStrictEqual(before, after)) return true;
			const { numUpdatedRows } = await rows
				.with(roomId, event)
				.updateTable(tableOf(personId))
				.set({ practice_grants: JSON.stringify(after) })
				.where(isMembership(roomId, personId))
				.where(sql<boolean>`practice_grants = ${JSON.stringify(before)}::jsonb`)
				.executeTakeFirstOrThrow();
			if (numUpdatedRows === 0n) continue;
			await store.follow(roomId, event);
			return true;
		}
	}

	/** Returns undefined without a membership. */
	async #read(roomId: string, personId: string): Promise<StoredGrants | undefined> {
		if (!UUID.test(roomId)) return undefined;
		const row = await this.#context.database
			.get()
			.kysely.selectFrom(tableOf(personId))
			.select("practice_grants")
			.select(sql<Date | null>`(select deleted_at from rooms where id = ${roomId})`.as("deleted_at"))
			.where(isMembership(roomId, personId))
			.executeTakeFirst();
		return row && { grants: row.practice_grants, roomDeletedAt: row.deleted_at?.getTime() ?? null };
	}
}

/** Returns grants of practice after an event. They change like those of a sensor that has no device times. */
function grantsAfter(
	event: GrantEvent,
	grants: Grants,
	serverMs: number,
	roomDeletedAt: number | null,
): Grants {
	if (grants.length === 0) return grants;
	const now: Moment = { serverMs, offsetMs: 0, provenOffsetMs: null, nextDeviceMs: null, newest: new Map() };
	const before: Sharing = {
		...newSharing(null, NO_CONSENT, true),
		grants: grants.map((grant) => ({ ...UNLIMITED, ...grant })),
		isPaused: !isOpen(grants),
	};
	const after = settle(afterEvent(event, before, now), now, roomDeletedAt);
	return after.grants.map(({ from, until }) => ({ from, until }));
}

const tableOf = (personId: string) => (isGuestId(personId) ? "room_guests" : "room_memberships");

const isMembership = (roomId: string, personId: string) =>
	isGuestId(personId)
		? sql<boolean>`room_id = ${roomId} and guest_id = ${personId} and role is not null`
		: sql<boolean>`room_id = ${roomId} and user_id::text = ${personId}`;
