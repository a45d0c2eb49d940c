import { isDeepStrictEqual } from "node:util";
import {
	HOUR_MS,
	ListenerSet,
	LOBBY_ROOM_ID,
	type Phrase,
	phrase,
	type RoomRole,
	SensoctoError,
} from "@sensocto/protocol";
import type { Clock, Scope, Worker } from "@sensocto/supervision";
import type { Outbox } from "../../infrastructure/database/outbox.ts";
import { uuidV7 } from "../../infrastructure/database/uuid-v7.ts";
import { Job } from "../../infrastructure/job.ts";
import type { Sharing } from "../../policy/grants.ts";
import { isOpenToAll, mustWait, type RoomResource } from "../../policy/rooms.ts";
import type { Ownership } from "../sensor-index/ownership.ts";
import type { SensorAudience } from "../sensor-index/sensor-audience.ts";
import { makeJoinCode } from "./join-code.ts";
import { Room, type RoomEvent, type RoomListener } from "./room.ts";
import { RoomIndex } from "./room-index.ts";
import type { RoomFeature } from "./room-kinds.ts";
import type { RoomDetails } from "./room-resources.ts";
import type { RoomRows } from "./room-rows.ts";

/** Maximum number of members per room. */
const MAX_MEMBERS = 1_000;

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

/** A person who joins a room. */
export interface Joiner {
	readonly id: string;
	readonly isGuest: boolean;
	/** The join code that the person presented, if any. */
	readonly code?: string;
	/** Set if the person does not have to wait in the room's waiting room. */
	readonly isAdmitted?: boolean;
}

