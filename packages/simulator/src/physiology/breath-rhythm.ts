import { deriveSeed, uniformAt } from "../random/hash.ts";
import { ToneNoise } from "../random/tone-noise.ts";

const TAU = 2 * Math.PI;

/** A group of people who breathe together. */
export interface BreathingGroup {
	seed: number;
	/** The group's breathing rate, breaths per minute. */
	ratePerMinute: number;
	/**
	 * Maximum difference between a person's own rate and the group's rate at which the person still locks to the group,
	 * breaths per minute. 0 disables coupling.
	 */
	coupling: number;
}

/** The source of a person's breaths. */
export interface Breathing {
	/** Mean breathing rate, Hz. */
	readonly meanHz: number;
	/** Returns the number of breaths since the epoch at a time in seconds. Inhalations start at integer values. */
	phaseAt(timeS: number): number;
	/** For a rate that varies widely: returns how far breathing has put the heart ahead of its mean rhythm, s. */
	heartLeadAt?(timeS: number): number;
}

export interface BreathRhythmOptions {
	seed: number;
	/** The person's own rate, breaths per minute. */
	ratePerMinute: number;
	group?: BreathingGroup;
}

/** Relative variation of an uncoupled breathing rate, one standard deviation. */
const VARIATION = 0.08;
/** Relative variation of the group's rate, which is steadier than an individual's. */
const GROUP_VARIATION = 0.02;

/**
 * A person's breathing rhythm, as a phase that increases by one per breath.
 *
 * Entrainment is modelled as an Adler oscillator: the phase lead δ over the group's rhythm follows dδ/dt = Δω − K·sin
 * δ + noise (Adler 1946; one oscillator of the mean-field Kuramoto model). For |Δω| < K it locks at δ = asin(Δω/K),
 * and noise decays at the rate K·cos δ. For |Δω| > K it drifts with phase slips. Both cases have closed-form
 * solutions, so the phase at any time can be computed without history.
 */
export class BreathRhythm implements Breathing {
	readonly #ownHz: number;
	readonly #wobble: ToneNoise;
	readonly #group: { hz: number; wobble: ToneNoise } | undefined;
	readonly #pull: number;
	readonly #detuning: number;
	readonly #offset: number;

	constructor(options: BreathRhythmOptions) {
		this.#ownHz = options.ratePerMinute / 60;
		this.#offset = uniformAt(deriveSeed(options.seed, "breath offset"), 0);
		this.#wobble = rateWobble(options.seed, this.#ownHz * VARIATION);
		const { group } = options;
		const groupHz = group ? group.ratePerMinute / 60 : 0;
		this.#group = group && { hz: groupHz, wobble: rateWobble(group.seed, groupHz * GROUP_VARIATION) };
		this.#pull = group ? (TAU * group.coupling) / 60 : 0;
		this.#detuning = TAU * (this.#ownHz - groupHz);
	}

	/** Whether the person is phase-locked to the group. */
	get locked(): boolean {
		return this.#group !== undefined && Math.abs(this.#detuning) < this.#pull;
	}

	/** Mean breathing rate, Hz. This is the group's rate if the person is locked to the group. */
	get meanHz(): number {
		return this.locked ? this.#group!.hz : this.#ownHz;
	}

	/** Returns the number of breaths since the epoch at a time in seconds. Inhalations start at integer values. */
	phaseAt(timeS: number): number {
		if (!this.#group || this.#pull === 0) {
			return this.#ownHz * timeS + this.#offset + this.#wobble.integralAt(timeS);
		}
		const common = this.#group.hz * timeS + this.#group.wobble.integralAt(timeS);
		if (this.locked) {
			const lead = Math.asin(this.#detuning / this.#pull);
			const stiffness = this.#pull * Math.cos(lead);
			return common + lead / TAU + this.#wobble.integralAt(timeS, stiffness);
		}
		return common + this.#slippingLead(timeS) / TAU + this.#wobble.integralAt(timeS);
	}

	/** Solves Adler's equation outside the locking range. The result is continuous across phase slips. */
	#slippingLead(timeS: number): number {
		const detuning = this.#detuning;
		const beat = Math.sqrt(detuning * detuning - this.#pull * this.#pull);
		const half = (beat * timeS) / 2 + Math.PI * this.#offset;
		const turns = Math.floor(half / Math.PI + 0.5);
		const lead = 2 * Math.atan((this.#pull + beat * Math.tan(half)) / detuning);
		return lead + TAU * turns * Math.sign(detuning);
	}
}

function rateWobble(seed: number, deviationHz: number): ToneNoise {
	return new ToneNoise(deriveSeed(seed, "breath wobble"), deviationHz, {
		fromHz: 0.004,
		toHz: 0.06,
		power: (frequency) => 1 / frequency,
		tones: 8,
	});
}
