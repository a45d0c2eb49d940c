import { DAY_S, roundTo } from "@sensocto/protocol";
import { deriveSeed, noiseAt } from "../random/hash.ts";
import { meanReverting } from "../random/mean-reverting.ts";
import { type ToneNoise, traitOf } from "../random/tone-noise.ts";
import type { GeneratorParams } from "../scenario/generator-params.ts";
import type { Generator } from "./generator.ts";

/**
 * Generates a quantity that drifts around a mean, such as temperature, humidity, pressure or oxygen saturation.
 *
 * The value combines mean-reverting noise (with the spectrum of an Ornstein–Uhlenbeck process), a daily cycle and
 * measurement noise.
 */
export class SlowValueGenerator implements Generator {
	readonly #params: GeneratorParams<"numeric">;
	readonly #mean: number;
	readonly #readingSeed: number;
	readonly #variation: ToneNoise;

	constructor(seed: number, params: GeneratorParams<"numeric">) {
		this.#params = params;
		this.#mean = traitOf(deriveSeed(seed, "mean"), params.mean, params.spread);
		this.#readingSeed = deriveSeed(seed, "reading");
		this.#variation = meanReverting(deriveSeed(seed, "variation"), params.sd, params.tau_s);
	}

	sample(index: number, timeS: number): number {
		const { diurnal, digits, max, min, noise, peak_hour } = this.#params;
		const day = Math.cos((2 * Math.PI * ((timeS - peak_hour * 3600) % DAY_S)) / DAY_S);
		const value =
			this.#mean + this.#variation.at(timeS) + diurnal * day + noise * noiseAt(this.#readingSeed, index);
		return roundTo(Math.min(max, Math.max(min, value)), digits);
	}
}