/**
 * All rooms. The database is the source of truth; permissions, lists and live rooms read the in-memory copy.
 *
 * Invariants:
 * 1. A change is stored before it takes effect. The exceptions must work during an outage: a guest joins or leaves,
 *    and a visiting sensor connects or disconnects. `GrantStore` stores the changes to a room's sensors.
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
	readonly #queues = new Map<string, Promise<unknown>>();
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
					if (leftAt !== null && leftAt < before && !isPaused && !isHidden) room.setSharing(id, undefined);
			await rows.grants.purge(new Date(before));
			return rows.purge(new Date(before));
		});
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
		return [this.get(LOBBY_ROOM_ID), ...this.#rooms.all()].filter((room) => room.holds(sensorId));
	}

	/** Returns a person's rooms, newest first. */
	of(personId: string): Room[] {
		const rooms = this.#rooms.listed().filter(({ members }) => members.has(personId));
		return rooms.sort(newestFirst);
	}

	/** Returns a person's practice rooms. An account has several if it has taken over guests who had practised. */
	practiceRoomsOf(personId: string): Room[] {
		return this.#rooms.practiceRoomsOf(personId);
	}

	/** Returns the rooms that everyone can see, newest first. */
	public(): Room[] {
		return this.#rooms.listed().filter(isOpenToAll).sort(newestFirst);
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
		this.#admit(room);
		this.#emit(room, event);
		return room;
	}

	change(room: Room, change: Partial<RoomDetails>): Promise<void> {
		return this.#enqueueFor(room, "settings", async () => {
			const now = this.#now;
			const becomesPrivate =
				(room.isPublic && change.is_public === false) ||
				(!room.hasWaitingRoom && change.waiting_room === true);
			const event: RoomEvent = { kind: "changed", ...(becomesPrivate && { revokesTickets: true }) };
			await this.#context.rows.update(room.id, change, now, event);
			room.details = { ...room.details, ...change };
			room.updatedAt = now;
			if (!room.isPublic) room.uninvited.clear();
			this.#context.audience.roomChanged(room);
			this.#emit(room, event);
		});
	}

	/** Marks a room as led by another server, after its ticket has been stored. See {@link Room.ledElsewhere}. */
	follows(room: Room, rights: Room["ledElsewhere"]): Promise<void> {
		return this.#enqueueIfExists(room, async () => {
			const event: RoomEvent = { kind: "changed" };
			await this.#context.rows.update(room.id, {}, this.#now, event);
			room.ledElsewhere = rights;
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
		return this.#enqueueFor(room, "members", async () => {
			const event: RoomEvent = { kind: "changed", revokesTickets: true };
			const code = await this.#withCode(async (each) =>
				(await this.#context.rows.setCode(room.id, each, this.#now, event)) ? each : undefined,
			);
			this.#rooms.rekey(room, { joinCode: code });
			this.#emit(room, event);
			return code;
		});
	}

	/** Deletes a room. Its owner can restore it for 30 days. */
	remove(room: Room): Promise<void> {
		return this.#enqueueFor(room, "members", async () => {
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
	 * Adds a member and returns the role. A former viewer stays a viewer.
	 * @throws SensoctoError `room_full`, `removed_from_room`, `waiting_for_host`
	 */
	join(
		room: Room,
		{ code, id, isAdmitted, isGuest }: Joiner,
		offered: "member" | "viewer" = "member",
	): Promise<RoomRole> {
		return this.#enqueueFor(room, "members", async () => {
			const known = room.members.get(id);
			if (known !== undefined) return known;
			if (room.members.size >= MAX_MEMBERS) throw full(MAX_MEMBERS, phrase`people in a room`);
			const departure = isGuest
				? room.guestDepartures.get(id)
				: await this.#context.rows.departure(room.id, id);
			const blockedCode = departure?.blockedCode ?? null;
			if (blockedCode !== null && (code === undefined || code === blockedCode))
				throw new SensoctoError("removed_from_room");
			if (!isAdmitted && mustWait(id, room)) throw new SensoctoError("waiting_for_host");
			const role = departure?.wasViewer ? "viewer" : offered;
			const event: RoomEvent = { kind: "joined", personId: id };
			const isUninvited = room.isPublic && code === undefined;
			const { rows } = this.#context;
			if (isGuest) {
				await this.#tryToStore(
					room,
					id,
					rows.guests.set(room.id, id, { role, is_uninvited: isUninvited, shares_practice: false }, event),
				);
				room.guests.add(id);
			} else await rows.setMember(room.id, id, { role, isUninvited, now: this.#now, event });
			if (isUninvited) room.uninvited.add(id);
			this.#setRole(room, id, role, event);
			return role;
		});
	}

	/** Changes a member's role. If the member becomes the owner, the previous owner becomes an admin. */
	setRole(room: Room, { id, isGuest }: Joiner, role: RoomRole): Promise<void> {
		return this.#enqueueFor(room, "members", async () => {
			const { rows } = this.#context;
			if (!room.members.has(id)) throw new SensoctoError("not_in_room", { id });
			if (id === room.ownerId) {
				if (role !== "owner") throw new SensoctoError("owner_stays");
				return;
			}
			const event: RoomEvent = { kind: "promoted", personId: id };
			if (role === "owner") {
				if (isGuest) throw new SensoctoError("account_needed");
				const before = room.ownerId;
				const demoted: RoomEvent = { kind: "promoted", personId: before };
				await rows.setOwner(room.id, { from: before, to: id, now: this.#now, events: [demoted, event] });
				room.ownerId = id;
				this.#setRole(room, before, "admin", demoted);
			} else if (isGuest)
				await rows.guests.set(room.id, id, { role, is_uninvited: room.uninvited.has(id) }, event);
			else await rows.setMember(room.id, id, { role, now: this.#now, event });
			this.#setRole(room, id, role, event);
		});
	}

	/** Handles a member who leaves or is removed. @throws SensoctoError `owner_stays` */
	leave(room: Room, id: string, kind: "left" | "kicked" = "left"): Promise<void> {
		return this.#enqueueFor(room, "members", async () => {
			if (id === room.ownerId) throw new SensoctoError("owner_stays");
			if (!room.members.has(id)) throw new SensoctoError("not_in_room", { id });
			const event: RoomEvent = { kind, personId: id };
			const departure = {
				wasViewer: room.members.get(id) === "viewer",
				blockedCode: kind === "kicked" ? room.joinCode : null,
			};
			// Removing (kicking) a guest also needs this write, because it revokes the room's tickets.
			if (!room.guests.has(id) || kind === "kicked")
				await this.#context.rows.removeMember(room.id, id, departure, event);
			if (room.guests.has(id)) {
				const stored = this.#context.rows.guests.set(
					room.id,
					id,
					{
						role: null,
						was_viewer: departure.wasViewer,
						blocked_code: departure.blockedCode,
					},
					event,
				);
				await (kind === "kicked" ? stored : this.#tryToStore(room, id, stored));
				room.guestDepartures.set(id, departure);
			}
			this.#forget(room, id, event);
		});
	}

	/** Removes a departed guest or a deleted account from memory, including the rooms that the person owned. */
	forgetPerson(id: string): void {
		for (const room of this.#rooms.all()) room.guestDepartures.delete(id);
		for (const room of this.practiceRoomsOf(id)) this.#dismiss(room, { kind: "closed" });
		for (const room of this.of(id)) {
			if (room.ownerId === id) this.#dismiss(room, { kind: "closed" });
			else this.#forget(room, id, { kind: "left", personId: id });
		}
	}

	/** Applies a change of a sensor's state to a room in memory. Call it within {@link enqueue}. */
	async setSharing(room: Room, id: string, sharing: Sharing | undefined, event: RoomEvent): Promise<void> {
		if (event.kind === "sensor added") await this.#context.refreshValues?.(id);
		this.#share(room, id, sharing);
		this.#emit(room, event);
	}

	/** Removes a sensor from all rooms in memory, after it has been deleted from the database. */
	forgetSensor(sensorId: string): void {
		for (const room of this.#rooms.all())
			if (room.sharing.has(sensorId))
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
		const formerSharers = [...room.practiceSharers];
		const { details, joinCode, joinRequests, ledElsewhere, ownerId, practiceOf, updatedAt } = now;
		Object.assign(room, { details, joinRequests, ledElsewhere, ownerId, updatedAt });
		this.#rooms.rekey(room, { joinCode, practiceOf });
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
		room.setSharing(sensorId, sharing);
		this.#context.ownership.share(sensorId, room, sharing?.leftAt === null ? sharing : undefined);
	}

	/**
	 * Waits for a write, and logs a failure instead of throwing. The change then still applies in memory, until the next
	 * restart.
	 */
	async #tryToStore(room: Room, id: string, write: Promise<void>): Promise<void> {
		try {
			await write;
			room.unstored.delete(id);
		} catch (error) {
			room.unstored.add(id);
			this.#context.log.warn(
				{ err: error },
				"failed to store a room change; it applies on this node until its next restart",
			);
		}
	}

	#setRole(room: Room, personId: string, role: RoomRole, event: RoomEvent): void {
		room.members.set(personId, role);
		this.#accessChanged(room);
		this.#emit(room, event);
	}

	#forget(room: Room, personId: string, event: RoomEvent): void {
		room.members.delete(personId);
		room.guests.delete(personId);
		room.uninvited.delete(personId);
		const wasSharer = room.practiceSharers.delete(personId);
		this.#accessChanged(room, wasSharer ? [personId] : []);
		this.#emit(room, event);
	}

	/**
	 * Re-evaluates who can see a room's sensors, and the practice that is shared with its hosts.
	 *
	 * @param formerSharers Members who shared their practice before the change.
	 */
	#accessChanged(room: Room, formerSharers: readonly string[] = []): void {
		this.#context.audience.roomChanged(room);
		this.#practiceAccessChanged(new Set([...formerSharers, ...room.practiceSharers]));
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
				this.of(room.practiceOf!).filter(({ practiceSharers }) => practiceSharers.has(room.practiceOf!));
		for (const [sensorId, sharing] of room.sharing) this.#share(room, sensorId, sharing);
		this.#practiceAccessChanged(room.practiceSharers);
	}

	#dismiss(room: Room, event: RoomEvent): void {
		if (!this.#rooms.delete(room)) return;
		this.#practiceAccessChanged(room.practiceSharers);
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
	async #enqueueFor<T>(room: Room, feature: RoomFeature, make: () => Promise<T>): Promise<T> {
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
		const turn = (this.#queues.get(id) ?? Promise.resolve()).then(make);
		const settled = turn
			.catch(() => {})
			.then(() => {
				if (this.#queues.get(id) === settled) this.#queues.delete(id);
			});
		this.#queues.set(id, settled);
		return turn;
	}

	#emit(room: Room, event: RoomEvent): void {
		this.#listeners.emit(room, event);
		this.#context.outbox.markDelivered(event);
	}

	get #now(): Date {
		return new Date(this.#context.clock.now());
	}
}

const full = (limit: number, of: Phrase): SensoctoError => new SensoctoError("room_full", { limit, of });

const newestFirst = (a: Room, b: Room): number => b.createdAt.getTime() - a.createdAt.getTime();
