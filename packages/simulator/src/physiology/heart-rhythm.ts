import { deriveSeed, uniformAt } from "../random/hash.ts";
import { ToneNoise } from "../random/tone-noise.ts";
import type { Breathing } from "./breath-rhythm.ts";

const TAU = 2 * Math.PI;
/** Number of beat times to cache. */
const CACHED_BEATS = 512;
/** Fraction of the normal interval after which a premature beat occurs. The next beat is not shifted. */
const PREMATURE = 0.62;
const MAX_ITERATIONS = 60;
/** Slower breathing modulates the heart rate more strongly, but only down to this breathing rate, Hz. */
const SLOWEST_SWING_HZ = 0.1;
const TIME_ACCURACY_S = 1e-7;

export interface HeartRhythmOptions {
	seed: number;
	/** Mean rate, beats per minute. */
	ratePerMinute: number;
	/** Scale factor for all components of heart rate variability; 1 is a resting adult. */
	variability: number;
	/** Probability that a beat is a premature ventricular one. */
	ectopics: number;
}

/** One heart beat. */
export interface Beat {
	/** Index of the beat, counted from the epoch. */
	index: number;
	/** Time of the R peak, seconds since the epoch. */
	timeS: number;
	ectopic: boolean;
}

/**
 * A person's heartbeats: the single series from which ECG, heart rate and HRV are derived.
 *
 * Uses integral pulse frequency modulation: the instantaneous rate is the mean rate times (1 + modulation), and a
 * beat occurs whenever its integral crosses an integer. The modulation consists of breathing (respiratory sinus
 * arrhythmia), the 0.1 Hz Mayer wave, a very low frequency band and 1/f noise. Each has an exact integral, so the
 * beats around any time can be computed without the earlier ones.
 */
export class HeartRhythm {
	readonly #meanHz: number;
	readonly #seed: number;
	readonly #ectopics: number;
	readonly #breath: Breathing;
	readonly #sinusArrhythmia: number;
	readonly #variability: number;
	readonly #modulations: readonly ToneNoise[];
	readonly #cachedIndex = new Float64Array(CACHED_BEATS).fill(Number.NaN);
	readonly #cachedTime = new Float64Array(CACHED_BEATS);

	constructor(breath: Breathing, options: HeartRhythmOptions) {
		const { variability } = options;
		this.#breath = breath;
		this.#variability = variability;
		this.#seed = deriveSeed(options.seed, "heart");
		this.#meanHz = options.ratePerMinute / 60;
		this.#ectopics = options.ectopics;
		// The rate swings by ±3.5% at 0.25 breaths per second. As in real people, slower breathing increases the swing.
		const breathHz = Math.max(SLOWEST_SWING_HZ, breath.meanHz);
		const swing = 0.035 * variability * (0.25 / breathHz);
		this.#sinusArrhythmia = (swing * this.#meanHz) / (TAU * breathHz);
		const band = (
			name: string,
			deviation: number,
			fromHz: number,
			toHz: number,
			exponent: number,
		): ToneNoise =>
			new ToneNoise(deriveSeed(this.#seed, name), deviation * variability * this.#meanHz, {
				fromHz,
				toHz,
				power: (frequency) => frequency ** -exponent,
				tones: 8,
			});
		this.#modulations = [
			band("mayer", 0.018, 0.08, 0.12, 0),
			band("very low", 0.02, 0.004, 0.04, 1),
			band("pink", 0.012, 0.04, 0.45, 1),
		];
	}

	/** Returns the last beat at or before a time in seconds. */
	lastBeat(timeS: number): Beat {
		let index = Math.floor(this.#phaseAt(timeS));
		// The next beat may have occurred already if it is premature, because it then comes earlier than its phase
		// indicates.
		if (this.beat(index + 1).timeS <= timeS) index += 1;
		return this.beat(index);
	}

	/** Returns the beat with the given index. */
	beat(index: number): Beat {
		const timeS = this.#regularTime(index);
		if (!this.#isEctopic(index)) return { index, timeS, ectopic: false };
		const previous = this.#regularTime(index - 1);
		return { index, timeS: previous + PREMATURE * (timeS - previous), ectopic: true };
	}

	/** Returns the beats in (`fromS`, `toS`], in order. */
	beats(fromS: number, toS: number): Beat[] {
		const beats: Beat[] = [];
		for (let beat = this.lastBeat(toS); beat.timeS > fromS; beat = this.beat(beat.index - 1))
			beats.push(beat);
		return beats.reverse();
	}

	/** Returns whether a beat is premature. Two consecutive beats are never both premature. */
	#isEctopic(index: number): boolean {
		const drawn = (at: number): boolean => uniformAt(this.#seed, at) < this.#ectopics;
		return drawn(index) && !drawn(index - 1);
	}

	#phaseAt(timeS: number): number {
		const leadS = this.#breath.heartLeadAt?.(timeS);
		const arrhythmia =
			leadS === undefined
				? this.#sinusArrhythmia * Math.sin(TAU * this.#breath.phaseAt(timeS))
				: this.#variability * this.#meanHz * leadS;
		let phase = this.#meanHz * timeS + arrhythmia;
		for (const modulation of this.#modulations) phase += modulation.integralAt(timeS);
		return phase;
	}

	/** Returns the time at which the phase crosses `index`. Uses fixed-point iteration, as the phase is nearly linear. */
	#regularTime(index: number): number {
		const slot = ((index % CACHED_BEATS) + CACHED_BEATS) % CACHED_BEATS;
		if (this.#cachedIndex[slot] === index) return this.#cachedTime[slot]!;
		const before = (slot + CACHED_BEATS - 1) % CACHED_BEATS;
		const known = this.#cachedIndex[before] === index - 1;
		let timeS = known ? this.#cachedTime[before]! + 1 / this.#meanHz : index / this.#meanHz;
		for (let step = 0; step < MAX_ITERATIONS; step++) {
			const correction = (index - this.#phaseAt(timeS)) / this.#meanHz;
			timeS += correction;
			if (Math.abs(correction) < TIME_ACCURACY_S) break;
		}
		this.#cachedIndex[slot] = index;
		this.#cachedTime[slot] = timeS;
		return timeS;
	}
}
