import { roundTo } from "@sensocto/protocol";
import { noiseAt, uniformAt } from "../random/hash.ts";
import { ToneNoise } from "../random/tone-noise.ts";
import type { Generator } from "./generator.ts";

/** The eyes stay open for this long, and then closed. A feedback's baseline of 30 s thus contains both. In s. */
const TURN_S = 15;

/** Time in which the alpha rhythm appears or fades, in s. */
const TRANSITION_S = 0.5;

/** Standard deviations in µV. */
const ALPHA_UV = { open: 3, closed: 18 } as const;
const BACKGROUND_UV = 9;
const NOISE_UV = 1.5;

/** Returns whether a person's eyes are closed, and for how long they have been as they are. */
function eyesAt(sensorSeed: number, timeS: number): { isClosed: boolean; sinceS: number } {
	const turns = timeS / TURN_S + 2 * uniformAt(sensorSeed, 0);
	return { isClosed: Math.floor(turns) % 2 !== 0, sinceS: TURN_S * (turns - Math.floor(turns)) };
}

/** Generates the EEG at the back of the head, in µV: a 1/f background, and an alpha rhythm that closed eyes raise. */
export class EegGenerator implements Generator {
	readonly #sensorSeed: number;
	readonly #seed: number;
	readonly #background: ToneNoise;
	readonly #alpha: ToneNoise;

	constructor(sensorSeed: number, seed: number) {
		this.#sensorSeed = sensorSeed;
		this.#seed = seed;
		this.#background = new ToneNoise(seed + 1, BACKGROUND_UV, {
			fromHz: 1,
			toHz: 40,
			power: (hz) => 1 / hz,
			tones: 32,
		});
		// Close tones beat, which gives the rhythm its spindles.
		const power = (hz: number): number => Math.exp(-(((hz - 10) / 0.5) ** 2));
		this.#alpha = new ToneNoise(sensorSeed + 1, 1, { fromHz: 9, toHz: 11, power, tones: 8 });
	}

	sample(index: number, timeS: number): number {
		const { isClosed, sinceS } = eyesAt(this.#sensorSeed, timeS);
		const progress = Math.min(1, sinceS / TRANSITION_S);
		const alphaUv = ALPHA_UV.open + (ALPHA_UV.closed - ALPHA_UV.open) * (isClosed ? progress : 1 - progress);
		const noise = NOISE_UV * noiseAt(this.#seed, index);
		return roundTo(this.#background.at(timeS) + alphaUv * this.#alpha.at(timeS) + noise, 2);
	}
}

/** Reports whether the eyes of the person with the same sensor's EEG are `open` or `closed`. */
export class EegEyesGenerator implements Generator {
	readonly #sensorSeed: number;

	constructor(sensorSeed: number) {
		this.#sensorSeed = sensorSeed;
	}

	sample(_index: number, timeS: number): string {
		return eyesAt(this.#sensorSeed, timeS).isClosed ? "closed" : "open";
	}
}
