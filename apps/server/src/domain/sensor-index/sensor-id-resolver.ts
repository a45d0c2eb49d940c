import { createHash } from "node:crypto";
import { LIMITS, SensoctoError } from "@sensocto/protocol";
import { type Identity, type Person, personOf } from "../../policy/identity.ts";
import { may } from "../../policy/may.ts";
import type { SensorResource } from "../../policy/resources.ts";

/** The lookups of `Ownership` that the resolution of ids needs. */
interface Sensors {
	find(id: string): SensorResource | undefined;
	resource(id: string): SensorResource;
}

/**
 * Resolves the sensor ids that callers send.
 *
 * An id refers to the sensor of the user who fed it first. Other users get a per-user id.
 */
export class SensorIdResolver {
	readonly #sensors: Sensors;
	readonly #areIdsSecret: boolean;
	/**
	 * Transferred sensors that have a per-user id, by the per-user id that they would have under their new owner. Their
	 * devices keep sending the plain id, with the new owner's token.
	 */
	readonly #transferred = new Map<string, string>();

	constructor(sensors: Sensors, areIdsSecret: boolean) {
		this.#sensors = sensors;
		this.#areIdsSecret = areIdsSecret;
	}

	/**
	 * Resolves the id that a caller's device sends to the id of the sensor it feeds.
	 *
	 * If the id belongs to another user, returns a per-user id. Devices of different users can therefore use the same id
	 * without access to each other's sensors. If ids are confidential, every new sensor gets a per-user id.
	 */
	resolveForFeeding(who: Identity, id: string): string {
		const person = personOf(who);
		const sensor = this.#sensors.resource(id);
		if (person === null || sensor.owner === person.id) return id;
		const own = this.#ownId(id, person);
		const needsOwnId = !may(who, "feed", sensor) || (this.#areIdsSecret && sensor.isNew === true);
		return needsOwnId || this.#sensors.find(own) !== undefined ? own : id;
	}

	/**
	 * Resolves an id in a request. It refers to the caller's own sensor first, as it does for their devices. For a caller
	 * who uses listed ids, it refers to any visible sensor with exactly that id first.
	 */
	resolveForReading(who: Identity, id: string): string {
		const person = personOf(who);
		const sensor = this.#sensors.resource(id);
		if (person === null || sensor.owner === person.id) return id;
		const own = this.#sensors.find(this.#ownId(id, person));
		if (own === undefined) return id;
		if (own.owner === person.id && !who.usesListedIds) return own.id;
		return sensor.isNew !== true && may(who, "see past", sensor) ? id : own.id;
	}

	/** Resolves an id to a sensor that the caller may see. @throws SensoctoError `sensor_not_found` */
	resolveVisible(who: Identity, id: string, action: "see" | "see past" = "see"): string {
		const sensor = this.#sensors.resource(this.resolveForReading(who, id));
		if (!may(who, action, sensor) || sensor.isNew === true)
			throw new SensoctoError("sensor_not_found", { sensor_id: id });
		return sensor.id;
	}

	/** Records a change of owner. Null means the platform. */
	ownerChanged(sensorId: string, before: string | null, after: string | null): void {
		const plain = plainId(sensorId);
		if (plain === sensorId) return;
		const idFor = (personId: string | null) => personId && perUserId(plain, personId);
		const old = idFor(before);
		const now = idFor(after);
		if (old !== null && this.#transferred.get(old) === sensorId) this.#transferred.delete(old);
		if (now !== null && now !== sensorId) this.#transferred.set(now, sensorId);
	}

	/** Returns a user's per-user id for this plain id, whether or not that sensor exists. */
	#ownId(id: string, person: Person): string {
		const own = perUserId(id, person.id);
		if (this.#sensors.find(own) !== undefined) return own;
		return this.#transferred.get(own) ?? own;
	}
}

/** Returns the id under which a sensor's devices address it. */
export function plainId(sensorId: string): string {
	return /^(.+)~[0-9a-f]{10}$/s.exec(sensorId)?.[1] ?? sensorId;
}

/** Derives a per-user id. It is deterministic, so the device gets the same sensor on every connection. */
function perUserId(sensorId: string, personId: string): string {
	const suffix = createHash("sha256")
		.update(JSON.stringify([sensorId, personId]))
		.digest("hex")
		.slice(0, 10);
	const id = `${sensorId}~${suffix}`;
	return Buffer.byteLength(id) <= LIMITS.idBytes ? id : suffix;
}
