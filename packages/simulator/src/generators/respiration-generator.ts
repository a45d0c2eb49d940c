import { roundTo } from "@sensocto/protocol";
import type { Person } from "../physiology/person.ts";
import { noiseAt } from "../random/hash.ts";
import type { GeneratorParams } from "../scenario/generator-params.ts";
import type { Generator } from "./generator.ts";

/** Generates a person's chest expansion, in percent of the belt's range. */
export class RespirationGenerator implements Generator {
	readonly #person: Person;
	readonly #seed: number;
	readonly #params: GeneratorParams<"respiration">;

	constructor(person: Person, seed: number, params: GeneratorParams<"respiration">) {
		this.#person = person;
		this.#seed = seed;
		this.#params = params;
	}

	sample(index: number, timeS: number): number {
		return roundTo(this.#person.breathWave.at(timeS) + this.#params.noise * noiseAt(this.#seed, index), 2);
	}
}
