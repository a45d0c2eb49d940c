import { isDeepStrictEqual } from "node:util";
import { phrase, SensoctoError } from "@sensocto/protocol";
import type { Kysely } from "kysely";
import type { Schema } from "../../../infrastructure/database/schema.ts";
import { KeyedQueue } from "../../../infrastructure/keyed-queue.ts";
import type { Retries } from "../../../infrastructure/retries.ts";
import { type Grant, isActive, type Sharing, type Wearing } from "../../../policy/grants.ts";
import { mapGrants, mapLinks, mapWornGrants } from "../../../policy/map-grants.ts";
import type { OwnerChange } from "../../sensor-index/owner-rows.ts";
import type { ChangeWithGrants, Ownership, OwnGrants } from "../../sensor-index/ownership.ts";
import type { SensorRecord } from "../../sensor-index/sensor-record.ts";
import type { Room, RoomEvent } from "../room.ts";
import type { RoomStore } from "../room-store.ts";
import { changeLinks, changePublic, followClock, settle, startsInFuture } from "./grant-changes.ts";
import { afterEvent, type GrantEvent } from "./grant-events.ts";
import type { GrantRows, SensorTransaction } from "./grant-rows.ts";
import { type Moment, type MomentContext, momentOf } from "./moment.ts";
import { afterPracticeEvent } from "./practice/practice-events.ts";
import type { PracticeStep, SensorStep, SharingStep, VisibilityStep } from "./sharing-step.ts";

/** Maximum number of sensors per room. */
const MAX_SENSORS = 2_000;

/** Dependencies of {@link GrantStore}. */
export interface GrantStoreContext extends MomentContext {
	readonly ownership: Pick<Ownership, "change" | "reload" | "resource" | "store" | "storeVisibility">;
	readonly retries: Pick<Retries, "run">;
	readonly rows: GrantRows;
	readonly store: Pick<RoomStore, "enqueue" | "find" | "follow" | "ofSensor" | "setSharing">;
}

/** The state from which a change starts. */
interface Before {
	readonly sharing: Sharing | undefined;
	readonly roomDeletedAt: number | null;
}

/** What is left to do in memory after a step has been committed. */
interface Effect {
	/** Runs in the queues of the change's rooms. */
	apply?(): unknown;
	/** Reloads rooms, which waits for their queues. */
	load?(): Promise<void>;
}

/**
 * The only writer of grants.
 *
 * Invariants:
 * 1. A change starts from the stored state, under a lock on the sensor. A node whose memory is behind therefore cannot
 *    undo a stop. Deleted rooms are changed in the same way.
 * 2. A private sensor has no open grant, and a change of its owner or visibility is stored together with its grants.
 * 3. The steps of one change are stored together or not at all.
 */
export class GrantStore {
	readonly #context: GrantStoreContext;
	readonly #wearerChanges = new KeyedQueue<string>();

	constructor(context: GrantStoreContext) {
		this.#context = context;
	}

	/** Stores a change in one transaction. @throws SensoctoError `room_full`, `storage_unavailable`, or an event's error */
	async commit(steps: readonly SharingStep[]): Promise<void> {
		if (steps.length === 0) return;
		const { store } = this.#context;
		let run = async (): Promise<Effect[]> => {
			const effects = await this.#store(steps);
			for (const { apply } of effects) await apply?.();
			return effects;
		};
		// All changes enter the rooms' queues in the same order, so no two can wait for each other.
		const roomIds = steps.flatMap((step) => (step.of === "sensor" ? step.roomId : []));
		for (const roomId of new Set(roomIds.sort())) {
			const inner = run;
			run = () => store.enqueue(roomId, inner);
		}
		for (const { load } of await run()) await load?.();
	}

