import type { PacerPosition } from "@sensocto/protocol";
import { deriveSeed, uniformAt } from "../random/hash.ts";
import { ToneNoise } from "../random/tone-noise.ts";
import type { Breathing } from "./breath-rhythm.ts";
import { INHALE } from "./breath-wave.ts";

const TAU = 2 * Math.PI;
/** Step of the integration, s. */
const STEP_S = 0.25;
/** Number of steps that are kept. They cover the longest window of any generator. */
const KEPT_STEPS = 1_024;
/** Strength with which a person corrects their distance from the pacer, 1/s. */
const PULL = 1;
/** Time constants, s: of joining and leaving the pacer, and of the heart's response to a new breathing rate. */
const ATTENTION_S = 2.5;
const RESPONSE_S = 6;
/** Relative swing of the heart rate far from the resonance rate, its gain at that rate, and the peak's half width per minute. */
const SWING = { base: 0.04, gain: 0.09, width: 0.7 } as const;

/** Returns the position of the pacer that a person sees at a time in seconds, or undefined if none is running. */
export type PacerView = (timeS: number) => PacerPosition | undefined;

export interface PacerFollowerOptions {
	seed: number;
	/** The person's rate without a pacer, breaths per minute. */
	ratePerMinute: number;
	/** From 0 to 1. A less steady person loses the pacer more often. */
	steadiness: number;
	pacer: PacerView;
}

/** The state at one step. */
interface State {
	readonly phase: number;
	/** From 0 (breathes freely) to 1 (follows the pacer). */
	readonly attention: number;
	/** The recent breathing rate, Hz. */
	readonly hz: number;
}

/**
 * The breathing of a person who follows a pacer, with their own delay, lapses of attention and resonance rate.
 *
 * A pacer can change at any time, so the phase is integrated step by step, unlike that of a `BreathRhythm`. A step never
 * changes once it has been computed.
 */
export class PacerFollower implements Breathing {
	readonly meanHz: number;
	readonly #options: PacerFollowerOptions;
	readonly #delayS: number;
	readonly #resonancePerMinute: number;
	readonly #distraction: ToneNoise;
	readonly #wobble: ToneNoise;
	readonly #states: State[] = [];
	/** Index of the first of {@link #states}, counted from the epoch. */
	#firstStep = 0;

	constructor(options: PacerFollowerOptions) {
		const seed = deriveSeed(options.seed, "pacer");
		const noise = (name: string, deviation: number, fromHz: number, toHz: number): ToneNoise =>
			new ToneNoise(deriveSeed(seed, name), deviation, { fromHz, toHz, power: (hz) => 1 / hz, tones: 6 });
		this.#options = options;
		this.meanHz = options.ratePerMinute / 60;
		this.#delayS = 0.1 + 0.7 * uniformAt(seed, 0);
		this.#resonancePerMinute = 4.9 + 1.2 * uniformAt(seed, 1);
		this.#distraction = noise("distraction", 1, 0.006, 0.025);
		this.#wobble = noise("wobble", 0.1, 0.01, 0.08);
	}

	phaseAt(timeS: number): number {
		return this.#valueAt(timeS, "phase");
	}

	/** The heart rate peaks near the end of each inhalation, and swings most at the person's resonance rate. */
	heartLeadAt(timeS: number): number {
		const hz = this.#valueAt(timeS, "hz");
		const distance = (60 * hz - this.#resonancePerMinute) / SWING.width;
		const swing = SWING.base + SWING.gain / (1 + distance ** 2);
		return (swing / (TAU * hz)) * Math.sin(TAU * (this.phaseAt(timeS) - INHALE));
	}

	#valueAt(timeS: number, key: "phase" | "hz"): number {
		const step = Math.floor(timeS / STEP_S);
		this.#extendTo(step + 1);
		const index = step - this.#firstStep;
		if (index < 0) {
			const { hz, phase } = this.#states[0]!;
			return key === "hz" ? hz : phase + hz * (timeS - this.#firstStep * STEP_S);
		}
		const [from, to] = [this.#states[index]![key], this.#states[index + 1]![key]];
		return from + (to - from) * (timeS / STEP_S - step);
	}

	#extendTo(step: number): void {
		const states = this.#states;
		// At the start, and after a long pause, the person is breathing freely.
		if (states.length === 0 || step - this.#firstStep - states.length > KEPT_STEPS) {
			this.#firstStep = step - 1;
			const phase = this.meanHz * this.#firstStep * STEP_S;
			states.splice(0, states.length, { phase, attention: 0, hz: this.meanHz });
		}
		while (this.#firstStep + states.length <= step)
			states.push(this.#next(states.at(-1)!, (this.#firstStep + states.length - 1) * STEP_S));
		if (states.length > 2 * KEPT_STEPS) this.#firstStep += states.splice(0, KEPT_STEPS).length;
	}

	#next({ attention, hz, phase }: State, timeS: number): State {
		const { pacer, steadiness } = this.#options;
		const wobble = this.#wobble.at(timeS);
		const ownHz = this.meanHz * (1 + wobble);
		const [now, next] = [pacer(timeS - this.#delayS), pacer(timeS + STEP_S - this.#delayS)];
		const isPaced = now !== undefined && next !== undefined;
		const isAttentive = isPaced && this.#distraction.at(timeS) < 4 * steadiness - 1.5;
		let pacedHz = hz;
		if (isPaced) {
			const advance = (fractionOf(next) - fractionOf(now) + 1) % 1;
			const correction = (PULL * Math.sin(TAU * (fractionOf(now) - phase))) / TAU;
			// A pacer that was restarted between the two positions must not cause a gasp.
			pacedHz = Math.min(1, advance / STEP_S) * (1 + wobble) + correction;
		}
		const mix = (paced: number): number => ownHz + attention * (paced - ownHz);
		return {
			phase: phase + STEP_S * Math.max(0, mix(pacedHz)),
			attention: attention + ((Number(isAttentive) - attention) * STEP_S) / ATTENTION_S,
			hz: hz + ((mix(isPaced ? now.rate / 60 : hz) - hz) * STEP_S) / RESPONSE_S,
		};
	}
}

/** Converts a pacer's position to the fraction of a `BreathWave` breath at which the chest is in the same place. */
function fractionOf({ progress, stage }: PacerPosition): number {
	if (stage === "inhale") return INHALE * progress;
	if (stage === "exhale") return INHALE + (1 - INHALE) * progress;
	return stage === "hold" ? INHALE : 0;
}
