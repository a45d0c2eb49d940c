import type { SystemLoad } from "@sensocto/protocol";
import type { Allocation, RateCeilings } from "../wires.ts";
import { allocate, type DemandClass, type Shares, withCeilings } from "./allocate.ts";
import { nearCeilings, resumed, sameShares, uncontended } from "./allocate-shares.ts";
import { type BudgetState, INITIAL_BUDGET, stepBudget } from "./budget.ts";
import { contractHz } from "./rate-bounds.ts";
import { stepCeilings } from "./rate-ceilings.ts";

/** The controller's input from a load reading. */
export interface PressureReading {
	/** Smoothed pressure, 0..1. */
	readonly pressure: number;
	/** How far the event loop is from keeping up, 0..1. */
	readonly saturation: number;
	/** Target pressure, 0..1. */
	readonly setPoint: number;
	/** Whether incoming frames wait longer than 200 ms before they are read. */
	readonly emergency: boolean;
	readonly sojournMs?: number | undefined;
	/** The load label (`normal` to `critical`). It limits the send rate of devices independently of the budget. */
	readonly label: SystemLoad;
	readonly memoryProtection: boolean;
	/** Time since the previous reading, in ms. */
	readonly dtMs: number;
}

/** Factor by which the budget must change before the shares are recomputed. */
const RECOMPUTE_FACTOR = 1.05;

/**
 * Adjusts the budget to the pressure, and reports when the shares must be recomputed.
 *
 * Invariants:
 * 1. The shares reflect the budget at the time they were computed. `observe` requests new shares when the budget has
 *    changed by 5 % and the change affects a stream, or when a ceiling has changed by as much.
 * 2. New shares that differ negligibly do not replace the current ones.
 * 3. While the shares are not enforced (`acting` is false), all demand counts as granted, since all of it causes load.
 */
export class BudgetController {
	#budget: BudgetState = INITIAL_BUDGET;
	#shares: Shares = uncontended(0);
	/** The demand at the time the shares were computed. */
	#classes: readonly DemandClass[] = [];
	/** The budget at the time the shares were computed. */
	#allocatedBudget = INITIAL_BUDGET.unitsPerSecond;
	#ceilings: RateCeilings | undefined;

	/** Cost units per second that may be spent, and the estimated capacity. */
	get budget(): BudgetState {
		return this.#budget;
	}

	/** The current shares. */
	get shares(): Shares {
		return this.#shares;
	}

	/** Continues from the budget and allocation of a previous controller. */
	resume(budget: BudgetState | undefined, allocation: Allocation | undefined): void {
		if (budget !== undefined) this.#budget = budget;
		if (allocation !== undefined) this.#shares = resumed(allocation);
		this.#ceilings = allocation?.ceilings;
	}

	/** Restores a previously learned capacity, in cost units per second. */
	restoreCapacity(capacity: number): void {
		this.#budget = { ...this.#budget, capacity };
	}

	/** Updates the budget. Returns whether the shares must be recomputed. */
	observe(reading: PressureReading, acting = true): boolean {
		const { contended, demanded, granted } = this.#shares;
		this.#budget = stepBudget(this.#budget, {
			...reading,
			granted: acting ? granted : demanded,
			limited: acting && contended,
			held: this.#minimumSpend(reading),
		});
		this.#ceilings = stepCeilings(this.#ceilings, reading, demanded);
		if (!nearCeilings(this.#ceilings, this.#shares.ceilings, RECOMPUTE_FACTOR - 1)) return true;
		const { unitsPerSecond } = this.#budget;
		const moved = unitsPerSecond / this.#allocatedBudget;
		// A change of the budget has no effect while the budget covers the demand.
		return (
			(contended || unitsPerSecond < demanded) && (moved > RECOMPUTE_FACTOR || moved < 1 / RECOMPUTE_FACTOR)
		);
	}

	/** Divides the budget among the classes. */
	share(classes: readonly DemandClass[]): Shares {
		const before = this.#shares;
		this.#classes = classes;
		this.#allocatedBudget = this.#budget.unitsPerSecond;
		let next = allocate(classes, this.#allocatedBudget, before.pauseBelow);
		if (this.#ceilings !== undefined) next = withCeilings(next, classes, this.#ceilings);
		const { contended, demanded, granted } = next;
		this.#shares = sameShares(before, next) ? { ...before, contended, demanded, granted } : next;
		return this.#shares;
	}

	/** Returns the cost units per second that devices spend regardless of the budget. */
	#minimumSpend({ label, memoryProtection }: PressureReading): number {
		let sum = 0;
		for (const { cost, count, level } of this.#classes)
			sum += count * cost * contractHz(level, label, memoryProtection);
		return sum;
	}
}
