import { uniformAt } from "../random/hash.ts";
import type { Breathing } from "./breath-rhythm.ts";

/** Fraction of a breath spent inhaling. */
export const INHALE = 0.38;
/** Fraction at the end of a breath during which the chest is at rest. */
const REST = 0.1;

export interface BreathWaveOptions {
	seed: number;
	/** Probability that a breath is a sigh, which is about 1.5 times as deep. */
	sighs: number;
	/** Probability that a breath is held, so that the chest stays at rest for the entire breath. */
	holds: number;
}

/** Chest expansion of a person, in percent of the belt's range: asymmetric breaths of varying depth. */
export class BreathWave {
	readonly #rhythm: Breathing;
	readonly #options: BreathWaveOptions;

	constructor(rhythm: Breathing, options: BreathWaveOptions) {
		this.#rhythm = rhythm;
		this.#options = options;
	}

	/** Returns the expansion at a time in seconds, 0–100%. */
	at(timeS: number): number {
		const phase = this.#rhythm.phaseAt(timeS);
		const breath = Math.floor(phase);
		return 15 + 52 * this.#depth(breath) * shape(phase - breath);
	}

	/** Returns whether the breath with this index is held. */
	isHeld(breath: number): boolean {
		return uniformAt(this.#options.seed, 2 * breath) < this.#options.holds;
	}

	/**
	 * Returns a breath's depth relative to a normal breath. Every breath starts and ends at 0, so a change of depth
	 * causes no jump.
	 */
	#depth(breath: number): number {
		if (this.isHeld(breath)) return 0;
		const { seed, sighs } = this.#options;
		const draw = uniformAt(seed, 2 * breath);
		const depth = 0.88 + 0.24 * uniformAt(seed, 2 * breath + 1);
		return draw > 1 - sighs ? 1.45 * depth : depth;
	}
}

/** Shape of one breath, from 0 to 1 and back: a smooth inhalation, a slower exhalation and a rest. */
function shape(phase: number): number {
	if (phase < INHALE) return (1 - Math.cos((Math.PI * phase) / INHALE)) / 2;
	const out = Math.min(1, (phase - INHALE) / (1 - INHALE - REST));
	// Exhalation starts fast and slows down, because the chest recoils.
	return (1 + Math.cos(Math.PI * out ** 0.75)) / 2;
}
