import { isDeepStrictEqual } from "node:util";
import { HOUR_MS, ListenerSet, LOBBY_ROOM_ID, SensoctoError } from "@sensocto/protocol";
import type { Clock, Scope, Worker } from "@sensocto/supervision";
import type { Outbox } from "../../infrastructure/database/outbox.ts";
import { uuidV7 } from "../../infrastructure/database/uuid-v7.ts";
import { Job } from "../../infrastructure/job.ts";
import { KeyedQueue } from "../../infrastructure/keyed-queue.ts";
import type { Sharing } from "../../policy/grants.ts";
import { isOpenToAll, type RoomResource } from "../../policy/rooms.ts";
import type { Ownership } from "../sensor-index/ownership.ts";
import type { SensorAudience } from "../sensor-index/sensor-audience.ts";
import { makeJoinCode } from "./join-code.ts";
import { Room, type RoomEvent, type RoomListener } from "./room.ts";
import { RoomIndex, type RoomTrait } from "./room-index.ts";
import type { RoomFeature } from "./room-kinds.ts";
import type { RoomDetails } from "./room-resources.ts";
import type { RoomRows } from "./room-rows.ts";

/** Time during which a deleted room can be restored, in ms. */
const UNDO_MS = 30 * 24 * HOUR_MS;

/** With 32⁸ possible codes, a collision is rare and five in a row are practically impossible. */
const CODE_ATTEMPTS = 5;

/** Dependencies of {@link RoomStore}. */
export interface RoomStoreContext {
	readonly clock: Clock;
	/** The clock by which deleted rooms are purged. Default: `clock`. */
	readonly expiryClock?: Pick<Clock, "now">;
	readonly log: { warn(fields: object, message: string): void };
	readonly rows: RoomRows;
	/** Whether no other node is running; default: always. */
	readonly isAlone?: () => boolean;
	readonly outbox: Outbox<RoomEvent>;
	/** Fetches the values of a sensor on another node. A room that gains it may see its latest value, but no older one. */
	readonly refreshValues?: (sensorId: string) => Promise<void>;
	/** A sensor's visibility depends on the rooms that it is in. */
	readonly ownership: Pick<Ownership, "share">;
	readonly audience: Pick<SensorAudience, "roomChanged">;
	/** Returns cryptographically secure random bytes, because a code grants access to a room. */
	readonly bytes: (count: number) => Uint8Array;
}

/**
 * All rooms. The database is the source of truth; permissions, lists and live rooms read the in-memory copy.
 *
 * Invariants:
 * 1. A change is stored before it takes effect. The exceptions must work during an outage: a guest joins or leaves,
 *    and a visiting sensor connects or disconnects. `Memberships` stores the changes to a room's members, and
 *    `GrantStore` those to its sensors.
 * 2. Changes to one room are serialised.
 * 3. The lobby and the practice rooms can be looked up like any other room, but appear in no list.
 * 4. Listeners are notified after a change has taken effect for permissions: immediately on this server, and through
 *    the outbox on other servers and after a crash. They may be notified twice.
 */
export class RoomStore implements Worker {
	readonly #context: RoomStoreContext;
	/** Permanently removes rooms that can no longer be restored. */
	readonly purge: Job;
	readonly #rooms = new RoomIndex();
	#lobby: Room | undefined;
	readonly #listeners = new ListenerSet<Parameters<RoomListener>>();
	readonly #queues = new KeyedQueue<string>();
	#isRead = false;

	constructor(context: RoomStoreContext) {
		this.#context = context;
		this.purge = new Job({ name: "Permanently remove deleted rooms", everyMs: HOUR_MS, ...context });
	}

