import { roundTo } from "@sensocto/protocol";
import type { Person } from "../physiology/person.ts";
import type { GeneratorParams } from "../scenario/generator-params.ts";
import type { Generator } from "./generator.ts";
import { SlowValueGenerator } from "./slow-value-generator.ts";

/** The effect of a held breath peaks at the finger LAG_BREATHS breaths later, and is ignored after MEMORY_BREATHS. */
const LAG_BREATHS = 2;
const MEMORY_BREATHS = 24;

/** Generates a person's oxygen saturation in %. It drifts around its mean and dips shortly after a held breath. */
export class Spo2Generator implements Generator {
	readonly #person: Person;
	readonly #baseline: SlowValueGenerator;
	readonly #params: GeneratorParams<"spo2">;

	constructor(person: Person, seed: number, params: GeneratorParams<"spo2">) {
		this.#person = person;
		this.#baseline = new SlowValueGenerator(seed, params);
		this.#params = params;
	}

	sample(index: number, timeS: number): number {
		const { desaturation, digits, min } = this.#params;
		const saturation = this.#baseline.sample(index, timeS) - desaturation * this.#fallAt(timeS);
		return roundTo(Math.max(min, saturation), digits);
	}

	/** Returns the combined effect of recent held breaths. Each effect peaks at 1 after the lag and then decays. */
	#fallAt(timeS: number): number {
		const phase = this.#person.breath.phaseAt(timeS);
		const current = Math.floor(phase);
		let fall = 0;
		for (let breath = current - MEMORY_BREATHS; breath < current; breath++) {
			if (!this.#person.breathWave.isHeld(breath)) continue;
			const since = (phase - breath - 1) / LAG_BREATHS;
			fall += since * Math.exp(1 - since);
		}
		return fall;
	}
}
