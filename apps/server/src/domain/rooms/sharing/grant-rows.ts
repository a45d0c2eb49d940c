import { isDeepStrictEqual } from "node:util";
import { type Kysely, type Selectable, sql } from "kysely";
import type { DatabaseRef } from "../../../infrastructure/database/database.ts";
import type { Outbox } from "../../../infrastructure/database/outbox.ts";
import type { Schema } from "../../../infrastructure/database/schema.ts";
import { onlyUuids, UUID } from "../../../infrastructure/database/uuid-v7.ts";
import type { Sharing, Wearing } from "../../../policy/grants.ts";
import { isGuestId } from "../../../policy/identity.ts";
import type { OwnGrants } from "../../sensor-index/ownership.ts";
import type { RoomEvent } from "../room.ts";
import type { StoredPractice } from "./practice/practice-events.ts";

/** SQLSTATE `deadlock_detected`. */
const DEADLOCK = "40P01";

/** Number of times that a change runs if deadlocks abort it. */
const MAX_ATTEMPTS = 3;

/** A stored {@link Sharing}, with its sensor and room. */
export interface StoredSharing {
	readonly roomId: string;
	readonly roomName: string;
	/** Server time in ms, or null unless the room is deleted. */
	readonly roomDeletedAt: number | null;
	readonly sensorId: string;
	readonly sharing: Sharing;
}

/** Restricts which rows {@link GrantRows.read} returns. */
export interface GrantFilter {
	readonly roomId?: string | undefined;
	readonly sensorId?: string;
	readonly owner?: string;
}

/** A transaction in which no other request, on any node, changes a sensor's grants, owner or visibility. */
export interface SensorTransaction {
	readonly db: Kysely<Schema>;
	readonly isPrivate: boolean;
	readonly own: OwnGrants;
	/** Stores the grants to everyone and to live links. Returns whether they have changed. */
	writeOwn(grants: OwnGrants): Promise<boolean>;
	/** Changes the sensor's wearers. Returns whether they have changed. */
	changeWearers(change: (before: readonly Wearing[]) => readonly Wearing[]): Promise<boolean>;
	read(roomId?: string): Promise<StoredSharing[]>;
	/** Whether this transaction has stored the sensor's state in a room. */
	hasWritten(roomId: string): boolean;
	/** Stores the sensor's state in a room together with the room's event. Undefined deletes the state. */
	write(roomId: string, sharing: Sharing | undefined, event: RoomEvent): Promise<void>;
}

/** Starts a query for grants, as `g`. Permanent sensors come first, in the order in which they were added. */
export const selectGrants = (db: Kysely<Schema>) =>
	db
		.selectFrom("sensor_grants as g")
		.leftJoin("room_sensors as s", (join) =>
			join.onRef("s.room_id", "=", "g.room_id").onRef("s.sensor_id", "=", "g.sensor_id"),
		)
		.selectAll("g")
		.select("s.added_at")
		.orderBy("s.added_at");

type GrantRow = Omit<Selectable<Schema["sensor_grants"]>, "left_at"> &
	Record<"added_at" | "left_at", Date | string | null>;

/** Converts a row of {@link selectGrants}. Its dates are strings if it was aggregated as JSON. */
export const toSharing = (row: GrantRow): Sharing => ({
	owner: row.owner_id,
	terms: row.terms,
	grants: row.grants,
	...(row.stops && { stops: row.stops }),
	isPaused: row.is_paused,
	isWithdrawn: row.is_withdrawn,
	isHidden: row.is_hidden,
	wasStopped: row.was_stopped,
	isPermanent: row.added_at !== null,
	leftAt: row.left_at === null ? null : new Date(row.left_at).getTime(),
});

/** Database access for the grants in `sensor_grants`, and for the rooms' permanent sensors in `room_sensors`. */
export class GrantRows {
	readonly #database: DatabaseRef;
	readonly #outbox: Outbox<RoomEvent>;
	/** The pairs of room and sensor that each transaction has written. */
	readonly #written = new WeakMap<Kysely<Schema>, Set<string>>();

	constructor(database: DatabaseRef, outbox: Outbox<RoomEvent>) {
		this.#database = database;
		this.#outbox = outbox;
	}