	async start(scope: Scope): Promise<void> {
		// The in-memory state survives a crash of this worker and is newer than the database.
		const { clock, expiryClock = clock, isAlone = () => true, outbox, rows } = this.#context;
		if (!this.#isRead) {
			if (isAlone()) await rows.grants.endVisits(this.#now);
			for (const room of await rows.read()) {
				if (room.isLobby) this.#lobby = room;
				else this.#admit(room);
			}
		}
		this.#isRead = true;
		outbox.start(scope, (id, event) => this.follow(id, event));
		this.purge.start(scope, async () => {
			await outbox.purge();
			const before = expiryClock.now() - UNDO_MS;
			for (const room of this.#rooms.all())
				for (const [id, { isHidden, isPaused, leftAt }] of room.sharing)
					if (leftAt !== null && leftAt < before && !isPaused && !isHidden)
						this.#rooms.setSharing(room, id, undefined);
			await rows.grants.purge(new Date(before));
			return rows.purge(new Date(before));
		});
	}

	/** Whether the rooms have been read from the database. */
	get isLoaded(): boolean {
		return this.#isRead;
	}

	/** Number of rooms. */
	get size(): number {
		return this.#rooms.size;
	}

	all(): Iterable<Room> {
		return this.#rooms.all();
	}

	find(id: string): Room | undefined {
		return id === LOBBY_ROOM_ID ? this.#lobby : this.#rooms.byId(id);
	}

	/** @throws SensoctoError `room_not_found` */
	get(id: string): Room {
		const room = this.find(id);
		if (room === undefined) throw new SensoctoError("room_not_found", { room_id: id });
		return room;
	}

	/** Returns a room for permission checks. An unknown room has no members. */
	resource(id: string): RoomResource {
		return this.find(id) ?? { kind: "room", id, isPublic: false, members: new Map() };
	}

	/** Returns the rooms that contain a sensor, including the lobby. */
	with(sensorId: string): Room[] {
		return [this.get(LOBBY_ROOM_ID), ...this.ofSensor(sensorId)].filter((room) => room.holds(sensorId));
	}

	/** Returns the rooms with which a sensor is or was shared. */
	ofSensor(sensorId: string): Room[] {
		return this.#rooms.ofSensor(sensorId);
	}

	having(trait: RoomTrait): Room[] {
		return this.#rooms.having(trait);
	}

	/** Returns every room through which a person may see sensors: the person's own rooms, and the public ones. */
	inReachOf(personId: string): Room[] {
		return [...this.#rooms.listedOf(personId), ...this.practiceRoomsOf(personId), ...this.having("public")];
	}

	/** Returns a person's rooms, newest first. */
	of(personId: string): Room[] {
		return this.#rooms.listedOf(personId).sort(newestFirst);
	}

	/** Returns a person's practice rooms. An account has several if it has taken over guests who had practised. */
	practiceRoomsOf(personId: string): Room[] {
		return this.#rooms.practiceRoomsOf(personId);
	}

	/** Returns the rooms that everyone can see, newest first. */
	public(): Room[] {
		return this.having("public").filter(isOpenToAll).sort(newestFirst);
	}

	/** Subscribes to all room events. Returns an unsubscribe function. */
	onChange(listener: RoomListener): () => void {
		return this.#listeners.add(listener);
	}

	/** @throws SensoctoError `room_full` if the person owns too many rooms. */
	async make(ownerId: string, details: RoomDetails, fixedId?: string): Promise<Room> {
		const createdAt = this.#now;
		const id = fixedId ?? uuidV7(createdAt.getTime());
		const event: RoomEvent = { kind: "made" };
		const room = await this.#withCode(async (joinCode) => {
			const made = new Room({ id, ownerId, joinCode, details, createdAt });
			return (await this.#context.rows.insert(made, event)) ? made : undefined;
		});
		room.members.set(ownerId, "owner");
		room.joinedAt.set(ownerId, createdAt.getTime());
		this.#admit(room);
		this.#emit(room, event);
		return room;
	}

	change(room: Room, change: Partial<RoomDetails>): Promise<void> {
		return this.enqueueFor(room, "settings", async () => {
			const now = this.#now;
			const becomesPrivate = room.isPublic && change.is_public === false;
			const revokes = becomesPrivate || (!room.hasWaitingRoom && change.waiting_room === true);
			const event: RoomEvent = { kind: "changed", ...(revokes && { revokesTickets: true }) };
			await this.#context.rows.update(room.id, change, now, event);
			this.#rooms.rekey(room, { details: { ...room.details, ...change } });
			room.updatedAt = now;
			if (becomesPrivate) room.uninvited.clear();
			this.#context.audience.roomChanged(room);
			this.#emit(room, event);
		});
	}

	/** Marks a room as led by another server, after its ticket has been stored. See {@link Room.ledElsewhere}. */
	follows(room: Room, rights: Room["ledElsewhere"]): Promise<void> {
		return this.#enqueueIfExists(room, async () => {
			const event: RoomEvent = { kind: "changed" };
			await this.#context.rows.update(room.id, {}, this.#now, event);
			this.#rooms.rekey(room, { ledElsewhere: rights });
			this.#emit(room, event);
		});
	}

