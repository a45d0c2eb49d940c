import { beatVoltage } from "../physiology/ecg-shape.ts";
import type { Beat } from "../physiology/heart-rhythm.ts";
import type { Person } from "../physiology/person.ts";
import { noiseAt } from "../random/hash.ts";
import type { GeneratorParams } from "../scenario/generator-params.ts";
import type { Generator } from "./generator.ts";

const TAU = 2 * Math.PI;

/** A beat and the interval since the previous beat. */
interface Timed {
	beat: Beat;
	intervalS: number;
}

/** Generates a person's ECG in mV: a sum of Gaussians per beat, plus baseline wander, mains hum and noise. */
export class EcgGenerator implements Generator {
	readonly #person: Person;
	readonly #seed: number;
	readonly #params: GeneratorParams<"ecg">;
	#around: readonly [Timed, Timed, Timed] | undefined;

	constructor(person: Person, seed: number, params: GeneratorParams<"ecg">) {
		this.#person = person;
		this.#seed = seed;
		this.#params = params;
	}

	sample(index: number, timeS: number): number {
		const { gain, mains_hz, mains_mv, noise_mv, wander_mv } = this.#params;
		let voltage = noise_mv * noiseAt(this.#seed, index) + mains_mv * Math.sin(TAU * ((mains_hz * timeS) % 1));
		const breath = this.#person.breath.phaseAt(timeS);
		voltage += wander_mv * (Math.sin(TAU * breath) + Math.sin(TAU * ((0.037 * timeS) % 1)));
		// Chest expansion changes the resistance, so breathing modulates the amplitude of the beats.
		const height = gain * (1 + 0.06 * Math.cos(TAU * breath));
		for (const { beat, intervalS } of this.#beatsAround(timeS)) {
			voltage += height * beatVoltage(timeS - beat.timeS, intervalS, beat.ectopic);
		}
		return Math.round(voltage * 1000) / 1000;
	}

	/** Returns the last beat before `timeS` with its predecessor and successor. Cached until the next beat. */
	#beatsAround(timeS: number): readonly [Timed, Timed, Timed] {
		const cached = this.#around;
		if (cached && cached[1].beat.timeS <= timeS && timeS < cached[2].beat.timeS) return cached;
		const last = this.#person.heart.lastBeat(timeS).index;
		this.#around = [this.#timed(last - 1), this.#timed(last), this.#timed(last + 1)];
		return this.#around;
	}

	#timed(index: number): Timed {
		const beat = this.#person.heart.beat(index);
		return { beat, intervalS: beat.timeS - this.#person.heart.beat(index - 1).timeS };
	}
}