	/** Commits a step of a device's visit. During an outage, it applies in memory and is stored later. @throws SensoctoError `room_full` */
	async commitVisit(step: SensorStep): Promise<void> {
		const { retries, store } = this.#context;
		const { roomId, sensorId } = step;
		const applyInMemory = async (error: unknown): Promise<void> => {
			const room = store.find(roomId);
			if (room === undefined) throw error;
			const now = await momentOf(this.#context, sensorId);
			const [after, event] = this.#next(step, inMemory(room, sensorId), now, this.#isPrivate(sensorId));
			if (event === undefined) return;
			room.unstored.add(sensorId);
			// Awaiting the step would deadlock, because it queues behind this change.
			void retries.run(`store the visit of sensor ${sensorId} in room ${roomId}`, () =>
				store.enqueue(roomId, () => this.#storeLate(roomId, sensorId)),
			);
			await store.setSharing(room, sensorId, after, event);
		};
		await store.enqueue(roomId, () =>
			this.#store([step]).then(([effect]) => effect?.apply?.(), applyInMemory),
		);
	}

	/** Keeps a sensor's new samples out of its closed grants and within its open ones, after its device's clock was set. */
	async clockSet({ clock: deviceClock, id }: SensorRecord): Promise<void> {
		const { clock, ownership } = this.#context;
		const { linkSharing = {}, publicSharing, rooms } = ownership.resource(id);
		const now = { serverMs: clock.now(), provenOffsetMs: deviceClock?.provenOffsetMs ?? null };
		const all = [
			publicSharing,
			...Object.values(linkSharing),
			...Array.from(rooms, ([, sharing]) => sharing),
		];
		const isAffected = (each: Sharing): boolean =>
			followClock(each, now) !== each || startsInFuture(each, now);
		if (!all.some((sharing) => sharing !== undefined && isAffected(sharing))) return;
		// Any change of a sensor settles all of its grants.
		await ownership.change(id, {});
	}

	/** Stores a change of a sensor's owner or visibility together with its effect on all grants. */
	async changeSensor(
		sensorId: string,
		change: OwnerChange,
		write: (db: Kysely<Schema>) => Promise<void>,
	): ReturnType<ChangeWithGrants> {
		const now = await momentOf(this.#context, sensorId);
		return this.#context.rows.lock(sensorId, async (transaction) => {
			const changed = await this.#changeGrants(transaction, sensorId, change, now);
			await write(transaction.db);
			return changed;
		});
	}

	/** Changes a sensor's wearers. The change applies on this node when the call returns. */
	changeWearers(
		sensorId: string,
		change: (before: readonly Wearing[], now: Moment) => readonly Wearing[],
	): Promise<void> {
		const { clock, ownership, rows } = this.#context;
		// Concurrent reloads could finish in any order.
		return this.#wearerChanges.run(sensorId, async () => {
			await ownership.store(sensorId);
			const moment = await momentOf(this.#context, sensorId);
			await rows.lock(sensorId, (transaction) =>
				transaction.changeWearers((before) => change(before, { ...moment, serverMs: clock.now() })),
			);
			await ownership.reload([sensorId]);
		});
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
		const changed = (sharing: Sharing): Sharing => mapGrants(sharing, change);
		const events = new Map<string, RoomEvent>();
		const write = async (transaction: SensorTransaction): Promise<(() => Promise<void>) | undefined> => {
			for (const [roomId, { sharing }] of await this.#read(transaction, sensorId)) {
				const after = sharing && changed(sharing);
				const event = eventOf(sensorId, sharing, after);
				if (event === undefined) continue;
				await transaction.write(roomId, after, event);
				events.set(roomId, event);
			}
			const { linkSharing, publicSharing } = transaction.own;
			const changesOwn = await transaction.writeOwn({
				linkSharing: mapLinks(linkSharing, changed),
				publicSharing: publicSharing && changed(publicSharing),
			});
			const changesWearers = await transaction.changeWearers((wearers) =>
				wearers.map((each) => mapWornGrants(each, change)),
			);
			return changesOwn || changesWearers || events.size > 0 ? () => this.#load(sensorId, events) : undefined;
		};
		return this.#context.rows.lock(sensorId, write, db);
	}

