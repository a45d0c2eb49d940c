import type { AttentionLevel } from "@sensocto/protocol";
import type { DeviceFleet } from "./device-fleet.ts";

/** Weight of a value's age at each attention level. Values at level `none` are not visible. */
export const AGE_WEIGHTS: Readonly<Record<AttentionLevel, number>> = {
	high: 100,
	medium: 10,
	low: 1,
	none: 0,
};

/** Age in ms up to which a value counts as fully fresh. */
const AGE_TARGETS_MS: Readonly<Record<AttentionLevel, number>> = {
	high: 150,
	medium: 600,
	low: 3_000,
	none: 3_000,
};

const LEVELS = ["high", "medium", "low", "none"] as const;

/**
 * Age and freshness of visible values, averaged over time and weighted by attention.
 *
 * The freshness of a value with age A and target age a is clamp(1 − (A − a) / 9a, 0, 1).
 */
export class Freshness {
	readonly #age = { high: 0, medium: 0, low: 0, none: 0 };
	readonly #fresh = { high: 0, medium: 0, low: 0, none: 0 };
	readonly #count = { high: 0, medium: 0, low: 0, none: 0 };

	/**
	 * Records the ages at time `t`.
	 *
	 * @param waitMs queueing delay that is added to every message
	 */
	add(fleet: DeviceFleet, t: number, waitMs: number): void {
		for (const { level, pausedAt, config } of fleet.devices) {
			const age = config.recommended_batch_window / 2 + waitMs + (config.paused ? t - pausedAt : 0);
			const target = AGE_TARGETS_MS[level];
			this.#age[level] += age;
			this.#fresh[level] += Math.min(1, Math.max(0, 1 - (age - target) / (9 * target)));
			this.#count[level]++;
		}
	}

	/** Weighted mean age in ms, or 0 if there are no viewers. */
	get ageMs(): number {
		return this.#weighted(this.#age);
	}

	/** Weighted freshness, 0..1. */
	get freshness(): number {
		return this.#weighted(this.#fresh);
	}

	/** Mean age at each level, in ms. */
	get ageByLevelMs(): Record<AttentionLevel, number> {
		const mean = (level: AttentionLevel): number => this.#age[level] / Math.max(1, this.#count[level]);
		return { high: mean("high"), medium: mean("medium"), low: mean("low"), none: mean("none") };
	}

	#weighted(sums: Readonly<Record<AttentionLevel, number>>): number {
		let [sum, weights] = [0, 0];
		for (const level of LEVELS) {
			sum += AGE_WEIGHTS[level] * sums[level];
			weights += AGE_WEIGHTS[level] * this.#count[level];
		}
		return weights === 0 ? 0 : sum / weights;
	}
}
