import { SensoctoError } from "@sensocto/protocol";
import type { MyPlans, PracticePlan, StoredPlan } from "@sensocto/protocol/schemas";
import { type RawBuilder, sql } from "kysely";
import type { DatabaseRef } from "../../infrastructure/database/database.ts";
import { type Identity, isGuestId } from "../../policy/identity.ts";
import { may } from "../../policy/may.ts";
import { isRestricted } from "../../policy/restricted.ts";
import { isHostRole } from "../../policy/rooms.ts";
import { SENSOR_PREFIX } from "../reports/subjects.ts";
import type { Room } from "../rooms/room.ts";
import type { RoomStore } from "../rooms/room-store.ts";

/** Dependencies of {@link PracticePlans}. */
export interface PracticePlansContext {
	readonly database: DatabaseRef;
	readonly isSimulated: (sensorId: string) => boolean;
	readonly store: Pick<RoomStore, "get" | "of">;
}

/** The target of a plan: a room, one person in a room, or a person without a room. */
export type PlanTarget =
	| { readonly roomId: string; readonly personId: string | null }
	| { readonly roomId: null; readonly personId: string };

/** A plan that was replaced or deleted. */
type PastPlan = StoredPlan & { readonly ended_at: string };

/** Number of past plans that are kept for each target. */
const MAX_PAST_PLANS = 50;

const PERSON_ID = sql<
	string | null
>`coalesce(user_id::text, guest_id, ${SENSOR_PREFIX}::text || sensor_id)`.as("person_id");
const KEY = sql`room_id, user_id, guest_id, sensor_id`;
const IS_FOR_ALL = sql<boolean>`user_id is null and guest_id is null and sensor_id is null`;

/**
 * The plans for practice at home.
 *
 * 1. In a room, a personal plan replaces the room's plan, which applies to everyone but the hosts.
 * 2. Among a person's rooms and their own plan, the plan that was set last applies.
 * 3. Only the person reads their own plan, and nothing that they do changes what a host reads.
 * 4. Plans are not cached, and the database's clock dates them, so all nodes agree.
 *
 * Methods that take an identity check the policy. For the others, the route has checked it.
 */
export class PracticePlans {
	readonly #context: PracticePlansContext;

	constructor(context: PracticePlansContext) {
		this.#context = context;
	}

