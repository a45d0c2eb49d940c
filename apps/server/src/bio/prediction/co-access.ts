import { BoundedMap, DAY_MS, roundTo } from "@sensocto/protocol";

/** Limits for the statistics on which sensors users view in succession. */
export const CO_ACCESS = {
	/** Maximum number of sensors. The sensor that users have focused on least is evicted. */
	sensors: 2_000,
	/**
	 * Maximum number of followers per sensor, i.e. of sensors that users focus on after it. The rarest one is evicted.
	 */
	followers: 32,
	/** Maximum number of viewers whose recent focuses are tracked. The least recently active one is evicted. */
	viewers: 1_000,
	/** Maximum number of recent focus events tracked per viewer. */
	focuses: 8,
	/** Maximum time between two focuses that count as a pair, in ms. */
	withinMs: 60_000,
	/** Half-life of an observation, in ms. */
	halfLifeMs: 7 * DAY_MS,
	/** Minimum `lift` and `support` of a {@link Companion}, and the maximum number of companions returned. */
	companion: { lift: 2, support: 5, count: 5 },
} as const;

/** When the weight of new observations reaches this value, all weights are rescaled to preserve precision. */
const REBASE = 2 ** 20;

/** {@link CoAccess.snapshot} deletes pairs whose support is below this value. */
const MIN_SUPPORT = 0.05;

/** A sensor that users tend to view after another one. */
export interface Companion {
	readonly sensorId: string;
	/** P(b | a): the fraction of focuses on sensor a that are followed by this sensor, b. */
	readonly probability: number;
	/** P(b | a) / P(b): how many times more likely b is after a than after any other sensor. */
	readonly lift: number;
	/** Number of observations, decayed with a half-life of seven days. */
	readonly support: number;
}

interface Focused {
	/**
	 * Weighted counts of focus events: `focuses` counts those on this sensor, and `follows` those on other sensors after
	 * which this sensor was focused.
	 */
	focuses: number;
	follows: number;
	readonly followers: Map<string, number>;
}

interface Focus {
	readonly sensorId: string;
	readonly at: number;
	readonly followedBy: Set<string>;
}

/**
 * Learns which sensors a user views within a minute of each other.
 *
 * Invariants:
 * 1. A sensor that is focused within a minute after another one is its follower. Each follower is counted once per
 *    focus on the first sensor. Focusing on the same sensor twice in a row counts as one focus.
 * 2. An observation has the weight 2^(−age / 7 days), and a pair has the age of its first focus. New observations are
 *    added with increasing weight, so that old ones need not be decayed.
 * 3. Every follower is itself a tracked sensor, and its `follows` is the total weight of the pairs in which it is the
 *    follower.
 * 4. The numbers of sensors, followers, viewers and focuses are bounded by {@link CO_ACCESS}.
 */
export class CoAccess {
	readonly #sensors = new Map<string, Focused>();
	readonly #viewers = new BoundedMap<number, Focus[]>(CO_ACCESS.viewers);
	/** Time at which an observation has weight 1, in ms. */
	#origin = Number.NaN;
	#total = 0;

	/** Number of tracked sensors. */
	get size(): number {
		return this.#sensors.size;
	}

