import { roundTo } from "@sensocto/protocol";
import type { Beat } from "../physiology/heart-rhythm.ts";
import type { Person } from "../physiology/person.ts";
import { noiseAt } from "../random/hash.ts";
import type { GeneratorParams } from "../scenario/generator-params.ts";
import type { Generator } from "./generator.ts";

const TAU = 2 * Math.PI;
/** Pulse transit time from the R peak to the foot of the wave at the finger, s. */
const TRANSIT_S = 0.18;
/**
 * The systolic wave and the reflected wave after the dicrotic notch. Their times scale with the square root of the beat
 * interval.
 */
const SYSTOLIC = { at: 0.14, width: 0.065, height: 1 };
const DICROTIC = { at: 0.36, width: 0.085, height: 0.42 };
/** Relative amplitude of a premature beat. It is lower because the heart has had less time to fill. */
const ECTOPIC_HEIGHT = 0.45;
const SHOWN_BEATS = 2;

/** Generates a person's pulse wave (PPG), roughly 0–1, with one wave for each beat of the ECG. */
export class PpgGenerator implements Generator {
	readonly #person: Person;
	readonly #seed: number;
	readonly #noise: number;

	constructor(person: Person, seed: number, params: GeneratorParams<"ppg">) {
		this.#person = person;
		this.#seed = seed;
		this.#noise = params.noise;
	}

	sample(index: number, timeS: number): number {
		const { breath, heart } = this.#person;
		const arrived = timeS - TRANSIT_S;
		const last = heart.lastBeat(arrived);
		let wave = 0;
		for (let back = 0; back < SHOWN_BEATS; back++)
			wave += this.#waveOf(heart.beat(last.index - back), arrived);
		// Inhaling draws blood into the chest, which lowers both the waves and their baseline.
		const breathing = Math.cos(TAU * breath.phaseAt(timeS));
		const value = 0.1 + 0.8 * wave * (1 + 0.07 * breathing) + 0.03 * breathing;
		return roundTo(value + this.#noise * noiseAt(this.#seed, index), 3);
	}

	#waveOf(beat: Beat, arrivedS: number): number {
		const intervalS = beat.timeS - this.#person.heart.beat(beat.index - 1).timeS;
		const stretch = Math.sqrt(Math.min(1.3, intervalS));
		const since = (arrivedS - beat.timeS) / stretch;
		let sum = 0;
		for (const { at, height, width } of [SYSTOLIC, DICROTIC]) {
			sum += height * Math.exp(-0.5 * ((since - at) / width) ** 2);
		}
		return beat.ectopic ? ECTOPIC_HEIGHT * sum : sum;
	}
}
