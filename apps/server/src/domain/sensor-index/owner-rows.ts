import type { Clock } from "@sensocto/supervision";
import { type Kysely, type Selectable, sql } from "kysely";
import type { DatabaseRef } from "../../infrastructure/database/database.ts";
import type { Schema } from "../../infrastructure/database/schema.ts";
import { onlyUuids, uuidV7 } from "../../infrastructure/database/uuid-v7.ts";
import { isGuestId } from "../../policy/identity.ts";
import type { SensorResource, Visibility } from "../../policy/resources.ts";

/** The values stored for a sensor whose device may not have sent any data yet. */
export interface Introduced {
	readonly id: string;
	readonly name: string;
	readonly type: string;
	readonly provenance: "real" | "simulated" | "replayed";
}

/** The columns of a sensor that determine access to it. */
export type OwnerRow = Pick<
	Selectable<Schema["sensors"]>,
	| "id"
	| "external_id"
	| "guest_id"
	| "link_sharing"
	| "owner_id"
	| "public_sharing"
	| "replay"
	| "visibility"
	| "was_withdrawn"
	| "wearers"
>;

/** The original sensor of a replay, and the part of its history that is replayed. */
export interface ReplayLink {
	readonly originalId: string;
	readonly replayed: SensorResource["replayed"];
}

/** A new owner (null for none) or visibility. */
export interface OwnerChange {
	readonly owner?: string | null;
	readonly visibility?: Visibility;
	/** Set if the new owner is the same person under another id, so that the sensor keeps its grants. */
	readonly isSamePerson?: true;
	/** Set if a sensor that stops being private stays hidden from the rooms that it was in. */
	readonly keepsRoomsHidden?: true;
	/** Closes, reopens or deletes the grants to everyone, or extends them over all earlier times. */
	readonly publicGrants?: "pause" | "resume" | "withdraw" | "all history";
	/** Shares the sensor with a live link. Only `resumes` ends a stop of a link that has it already. */
	readonly link?: { readonly id: string; readonly resumes: boolean };
}

/** Reads and writes the owners and visibilities in the table `sensors`. */
export class OwnerRows {
	readonly #database: DatabaseRef;
	readonly #clock: Clock;

	constructor(database: DatabaseRef, clock: Clock) {
		this.#database = database;
		this.#clock = clock;
	}

	/** Reads the given sensors, or all of them. */
	read(ids?: readonly string[]): Promise<OwnerRow[]> {
		const all = this.#database
			.get()
			.kysely.selectFrom("sensors")
			.select([
				"id",
				"external_id",
				"owner_id",
				"guest_id",
				"visibility",
				"public_sharing",
				"link_sharing",
				"replay",
				"was_withdrawn",
				"wearers",
			]);
		return (ids === undefined ? all : all.where(sql<boolean>`external_id = any(${ids})`)).execute();
	}

	/** Inserts the row of a person's new sensor. An existing row stays unchanged, so the first claim wins. */
	async claim(sensor: Introduced, owner: string, visibility: Visibility): Promise<void> {
		await this.#insertion(sensor, owner, visibility)
			.onConflict((conflict) => conflict.column("external_id").doNothing())
			.execute();
	}

	/** Inserts a sensor's row unless it exists. Never overwrites a stored owner. */
	async insert(sensor: Introduced, owner: string | null, visibility: Visibility): Promise<void> {
		const guest_id = guestId(owner);
		await this.#insertion(sensor, owner, visibility)
			.onConflict((conflict) =>
				// The history writer may have inserted the row during an outage. It does not store a guest as the owner, so set
				// `guest_id` on an existing row.
				guest_id === null
					? conflict.column("external_id").doNothing()
					: conflict
							.column("external_id")
							.doUpdateSet({ guest_id })
							.where("sensors.owner_id", "is", null)
							.where("sensors.guest_id", "is", null),
			)
			.execute();
	}

	async change(id: string, { owner, visibility }: OwnerChange, db?: Kysely<Schema>): Promise<void> {
		await this.#update(id, db)
			.set({
				...(owner !== undefined && { owner_id: accountId(owner), guest_id: guestId(owner) }),
				...(visibility !== undefined && { visibility }),
				updated_at: new Date(this.#clock.now()),
			})
			.execute();
	}

	/** Stores a replay's link together with its visibility, because the link restricts access. */
	async setReplay(id: string, link: ReplayLink, visibility: Visibility): Promise<void> {
		await this.#update(id)
			.set({ visibility, replay: JSON.stringify(link) })
			.execute();
	}

	#insertion({ id, name, provenance, type }: Introduced, owner: string | null, visibility: Visibility) {
		return this.#database
			.get()
			.kysely.insertInto("sensors")
			.values({
				id: uuidV7(this.#clock.now()),
				external_id: id,
				name,
				sensor_type: type,
				provenance,
				owner_id: accountId(owner),
				guest_id: guestId(owner),
				visibility,
			});
	}

	#update(id: string, db = this.#database.get().kysely) {
		return db.updateTable("sensors").where("external_id", "=", id);
	}
}

/** SQL for the `owner_id` of a person: null for a guest or a deleted account. */
const accountId = (personId: string | null) =>
	sql<string | null>`(select id from users where id = any(${onlyUuids([personId])}::uuid[]))`;

const guestId = (personId: string | null): string | null =>
	personId !== null && isGuestId(personId) ? personId : null;
