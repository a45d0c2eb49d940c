/** Chunks that arrive within this time are one burst, in ms. */
export const BURST_MS = 10;

/** The pace is measured over this time, in ms, but over at least `bursts`. */
const WINDOW = { minMs: 1_000, maxMs: 10_000, bursts: 8 } as const;

/** Time between two measurements, in ms. */
const REFRESH_MS = 250;

/** The end of a burst. Its last sample has waited least, so its arrival is closest to its real time. */
interface Burst {
	readonly startMs: number;
	endMs: number;
	samples: number;
}

/** Measures the time between a signal's samples from their arrival. */
export class Pace {
	/** In ms. Undefined until enough samples have arrived. */
	stepMs: number | undefined;
	#bursts: Burst[] = [];
	#samples = 0;
	#measuredAtMs = Number.NEGATIVE_INFINITY;

	/** Counts one sample. */
	add(arrivalMs: number): void {
		const last = this.#bursts.at(-1);
		this.#samples++;
		if (last !== undefined && arrivalMs - last.startMs < BURST_MS) {
			last.endMs = arrivalMs;
			last.samples = this.#samples;
			return;
		}
		this.#bursts.push({ startMs: arrivalMs, endMs: arrivalMs, samples: this.#samples });
		const expired = this.#bursts.findIndex(({ endMs }) => endMs >= arrivalMs - WINDOW.maxMs);
		this.#bursts.splice(0, Math.min(expired, this.#bursts.length - WINDOW.bursts));
	}

	/** Forgets the arrivals before a pause or a change of pace. The step remains until it has been measured again. */
	forgetBefore(timeMs: number): void {
		this.#bursts = this.#bursts.filter(({ endMs }) => endMs >= timeMs);
	}

	/** Updates the step. @param isUrgent Whether a poor measurement is better than none. */
	measure(isUrgent: boolean): void {
		const bursts = this.#bursts;
		const [first, last] = [bursts[0], bursts.at(-1)];
		if (first === undefined || last === undefined || first === last) return;
		const isReliable = bursts.length >= 3 && last.endMs - first.endMs >= WINDOW.minMs;
		const isDue = isReliable && last.endMs - this.#measuredAtMs >= REFRESH_MS;
		if (!isDue && !(isUrgent && this.stepMs === undefined)) return;
		// A pause or a delay affects at most a third of these pairs, so it does not move their median.
		const distance = Math.max(1, Math.floor(bursts.length / 4));
		const steps = bursts.slice(distance).map((later, at) => {
			const earlier = bursts[at] ?? first;
			return (later.endMs - earlier.endMs) / (later.samples - earlier.samples);
		});
		this.stepMs = steps.sort((a, b) => a - b)[(steps.length - 1) >> 1];
		this.#measuredAtMs = last.endMs;
	}
}
