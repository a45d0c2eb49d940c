import { roundTo } from "@sensocto/protocol";
import { deriveSeed, noiseAt, uniformAt } from "../random/hash.ts";
import { meanReverting } from "../random/mean-reverting.ts";
import { PoissonProcess } from "../random/poisson-process.ts";
import type { ToneNoise } from "../random/tone-noise.ts";
import type { GeneratorParams } from "../scenario/generator-params.ts";
import type { Generator } from "./generator.ts";

/** Decay rate of a burst, dB/s, and the time after which it is ignored, s. */
const DECAY_DB = 14;
const MEMORY_S = 6;

/** Generates a sound level in dB: a drifting background plus decaying bursts, summed as energies. */
export class SoundLevelGenerator implements Generator {
	readonly #params: GeneratorParams<"sound_level">;
	readonly #room: ToneNoise;
	readonly #bursts: PoissonProcess;
	readonly #loudness: number;
	readonly #noiseSeed: number;

	constructor(seed: number, params: GeneratorParams<"sound_level">) {
		this.#params = params;
		this.#room = meanReverting(deriveSeed(seed, "room"), 1, params.tau_s);
		this.#bursts = new PoissonProcess(deriveSeed(seed, "bursts"), params.bursts_per_minute / 60);
		this.#loudness = deriveSeed(seed, "loudness");
		this.#noiseSeed = deriveSeed(seed, "reading");
	}

	sample(index: number, timeS: number): number {
		const { burst_db, quiet_db, sd } = this.#params;
		const wander = sd * Math.min(3, Math.max(-3, this.#room.at(timeS)));
		const room = quiet_db + wander + 0.3 * noiseAt(this.#noiseSeed, index);
		let energy = 10 ** (room / 10);
		for (const burst of this.#bursts.during(timeS - MEMORY_S, timeS)) {
			const height = burst_db * (0.5 + uniformAt(this.#loudness, burst.id));
			energy += 10 ** ((quiet_db + height - DECAY_DB * (timeS - burst.timeS)) / 10);
		}
		return roundTo(10 * Math.log10(energy), 1);
	}
}
