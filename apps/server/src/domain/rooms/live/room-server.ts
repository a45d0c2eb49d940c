import { type ListenerSet, SensoctoError } from "@sensocto/protocol";
import type { Clock, Scope, Worker } from "@sensocto/supervision";
import type { Owners } from "../../../infrastructure/cluster/owners.ts";
import { uuidV7 } from "../../../infrastructure/database/uuid-v7.ts";
import { isGuestId } from "../../../policy/identity.ts";
import { RoomDocument, type RoomDocumentContext } from "../documents/room-document.ts";
import type { RoomFiles } from "../files/room-files.ts";
import type { Room } from "../room.ts";
import { resumeHandover, saveHandover } from "./handover.ts";
import { Presence, type RoomPerson, readClientView } from "./presence.ts";
import type { RoomCall, RoomMessage } from "./room-messages.ts";
import type { SavedStates } from "./saved-states.ts";
import type { Actor, Answer, Surface, SurfaceContext } from "./surface.ts";

/** A type of surface that a room can share. */
export interface SurfaceKind {
	readonly open: (context: SurfaceContext, saved: object | undefined) => Surface;
	/** Whether the surface is enabled in the room. */
	readonly isOn: (room: Room) => boolean;
}

/** Dependencies of {@link RoomServer}. */
export interface RoomServerContext extends RoomDocumentContext {
	readonly clock: Clock;
	/** By event name. */
	readonly surfaces: Readonly<Record<string, SurfaceKind>>;
	readonly savedStates: SavedStates;
	readonly files: Pick<RoomFiles, "drop">;
	readonly owners: Owners;
	/** Reports each new name, on every node. */
	readonly renames: Pick<ListenerSet<[person: RoomPerson]>, "add">;
	/** Whether this server has issued tickets for a room. */
	readonly isShared: (roomId: string) => boolean;
}

/** Batching delay for presence changes, in ms. */
const PRESENCE_MS = 100;

/** Batching delay per client in a crowded room, in ms. It limits presence to 1,000 socket writes per second. */
const PRESENCE_MS_PER_PAGE = 1;

/** Time that an empty room stays live, in ms, so that its state survives a page reload. */
const IDLE_MS = 60_000;

/** Longest time that a reply waits for the database, in ms. */
const SAVE_MS = 2_000;

/** The actor of requests that the server makes itself. */
const SERVER: Actor = { id: "server", name: "Server", mayForce: true };

/**
 * Manages the presence and shared surfaces of one live room.
 *
 * It runs only while the room is in use; the room's stored data changes independently of it. After a crash, each
 * client rejoins.
 */
export class RoomServer implements Worker {
	readonly #room: Room;
	readonly #context: RoomServerContext;
	/** People by client id. */
	readonly #pages = new Map<string, RoomPerson>();
	readonly #presence: Presence;
	#document: RoomDocument | undefined;
	readonly #surfaces = new Map<string, Surface>();
	#epoch = 0;
	/** Resolves to true when the latest awaited change is stored, or to false if this node no longer owns the room. */
	#saved: Promise<boolean> | undefined;
	#idle: (() => void) | undefined;
	#cancelPresenceTimer: (() => void) | undefined;
	#scope!: Scope;

	constructor(room: Room, context: RoomServerContext) {
		this.#room = room;
		this.#context = context;
		this.#presence = new Presence((id) => room.members.get(id) ?? null);
	}