	/** Records that a viewer focused on a sensor. */
	focus(viewer: number, sensorId: string, at: number): void {
		const recent = (this.#viewers.get(viewer) ?? []).filter((focus) => at - focus.at <= CO_ACCESS.withinMs);
		if (recent.at(-1)?.sensorId === sensorId) return;
		this.#count(sensorId, this.#weight(at));
		for (const focus of recent) {
			if (focus.sensorId === sensorId || focus.followedBy.has(sensorId)) continue;
			focus.followedBy.add(sensorId);
			this.#pair(focus.sensorId, sensorId, this.#weight(focus.at));
		}
		recent.push({ sensorId, at, followedBy: new Set() });
		this.#viewers.set(viewer, recent.slice(-CO_ACCESS.focuses));
	}

	/** Returns up to five sensors that are typically viewed next, most likely first. */
	companions(sensorId: string, at: number): Companion[] {
		const focused = this.#sensors.get(sensorId);
		if (focused === undefined) return [];
		const { count, lift, support } = CO_ACCESS.companion;
		const weight = this.#weight(at);
		return Array.from(focused.followers, ([other, pair]) => {
			const probability = pair / focused.focuses;
			const { focuses, follows } = this.#sensors.get(other)!;
			const baseRate = follows / (this.#total - focuses);
			return { sensorId: other, probability, lift: probability / baseRate, support: pair / weight };
		})
			.filter((companion) => companion.lift >= lift && companion.support >= support)
			.sort((a, b) => b.probability - a.probability || (a.sensorId < b.sensorId ? -1 : 1))
			.slice(0, count);
	}

	/** Yields each sensor's state for {@link restore}. Also deletes pairs with negligible support. */
	*snapshot(at: number): Iterable<[sensorId: string, state: string]> {
		const weight = this.#weight(at);
		for (const [sensorId, { focuses, followers }] of this.#sensors) {
			for (const [other, pair] of followers)
				if (pair / weight < MIN_SUPPORT) this.#deletePair(sensorId, other);
			const pairs = Array.from(followers, ([other, pair]) => [other, roundTo(pair / weight, 3)]);
			yield [sensorId, JSON.stringify([at, roundTo(focuses / weight, 3), pairs])];
		}
	}

	/** Adds one sensor's snapshot to the statistics. @throws Error if the snapshot is invalid. */
	restore(sensorId: string, state: string): void {
		const [at, focuses, pairs] = JSON.parse(state) as [number, number, [string, number][]];
		const counts = [focuses, ...pairs.map(([, pair]) => pair)];
		if (![at, ...counts].every((count) => Number.isFinite(count) && count >= 0))
			throw new Error("a count is not a number");
		const weight = this.#weight(at);
		this.#count(sensorId, focuses * weight);
		for (const [other, pair] of pairs.slice(0, CO_ACCESS.followers))
			this.#pair(sensorId, other, pair * weight);
	}

	/** Removes a sensor from the statistics. */
	forget(id: string): void {
		const focused = this.#sensors.get(id);
		if (focused === undefined) return;
		for (const other of focused.followers.keys()) this.#deletePair(id, other);
		for (const [sensorId, { followers }] of this.#sensors)
			if (followers.has(id)) this.#deletePair(sensorId, id);
		this.#total -= focused.focuses;
		this.#sensors.delete(id);
	}

	#weight(at: number): number {
		if (Number.isNaN(this.#origin)) this.#origin = at;
		const weight = 2 ** ((at - this.#origin) / CO_ACCESS.halfLifeMs);
		if (weight < REBASE) return weight;
		for (const focused of this.#sensors.values()) {
			focused.focuses /= weight;
			focused.follows /= weight;
			for (const [other, pair] of focused.followers) focused.followers.set(other, pair / weight);
		}
		this.#total /= weight;
		this.#origin = at;
		return 1;
	}

	#count(sensorId: string, weight: number): void {
		this.#getOrCreate(sensorId).focuses += weight;
		this.#total += weight;
	}

	#pair(sensorId: string, other: string, weight: number): void {
		const followed = this.#getOrCreate(other);
		// Adding `other` may have evicted `sensorId`.
		const followers = this.#sensors.get(sensorId)?.followers;
		if (followers === undefined) return;
		followed.follows += weight;
		followers.set(other, (followers.get(other) ?? 0) + weight);
		if (followers.size <= CO_ACCESS.followers) return;
		let rarest = "";
		for (const [candidate, pair] of followers)
			if (candidate !== other && (rarest === "" || pair < followers.get(rarest)!)) rarest = candidate;
		this.#deletePair(sensorId, rarest);
	}

	#getOrCreate(sensorId: string): Focused {
		const known = this.#sensors.get(sensorId);
		if (known !== undefined) return known;
		if (this.#sensors.size >= CO_ACCESS.sensors) this.#evict();
		const fresh: Focused = { focuses: 0, follows: 0, followers: new Map() };
		this.#sensors.set(sensorId, fresh);
		return fresh;
	}

	#evict(): void {
		let least = "";
		for (const [sensorId, { focuses }] of this.#sensors)
			if (least === "" || focuses < this.#sensors.get(least)!.focuses) least = sensorId;
		this.forget(least);
	}

	#deletePair(sensorId: string, other: string): void {
		const { followers } = this.#sensors.get(sensorId)!;
		this.#sensors.get(other)!.follows -= followers.get(other)!;
		followers.delete(other);
	}
}
