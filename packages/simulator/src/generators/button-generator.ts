import { deriveSeed, uniformAt } from "../random/hash.ts";
import { type PoissonEvent, PoissonProcess } from "../random/poisson-process.ts";
import type { GeneratorParams } from "../scenario/generator-params.ts";
import { type Generator, Occurrence } from "./generator.ts";

/** Minimum and maximum duration of a press, and minimum time between the starts of two presses, s. */
const MIN_PRESS_S = 0.08;
const MAX_PRESS_S = 0.45;
const PAUSE_S = 1.25;

/**
 * Generates button presses at random times: the button number with a `press` event, then with a `release` event.
 *
 * Only one button is down at a time, so every press is followed by its release.
 */
export class ButtonGenerator implements Generator {
	readonly #params: GeneratorParams<"button">;
	readonly #presses: PoissonProcess;
	readonly #choice: number;
	readonly #length: number;

	constructor(seed: number, params: GeneratorParams<"button">) {
		this.#params = params;
		this.#presses = new PoissonProcess(deriveSeed(seed, "presses"), params.per_minute / 60);
		this.#choice = deriveSeed(seed, "choice");
		this.#length = deriveSeed(seed, "length");
	}

	sample(_index: number, timeS: number, stepS: number): Occurrence | undefined {
		const [before, now] = [this.#heldAt(timeS - stepS), this.#heldAt(timeS)];
		if (now?.id === before?.id) return undefined;
		const changed = before ?? now!;
		const button = 1 + Math.floor(this.#params.buttons * uniformAt(this.#choice, changed.id));
		return new Occurrence(button, before ? "release" : "press");
	}

	/** Returns the press in progress at the given time, if any. */
	#heldAt(timeS: number): PoissonEvent | undefined {
		const press = this.#presses.latest(timeS);
		if (!press) return undefined;
		const length = MIN_PRESS_S + (MAX_PRESS_S - MIN_PRESS_S) * uniformAt(this.#length, press.id);
		if (timeS - press.timeS >= length) return undefined;
		// Ignore a press that follows another within PAUSE_S.
		const crowded = this.#presses.during(press.timeS - PAUSE_S, press.timeS).length > 1;
		return crowded ? undefined : press;
	}
}
