import { isDeepStrictEqual } from "node:util";
import { phrase, SensoctoError } from "@sensocto/protocol";
import type { Kysely } from "kysely";
import type { Schema } from "../../../infrastructure/database/schema.ts";
import type { Retries } from "../../../infrastructure/retries.ts";
import { type Grant, isActive, type Sharing } from "../../../policy/grants.ts";
import type { OwnerChange } from "../../sensor-index/owner-rows.ts";
import type { ChangeWithGrants, Ownership } from "../../sensor-index/ownership.ts";
import type { SensorRecord } from "../../sensors/live/sensor-record.ts";
import type { Room, RoomEvent } from "../room.ts";
import type { RoomStore } from "../room-store.ts";
import { changePublic, followClock, settle } from "./grant-changes.ts";
import type { GrantRows, SensorTransaction } from "./grant-rows.ts";
import { type Moment, type MomentContext, momentOf } from "./moment.ts";

/** Maximum number of sensors per room. */
const MAX_SENSORS = 2_000;

/** Returns a sensor's new state in a room. Undefined means that the sensor has none. */
export type SharingChange = (sharing: Sharing | undefined, now: Moment) => Sharing | undefined;

/** Dependencies of {@link GrantStore}. */
export interface GrantStoreContext extends MomentContext {
	readonly ownership: Pick<Ownership, "change" | "resource">;
	readonly retries: Pick<Retries, "run">;
	readonly rows: GrantRows;
	readonly store: Pick<RoomStore, "enqueue" | "find" | "follow" | "ofSensor" | "setSharing">;
}

/** The state from which a change starts. */
interface Before {
	readonly sharing: Sharing | undefined;
	readonly roomDeletedAt: number | null;
}

/**
 * The only writer of grants.
 *
 * Invariants:
 * 1. A change starts from the stored state, under a lock on the sensor. A node whose memory is behind therefore cannot
 *    undo a stop. Deleted rooms are changed in the same way.
 * 2. A private sensor has no open grant, and a change of its owner or visibility is stored together with its grants.
 */
export class GrantStore {
	readonly #context: GrantStoreContext;

	constructor(context: GrantStoreContext) {
		this.#context = context;
	}

