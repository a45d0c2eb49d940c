import { isDeepStrictEqual } from "node:util";
import { SensoctoError } from "@sensocto/protocol";
import type { Clock } from "@sensocto/supervision";
import { sql } from "kysely";
import type { DatabaseRef } from "../../../infrastructure/database/database.ts";
import { UUID } from "../../../infrastructure/database/uuid-v7.ts";
import { isActive } from "../../../policy/grants.ts";
import { isGuestId } from "../../../policy/identity.ts";
import type { PracticeGrant } from "../../../policy/rooms.ts";
import type { RoomEvent } from "../room.ts";
import type { RoomRows } from "../room-rows.ts";
import type { RoomStore } from "../room-store.ts";
import { interrupt, MAX_GRANTS } from "./grant-changes.ts";
import type { GrantStore } from "./grant-store.ts";

type Grants = readonly PracticeGrant[];

/** Dependencies of {@link PracticeSharing}. */
export interface PracticeSharingContext {
	readonly clock: Pick<Clock, "now">;
	readonly database: DatabaseRef;
	readonly grants: Pick<GrantStore, "change">;
	readonly rows: Pick<RoomRows, "with">;
	readonly store: Pick<RoomStore, "follow" | "of" | "practiceRoomsOf">;
}

const ALL_TIMES: Grants = [{ from: null, until: null }];

const isOpen = (grants: Grants): boolean => grants.at(-1)?.until === null;

/**
 * The grants with which people share their practice with the hosts of a room. They are stored with the membership, and
 * end with it. A pause and a withdrawal also work in a deleted room.
 *
 * A host reads those grants of the practice room's sensors that lie within a grant of practice. The sensors' grants are
 * split at each pause and resumption, because only their ends have device times.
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
	}

	/** Deletes the grants, if there are any. */
	async withdraw(roomId: string, personId: string): Promise<void> {
		await this.#change(roomId, personId, () => []);
	}

	/** Closes the open grant, if there is one. The hosts keep the earlier practice. */
	async pause(roomId: string, personId: string): Promise<void> {
		if (!isOpen((await this.#read(roomId, personId)) ?? [])) return;
		await this.#splitSensorGrants(personId);
		const until = this.#context.clock.now();
		await this.#change(roomId, personId, (grants) =>
			grants.map((grant) => (grant.until === null ? { ...grant, until } : grant)),
		);
	}

	/** Opens a new grant after a pause. Practice that was never shared, or was withdrawn, stays private. */
	async resume(roomId: string, personId: string): Promise<void> {
		const from = this.#context.clock.now();
		let isResumed = false;
		await this.#change(roomId, personId, (grants) => {
			isResumed = grants.length > 0 && !isOpen(grants);
			return isResumed ? [...grants, { from, until: null }].slice(-MAX_GRANTS) : grants;
		});
		if (isResumed) await this.#splitSensorGrants(personId);
	}

	/** Gives an account a guest's grants. If both have practised, a room keeps only the times that both share with it. */
	async transfer(guestId: string, userId: string): Promise<void> {
		const { store } = this.#context;
		const hasPractised = store.practiceRoomsOf(userId).length > 0;
		for (const room of store.of(userId)) {
			const ofGuest = room.practiceGrants.get(guestId) ?? [];
			await this.#change(room.id, userId, (own) => (hasPractised ? overlaps(own, ofGuest) : ofGuest));
		}
	}

	async #splitSensorGrants(personId: string): Promise<void> {
		const { grants, store } = this.#context;
		for (const room of store.practiceRoomsOf(personId))
			for (const sensorId of [...room.sensors.keys()])
				await grants.change(room.id, sensorId, (before, now) =>
					before !== undefined && isActive(before) ? interrupt(before, now.serverMs, now) : before,
				);
	}

	/** Changes the stored grants, and starts again if another request was faster. Returns false without a membership. */
	async #change(roomId: string, personId: string, change: (grants: Grants) => Grants): Promise<boolean> {
		const { rows, store } = this.#context;
		const event: RoomEvent = { kind: "practice sharing changed" };
		for (;;) {
			const before = await this.#read(roomId, personId);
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
	async #read(roomId: string, personId: string): Promise<Grants | undefined> {
		if (!UUID.test(roomId)) return undefined;
		const row = await this.#context.database
			.get()
			.kysely.selectFrom(tableOf(personId))
			.select("practice_grants")
			.where(isMembership(roomId, personId))
			.executeTakeFirst();
		return row?.practice_grants;
	}
}

const tableOf = (personId: string) => (isGuestId(personId) ? "room_guests" : "room_memberships");

const isMembership = (roomId: string, personId: string) =>
	isGuestId(personId)
		? sql<boolean>`room_id = ${roomId} and guest_id = ${personId} and role is not null`
		: sql<boolean>`room_id = ${roomId} and user_id::text = ${personId}`;

/** Returns the periods that are in both lists. */
function overlaps(ours: Grants, theirs: Grants): Grants {
	const finiteOrNull = (ms: number): number | null => (Number.isFinite(ms) ? ms : null);
	return ours.flatMap((one) =>
		theirs.flatMap((other) => {
			const from = Math.max(one.from ?? -Infinity, other.from ?? -Infinity);
			const until = Math.min(one.until ?? Infinity, other.until ?? Infinity);
			return from < until ? { from: finiteOrNull(from), until: finiteOrNull(until) } : [];
		}),
	);
}
