import { type AttentionLevel, ListenerSet, type SystemLoad } from "@sensocto/protocol";
import { INTEREST_WEIGHTS, type InterestChange } from "../../bio/wires.ts";
import { getOrInsert } from "../../infrastructure/get-or-insert.ts";
import { type AttentionKind, COUNTED_KINDS, higher, KIND, type Kinds, levelOf } from "./attention-kind.ts";
import { GrantedLeases } from "./granted-leases.ts";
import { SensorInterest } from "./sensor-interest.ts";
import { TimerWheel } from "./timer-wheel.ts";

/** Called when the level of a sensor has changed. */
export type AttentionListener = (sensorId: string, level: AttentionLevel, before: AttentionLevel) => void;

/** Called when the level, the weight or the viewers of a sensor have changed. */
export type InterestListener = (change: Omit<InterestChange, "at">) => void;

/** Leases on one attribute that start and end in a single update. */
export interface LeaseChange {
	readonly sensorId: string;
	readonly attributeId: string;
	readonly began: Kinds;
	readonly ended: Kinds;
	/** Change in the sensor's viewer count. */
	readonly viewers?: -1 | 0 | 1;
}

/** A sensor's claim on the budget. */
export interface SensorDemand {
	readonly sensorId: string;
	readonly level: AttentionLevel;
	readonly weight: number;
	readonly viewers: number;
	/** Set if the level or weight is due to this kind of lease. `without` then has the values without that lease. */
	readonly pool?: "novelty" | "predicted";
	readonly without?: { readonly level: AttentionLevel; readonly weight: number };
}

/**
 * Maximum number of changed sensors recorded while no listener is registered with `follow`. Changes of further sensors
 * are not replayed to the next listener.
 */
const MAX_PENDING_SENSORS = 10_000;

/**
 * Attention per sensor, stored as reference counts of leases and read with a Map lookup.
 *
 * Invariants:
 * 1. A count is the number of viewers that hold that lease. Each viewer counts once per (sensor, attribute, kind).
 * 2. Focus, hover, pin and novelty give `high`; view gives `medium`; background, a forecast or an open lobby gives
 *    `low`; otherwise the level is `none`. A sensor's level is the highest of its attributes' levels and those that
 *    other nodes report.
 * 3. The table and its timers outlive the workers that read and write it, so their crashes lose no entries. The tracker
 *    only advances the timer wheel.
 * 4. The cost of a change is independent of the number of sensors, viewers and leases.
 */
export class AttentionTable {
	/** Timers for the grace periods of leases, heartbeat timeouts and granted leases. */
	readonly wheel = new TimerWheel();
	/** Leases that the server grants: for novelty, forecasts and other nodes. */
	readonly granted: GrantedLeases = new GrantedLeases(this);
	/** The node's load level, which determines how long released leases still count. */
	load: SystemLoad = "normal";
	readonly #sensors = new Map<string, SensorInterest>();
	readonly #listeners = new ListenerSet<Parameters<AttentionListener>>();
	readonly #interestListeners = new ListenerSet<Parameters<InterestListener>>();
	readonly #leaseListeners = new ListenerSet<[sensorId: string]>();
	readonly #lobbyListeners = new ListenerSet();
	readonly #pending = new Set<string>();
	#follower: InterestListener | null = null;
	#openLobbies = 0;
	#viewers = 0;

	/** Number of viewers that have the lobby (the list of all sensors) open. */
	get openLobbies(): number {
		return this.#openLobbies;
	}

	/** Returns a new serial number for a viewer's connection, starting at 1. */
	newViewer(): number {
		return ++this.#viewers;
	}