	/** Returns the matching rows, including those of deleted rooms. */
	async read({ owner, roomId, sensorId }: GrantFilter, db = this.#kysely): Promise<StoredSharing[]> {
		if (roomId !== undefined && !UUID.test(roomId)) return [];
		const rows = await selectGrants(db)
			.innerJoin("rooms", "rooms.id", "g.room_id")
			.select(["rooms.name", "rooms.deleted_at"])
			.$if(roomId !== undefined, (query) => query.where("g.room_id", "=", roomId!))
			.$if(sensorId !== undefined, (query) => query.where("g.sensor_id", "=", sensorId!))
			.$if(owner !== undefined, (query) => query.where("g.owner_id", "=", owner!))
			.execute();
		return rows.map((row) => ({
			roomId: row.room_id,
			roomName: row.name,
			roomDeletedAt: row.deleted_at?.getTime() ?? null,
			sensorId: row.sensor_id,
			sharing: toSharing(row),
		}));
	}

	/** Returns a person's grants of practice in one room or in all, including deleted rooms. A transaction locks them. */
	async readPractice(
		personId: string,
		roomId?: string,
		db = this.#kysely,
	): Promise<(StoredPractice & { readonly roomId: string })[]> {
		if (roomId !== undefined && !UUID.test(roomId)) return [];
		const rows = await db
			.selectFrom(membershipsOf(personId))
			.select(["room_id", "practice_grants"])
			.select(sql<Date | null>`(select deleted_at from rooms where rooms.id = room_id)`.as("deleted_at"))
			.where(isMember(personId))
			.$if(roomId !== undefined, (query) => query.where("room_id", "=", roomId!))
			.$if(db.isTransaction, (query) => query.forNoKeyUpdate())
			.execute();
		return rows.map((row) => ({
			roomId: row.room_id,
			grants: row.practice_grants,
			roomDeletedAt: row.deleted_at?.getTime() ?? null,
		}));
	}

	/** Stores a person's grants of practice together with the room's event. */
	async writePractice(
		db: Kysely<Schema>,
		{ personId, roomId }: { personId: string; roomId: string },
		grants: StoredPractice["grants"],
		event: RoomEvent,
	): Promise<void> {
		await db
			.updateTable(membershipsOf(personId))
			.set({ practice_grants: JSON.stringify(grants) })
			.where("room_id", "=", roomId)
			.where(isMember(personId))
			.execute();
		await db.insertInto("outbox").values(this.#outbox.row(roomId, event)).execute();
	}

	/**
	 * Runs `work` in a transaction that locks the grants of sensors and people in a fixed order.
	 *
	 * The history's writers update the same sensors in any order, so `work` runs again after a deadlock.
	 */
	async lockAll<T>(ids: readonly string[], work: (db: Kysely<Schema>) => Promise<T>): Promise<T> {
		for (let attempt = 1; ; attempt++) {
			try {
				return await this.#kysely.transaction().execute(async (db) => {
					for (const id of new Set(ids.toSorted())) await lockGrants(db, id);
					return work(db);
				});
			} catch (error) {
				if ((error as { code?: unknown }).code !== DEADLOCK || attempt === MAX_ATTEMPTS) throw error;
			}
		}
	}

	/** Runs `work` in a transaction that locks a sensor. `running` is a transaction to use instead of a new one. */
	lock<T>(
		sensorId: string,
		work: (transaction: SensorTransaction) => Promise<T>,
		running?: Kysely<Schema>,
	): Promise<T> {
		const locked = async (db: Kysely<Schema>): Promise<T> => {
			await lockGrants(db, sensorId);
			const sensor = await db
				.selectFrom("sensors")
				.select(["link_sharing", "public_sharing", "visibility", "wearers"])
				.where("external_id", "=", sensorId)
				.executeTakeFirst();
			const own = {
				linkSharing: sensor?.link_sharing ?? undefined,
				publicSharing: sensor?.public_sharing ?? undefined,
			};
			const written = this.#written.get(db) ?? new Set();
			this.#written.set(db, written);
			return work({
				db,
				isPrivate: sensor?.visibility === "private",
				own,
				writeOwn: async (grants) => {
					if (isDeepStrictEqual(grants, own)) return false;
					await db
						.updateTable("sensors")
						.set({ link_sharing: toJson(grants.linkSharing), public_sharing: toJson(grants.publicSharing) })
						.where("external_id", "=", sensorId)
						.execute();
					return true;
				},
				changeWearers: async (change) => {
					const before = sensor?.wearers ?? [];
					const after = change(before);
					if (isDeepStrictEqual(after, before)) return false;
					await db
						.updateTable("sensors")
						.set({ wearers: toJson(after.length === 0 ? undefined : after) })
						.where("external_id", "=", sensorId)
						.execute();
					return true;
				},
				read: (roomId) => this.read({ roomId, sensorId }, db),
				hasWritten: (roomId) => written.has(roomId + sensorId),
				write: async (roomId, sharing, event) => {
					written.add(roomId + sensorId);
					await write(db, { room_id: roomId, sensor_id: sensorId }, sharing);
					await db.insertInto("outbox").values(this.#outbox.row(roomId, event)).execute();
				},
			});
		};
		return running === undefined ? this.#kysely.transaction().execute(locked) : locked(running);
	}

	/** Ends the running visits of one room, or of all. */
	async endVisits(now: Date, roomId?: string): Promise<void> {
		await this.#kysely
			.updateTable("sensor_grants")
			.set({ left_at: now })
			.where("left_at", "is", null)
			.where(sql<boolean>`(room_id, sensor_id) not in (select room_id, sensor_id from room_sensors)`)
			.$if(roomId !== undefined, (query) => query.where("room_id", "=", roomId!))
			.execute();
	}

	/** Deletes the visits that ended before a time, except those that record a stop. */
	async purge(before: Date): Promise<void> {
		await this.#kysely
			.deleteFrom("sensor_grants")
			.where("left_at", "<", before)
			.where(sql<boolean>`not (is_paused or is_hidden)`)
			.execute();
	}

	get #kysely(): Kysely<Schema> {
		return this.#database.get().kysely;
	}
}

