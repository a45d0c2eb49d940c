import { type AttributeType, rangeIn } from "@sensocto/protocol";

/** Padding above and below the data, as a fraction of its span. */
const MARGIN = 0.08;

/** The range may shrink when the data fills less than this fraction of it. */
const SHRINK_BELOW = 0.55;

/** Consecutive checks required before the range shrinks: 2 s at 4 checks per second. */
const SHRINK_AFTER = 8;

/**
 * Vertical range of a plot that follows the data with hysteresis.
 *
 * 1. It always contains the data last passed to `include`.
 * 2. It grows immediately, but shrinks only after the data has been much smaller for a while.
 * 3. It is never narrower than the minimum span, so the noise of a flat signal is not magnified.
 */
export class AutoRange {
	readonly #minSpan: number;
	#min = 0;
	#max = 1;
	#set = false;
	#smallChecks = 0;

	/** @param leastSpan minimum height of the range, in the signal's unit. */
	constructor(leastSpan: number) {
		this.#minSpan = leastSpan;
	}

	get min(): number {
		return this.#min;
	}

	get max(): number {
		return this.#max;
	}

	/** Whether a value has been included. Until then, `min` and `max` are meaningless. */
	get known(): boolean {
		return this.#set;
	}

	/** Fits the range to the visible minimum and maximum, and returns whether it changed. Frozen plots may only grow. */
	include(low: number, high: number, mayShrink = true): boolean {
		if (!(low <= high)) return false;
		const outside = !this.#set || low < this.#min || high > this.#max;
		if (!outside && !(mayShrink && this.#shrinks(low, high))) return false;
		this.#set = true;
		this.#smallChecks = 0;
		const span = Math.max(high - low, this.#minSpan);
		const middle = (low + high) / 2;
		this.#min = middle - span * (0.5 + MARGIN);
		this.#max = middle + span * (0.5 + MARGIN);
		return true;
	}

	#shrinks(low: number, high: number): boolean {
		const span = this.#max - this.#min;
		const small = high - low < span * SHRINK_BELOW && span > this.#minSpan * (1 + 3 * MARGIN);
		this.#smallChecks = small ? this.#smallChecks + 1 : 0;
		return this.#smallChecks >= SHRINK_AFTER;
	}
}

/** Returns the minimum span in the signal's unit: a tenth of its display range, or else ten steps of its last digit. */
export function defaultMinSpan(
	type: Pick<AttributeType, "digits" | "display" | "unit">,
	unit: string | null,
): number {
	const display = unit === null && type.unit !== null ? undefined : rangeIn(type, "display", unit);
	return display === undefined ? 10 ** (1 - type.digits) : (display[1] - display[0]) * 0.1;
}