	/** Announces changed sensor type settings. `write` must store them together with the event. */
	changeSensorTypes(room: Room, write: (event: RoomEvent) => Promise<unknown>): Promise<void> {
		return this.#enqueueIfExists(room, async () => {
			const event: RoomEvent = { kind: "sensor types changed" };
			await write(event);
			this.#emit(room, event);
		});
	}

	/** Generates a new room code and invalidates the old one. */
	renewCode(room: Room): Promise<string> {
		return this.enqueueFor(room, "members", async () => {
			const event: RoomEvent = { kind: "changed", revokesTickets: true };
			await this.replaceCode(room, (code) => this.#context.rows.setCode(room.id, code, this.#now, event));
			this.#emit(room, event);
			return room.joinCode;
		});
	}

	/**
	 * Gives a room a new code, and notifies no listener. Call it within {@link enqueue}.
	 *
	 * @param write Stores the code, or returns false if it is taken.
	 */
	async replaceCode(room: Room, write: (code: string) => Promise<boolean>): Promise<void> {
		const joinCode = await this.#withCode(async (code) => ((await write(code)) ? code : undefined));
		this.#rooms.rekey(room, { joinCode });
	}

	/** Deletes a room. Its owner can restore it for 30 days. */
	remove(room: Room): Promise<void> {
		return this.enqueueFor(room, "members", async () => {
			const event: RoomEvent = { kind: "closed" };
			await this.#context.rows.setDeleted(room.id, room.ownerId, this.#now, event);
			this.#dismiss(room, event);
		});
	}

	/** Restores a deleted room. @throws SensoctoError `room_not_found` if the person has no deleted room with this id. */
	restore(id: string, ownerId: string): Promise<Room> {
		return this.enqueue(id, async () => {
			const { rows } = this.#context;
			const event: RoomEvent = { kind: "made" };
			if (!(await rows.setDeleted(id, ownerId, null, event)))
				throw new SensoctoError("room_not_found", { room_id: id });
			await rows.grants.endVisits(this.#now, id);
			const [room] = await rows.read(id);
			this.#admit(room!);
			this.#emit(room!, event);
			return room!;
		});
	}

	byCode(code: string): Room | undefined {
		return this.#rooms.byCode(code);
	}

	/**
	 * Looks for a code in the database, because a busy or unlinked node learns late of another node's changes. Never
	 * rejects: during a database outage, only the codes in memory are valid.
	 */
	async loadByCode(code: string): Promise<Room | undefined> {
		const { isAlone = () => true, rows } = this.#context;
		if (isAlone()) return undefined;
		try {
			const id = await rows.idOfCode(code);
			if (id !== undefined && this.byCode(code) === undefined) await this.follow(id, { kind: "changed" });
		} catch {
			// The database layer logs the outage.
		}
		return this.byCode(code);
	}

	/**
	 * Announces a change that `Memberships` has made to a room in memory.
	 *
	 * @param formerSharers Members who shared their practice before the change.
	 */
	membersChanged(room: Room, event: RoomEvent, formerSharers: readonly string[] = []): void {
		this.#accessChanged(room, formerSharers);
		this.#emit(room, event);
	}

	/** Removes a room from memory, after it has been deleted from the database. */
	forget(room: Room): void {
		this.#dismiss(room, { kind: "closed" });
	}

	/** Applies a change of a sensor's state to a room in memory. Call it within {@link enqueue}. */
	async setSharing(room: Room, id: string, sharing: Sharing | undefined, event: RoomEvent): Promise<void> {
		if (event.kind === "sensor added") await this.#context.refreshValues?.(id);
		this.#share(room, id, sharing);
		this.#emit(room, event);
	}

	/** Notifies the listeners of a sensor's rooms that its wearers have changed. Each node does so for itself. */
	wearersChanged(sensorId: string): void {
		for (const room of this.ofSensor(sensorId)) this.#emit(room, { kind: "sharing changed", sensorId });
	}

	/** Removes a sensor from all rooms in memory, after it has been deleted from the database. */
	forgetSensor(sensorId: string): void {
		for (const room of this.ofSensor(sensorId))
			void this.setSharing(room, sensorId, undefined, { kind: "sensor removed", sensorId });
	}

	/** Reloads a room that was changed by another server, or by this one before a crash. */
	follow(id: string, event: RoomEvent): Promise<void> {
		return this.enqueue(id, async () => {
			if (event.kind === "sensor added") await this.#context.refreshValues?.(event.sensorId);
			const [now] = await this.#context.rows.read(id);
			const room = this.find(id);
			if (now === undefined) {
				if (room !== undefined) this.#dismiss(room, { kind: "closed" });
			} else if (room === undefined) {
				this.#admit(now);
				this.#emit(now, { kind: "made" });
			} else this.#refresh(room, now, event);
		});
	}

	#refresh(room: Room, now: Room, event: RoomEvent): void {
		const formerSharers = [...room.practiceGrants.keys()];
		const { details, joinCode, joinRequests, ledElsewhere, ownerId, practiceOf, updatedAt } = now;
		Object.assign(room, { ownerId, updatedAt });
		this.#rooms.rekey(room, { details, joinCode, joinRequests, ledElsewhere, practiceOf });
		room.copyMembers(now);
		for (const id of new Set([...room.sharing.keys(), ...now.sharing.keys()])) {
			const stored = now.sharing.get(id);
			// A visit that could not be stored is newer than its row, but never overrides a stop.
			if (room.unstored.has(id) && !stored?.isPaused && !stored?.isHidden) continue;
			if (!isDeepStrictEqual(room.sharing.get(id), stored)) this.#share(room, id, stored);
		}
		this.#accessChanged(room, formerSharers);
		this.#emit(room, event);
	}

	#share(room: Room, sensorId: string, sharing: Sharing | undefined): void {
		this.#rooms.setSharing(room, sensorId, sharing);
		// The stops of a withdrawn phone still hide its sessions.
		const isRelevant = sharing?.leftAt === null || sharing?.stops !== undefined;
		this.#context.ownership.share(sensorId, room, isRelevant ? sharing : undefined);
	}

	/** Re-evaluates who can see a room's sensors, and the practice that is or was shared with its hosts. */
	#accessChanged(room: Room, formerSharers: readonly string[]): void {
		this.#context.audience.roomChanged(room);
		this.#practiceAccessChanged(new Set([...formerSharers, ...room.practiceGrants.keys()]));
	}

	/** A running replay of practice must stop when its viewer is no longer a host, or the person stops sharing. */
	#practiceAccessChanged(personIds: Iterable<string>): void {
		for (const personId of personIds)
			for (const room of this.practiceRoomsOf(personId)) this.#context.audience.roomChanged(room);
	}

	#admit(room: Room): void {
		this.#rooms.add(room);
		if (room.practiceOf !== undefined)
			room.sharedWith = () =>
				this.of(room.practiceOf!).flatMap((group) => {
					const grants = group.practiceGrants.get(room.practiceOf!);
					return grants === undefined ? [] : { room: group, grants };
				});
		for (const [sensorId, sharing] of room.sharing) this.#share(room, sensorId, sharing);
		this.#practiceAccessChanged(room.practiceGrants.keys());
	}

	#dismiss(room: Room, event: RoomEvent): void {
		if (!this.#rooms.delete(room)) return;
		this.#practiceAccessChanged(room.practiceGrants.keys());
		this.#emit(room, event);
		for (const sensorId of room.sharing.keys()) this.#context.ownership.share(sensorId, room, undefined);
	}

	/** Tries random codes until one is unused. */
	async #withCode<T>(use: (code: string) => Promise<T | undefined>): Promise<T> {
		for (let attempt = 0; attempt < CODE_ATTEMPTS; attempt++) {
			const made = await use(makeJoinCode(this.#context.bytes));
			if (made !== undefined) return made;
		}
		throw new Error(
			`Failed to generate an unused room code in ${CODE_ATTEMPTS} attempts; the random source is repeating values.`,
		);
	}

	/** Runs a serialised change. @throws SensoctoError if this kind of room lacks the feature. */
	async enqueueFor<T>(room: Room, feature: RoomFeature, make: () => Promise<T>): Promise<T> {
		room.require(feature);
		return this.#enqueueIfExists(room, make);
	}

	/** Runs a change after the room's earlier changes, provided that the room still exists. */
	#enqueueIfExists<T>(room: Room, make: () => Promise<T>): Promise<T> {
		return this.enqueue(room.id, () => {
			if (this.find(room.id) !== room) throw new SensoctoError("room_not_found", { room_id: room.id });
			return make();
		});
	}

	/** Runs a change after the earlier changes of a room, which may be deleted. */
	enqueue<T>(id: string, make: () => Promise<T>): Promise<T> {
		return this.#queues.run(id, make);
	}

	#emit(room: Room, event: RoomEvent): void {
		this.#listeners.emit(room, event);
		this.#context.outbox.markDelivered(event);
	}

	get #now(): Date {
		return new Date(this.#context.clock.now());
	}
}

const newestFirst = (a: Room, b: Room): number => b.createdAt.getTime() - a.createdAt.getTime();
