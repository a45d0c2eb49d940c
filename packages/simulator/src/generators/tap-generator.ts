import { deriveSeed, uniformAt } from "../random/hash.ts";
import { PoissonProcess } from "../random/poisson-process.ts";
import type { GeneratorParams } from "../scenario/generator-params.ts";
import type { Generator } from "./generator.ts";

const DIRECTIONS = ["X+", "X-", "Y+", "Y-", "Z+", "Z-"] as const;
/** Fraction of taps that are double taps. */
const DOUBLE = 0.25;

/** Generates single and double taps at random times, each from one direction. */
export class TapGenerator implements Generator {
	readonly #taps: PoissonProcess;
	readonly #seed: number;

	constructor(seed: number, params: GeneratorParams<"tap">) {
		this.#taps = new PoissonProcess(deriveSeed(seed, "taps"), params.per_minute / 60);
		this.#seed = deriveSeed(seed, "direction");
	}

	sample(_index: number, timeS: number, stepS: number): { direction: string; count: number } | undefined {
		const tap = this.#taps.during(timeS - stepS, timeS).at(-1);
		if (!tap) return undefined;
		const direction = DIRECTIONS[Math.floor(DIRECTIONS.length * uniformAt(this.#seed, 2 * tap.id))]!;
		return { direction, count: uniformAt(this.#seed, 2 * tap.id + 1) < DOUBLE ? 2 : 1 };
	}
}
