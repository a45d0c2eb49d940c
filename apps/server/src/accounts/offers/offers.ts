import { DAY_MS, SensoctoError } from "@sensocto/protocol";
import type { Clock } from "@sensocto/supervision";
import { sql } from "kysely";
import type { Ownership } from "../../domain/sensor-index/ownership.ts";
import type { DatabaseRef } from "../../infrastructure/database/database.ts";

/** Lifetime of an offer, in ms. */
const LIFETIME_MS = 14 * DAY_MS;

/** An offer as shown to its sender. */
export interface SentOffer {
	readonly email: string;
	readonly expires_at: Date;
}

/** An offer as shown to its recipient. */
export interface ReceivedOffer {
	readonly sensor_id: string;
	/** Name of the sender; null if the sensor belongs to the platform. */
	readonly from: string | null;
	readonly expires_at: Date;
}

/**
 * Offers to transfer a sensor: the owner makes an offer, and the recipient accepts or declines it.
 *
 * Invariants:
 * 1. A sensor is transferred only if the recipient accepts.
 * 2. An offer cannot be accepted once the sensor belongs to a user other than the sender.
 * 3. Offers do not reveal whether an email address has an account.
 */
export class Offers {
	readonly #database: DatabaseRef;
	readonly #clock: Clock;
	readonly #ownership: Ownership;

	constructor(database: DatabaseRef, clock: Clock, ownership: Ownership) {
		this.#database = database;
		this.#clock = clock;
		this.#ownership = ownership;
	}

	/** Offers a sensor to the user with this email address. Replaces an earlier offer of the sensor. */
	async make(sensorId: string, email: string, fromId: string | null): Promise<SentOffer> {
		const offer = { email, from_id: fromId, expires_at: new Date(this.#clock.now() + LIFETIME_MS) };
		await this.#kysely
			.insertInto("sensor_offers")
			.values({ sensor_id: sensorId, ...offer })
			.onConflict((conflict) => conflict.column("sensor_id").doUpdateSet(offer))
			.execute();
		return { email, expires_at: offer.expires_at };
	}

	/** Returns the pending offer of a sensor. */
	async of(sensorId: string): Promise<SentOffer | null> {
		const offer = await this.#kysely
			.selectFrom("sensor_offers")
			.select(["email", "expires_at"])
			.where("sensor_id", "=", sensorId)
			.where("expires_at", ">", this.#now)
			.executeTakeFirst();
		return offer ?? null;
	}

	async withdraw(sensorId: string): Promise<void> {
		await this.#kysely.deleteFrom("sensor_offers").where("sensor_id", "=", sensorId).execute();
	}

	/** Returns the pending offers addressed to a user. */
	async forPerson(userId: string): Promise<ReceivedOffer[]> {
		return this.#kysely
			.selectFrom("sensor_offers")
			.leftJoin("users", "users.id", "sensor_offers.from_id")
			.select(["sensor_offers.sensor_id", "users.name as from", "sensor_offers.expires_at"])
			.where(this.#isFor(userId))
			.orderBy("sensor_offers.created_at")
			.execute();
	}

	/** Accepts or declines an offer. @throws SensoctoError `sensor_not_found` if the sensor is no longer offered */
	async answer(userId: string, sensorId: string, isAccepted: boolean): Promise<void> {
		const offer = await this.#kysely
			.deleteFrom("sensor_offers")
			.where("sensor_id", "=", sensorId)
			.where(this.#isFor(userId))
			.returning("from_id")
			.executeTakeFirst();
		const { owner } = this.#ownership.resource(sensorId);
		const isStillTheirs = owner === null || owner === offer?.from_id;
		if (offer === undefined || (isAccepted && !isStillTheirs))
			throw new SensoctoError("sensor_not_found", { sensor_id: sensorId });
		if (isAccepted) await this.#ownership.change(sensorId, { owner: userId });
	}

	/** SQL condition for unexpired offers to the user's confirmed email address. */
	#isFor(userId: string) {
		return sql<boolean>`sensor_offers.expires_at > ${this.#now} and lower(sensor_offers.email) =
			(select lower(email) from users where id = ${userId} and email_verified)`;
	}

	get #kysely() {
		return this.#database.get().kysely;
	}

	get #now(): Date {
		return new Date(this.#clock.now());
	}
}
