import { FlatLine } from "./flat-line.ts";
import type { NoveltyMethod, NoveltyVerdict } from "./novelty-method.ts";
import { RobustNovelty, WARM_UP } from "./robust-novelty.ts";
import { WelfordNovelty } from "./welford-novelty.ts";

/** The available outlier detection methods. */
export type NoveltyMethodName = "robust" | "welford";

/** The checks to apply to a stream. */
export interface NoveltyRules {
	/** Outlier detection method, or null to apply only the other checks. */
	readonly method: NoveltyMethodName | null;
	/**
	 * Whether a constant value raises an alarm. A constant value at a limit of the plausible range (darkness, a full
	 * battery) never does.
	 */
	readonly flatLine: boolean;
	/**
	 * Display resolution of the values, in the stream's unit; 0 if unknown. A change of one step is not an anomaly until
	 * a smaller change has been seen. A value within half a step of the baseline is not reported.
	 */
	readonly step: number;
	/** Range of possible values. Values outside it are excluded from learning. */
	readonly plausible: readonly [min: number, max: number] | null;
}

/**
 * The result for one value of a stream: `none`, or the reason for an alarm.
 *
 * `never plausible` is reported once per stream, if its first 120 values are all implausible. This indicates a fault or
 * a different unit, not an event. A sensor that starts with a few implausible values, before it makes contact, is not
 * reported.
 */
export type StreamVerdict = NoveltyVerdict | "flat line" | "implausible" | "never plausible";

/** A pause is a gap if it is longer than this multiple of the typical interval. */
const GAP_FACTOR = 5;

const METHODS = { robust: RobustNovelty, welford: WelfordNovelty } as const;

/** Returns whether a pause is a gap, given the typical time between two values. Both are in ms. */
export function isGap(silentMs: number, typicalMs: number): boolean {
	return silentMs > GAP_FACTOR * typicalMs;
}

/**
 * Runs all checks on one numeric stream: plausibility, flat lines, spikes and shifts.
 *
 * Invariants:
 * 1. Memory is constant, and `step` does not allocate.
 * 2. A flat line or a run of implausible values is reported once.
 * 3. A value after a gap is not compared with the values before the gap.
 */
export class StreamNovelty {
	readonly #methodName: NoveltyMethodName | null;
	readonly #plausible: NoveltyRules["plausible"];
	readonly #step: number;
	#method: NoveltyMethod | null;
	#flat: FlatLine | null;
	#time = Number.NEGATIVE_INFINITY;
	#outside = false;
	/** Implausible values left until `never plausible` is reported; 0 after that report or after a plausible value. */
	#unproven = WARM_UP;
	#restored = false;

	constructor(rules: NoveltyRules) {
		this.#methodName = rules.method;
		this.#plausible = rules.plausible;
		this.#step = rules.step;
		this.#method = rules.method === null ? null : new METHODS[rules.method](rules.step);
		this.#flat = rules.flatLine ? new FlatLine() : null;
	}

	/** The outlier detector, with the results of the last step; null if disabled. */
	get method(): NoveltyMethod | null {
		return this.#method;
	}

	/** The flat-line detector; null if disabled. */
	get flatLine(): FlatLine | null {
		return this.#flat;
	}

	/**
	 * Processes one value.
	 *
	 * @param timeMs time of the value in ms. Values that are not finite, or not newer than the previous one, are ignored.
	 * @param typicalMs typical time between two values, in ms.
	 */
	step(timeMs: number, x: number, typicalMs: number): StreamVerdict {
		if (!Number.isFinite(x) || timeMs <= this.#time) return "none";
		const started = this.#time !== Number.NEGATIVE_INFINITY;
		if (this.#restored || (started && isGap(timeMs - this.#time, typicalMs))) {
			this.#restored = false;
			this.#method?.resume(timeMs);
			this.#flat?.resume(timeMs);
		}
		this.#time = timeMs;
		const plausible = this.#plausible;
		if (plausible !== null && (x < plausible[0] || x > plausible[1])) {
			return this.#implausible();
		}
		this.#outside = false;
		this.#unproven = 0;
		const flat = this.#flat?.step(timeMs, x) === true && !isRangeLimit(x, plausible);
		const verdict = this.#method?.step(timeMs, x) ?? "none";
		return flat ? "flat line" : verdict;
	}

	#implausible(): StreamVerdict {
		if (this.#unproven > 0) {
			this.#outside = true;
			return --this.#unproven === 0 ? "never plausible" : "none";
		}
		const entered = !this.#outside;
		this.#outside = true;
		return entered ? "implausible" : "none";
	}

	/** Returns the learned state of the outlier detector and the flat-line detector, as lists of finite numbers. */
	snapshot(): [method: number[], flatLine: number[]] {
		return [this.#method?.snapshot() ?? [], this.#flat?.snapshot() ?? []];
	}

	/** Restores a snapshot. Ignores any part that does not match this stream's rules. */
	restore([method, flatLine]: readonly [readonly number[], readonly number[]]): void {
		this.#restored = true;
		if (this.#methodName !== null)
			this.#method = METHODS[this.#methodName].restore(method, this.#step) ?? this.#method;
		if (this.#flat !== null) this.#flat = FlatLine.restore(flatLine) ?? this.#flat;
	}
}

/** Returns whether a value equals a limit of the plausible range. */
function isRangeLimit(x: number, plausible: NoveltyRules["plausible"]): boolean {
	return plausible !== null && (x === plausible[0] || x === plausible[1]);
}
