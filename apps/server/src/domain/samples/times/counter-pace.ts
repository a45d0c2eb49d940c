/** How long a counter must be observed before its unit can be inferred, in ms. */
const UNIT_KNOWN_MS = 500;

/** By how much the delays of two uploads may differ, in ms. Joining a network takes seconds. */
export const JOIN_MS = 5_000;

/** The further tolerance, as a fraction of the elapsed time. A single advance may be a sleeping board's jitter. */
const TOLERANCE = { firstAdvance: 0.02, later: 0.25 } as const;

/** The jitter of a sleeping board's counter rarely ascends this many times in a row. */
const STEADY_ADVANCES = 5;

/** Compares a counter with the time since its start, across the alignments that drift and delays cause. */
export class CounterPace {
	/** The newest timestamp and the arrival time of the first frame. */
	#start = Number.NaN;
	#startedAt = Number.NaN;
	#highest = Number.NaN;
	#advances = 0;
	/** Whether the counter last restarted before it was steady, as that of a sleeping board does. */
	#hasSlept = false;

	/** @param before The state to continue from. */
	constructor(before?: CounterPace) {
		if (before === undefined) return;
		this.#start = before.#start;
		this.#startedAt = before.#startedAt;
		this.#highest = before.#highest;
		this.#advances = before.#advances;
		this.#hasSlept = before.#hasSlept;
	}

	/** Returns whether the unit so far also applies to a frame with this timestamp. */
	keepsUnit(newest: number): boolean {
		return this.#isSteady || (newest > this.#highest && !this.#hasSlept);
	}

	get #isSteady(): boolean {
		return this.#advances >= STEADY_ADVANCES;
	}

	/** Starts again with the frame of a counter that has not advanced. */
	restart(newest: number, arrived: number): void {
		this.#hasSlept = !Number.isNaN(this.#start) && !this.#isSteady;
		this.#start = newest;
		this.#startedAt = arrived;
		this.#highest = newest;
		this.#advances = 0;
	}

	/** Records a frame's first and newest timestamp. Returns the unit in ms with which the counter has kept pace, if any. */
	observe(first: number, newest: number, arrived: number): number | undefined {
		if (!(newest > this.#highest)) return undefined;
		// The batches of a counter that runs on cover the time between two uploads.
		const isContiguous = first > this.#start && first - this.#highest <= 2 * (newest - first);
		this.#highest = newest;
		this.#advances++;
		if (!this.#isSteady && (this.#hasSlept || !isContiguous)) return undefined;
		const elapsedMs = arrived - this.#startedAt;
		const share = this.#advances === 1 ? TOLERANCE.firstAdvance : TOLERANCE.later;
		return unitByPace(newest - this.#start, elapsedMs, JOIN_MS + share * elapsedMs);
	}
}

/** Returns the unit in ms with which a counter's steps match the elapsed time, if any. */
export function unitByPace(steps: number, elapsedMs: number, toleranceMs: number): number | undefined {
	const unitMs = elapsedMs < UNIT_KNOWN_MS ? undefined : unitOf(elapsedMs / steps);
	return unitMs && Math.abs(elapsedMs - steps * unitMs) < toleranceMs ? unitMs : undefined;
}

/** Infers a counter's unit in ms from the measured duration of one step. Returns undefined if no unit matches. */
export function unitOf(stepMs: number): number | undefined {
	return [1_000, 1, 0.001].find((unitMs) => stepMs > unitMs / 3 && stepMs < unitMs * 3);
}
