import { hashLease, LEASE_KINDS, type Lease } from "@sensocto/protocol";
import { KIND, type Kinds } from "./attention-kind.ts";
import { ALL_ATTRIBUTES } from "./sensor-interest.ts";
import type { WheelTimer } from "./timer-wheel.ts";

/** Bit mask of the kinds that a viewer declares: view, hover, focus and pin. */
export const DECLARED: Kinds = KIND.view | KIND.hover | KIND.focus | KIND.pin;

/** The bit for a subscription, distinct from the bits of the declared kinds. */
export const SUBSCRIBED = 256;

/** Number of leases on one sensor above which they are also indexed by attribute id. */
const MAX_UNINDEXED = 8;

/** A viewer's leases on one attribute, or on `*`. */
export interface HeldLease {
	readonly sensorId: string;
	readonly attributeId: string;
	/** Declared kinds and {@link SUBSCRIBED}. */
	bits: number;
	/** The kinds that this lease currently contributes to the attention table. */
	counted: Kinds;
	/** Timers of released kinds that still count during their grace period. Null until the first release. */
	tails: Map<"focus" | "hover", WheelTimer> | null;
}

interface HeldSensor {
	/**
	 * The viewer's leases on this sensor. An array is used because it is smaller than a map: it usually has one element,
	 * and there is one per viewer and sensor.
	 */
	readonly leases: HeldLease[];
	index: Map<string, HeldLease> | null;
	/** Number of leases that are counted in the attention table. */
	counting: number;
}

/**
 * One viewer's leases by sensor and attribute, with the hash of its declared leases.
 *
 * An entry exists only while it is held, counted or in its grace period.
 */
export class HeldLeases {
	readonly #sensors = new Map<string, HeldSensor>();
	#hash = 0;
	#declared = 0;
	#subscriptions = 0;

	/** Sum of `hashLease` over the declared leases, modulo 2³². */
	get hash(): number {
		return this.#hash;
	}

	/** Number of declared leases. */
	get declared(): number {
		return this.#declared;
	}

	/** Number of subscriptions. */
	get subscriptions(): number {
		return this.#subscriptions;
	}

	find(sensorId: string, attributeId: string): HeldLease | undefined {
		const sensor = this.#sensors.get(sensorId);
		if (sensor?.index) return sensor.index.get(attributeId);
		return sensor?.leases.find((lease) => lease.attributeId === attributeId);
	}

	/** Returns the lease on an attribute, creating an empty one if needed. */
	get(sensorId: string, attributeId: string): HeldLease {
		const known = this.find(sensorId, attributeId);
		if (known !== undefined) return known;
		const lease: HeldLease = { sensorId, attributeId, bits: 0, counted: 0, tails: null };
		const sensor = this.#sensors.get(sensorId);
		if (sensor === undefined) this.#sensors.set(sensorId, { leases: [lease], index: null, counting: 0 });
		else if (sensor.leases.push(lease) > MAX_UNINDEXED)
			sensor.index ??= new Map(sensor.leases.map((each) => [each.attributeId, each]));
		sensor?.index?.set(attributeId, lease);
		return lease;
	}

	/** Returns whether the viewer has declared this lease. */
	declares({ attribute_id, kind, sensor_id }: Lease): boolean {
		return ((this.find(sensor_id, attribute_id)?.bits ?? 0) & KIND[kind]) !== 0;
	}

	/** Returns the kinds that the viewer has declared for an attribute or for its entire sensor. */
	declaredKinds(sensorId: string, attributeId: string): Kinds {
		const own = this.find(sensorId, attributeId)?.bits ?? 0;
		const whole = this.find(sensorId, ALL_ATTRIBUTES)?.bits ?? 0;
		return (own | whole) & DECLARED;
	}

	/** Sets or clears bits of a lease. */
	set(lease: HeldLease, bits: number, on: boolean): void {
		const changed = on ? bits & ~lease.bits : bits & lease.bits;
		const by = on ? 1 : -1;
		for (const kind of LEASE_KINDS) {
			if ((changed & KIND[kind]) === 0) continue;
			this.#declared += by;
			const { attributeId: attribute_id, sensorId: sensor_id } = lease;
			this.#hash = (this.#hash + by * hashLease({ sensor_id, attribute_id, kind })) >>> 0;
		}
		if ((changed & SUBSCRIBED) !== 0) this.#subscriptions += by;
		lease.bits ^= changed;
	}

	/**
	 * Records which kinds a lease is counted as, and removes the lease if it is now empty.
	 *
	 * @returns the change in the sensor's viewer count: 1, −1 or 0.
	 */
	count(lease: HeldLease, kinds: Kinds): -1 | 0 | 1 {
		const sensor = this.#sensors.get(lease.sensorId);
		if (sensor === undefined) return 0;
		const before = sensor.counting;
		sensor.counting += Number(kinds !== 0) - Number(lease.counted !== 0);
		lease.counted = kinds;
		if (lease.bits === 0 && kinds === 0 && (lease.tails?.size ?? 0) === 0) {
			const at = sensor.leases.indexOf(lease);
			if (at >= 0) {
				sensor.leases.splice(at, 1);
				sensor.index?.delete(lease.attributeId);
			}
			if (sensor.leases.length === 0) this.#sensors.delete(lease.sensorId);
		}
		if (before === 0) return sensor.counting > 0 ? 1 : 0;
		return sensor.counting === 0 ? -1 : 0;
	}

	/** Returns a new array of all leases. */
	all(): HeldLease[] {
		return Array.from(this.#sensors.values(), ({ leases }) => leases).flat();
	}

	/** Returns the leases that the viewer has declared. */
	leases(): Lease[] {
		return this.all().flatMap(({ attributeId: attribute_id, bits, sensorId: sensor_id }) =>
			LEASE_KINDS.filter((kind) => (bits & KIND[kind]) !== 0).map((kind) => ({
				sensor_id,
				attribute_id,
				kind,
			})),
		);
	}
}
