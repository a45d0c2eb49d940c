import { BoundedMap } from "@sensocto/protocol";
import type { Clock } from "@sensocto/supervision";
import { FORMULA_QUOTA } from "../formula-quota.ts";

/** Twice the quota, so that formulas within it catch up after a burst. */
const STEPS_PER_MS = (2 * FORMULA_QUOTA.stepsPerSecond) / 1_000;

/** Maximum number of steps without a pause, which take about 50 ms. */
const BURST_STEPS = 5_000_000;

const MAX_OWNERS = 10_000;

/**
 * The steps that one user's live formulas may take now. The quota relies on the rates at which the formulas were saved,
 * but a device can send faster, or a backlog at once.
 */
export class LiveBudget {
	readonly #clock: Clock;
	#steps = BURST_STEPS;
	#filledAtMs: number;

	constructor(clock: Clock) {
		this.#clock = clock;
		this.#filledAtMs = clock.monotonic();
	}

	/** Counts steps that have been computed, and returns whether more may follow. */
	spend(steps: number): boolean {
		const nowMs = this.#clock.monotonic();
		this.#steps = Math.min(BURST_STEPS, this.#steps + (nowMs - this.#filledAtMs) * STEPS_PER_MS) - steps;
		this.#filledAtMs = nowMs;
		return this.#steps > 0;
	}
}

/** Returns a function that returns the budget of a formula's owner. */
export function liveBudgets(clock: Clock): (owner: string) => LiveBudget {
	const budgets = new BoundedMap<string, LiveBudget>(MAX_OWNERS);
	return (owner) => {
		const budget = budgets.get(owner) ?? new LiveBudget(clock);
		budgets.set(owner, budget);
		return budget;
	};
}
