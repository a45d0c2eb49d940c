import { FEEDBACK_SIGNALS, FEEDBACK_STEP_MS } from "@sensocto/protocol";
import { SeededRng } from "@sensocto/testkit";

/** The signals that a {@link Body} declares. */
export const ATTRIBUTES = { ecg: { sampling_rate: 125, unit: "mV" }, respiration: { sampling_rate: 10 } };

/** A temperature that only an outlier and the more aroused of the hidden bodies exceed. */
export const ALARM_LIMIT = 34.5;

/** The P, Q, R, S and T waves: height in mV, and centre and width in ms. */
const WAVES = [
	[0.12, -180, 35],
	[-0.1, -28, 9],
	[1.2, 0, 12],
	[-0.2, 30, 10],
	[0.25, 250, 50],
] as const;

/** One person's ECG and RR intervals with respiratory sinus arrhythmia, breathing and skin temperature. Each second depends only on the seed. */
export class Body {
	readonly #seed: number;
	readonly #beatMs: number;
	readonly #breathMs: number;
	readonly #temperature: number;

	/** @param arousal From 0 (at rest) to 1. */
	constructor(seed: number, arousal: number) {
		this.#seed = seed;
		this.#beatMs = 900 - 250 * arousal;
		this.#breathMs = 5_000 - 2_000 * arousal;
		this.#temperature = 33 + 2 * arousal;
	}

	/**
	 * Returns one second of samples as the columns of a frame.
	 *
	 * @param isStartled Whether the temperature has an outlier, which raises an alert.
	 */
	second(index: number, isStartled: boolean): Record<string, { dt: number[]; v: number[] }> {
		const rng = new SeededRng(this.#seed + index);
		const column = (stepMs: number, noise: number, value: (ms: number) => number) => {
			const dt = Array.from({ length: 1_000 / stepMs }, (_, k) => (k + 1) * stepMs - 1);
			return { dt, v: dt.map((ms) => value(1_000 * index + ms) + noise * (rng.next() - 0.5)) };
		};
		return {
			ecg: column(8, 0.01, (ms) => this.#ecg(ms)),
			rr: this.#intervals(1_000 * index),
			respiration: column(100, 0.02, (ms) => this.#breath(ms)),
			temperature: column(500, 0.2, () => this.#temperature + (isStartled ? 5 : 0)),
		};
	}

	/** Returns one second of what a browser stores of a feedback on the temperature. */
	feedback(): Record<string, { dt: number[]; v: number[] }> {
		const dt = [1, 2, 3, 4].map((step) => step * FEEDBACK_STEP_MS - 1);
		const steady = (value: number) => ({ dt, v: dt.map(() => value) });
		return {
			[FEEDBACK_SIGNALS.level]: steady(this.#temperature),
			[FEEDBACK_SIGNALS.baseline]: steady(this.#temperature - 1),
			[FEEDBACK_SIGNALS.target]: steady(this.#temperature - 0.5),
			[FEEDBACK_SIGNALS.onTarget]: steady(40 * (this.#temperature - 33)),
		};
	}

	#breath(ms: number): number {
		return Math.sin((2 * Math.PI * ms) / this.#breathMs + 0.5 * Math.sin(ms / 7_000));
	}

	#beatAt(beat: number): number {
		return Math.round(beat * this.#beatMs + 30 * this.#breath(beat * this.#beatMs));
	}

	#intervals(fromMs: number): { dt: number[]; v: number[] } {
		const near = [0, 1, 2, 3].map((k) => Math.floor(fromMs / this.#beatMs) + k);
		const beats = near.filter((beat) => this.#beatAt(beat) >= fromMs && this.#beatAt(beat) < fromMs + 1_000);
		return {
			dt: beats.map((beat) => this.#beatAt(beat) - fromMs),
			v: beats.map((beat) => this.#beatAt(beat) - this.#beatAt(beat - 1)),
		};
	}

	#ecg(ms: number): number {
		const sinceBeat = ms - this.#beatAt(Math.round(ms / this.#beatMs));
		return WAVES.reduce((sum, [mV, at, width]) => sum + mV * Math.exp(-(((sinceBeat - at) / width) ** 2)), 0);
	}
}