	/** Returns the caller's plans. `personId` is the caller's id. */
	async mine(who: Identity, personId: string): Promise<MyPlans> {
		const rooms = this.#context.store.of(personId);
		const stored = await this.exportOf(personId);
		const host_plans = plansFor(personId, rooms, this.#visible(who, rooms, stored));
		const plan = stored.find((each) =>
			each.room_id === null ? !isRestricted(who) : host_plans.includes(each),
		);
		const all = [...stored, ...(await this.pastOf(personId))];
		const own = isRestricted(who) ? [] : all.filter(({ room_id }) => room_id === null);
		const goals = goalsOf(personId, rooms, [...own, ...this.#visible(who, rooms, all)]);
		return { plan: plan ?? null, host_plans, goals };
	}

	/** Returns the plans of these rooms that the caller may see, newest first. */
	async inRooms(who: Identity, rooms: readonly Room[]): Promise<StoredPlan[]> {
		if (rooms.length === 0) return [];
		return this.#visible(who, rooms, await this.#read(isIn(rooms)));
	}

	/** Returns a person's own and personal plans, and those of their rooms, newest first. */
	exportOf(personId: string): Promise<StoredPlan[]> {
		const rooms = this.#context.store.of(personId);
		return this.#read(sql`${isFor(personId)} or ${isIn(rooms)} and ${IS_FOR_ALL}`);
	}

	/** Like {@link inRooms}, for the plans that have ended. */
	async pastInRooms(who: Identity, rooms: readonly Room[]): Promise<PastPlan[]> {
		return this.#visible(who, rooms, await this.#readPast(isIn(rooms)));
	}

	/** Like {@link exportOf}, for the plans that have ended. */
	pastOf(personId: string): Promise<PastPlan[]> {
		const rooms = this.#context.store.of(personId);
		return this.#readPast(sql`${isFor(personId)} or ${isIn(rooms)} and ${IS_FOR_ALL}`);
	}

	/**
	 * Stores a plan. A host's plan that has not changed keeps its date, so it does not replace anyone's own change.
	 *
	 * @param at Default: now.
	 * @throws SensoctoError `not_in_room`
	 */
	async set({ personId, roomId }: PlanTarget, plan: PracticePlan, at?: Date): Promise<void> {
		const { user_id, guest_id, sensor_id } = columnsOf(personId);
		this.#requireMember(roomId, personId);
		// The lock makes a guest's concurrent departure wait, so that its trigger finds the plan.
		const isGuestInRoom = sql`exists (
			select from room_guests where room_id = ${roomId} and guest_id = ${guest_id} and role is not null for share)`;
		const { numAffectedRows } = await sql`
			${keepAsPast(isTarget(roomId, personId), plan, at)}
			insert into practice_plans as stored (${KEY}, plan, set_at)
			select ${roomId}::uuid, ${user_id}::uuid, ${guest_id}::text, ${sensor_id}::text,
				${JSON.stringify(plan)}::jsonb, coalesce(${at ?? null}::timestamptz, now())
			where ${roomId === null || guest_id === null ? sql`true` : isGuestInRoom}
			on conflict (${KEY}) do update set plan = excluded.plan, set_at = case
				when stored.room_id is not null and stored.plan = excluded.plan then stored.set_at else excluded.set_at end
		`.execute(this.#kysely);
		if (numAffectedRows === 0n) throw new SensoctoError("not_in_room", { id: personId });
	}

	/** Deletes a plan, if there is one. @throws SensoctoError `not_in_room` */
	async remove({ personId, roomId }: PlanTarget, at?: Date): Promise<void> {
		this.#requireMember(roomId, personId);
		const target = isTarget(roomId, personId);
		await sql`${keepAsPast(target, null, at)} delete from practice_plans where ${target}`.execute(
			this.#kysely,
		);
	}

	/**
	 * Sets or deletes a person's own plan, unless they have changed it since.
	 *
	 * @param ageMs Time since the person made the change, for example without a connection.
	 */
	async changeOwn(personId: string, plan: PracticePlan | null, ageMs = 0): Promise<void> {
		const own = isTarget(null, personId);
		const { rows } = await sql<{ at: Date }>`
			select at from (select now() - ${ageMs}::float8 * interval '1 ms' as at) change
			where not exists (select from practice_plans where ${own} and set_at > at)
				and not exists (select from past_practice_plans where ${own} and ended_at > at)`.execute(
			this.#kysely,
		);
		if (rows[0] === undefined) return;
		const target = { roomId: null, personId };
		await (plan === null ? this.remove(target, rows[0].at) : this.set(target, plan, rows[0].at));
	}

	/** Copies a guest's plans to an account that has joined the guest's rooms. If both have a plan, the newer one stays. */
	async transfer(guestId: string, userId: string): Promise<void> {
		const isMoved = sql`guest_id = ${guestId}
			and (room_id is null or room_id in (select room_id from room_memberships where user_id = ${userId}))`;
		await sql`
			with past as (update past_practice_plans set guest_id = null, user_id = ${userId} where ${isMoved})
			insert into practice_plans as stored (room_id, user_id, plan, set_at)
			select room_id, ${userId}::uuid, plan, set_at from practice_plans where ${isMoved}
			on conflict (${KEY}) do update set plan = excluded.plan, set_at = excluded.set_at
				where stored.set_at < excluded.set_at`.execute(this.#kysely);
	}

	/** Returns plans, newest first. */
	async #read(condition: RawBuilder<boolean>): Promise<StoredPlan[]> {
		const rows = await this.#kysely
			.selectFrom("practice_plans")
			.select(["room_id", "plan", "set_at"])
			.select(PERSON_ID)
			.where(condition)
			.orderBy("set_at", "desc")
			.execute();
		return rows.map(({ plan, set_at, ...target }) => ({ ...plan, ...target, set_at: set_at.toISOString() }));
	}

	async #readPast(condition: RawBuilder<boolean>): Promise<PastPlan[]> {
		const rows = await this.#kysely
			.selectFrom("past_practice_plans")
			.select(["room_id", "plan", "set_at", "ended_at", PERSON_ID])
			.where(condition)
			.orderBy("set_at", "desc")
			.execute();
		return rows.map(({ ended_at, plan, set_at, ...target }) => ({
			...plan,
			...target,
			set_at: set_at.toISOString(),
			ended_at: ended_at.toISOString(),
		}));
	}

	#visible<Plan extends StoredPlan>(who: Identity, rooms: readonly Room[], plans: readonly Plan[]): Plan[] {
		const byId = new Map<string | null, Room>(rooms.map((room) => [room.id, room]));
		return plans.filter(({ person_id: personId, room_id }) => {
			const room = byId.get(room_id);
			if (room === undefined || (personId !== null && !this.#isInRoom(room, personId))) return false;
			return may(who, "see", { kind: "plan", room, personId });
		});
	}

	#requireMember(roomId: string | null, personId: string | null): void {
		if (roomId !== null && personId !== null && !this.#isInRoom(this.#context.store.get(roomId), personId))
			throw new SensoctoError("not_in_room", { id: personId });
	}

	/** The simulated people of a room can have plans too, so that a host can try them in the demo. */
	#isInRoom(room: Room, personId: string): boolean {
		const { sensor_id } = columnsOf(personId);
		if (sensor_id === null) return room.members.has(personId);
		return room.sensors.has(sensor_id) && this.#context.isSimulated(sensor_id);
	}

	get #kysely() {
		return this.#context.database.get().kysely;
	}
}

/** Returns the plan that each of these rooms gives a person. `plans` and the result are newest first. */
export function plansFor(
	personId: string,
	rooms: readonly Room[],
	plans: readonly StoredPlan[],
): StoredPlan[] {
	const given = rooms.map((room) => {
		const planOf = (id: string | null) =>
			plans.find(({ person_id, room_id }) => room_id === room.id && person_id === id);
		const isHost = isHostRole(room.members.get(personId));
		return planOf(personId) ?? (isHost ? undefined : planOf(null));
	});
	return plans.filter((plan) => given.includes(plan));
}

/** Returns each change of a person's days per week, given the current and the past plans that the caller may see. */
export function goalsOf(
	personId: string,
	rooms: readonly Room[],
	all: readonly (StoredPlan & Partial<PastPlan>)[],
): MyPlans["goals"] {
	const plans = all
		.filter(({ person_id, room_id }) =>
			person_id === null ? rooms.some(({ id }) => id === room_id) : person_id === personId,
		)
		.sort((a, b) => b.set_at.localeCompare(a.set_at));
	const changes = new Set(plans.flatMap(({ set_at, ended_at = set_at }) => [set_at, ended_at]).sort());
	const goals: NonNullable<MyPlans["goals"]> = [];
	for (const from of changes) {
		const valid = plans.filter(
			({ ended_at, set_at }) => set_at <= from && (ended_at === undefined || from < ended_at),
		);
		const given = plansFor(personId, rooms, valid);
		const applying = valid.find((each) => each.room_id === null || given.includes(each));
		const days_per_week = applying?.days_per_week ?? null;
		if (days_per_week !== (goals.at(-1)?.days_per_week ?? null)) goals.push({ from, days_per_week });
	}
	return goals.length > 0 ? goals : undefined;
}

/** Returns a `with` clause that copies a target's plan to the past ones, unless a host saves it unchanged. */
function keepAsPast(target: RawBuilder<boolean>, next: PracticePlan | null, at?: Date): RawBuilder<unknown> {
	return sql`
		with past as (
			insert into past_practice_plans (${KEY}, plan, set_at, ended_at)
			select ${KEY}, plan, set_at, greatest(set_at, coalesce(${at ?? null}::timestamptz, now())) from practice_plans
			where ${target} and (room_id is null or plan <> ${JSON.stringify(next)}::jsonb)
		), oldest as (
			delete from past_practice_plans where id in (
				select id from past_practice_plans where ${target} order by set_at desc offset ${MAX_PAST_PLANS - 1})
		)`;
}

function isTarget(roomId: string | null, personId: string | null): RawBuilder<boolean> {
	const isInRoom = roomId === null ? sql`room_id is null` : sql`room_id = ${roomId}`;
	return sql`${isInRoom} and ${personId === null ? IS_FOR_ALL : isFor(personId)}`;
}

function columnsOf(personId: string | null): Record<"user_id" | "guest_id" | "sensor_id", string | null> {
	const none = { user_id: null, guest_id: null, sensor_id: null };
	if (personId === null) return none;
	if (personId.startsWith(SENSOR_PREFIX)) return { ...none, sensor_id: personId.slice(SENSOR_PREFIX.length) };
	return isGuestId(personId) ? { ...none, guest_id: personId } : { ...none, user_id: personId };
}

function isFor(personId: string): RawBuilder<boolean> {
	const { user_id, guest_id, sensor_id } = columnsOf(personId);
	return sql`(user_id = ${user_id} or guest_id = ${guest_id} or sensor_id = ${sensor_id})`;
}

const isIn = (rooms: readonly Room[]): RawBuilder<boolean> =>
	sql`room_id = any(${rooms.map(({ id }) => id)}::uuid[])`;