/** A sensor has no row to lock before its first sample. Unlike a session lock, this one works behind a pooler. */
const lockGrants = (db: Kysely<Schema>, id: string): Promise<unknown> =>
	sql`select pg_advisory_xact_lock(hashtextextended(${`grants of ${id}`}, 0))`.execute(db);

const toJson = (value: object | undefined): string | null => (value ? JSON.stringify(value) : null);

const membershipsOf = (personId: string) => (isGuestId(personId) ? "room_guests" : "room_memberships");

const isMember = (personId: string) =>
	isGuestId(personId)
		? sql<boolean>`guest_id = ${personId} and role is not null`
		: sql<boolean>`user_id = any(${onlyUuids([personId])}::uuid[])`;

async function write(
	db: Kysely<Schema>,
	key: { room_id: string; sensor_id: string },
	sharing: Sharing | undefined,
): Promise<void> {
	const remove = (table: "room_sensors" | "sensor_grants"): Promise<unknown> =>
		db.deleteFrom(table).where("room_id", "=", key.room_id).where("sensor_id", "=", key.sensor_id).execute();
	if (sharing?.isPermanent)
		await db
			.insertInto("room_sensors")
			.values(key)
			.onConflict((conflict) => conflict.doNothing())
			.execute();
	else await remove("room_sensors");
	if (sharing === undefined) return void (await remove("sensor_grants"));
	const values = {
		owner_id: sharing.owner,
		terms: JSON.stringify(sharing.terms),
		grants: JSON.stringify(sharing.grants),
		stops: sharing.stops === undefined ? null : JSON.stringify(sharing.stops),
		is_paused: sharing.isPaused,
		is_withdrawn: sharing.isWithdrawn,
		is_hidden: sharing.isHidden,
		was_stopped: sharing.wasStopped,
		left_at: sharing.leftAt === null ? null : new Date(sharing.leftAt),
	};
	await db
		.insertInto("sensor_grants")
		.values({ ...key, ...values })
		.onConflict((conflict) => conflict.columns(["room_id", "sensor_id"]).doUpdateSet(values))
		.execute();
}
