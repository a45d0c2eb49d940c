import { uniformAt } from "../random/hash.ts";
import type { GeneratorParams } from "../scenario/generator-params.ts";
import type { Generator } from "./generator.ts";

const MINUTE_S = 60;
const MINUTES = 1_440;
/** Length of the blocks in which a person either walks or rests, in minutes. */
const BLOCK_MINUTES = 4;

/** Generates the step count since midnight (UTC). The person walks intermittently while awake, at a fixed cadence. */
export class StepsGenerator implements Generator {
	readonly #seed: number;
	readonly #params: GeneratorParams<"steps">;
	#day = Number.NaN;
	/** Cumulative step count at the start of each minute of the day. */
	readonly #before = new Float64Array(MINUTES + 1);

	constructor(seed: number, params: GeneratorParams<"steps">) {
		this.#seed = seed;
		this.#params = params;
	}

	sample(_index: number, timeS: number): number {
		const minutes = timeS / MINUTE_S;
		const day = Math.floor(minutes / MINUTES);
		if (day !== this.#day) this.#count(day);
		const minute = Math.floor(minutes) - day * MINUTES;
		const [before, after] = [this.#before[minute]!, this.#before[minute + 1]!];
		return Math.floor(before + (minutes - Math.floor(minutes)) * (after - before));
	}

	#count(day: number): void {
		this.#day = day;
		for (let minute = 0; minute < MINUTES; minute++) {
			const steps = this.#walks(day, minute) ? this.#params.cadence : 0;
			this.#before[minute + 1] = this.#before[minute]! + steps;
		}
	}

	#walks(day: number, minute: number): boolean {
		const hour = minute / MINUTE_S;
		const block = Math.floor((day * MINUTES + minute) / BLOCK_MINUTES);
		return hour >= 6 && hour < 22 && uniformAt(this.#seed, block) < this.#params.walking;
	}
}