	/** Returns a sensor's level: the highest of its attributes' levels on any node. */
	level(sensorId: string): AttentionLevel {
		const interest = this.#sensors.get(sensorId);
		if (interest === undefined) return this.#floor;
		const expected = interest.expected > 0 ? "low" : "none";
		return higher(higher(levelOf(interest.kinds), expected), this.#floor);
	}

	/** Returns a sensor's level from this node's leases only. This is the level published to other nodes. */
	localLevel(sensorId: string): AttentionLevel {
		const interest = this.#sensors.get(sensorId);
		return levelOf(interest?.total.kinds ?? 0);
	}

	/** Returns the ids of a sensor's attributes that have a lease on this node. `*` stands for all. */
	leasedAttributes(sensorId: string): Iterable<string> {
		return this.#sensors.get(sensorId)?.attributeIds ?? [];
	}

	/** Subscribes to every lease that starts or ends on this node. */
	onLease(listener: (sensorId: string) => void): () => void {
		return this.#leaseListeners.add(listener);
	}

	/** Returns an attribute's level from its own leases, or from the sensor's `*` leases if it has none. */
	attributeLevel(sensorId: string, attributeId: string): AttentionLevel {
		return higher(this.#sensors.get(sensorId)?.attributeLevel(attributeId) ?? "none", this.#floor);
	}

	/**
	 * Returns the weight of a sensor's strongest lease times (1 + 0.15 · ln viewers), but at least its forecast weight.
	 */
	weight(sensorId: string): number {
		return Math.max(this.#sensors.get(sensorId)?.weight() ?? 0, this.#floorWeight);
	}

	/** Returns the number of distinct viewers of a sensor. */
	viewers(sensorId: string): number {
		return this.#sensors.get(sensorId)?.viewers ?? 0;
	}

	/** Returns the number of leases on a sensor, by kind. */
	kinds(sensorId: string): Record<AttentionKind, number> {
		const interest = this.#sensors.get(sensorId);
		const kinds = { predicted: (interest?.expected ?? 0) > 0 ? 1 : 0 } as Record<AttentionKind, number>;
		COUNTED_KINDS.forEach((kind, bit) => {
			kinds[kind] = interest?.total.count(bit) ?? 0;
		});
		return kinds;
	}

	/** Yields the demand of every sensor that has a lease. */
	*demand(): Generator<SensorDemand> {
		for (const sensorId of this.#sensors.keys()) yield this.demandOf(sensorId);
	}

	/** Returns one sensor's demand. */
	demandOf(sensorId: string): SensorDemand {
		const interest = this.#sensors.get(sensorId);
		const [level, weight] = [this.level(sensorId), this.weight(sensorId)];
		if (interest === undefined) return { sensorId, level, weight, viewers: 0 };
		const demand = { sensorId, level, weight, viewers: interest.viewers };
		if ((interest.kinds & KIND.novelty) === 0 && interest.expected === 0) return demand;
		const withoutNovelty = interest.kinds & ~KIND.novelty;
		const pool = withoutNovelty !== interest.kinds ? "novelty" : "predicted";
		const without = {
			level: higher(levelOf(withoutNovelty), this.#floor),
			weight: Math.max(interest.weight({ [pool]: false }), this.#floorWeight),
		};
		const owes = without.weight < weight || without.level !== level;
		return owes ? { ...demand, pool, without } : demand;
	}

	/** Adds a lease that is not held by a viewer. */
	add(sensorId: string, attributeId: string, kind: keyof typeof KIND): void {
		this.change({ sensorId, attributeId, began: KIND[kind], ended: 0 });
	}

	/** Removes a lease. @throws RangeError if there is none. */
	remove(sensorId: string, attributeId: string, kind: keyof typeof KIND): void {
		this.change({ sensorId, attributeId, began: 0, ended: KIND[kind] });
	}

	/** Applies the leases that started and ended on one attribute, and notifies listeners of the effect on the sensor. */
	change({ attributeId, began, ended, sensorId, viewers = 0 }: LeaseChange): void {
		this.#update(sensorId, (interest) => {
			interest.viewers += viewers;
			interest.change(attributeId, began, ended);
		});
		this.#leaseListeners.emit(sensorId);
	}

	/** Sets the fraction of time (0..1) that a sensor is expected to be viewed. A forecast never lowers its share of the budget. */
	expect(sensorId: string, share: number): void {
		this.#update(sensorId, (interest) => {
			interest.expected = share;
		});
	}

	/** Sets a sensor's level on another node. `none` removes the entry. */
	setRemote(node: string, sensorId: string, level: AttentionLevel): void {
		this.#update(sensorId, (interest) => interest.setRemote(node, level));
	}

	/** Records that a viewer opened (+1) or left (-1) the lobby. */
	lobby(change: 1 | -1): void {
		const before = this.#openLobbies;
		this.#openLobbies += change;
		if (before === 0 || this.#openLobbies === 0) this.#lobbyListeners.emit();
	}

	/** Subscribes to level changes of individual sensors. Returns a function that unsubscribes. */
	onChange(listener: AttentionListener): () => void {
		return this.#listeners.add(listener);
	}

	/** Subscribes to every change in the level, weight or viewer count of individual sensors. */
	onInterest(listener: InterestListener): () => void {
		return this.#interestListeners.add(listener);
	}

	/**
	 * Subscribes to the first lobby opening and the last one closing. Both change the level of every unwatched sensor.
	 */
	onLobby(listener: () => void): () => void {
		return this.#lobbyListeners.add(listener);
	}

	/**
	 * Like {@link onInterest}, but for a single listener. The listener first receives the changes that were made while no
	 * listener was registered.
	 */
	follow(listener: InterestListener): () => void {
		this.#follower = listener;
		for (const sensorId of this.#pending) {
			this.#pending.delete(sensorId);
			const level = this.level(sensorId);
			const interest = this.#sensors.get(sensorId);
			const { viewers = 0, viewerWeight: weight = 0 } = interest ?? {};
			listener({ sensorId, level, before: level, weight, viewers });
		}
		return () => {
			if (this.#follower === listener) this.#follower = null;
		};
	}

	/** The minimum level, which applies to unwatched sensors. */
	get #floor(): AttentionLevel {
		return this.#openLobbies > 0 ? "low" : "none";
	}

	get #floorWeight(): number {
		return this.#openLobbies > 0 ? INTEREST_WEIGHTS.background : INTEREST_WEIGHTS.none;
	}

	#update(sensorId: string, change: (interest: SensorInterest) => void): void {
		const interest = getOrInsert(this.#sensors, sensorId, () => new SensorInterest());
		const before = this.level(sensorId);
		const [viewers, weight] = [interest.viewers, interest.weight()];
		change(interest);
		if (interest.isEmpty) this.#sensors.delete(sensorId);
		const level = this.level(sensorId);
		if (level !== before) this.#listeners.emit(sensorId, level, before);
		const same = viewers === interest.viewers && weight === interest.weight() && level === before;
		if (!same) this.#notify(interest, { sensorId, level, before });
	}

	#notify(
		{ viewers, viewerWeight: weight }: SensorInterest,
		change: Pick<InterestChange, "sensorId" | "level" | "before">,
	): void {
		const event = { ...change, weight, viewers };
		this.#interestListeners.emit(event);
		if (this.#follower !== null) this.#follower(event);
		else if (this.#pending.size < MAX_PENDING_SENSORS) this.#pending.add(change.sensorId);
	}
}