	/**
	 * Changes a sensor's state in one room.
	 *
	 * @param worksInOutage Whether the change applies in memory and is stored later if it cannot be stored now, as a
	 * device's visit must.
	 * @throws SensoctoError `room_full`, `storage_unavailable`, or the error thrown by `change`
	 */
	async change(
		roomId: string,
		sensorId: string,
		change: SharingChange,
		worksInOutage = false,
	): Promise<void> {
		const { retries, rows, store } = this.#context;
		await store.enqueue(roomId, async () => {
			const now = await momentOf(this.#context, sensorId);
			const room = store.find(roomId);
			const next = (before: Before, isPrivate: boolean): [Sharing | undefined, RoomEvent | undefined] => {
				const after = this.#apply(sensorId, before, change, now, isPrivate);
				const event = eventOf(sensorId, before.sharing, after);
				if (event?.kind === "sensor added" && room !== undefined && room.sensors.size >= MAX_SENSORS)
					throw new SensoctoError("room_full", { limit: MAX_SENSORS, of: phrase`sensors in a room` });
				return [after, event];
			};
			let result: ReturnType<typeof next>;
			try {
				result = await rows.lock(sensorId, async (transaction) => {
					const before = (await this.#read(transaction, sensorId, roomId)).get(roomId) ?? NONE;
					const [after, event] = next(before, transaction.isPrivate);
					if (event !== undefined) await transaction.write(roomId, after, event);
					return [after, event];
				});
				if (result[1] !== undefined) room?.unstored.delete(sensorId);
			} catch (error) {
				if (!worksInOutage || room === undefined) throw error;
				result = next(inMemory(room, sensorId), false);
				if (result[1] === undefined) return;
				room.unstored.add(sensorId);
				// Awaiting the step would deadlock, because it queues behind this change.
				void retries.run(`store the visit of sensor ${sensorId} in room ${roomId}`, () =>
					store.enqueue(roomId, () => this.#storeLate(roomId, sensorId)),
				);
			}
			// The stored state can differ from this node's memory even if the change did nothing.
			const [after, event = eventOf(sensorId, room?.sharing.get(sensorId), after)] = result;
			if (room !== undefined && event !== undefined) await store.setSharing(room, sensorId, after, event);
		});
	}

	/** Keeps the samples of a stopped sensor out of its closed grants, after its device's clock was set. */
	async clockSet({ clock: deviceClock, id }: SensorRecord): Promise<void> {
		const { clock, ownership } = this.#context;
		const { publicSharing, rooms } = ownership.resource(id);
		const now = { serverMs: clock.now(), provenOffsetMs: deviceClock?.provenOffsetMs ?? null };
		const all = [publicSharing, ...Array.from(rooms, ([, sharing]) => sharing)];
		if (all.every((sharing) => sharing === undefined || followClock(sharing, now) === sharing)) return;
		// Any change of a sensor settles all of its grants.
		await ownership.change(id, {});
	}

	/** Stores a change of a sensor's owner or visibility together with its effect on all grants. */
	async changeSensor(
		sensorId: string,
		change: OwnerChange,
		write: (db: Kysely<Schema>) => Promise<void>,
	): ReturnType<ChangeWithGrants> {
		const { isSamePerson, keepsRoomsHidden, owner, visibility } = change;
		const { ownership, rows } = this.#context;
		const now = await momentOf(this.#context, sensorId);
		const events = new Map<string, RoomEvent>();
		const publicSharing = await rows.lock(sensorId, async (transaction) => {
			const { isPrivate } = transaction;
			const isNewOwner = owner !== undefined && owner !== ownership.resource(sensorId).owner;
			const reveals = isPrivate && (visibility ?? "private") !== "private" && !keepsRoomsHidden;
			for (const [roomId, before] of await this.#read(transaction, sensorId)) {
				let after = this.#apply(sensorId, before, (same) => same, now, isPrivate || visibility === "private");
				if (after && reveals) after = settle({ ...after, isHidden: false }, now, before.roomDeletedAt);
				if (after && isNewOwner) after = isSamePerson ? { ...after, owner } : undefined;
				const event = eventOf(sensorId, before.sharing, after);
				if (event === undefined) continue;
				await transaction.write(roomId, after, event);
				events.set(roomId, event);
			}
			await write(transaction.db);
			const own = isNewOwner && !isSamePerson ? undefined : transaction.publicSharing;
			const after = changePublic(
				own,
				change,
				visibility === undefined ? isPrivate : visibility === "private",
				now,
			);
			if (!isDeepStrictEqual(after, transaction.publicSharing)) await transaction.writePublic(after);
			return after;
		});
		return { load: () => this.#load(sensorId, events), publicSharing };
	}

	/**
	 * Rewrites each of a sensor's grants in the caller's transaction.
	 *
	 * @returns A function that loads the rooms' new grants after the commit, or undefined if no grant has changed.
	 */
	rewrite(
		sensorId: string,
		db: Kysely<Schema>,
		change: (grant: Grant) => Grant,
	): Promise<(() => Promise<void>) | undefined> {
		const changed = (sharing: Sharing | undefined): Sharing | undefined =>
			sharing && { ...sharing, grants: sharing.grants.map(change) };
		const events = new Map<string, RoomEvent>();
		const write = async (transaction: SensorTransaction): Promise<(() => Promise<void>) | undefined> => {
			for (const [roomId, { sharing }] of await this.#read(transaction, sensorId)) {
				const after = changed(sharing);
				const event = eventOf(sensorId, sharing, after);
				if (event === undefined) continue;
				await transaction.write(roomId, after, event);
				events.set(roomId, event);
			}
			const publicSharing = changed(transaction.publicSharing);
			const changesPublic = !isDeepStrictEqual(publicSharing, transaction.publicSharing);
			if (changesPublic) await transaction.writePublic(publicSharing);
			return changesPublic || events.size > 0 ? () => this.#load(sensorId, events) : undefined;
		};
		return this.#context.rows.lock(sensorId, write, db);
	}

	/** Stores a visit that applies only in memory. A stop that another node has stored meanwhile wins. */
	async #storeLate(roomId: string, sensorId: string): Promise<void> {
		const { rows, store } = this.#context;
		const room = store.find(roomId);
		if (!room?.unstored.has(sensorId)) return;
		const now = await momentOf(this.#context, sensorId);
		const sharing = await rows.lock(sensorId, async (transaction) => {
			const [stored] = await transaction.read(roomId);
			const before = (await this.#read(transaction, sensorId, roomId)).get(roomId) ?? NONE;
			const after = this.#apply(sensorId, before, (same) => same, now, transaction.isPrivate);
			const event = eventOf(sensorId, stored?.sharing, after);
			if (event !== undefined) await transaction.write(roomId, after, event);
			return after;
		});
		room.unstored.delete(sensorId);
		const event = eventOf(sensorId, room.sharing.get(sensorId), sharing);
		if (event !== undefined) await store.setSharing(room, sensorId, sharing, event);
	}

	async #load(sensorId: string, events: ReadonlyMap<string, RoomEvent>): Promise<void> {
		const { store } = this.#context;
		for (const [roomId, event] of events) {
			store.find(roomId)?.unstored.delete(sensorId);
			await store.follow(roomId, event);
		}
	}

	#apply(
		sensorId: string,
		{ roomDeletedAt, sharing }: Before,
		change: SharingChange,
		now: Moment,
		isPrivate: boolean,
	): Sharing | undefined {
		const { isNew, owner, visibility } = this.#context.ownership.resource(sensorId);
		const own = sharing?.owner === owner ? sharing : undefined;
		const after = change(own, now);
		// Grants of another owner are void, but this node may only be late in learning of a transfer.
		if (after === undefined) return own === undefined ? sharing : undefined;
		const isHidden = after.isHidden || isPrivate || (visibility === "private" && isNew !== true);
		return settle(
			{ ...after, isHidden, isWithdrawn: after.isWithdrawn && after.isPaused },
			now,
			roomDeletedAt,
		);
	}

	/** Returns a sensor's state by room id. A visit that could not be stored is newer than its row. */
	async #read(
		transaction: SensorTransaction,
		sensorId: string,
		roomId?: string,
	): Promise<Map<string, Before>> {
		const { store } = this.#context;
		const found = new Map<string, Before>((await transaction.read(roomId)).map((row) => [row.roomId, row]));
		for (const room of roomId === undefined ? store.ofSensor(sensorId) : [store.find(roomId)]) {
			const stored = room && found.get(room.id)?.sharing;
			const isStopped = stored !== undefined && (stored.isPaused || stored.isHidden);
			if (room?.unstored.has(sensorId) && !isStopped) found.set(room.id, inMemory(room, sensorId));
		}
		return found;
	}
}

const NONE: Before = { sharing: undefined, roomDeletedAt: null };

const inMemory = (room: Room, sensorId: string): Before => ({ ...NONE, sharing: room.sharing.get(sensorId) });

/** Returns the room's event for a change, or undefined if nothing changed. */
function eventOf(sensorId: string, before?: Sharing, after?: Sharing): RoomEvent | undefined {
	if (isDeepStrictEqual(before, after)) return undefined;
	const [wasIn, isIn] = [before, after].map((each) => each !== undefined && isActive(each));
	return { kind: wasIn === isIn ? "sharing changed" : isIn ? "sensor added" : "sensor removed", sensorId };
}
