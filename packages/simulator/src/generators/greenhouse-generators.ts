import { type CommandValue, type Control, readCommandValue, roundTo } from "@sensocto/protocol";
import {
	type Climate,
	GREENHOUSE_CONTROLS,
	type Greenhouse,
	type GreenhouseControl,
} from "../greenhouse/greenhouse.ts";
import { noiseAt } from "../random/hash.ts";
import type { Generator } from "./generator.ts";

/** Measures the air in a greenhouse. */
export class ClimateGenerator implements Generator {
	readonly #greenhouse: Greenhouse;
	readonly #quantity: keyof Climate;
	readonly #seed: number;

	constructor(greenhouse: Greenhouse, quantity: keyof Climate, seed: number) {
		this.#greenhouse = greenhouse;
		this.#quantity = quantity;
		this.#seed = seed;
	}

	sample(index: number, timeS: number): number {
		const value = this.#greenhouse.at(timeS)[this.#quantity] + 0.01 * noiseAt(this.#seed, index);
		return roundTo(Math.min(100, value), 2);
	}
}

/** Sets and reports one control of a greenhouse. */
export class GreenhouseControlGenerator implements Generator {
	readonly control: Control;
	readonly #greenhouse: Greenhouse;
	readonly #name: GreenhouseControl;

	/** @param saved the position from an earlier run. */
	constructor(greenhouse: Greenhouse, name: GreenhouseControl, saved: unknown) {
		this.control = GREENHOUSE_CONTROLS[name];
		this.#greenhouse = greenhouse;
		this.#name = name;
		const position = name === "mist" ? undefined : readCommandValue(this.control, saved);
		if (position !== undefined) greenhouse.settings[name] = position;
	}

	sample(): CommandValue | undefined {
		return this.state();
	}

	state(): CommandValue | undefined {
		return this.#greenhouse.settings[this.#name];
	}

	command(value: CommandValue, timeS: number): void {
		this.#greenhouse.command(this.#name, value, timeS);
	}
}
