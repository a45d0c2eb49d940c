import type { FeedbackInput } from "@sensocto/formulas";

/**
 * Gives samples provisional times as they arrive. Their final times take 200 ms to settle, which a feedback cannot wait for.
 * An even signal advances by its step, so it may drift from the present, but has a gap only where nothing arrived.
 */
export class ArrivalTimes {
	readonly #input: FeedbackInput;
	#arrivedMs = Number.NEGATIVE_INFINITY;
	#lastMs = 0;

	constructor(input: FeedbackInput) {
		this.#input = input;
	}

	/** Returns the ascending times of samples that have arrived together. */
	timesOf(count: number, nowMs: number): number[] {
		const { maxGapS, rateHz } = this.#input;
		const stepMs = rateHz ? 1_000 / rateHz : 0.01;
		const silenceMs = Number.isFinite(this.#arrivedMs) ? nowMs - this.#arrivedMs : 0;
		const fromMs = this.#lastMs + (rateHz && silenceMs < 1_000 * maxGapS ? 0 : silenceMs);
		this.#arrivedMs = nowMs;
		this.#lastMs = fromMs + count * stepMs;
		return Array.from({ length: count }, (_, at) => fromMs + (at + 1) * stepMs);
	}
}
