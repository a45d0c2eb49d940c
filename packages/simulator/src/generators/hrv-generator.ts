import { roundTo } from "@sensocto/protocol";
import { heartRateVariability } from "../physiology/heart-statistics.ts";
import type { Person } from "../physiology/person.ts";
import type { GeneratorParams } from "../scenario/generator-params.ts";
import type { Generator } from "./generator.ts";

/** Generates a person's RMSSD and SDNN in ms, from the beats in the latest window. */
export class HrvGenerator implements Generator {
	readonly #person: Person;
	readonly #params: GeneratorParams<"hrv">;

	constructor(person: Person, params: GeneratorParams<"hrv">) {
		this.#person = person;
		this.#params = params;
	}

	sample(_index: number, timeS: number): { rmssd: number; sdnn: number } | undefined {
		const hrv = heartRateVariability(this.#person.heart.beats(timeS - this.#params.window_s, timeS));
		return hrv && { rmssd: roundTo(hrv.rmssd, 1), sdnn: roundTo(hrv.sdnn, 1) };
	}
}
