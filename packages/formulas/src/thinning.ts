import type { Block } from "./samples.ts";

/**
 * Keeps the first result of each step of time. If that result is known, it also keeps the first unknown result of the
 * step, because a value would otherwise appear to outlast its inputs.
 */
export class Thinning {
	readonly #everyMs: number;
	#step = Number.NaN;
	#isKnown = false;

	constructor(everyMs: number) {
		this.#everyMs = everyMs;
	}

	/** Returns the kept results of the next block. */
	thin({ times, values }: Block): Block {
		const kept: number[] = [];
		for (let row = 0; row < times.length; row++) {
			const step = Math.floor(times[row]! / this.#everyMs);
			const isKnown = !Number.isNaN(values[row]!);
			const becomesUnknown = this.#isKnown && !isKnown;
			if (step === this.#step && !becomesUnknown) continue;
			kept.push(row);
			this.#step = step;
			this.#isKnown = isKnown;
		}
		return {
			times: Float64Array.from(kept, (row) => times[row]!),
			values: Float64Array.from(kept, (row) => values[row]!),
		};
	}
}