	async #store(steps: readonly SharingStep[]): Promise<Effect[]> {
		const { clock, ownership, rows } = this.#context;
		// These need connections of their own, for which a transaction must not wait.
		const moments = new Map<string, Moment>();
		for (const step of steps.filter((each) => each.of !== "practice")) {
			if (step.of === "visibility") await ownership.store(step.sensorId);
			if (!moments.has(step.sensorId))
				moments.set(step.sensorId, await momentOf(this.#context, step.sensorId));
		}
		const serverMs = clock.now();
		const privateInMemory = [...moments.keys()].filter((id) => this.#isPrivate(id));
		const storeLocked = (
			step: SensorStep | VisibilityStep,
			transaction: SensorTransaction,
			privateIds: Set<string>,
		): Promise<Effect> => {
			const now = { ...moments.get(step.sensorId)!, serverMs };
			if (step.of === "sensor")
				return this.#storeEvents(transaction, step, now, privateIds.has(step.sensorId));
			if (step.change.visibility !== undefined) privateIds.delete(step.sensorId);
			return this.#storeVisibility(transaction, step, now);
		};
		const ids = steps.map((step) => (step.of === "practice" ? step.personId : step.sensorId));
		return rows.lockAll(ids, async (db) => {
			/** The sensors that are private in memory, and whose visibility no step has replaced. */
			const privateIds = new Set(privateInMemory);
			const effects: Effect[] = [];
			for (const step of steps) {
				if (step.of === "practice") effects.push(await this.#storePractice(db, step, serverMs));
				else
					effects.push(await rows.lock(step.sensorId, (locked) => storeLocked(step, locked, privateIds), db));
			}
			return effects;
		});
	}

	async #storeEvents(
		transaction: SensorTransaction,
		step: SensorStep,
		now: Moment,
		isPrivate: boolean,
	): Promise<Effect> {
		const { store } = this.#context;
		const { roomId, sensorId } = step;
		const before = (await this.#read(transaction, sensorId, roomId)).get(roomId) ?? NONE;
		const [after, written] = this.#next(step, before, now, isPrivate || transaction.isPrivate);
		if (written !== undefined) await transaction.write(roomId, after, written);
		const apply = async (): Promise<void> => {
			const room = store.find(roomId);
			if (written !== undefined) room?.unstored.delete(sensorId);
			// The stored state can differ from this node's memory even if the change did nothing.
			const event = written ?? eventOf(sensorId, room?.sharing.get(sensorId), after);
			if (room !== undefined && event !== undefined) await store.setSharing(room, sensorId, after, event);
		};
		return { apply };
	}

	async #storeVisibility(
		transaction: SensorTransaction,
		{ change, sensorId }: VisibilityStep,
		now: Moment,
	): Promise<Effect> {
		const { load, own } = await this.#changeGrants(transaction, sensorId, change, now);
		const apply = await this.#context.ownership.storeVisibility(sensorId, change, own, transaction.db);
		return { apply, load };
	}

	async #storePractice(db: Kysely<Schema>, step: PracticeStep, serverMs: number): Promise<Effect> {
		const { rows, store } = this.#context;
		const [before] = await rows.readPractice(step.personId, step.roomId, db);
		if (before === undefined) return {};
		const after = afterPracticeEvent(step.event, before, serverMs);
		if (isDeepStrictEqual(before.grants, after)) return {};
		const event: RoomEvent = { kind: "practice sharing changed" };
		await rows.writePractice(db, step, after, event);
		return { load: () => store.follow(step.roomId, event) };
	}

	/** Stores the effect of a new owner or visibility on all of a sensor's grants. */
	async #changeGrants(
		transaction: SensorTransaction,
		sensorId: string,
		change: OwnerChange,
		now: Moment,
	): ReturnType<ChangeWithGrants> {
		const { isSamePerson, keepsRoomsHidden, owner, visibility } = change;
		const wasPrivate = transaction.isPrivate;
		const isPrivate = visibility === undefined ? wasPrivate : visibility === "private";
		const formerOwner = this.#context.ownership.resource(sensorId).owner;
		const isNewOwner = owner !== undefined && owner !== formerOwner;
		const reveals = wasPrivate && !isPrivate && !keepsRoomsHidden;
		const events = new Map<string, RoomEvent>();
		for (const [roomId, before] of await this.#read(transaction, sensorId)) {
			let after = this.#apply(sensorId, before, [], now, wasPrivate || isPrivate);
			if (after && reveals) after = settle({ ...after, isHidden: false }, now, before.roomDeletedAt);
			if (after && isNewOwner) after = isSamePerson ? { ...after, owner } : undefined;
			const event = eventOf(sensorId, before.sharing, after);
			if (event === undefined) continue;
			await transaction.write(roomId, after, event);
			events.set(roomId, event);
		}
		const kept: OwnGrants = isNewOwner && !isSamePerson ? {} : transaction.own;
		// An admin's link continues if that admin takes over a sensor without an owner.
		const { linkSharing } = formerOwner === null ? transaction.own : kept;
		const own = {
			linkSharing: changeLinks(linkSharing, change, { isPrivate, wasPrivate }, now),
			publicSharing: changePublic(kept.publicSharing, change, isPrivate, now),
		};
		await transaction.writeOwn(own);
		return { load: () => this.#load(sensorId, events), own };
	}

	/** Returns the state after a step, and the room's event unless nothing changes. */
	#next(
		{ events, roomId, sensorId }: SensorStep,
		before: Before,
		now: Moment,
		isPrivate: boolean,
	): [Sharing | undefined, RoomEvent | undefined] {
		const after = this.#apply(sensorId, before, events, now, isPrivate);
		const event = eventOf(sensorId, before.sharing, after);
		const count = this.#context.store.find(roomId)?.sensors.size ?? 0;
		if (event?.kind === "sensor added" && count >= MAX_SENSORS)
			throw new SensoctoError("room_full", { limit: MAX_SENSORS, of: phrase`sensors in a room` });
		return [after, event];
	}

	#isPrivate(sensorId: string): boolean {
		const { isNew, visibility } = this.#context.ownership.resource(sensorId);
		return visibility === "private" && isNew !== true;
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
			const after = this.#apply(
				sensorId,
				before,
				[],
				now,
				transaction.isPrivate || this.#isPrivate(sensorId),
			);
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
		events: readonly GrantEvent[],
		now: Moment,
		isPrivate: boolean,
	): Sharing | undefined {
		const { owner } = this.#context.ownership.resource(sensorId);
		const own = sharing?.owner === owner ? sharing : undefined;
		const after = events.reduce((state, event) => afterEvent(event, state, now), own);
		// Grants of another owner are void, but this node may only be late in learning of a transfer.
		if (after === undefined) return own === undefined ? sharing : undefined;
		const isHidden = after.isHidden || isPrivate;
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
			if (room?.unstored.has(sensorId) && !isStopped && !transaction.hasWritten(room.id))
				found.set(room.id, inMemory(room, sensorId));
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
