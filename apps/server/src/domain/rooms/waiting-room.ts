import { HOUR_MS, phrase, type RoomRole, SensoctoError } from "@sensocto/protocol";
import type { Clock, Scope, Worker } from "@sensocto/supervision";
import { sql } from "kysely";
import type { DatabaseRef } from "../../infrastructure/database/database.ts";
import { withinLimits } from "../../infrastructure/database/row-limits.ts";
import { type Identity, isGuestId } from "../../policy/identity.ts";
import { may } from "../../policy/may.ts";
import { mustWait } from "../../policy/rooms.ts";
import type { RoomPerson } from "./live/presence.ts";
import type { Joiner, Memberships } from "./memberships.ts";
import type { Room, RoomEvent } from "./room.ts";
import type { RoomRows } from "./room-rows.ts";
import type { RoomStore } from "./room-store.ts";
import type { RoomJoinRequestsTable } from "./tables.ts";

/** Maximum number of requests per room. */
const MAX_REQUESTS = 100;

/** Lifetime of a request, and the time for which a declined person cannot ask again, in ms. */
const [REQUEST_MS, DECLINED_MS] = [HOUR_MS, 60_000];

/** Interval for deleting expired requests, in ms. */
const SWEEP_MS = 60_000;

/** Dependencies of {@link WaitingRooms}. */
export interface WaitingRoomsContext {
	readonly clock: Clock;
	readonly database: DatabaseRef;
	readonly log: { warn(fields: object, message: string): void };
	readonly memberships: Pick<Memberships, "join">;
	readonly rows: Pick<RoomRows, "with">;
	readonly store: Pick<RoomStore, "follow" | "having">;
}

/** Returns the people whom a host can admit, longest waiting first. */
export const waitingIn = (room: Room): RoomJoinRequestsTable[] =>
	[...room.joinRequests.values()].filter((each) => !each.is_declined && mustWait(each.person_id, room));

/**
 * The requests to join rooms that have a waiting room. A request grants nothing: the person is not a member, and repeats
 * the join until a host has decided.
 */
export class WaitingRooms implements Worker {
	readonly #context: WaitingRoomsContext;

	constructor(context: WaitingRoomsContext) {
		this.#context = context;
	}

	start(scope: Scope): void {
		const { clock } = this.#context;
		scope.every(SWEEP_MS, () => this.#sweep(({ expires_at }) => expires_at.getTime() <= clock.now()));
	}

	/**
	 * Joins a room, or else stores a request to join it.
	 * @throws SensoctoError `waiting_for_host`, `admission_declined`, and the errors of `Memberships.join`
	 */
	async join(
		who: Identity,
		room: Room,
		joiner: Joiner & { readonly name: string },
		offered: "member" | "viewer" = "member",
	): Promise<RoomRole> {
		const { clock, memberships } = this.#context;
		const { id, name } = joiner;
		try {
			const role = await memberships.join(room, { ...joiner, isAdmitted: may(who, "change", room) }, offered);
			await this.#discard(room, id);
			return role;
		} catch (error) {
			if (!(error instanceof SensoctoError && error.code === "waiting_for_host")) throw error;
			const known = room.joinRequests.get(id);
			if (known === undefined || known.expires_at.getTime() <= clock.now())
				await this.#store(room, { person_id: id, name, is_viewer: offered === "viewer", is_declined: false });
			else if (known.is_declined) throw new SensoctoError("admission_declined");
			throw error;
		}
	}

	/** Makes a waiting person a member. @throws SensoctoError `not_waiting`, `room_full` */
	async admit(room: Room, id: string): Promise<void> {
		const role = this.#request(room, id).is_viewer ? "viewer" : "member";
		const joiner = { id, isGuest: isGuestId(id), code: room.joinCode, isAdmitted: true };
		await this.#context.memberships.join(room, joiner, role);
		await this.#discard(room, id);
	}

	/** @throws SensoctoError `not_waiting` */
	async decline(room: Room, id: string): Promise<void> {
		await this.#store(room, { ...this.#request(room, id), is_declined: true });
	}

	/** Withdraws a person's open requests. */
	async withdraw(id: string): Promise<void> {
		for (const room of this.#context.store.having("join requests"))
			if (room.joinRequests.get(id)?.is_declined === false) await this.#remove(room, id);
	}

	/** Changes a person's name in their requests. */
	async rename({ id, name }: RoomPerson): Promise<void> {
		const { rows, store } = this.#context;
		for (const room of store.having("join requests")) {
			if (!room.joinRequests.has(id)) continue;
			const event: RoomEvent = { kind: "join requests changed" };
			const requests = rows.with(room.id, event).updateTable("room_join_requests").set({ name });
			await requests.where("room_id", "=", room.id).where("person_id", "=", id).execute();
			await store.follow(room.id, event);
		}
	}

	/** Deletes the requests of a person who no longer exists. */
	forgetPerson(id: string): void {
		this.#sweep(({ person_id }) => person_id === id);
	}

	#sweep(isObsolete: (request: RoomJoinRequestsTable) => boolean): void {
		for (const room of this.#context.store.having("join requests"))
			for (const request of room.joinRequests.values())
				if (isObsolete(request)) void this.#discard(room, request.person_id);
	}

	/** Deletes an obsolete request. A failure is only logged, because a guest can join during a database outage. */
	#discard(room: Room, id: string): Promise<void> {
		return this.#remove(room, id).catch((error: unknown) =>
			this.#context.log.warn({ err: error }, "failed to delete a request to join a room; it will expire"),
		);
	}

	#request(room: Room, id: string): RoomJoinRequestsTable {
		const request = waitingIn(room).find(({ person_id }) => person_id === id);
		if (request === undefined) throw new SensoctoError("not_waiting");
		return request;
	}

	async #store(room: Room, request: Omit<RoomJoinRequestsTable, "expires_at" | "room_id">): Promise<void> {
		const { clock, database, rows, store } = this.#context;
		const expires_at = new Date(clock.now() + (request.is_declined ? DECLINED_MS : REQUEST_MS));
		const row = { ...request, room_id: room.id, expires_at };
		const event: RoomEvent = { kind: "join requests changed" };
		const limit = {
			rows: sql`room_join_requests where room_id = ${room.id}`,
			max: MAX_REQUESTS,
			error: () =>
				new SensoctoError("room_full", { limit: MAX_REQUESTS, of: phrase`people in a waiting room` }),
		};
		await withinLimits(database.get().kysely, [limit], (transaction) =>
			rows
				.with(room.id, event, transaction)
				.insertInto("room_join_requests")
				.values(row)
				.onConflict((conflict) => conflict.columns(["room_id", "person_id"]).doUpdateSet(row))
				.execute(),
		);
		await store.follow(room.id, event);
	}

	async #remove(room: Room, id: string): Promise<void> {
		if (!room.joinRequests.has(id)) return;
		const { rows, store } = this.#context;
		const event: RoomEvent = { kind: "join requests changed" };
		const requests = rows.with(room.id, event).deleteFrom("room_join_requests");
		await requests.where("room_id", "=", room.id).where("person_id", "=", id).execute();
		await store.follow(room.id, event);
	}
}
