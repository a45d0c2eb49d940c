import { deriveSeed } from "../random/hash.ts";
import { traitOf } from "../random/tone-noise.ts";
import { type Breathing, type BreathingGroup, BreathRhythm } from "./breath-rhythm.ts";
import { BreathWave } from "./breath-wave.ts";
import { HeartRhythm } from "./heart-rhythm.ts";
import { PacerFollower, type PacerView } from "./pacer-follower.ts";

/** Traits of simulated people. Each person's rates deviate randomly from the means. */
export interface PersonTraits {
	/** Mean heart rate, beats per minute, and its standard deviation between people. */
	heart_rate: number;
	heart_rate_spread: number;
	/** Mean uncoupled breathing rate, breaths per minute, and its standard deviation between people. */
	breathing_rate: number;
	breathing_rate_spread: number;
	/** Scale factor for heart rate variability; 1 is a resting adult. */
	variability: number;
	/** Probability that a beat is premature. */
	ectopics: number;
	/** Probability that a breath is a sigh. */
	sighs: number;
	/** Probability that a breath is held. */
	holds: number;
	/** How steadily the person follows the pacer of their room, from 0 to 1. Without it, they ignore the pacer. */
	follows_pacer?: number;
}

/** A simulated person with one breathing rhythm and one heart rhythm, shared by all sensors on that person. */
export class Person {
	readonly breath: Breathing;
	readonly breathWave: BreathWave;
	readonly heart: HeartRhythm;

	constructor(seed: number, traits: PersonTraits, group?: BreathingGroup, pacer?: PacerView) {
		const own = (name: string, centre: number, spread: number): number =>
			traitOf(deriveSeed(seed, name), centre, spread);
		const ratePerMinute = Math.max(
			4,
			own("breathing rate", traits.breathing_rate, traits.breathing_rate_spread),
		);
		this.breath =
			pacer === undefined || traits.follows_pacer === undefined
				? new BreathRhythm({ seed, ratePerMinute, ...(group ? { group } : {}) })
				: new PacerFollower({ seed, ratePerMinute, pacer, steadiness: traits.follows_pacer });
		this.breathWave = new BreathWave(this.breath, {
			seed: deriveSeed(seed, "breaths"),
			sighs: traits.sighs,
			holds: traits.holds,
		});
		this.heart = new HeartRhythm(this.breath, {
			seed,
			ratePerMinute: Math.max(35, own("heart rate", traits.heart_rate, traits.heart_rate_spread)),
			variability: traits.variability,
			ectopics: traits.ectopics,
		});
	}
}