	async start(scope: Scope): Promise<void> {
		this.#scope = scope;
		const { clock, files, savedStates, owners, surfaces } = this.#context;
		const document = new RoomDocument(this.#room.id, this.#context);
		this.#document = document;
		const fence = owners.fence(this.#room.topic);
		const states = await document.read(Object.keys(surfaces));
		const own = new BoundClock(clock, scope);
		for (const [name, { open }] of Object.entries(surfaces)) {
			const surface: Surface = open(
				{
					clock: own,
					id: () => uuidV7(clock.now()),
					broadcast: (update) => this.#emitSurface(name, update),
					drop: (address) => scope.run(files.drop(this.#room.id, address)),
					save: () => {
						savedStates.keep(this.#room.id, name, () => surface.savedState(), fence);
						const shared = document.changed(name, surface.control.state.holder?.id ?? null);
						scope.run(shared);
						const flush = () => savedStates.flush(this.#room.id);
						// In a cluster, only the write to the table reveals that another node has taken the room over.
						this.#saved = shared.then((isStored) => (isStored && fence === null) || flush(), flush);
					},
				},
				states[name],
			);
			this.#surfaces.set(name, surface);
		}
		if (fence !== null) await resumeHandover(this.#context, this.#room.id, this.#surfaces, fence);
		document.follow(this.#surfaces, scope);
		document.exchangePresence(
			() => this.#presence.here(),
			(people) => this.#presence.follow(people) && this.#schedulePresence(),
			scope,
		);
		scope.defer(this.#context.renames.add(scope.bind((person) => this.#rename(person))));
		scope.defer(() => this.#end());
		this.#startIdleTimer();
		const claim = await owners.claim(
			this.#room.topic,
			(epoch) => {
				this.#epoch = epoch;
				return scope.bind((call) => this.#handleDurably(call as RoomCall));
			},
			() => {
				saveHandover(this.#context, this.#room.id, this.#surfaces, fence);
				scope.done();
			},
		);
		// Another server claimed the room first and will receive the calls.
		if (claim === undefined) scope.done();
		else scope.defer(() => void claim.release(savedStates.flush(this.#room.id)));
	}

	/**
	 * Handles a call and delays the reply until the change is stored, so that a confirmed change survives a failure of
	 * this node. During a database outage, the reply is sent after {@link SAVE_MS}.
	 */
	#handleDurably(call: RoomCall): Answer | Promise<Answer> {
		const before = this.#saved;
		const answer = this.#handle(call);
		const saved = this.#saved;
		if (saved === before) return answer;
		const { clock } = this.#context;
		const timeout = new Promise<boolean>((resolve) => clock.setTimeout(() => resolve(true), SAVE_MS));
		return Promise.race([saved, timeout]).then((isSaved) =>
			isSaved ? answer : new SensoctoError("unavailable"),
		);
	}

	#handle(call: RoomCall): Answer {
		switch (call.kind) {
			case "enter":
				return this.#enter(call.page, call.person);
			case "leave":
				return this.#leave(call.page);
			case "request":
				return this.#receive(call.page, call.event, call.payload, call.actor);
			case "pace":
				return this.#surfaces.get("pacer")?.receive(call.request, SERVER);
			case "pacer":
				return this.#surfaces.get("pacer")?.snapshot();
			case "controllers":
				return Object.fromEntries(
					Array.from(this.#surfaces, ([name, { control }]) => [name, control.state.holder?.id ?? null]),
				);
			case "role changed":
				this.#presence.changed(call.personId);
				if (!this.#mayControl(call.personId))
					for (const { control } of this.#surfaces.values()) control.withdraw(call.personId);
				return this.#schedulePresence();
			case "close":
				this.#scope.done();
				return undefined;
		}
	}

	#rename(person: RoomPerson): void {
		this.#presence.rename(person);
		// The lobby's control bars may show a guest anonymously.
		if (!this.#room.isLobby || !isGuestId(person.id))
			for (const { control } of this.#surfaces.values()) control.rename(person);
		this.#schedulePresence();
	}

	/** Whether a person may still control the shared surfaces. */
	#mayControl(personId: string): boolean {
		const role = this.#room.members.get(personId);
		return this.#room.isLobby || (role !== undefined && role !== "viewer");
	}

	#enter(page: string, person: RoomPerson): undefined {
		this.#idle?.();
		this.#idle = undefined;
		this.#pages.set(page, person);
		const isFirst = this.#presence.enter(person, page);
		this.#schedulePresence();
		if (isFirst) for (const { control } of this.#surfaces.values()) control.reconnected(person.id);
		this.#emit("people", this.#presence.snapshot(), page);
		for (const [name, surface] of this.#surfaces) this.#emit(name, surface.snapshot(), page);
	}

	#leave(page: string): undefined {
		const person = this.#pages.get(page);
		if (person === undefined) return;
		this.#pages.delete(page);
		const isLast = this.#presence.leave(person.id, page);
		this.#schedulePresence();
		if (isLast) for (const { control } of this.#surfaces.values()) control.disconnected(person.id);
		if (this.#pages.size === 0) this.#startIdleTimer();
	}

	/** Handles a client's request. Returns undefined for an unknown event. */
	#receive(page: string, event: string, payload: unknown, actor: Actor): Answer {
		if (event === "time") return { server_time_ms: this.#context.clock.now() };
		// The client joined the room's previous server and is about to rejoin.
		if (!this.#pages.has(page)) return new SensoctoError("unavailable");
		if (event === "look") {
			const look = readClientView(payload);
			if (look === undefined) return new SensoctoError("validation_failed", { received: "panel or cursor" });
			this.#presence.look(actor.id, page, look);
			this.#schedulePresence();
			return {};
		}
		return this.#surfaces
			.get(event)
			?.receive(payload, actor, this.#context.surfaces[event]!.isOn(this.#room));
	}

	#startIdleTimer(): void {
		const { clock, isShared } = this.#context;
		const leftAt = clock.now();
		this.#idle = this.#scope.after(IDLE_MS, () => {
			// People on another server may still be listening, even if that server is unreachable.
			if (this.#room.ledElsewhere === null && !isShared(this.#room.id))
				for (const surface of this.#surfaces.values()) surface.abandon?.(leftAt);
			this.#scope.done();
		});
	}

	#end(): void {
		for (const surface of this.#surfaces.values()) surface.close();
		this.#publish({ epoch: this.#epoch, event: "ended" });
	}

	/** Schedules a batched presence update. An idle room has no timer. */
	#schedulePresence(): undefined {
		const delayMs = Math.max(PRESENCE_MS, this.#pages.size * PRESENCE_MS_PER_PAGE);
		this.#cancelPresenceTimer ??= this.#scope.after(delayMs, () => this.#flushPresence());
	}

	#flushPresence(): void {
		if (this.#cancelPresenceTimer === undefined) return;
		this.#cancelPresenceTimer();
		this.#cancelPresenceTimer = undefined;
		const update = this.#presence.takeChanges();
		if (update === undefined) return;
		this.#emit("people", update);
		void this.#document?.publishPresence(() => this.#presence.here());
	}

	/** Publishes a surface update. Pending presence changes are sent with it, which saves a socket write. */
	#emitSurface(name: string, update: object): void {
		this.#emit(name, update);
		this.#flushPresence();
	}

	/** Publishes an event to all clients, or to one. */
	#emit(event: string, update: object, page?: string): void {
		const json = JSON.stringify(update);
		this.#publish({ epoch: this.#epoch, event, json, ...(page !== undefined && { page }) });
	}

	#publish(message: RoomMessage): void {
		this.#context.bus.publish(this.#room.topic, message);
	}
}

/** A clock whose timers are bound to a worker's scope: an exception in a callback crashes that worker. */
class BoundClock implements Clock {
	readonly #clock: Clock;
	readonly #scope: Scope;

	constructor(clock: Clock, scope: Scope) {
		this.#clock = clock;
		this.#scope = scope;
	}

	now(): number {
		return this.#clock.now();
	}

	monotonic(): number {
		return this.#clock.monotonic();
	}

	setTimeout(callback: () => void, ms: number): unknown {
		return this.#clock.setTimeout(this.#scope.bind(callback), ms);
	}

	clearTimeout(timer: unknown): void {
		this.#clock.clearTimeout(timer);
	}

	setInterval(callback: () => void, ms: number): unknown {
		return this.#clock.setInterval(this.#scope.bind(callback), ms);
	}

	clearInterval(timer: unknown): void {
		this.#clock.clearInterval(timer);
	}
}
