import { roundTo } from "@sensocto/protocol";
import { deriveSeed, noiseAt } from "../random/hash.ts";
import { meanReverting } from "../random/mean-reverting.ts";
import type { ToneNoise } from "../random/tone-noise.ts";
import type { GeneratorParams } from "../scenario/generator-params.ts";
import { dailyCurve } from "../sky/sky.ts";
import type { Generator } from "./generator.ts";

/** CO₂ level of fresh air (the minimum reading), ppm, and the maximum CO₂ and TVOC readings of typical gas sensors. */
const FRESH_AIR = 400;
const MAX_ECO2 = 8_192;
const MAX_TVOC = 1_187;

/** Generates indoor air readings. People exhale both CO₂ and organic compounds, and the air is exchanged slowly. */
export class GasGenerator implements Generator {
	readonly #params: GeneratorParams<"gas">;
	readonly #people: ToneNoise;
	readonly #vapours: ToneNoise;
	readonly #noiseSeed: number;

	constructor(seed: number, params: GeneratorParams<"gas">) {
		this.#params = params;
		this.#people = meanReverting(deriveSeed(seed, "people"), 1, params.tau_s);
		this.#vapours = meanReverting(deriveSeed(seed, "vapours"), 1, params.tau_s / 3);
		this.#noiseSeed = deriveSeed(seed, "reading");
	}

	sample(index: number, timeS: number): { eco2: number; tvoc: number } {
		const { mean_ppm, tvoc_per_ppm, variation } = this.#params;
		const busy = 1 + 0.4 * dailyCurve(timeS, 14) + variation * this.#people.at(timeS);
		const added = (mean_ppm - FRESH_AIR) * Math.max(0, busy);
		const noise = (which: number): number => noiseAt(this.#noiseSeed, 2 * index + which);
		const eco2 = FRESH_AIR + added + 6 * noise(0);
		const tvoc = tvoc_per_ppm * added * Math.exp(0.2 * this.#vapours.at(timeS)) + 2 * noise(1);
		return {
			eco2: roundTo(Math.min(MAX_ECO2, Math.max(FRESH_AIR, eco2)), 0),
			tvoc: roundTo(Math.min(MAX_TVOC, Math.max(0, tvoc)), 0),
		};
	}
}
