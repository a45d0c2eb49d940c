import { MIN_RESULTANT, turnOf, typeOfAttribute } from "@sensocto/protocol";
import { clockRateHz } from "../time/measured-rate.ts";
import { MIN_EVEN_HZ } from "../time/propose-sampling.ts";
import { restingValue, type TimedNumbers } from "./resting-value.ts";
import { type DescribedSignal, isCurve, kindOf, MIN_CHANNEL_HZ } from "./signal-kind.ts";

/** How the values of one field are averaged. A marker without a resting value has only events. */
export type MeanRule =
	| { readonly kind: "level" | "state" }
	| { readonly kind: "angle"; readonly turn: number }
	| { readonly kind: "marker"; readonly resting: number | null };

/** Intervals count as equal up to this ratio. Whole milliseconds add 1 ms. */
const MAX_INTERVAL_RATIO = 1.25;

/** A signal with two longer intervals in a row is slow there, however even its other samples are. In ms. */
const MAX_LATE_MS = 2_500;

/** Fewer times do not show whether a clock is behind them. */
export const MIN_EVEN_SAMPLES = 16;

const RATE_SAMPLES = 256;

/** Returns the rule for a field of a signal. @param samples some of its samples, from which a trigger channel's resting value follows */
export function meanRuleOf(signal: DescribedSignal, field: number, samples?: TimedNumbers): MeanRule {
	const kind = kindOf(signal, field);
	const type = typeOfAttribute({ attribute_id: signal.attributeId, attribute_type: signal.attributeType });
	if (kind === "angle") return { kind, turn: turnOf(type.fields[field]?.unit ?? signal.unit ?? type.unit)! };
	if (kind !== "marker") return { kind };
	if (type.tile === "event") return { kind, resting: null };
	if (samples === undefined) return { kind, resting: 0 };
	const rateHz = Math.max(signal.rateHz ?? 0, rateOf(samples));
	const canBeCurve = !signal.isTrigger && samples.values.length >= MIN_EVEN_SAMPLES;
	if (canBeCurve && isCurve(samples.values, rateHz)) return { kind: "level" };
	return { kind, resting: rateHz >= MIN_CHANNEL_HZ ? restingValue(samples) : 0 };
}

/** The stored rate of a device that declares none is at most that of its type. */
function rateOf({ times }: TimedNumbers): number {
	const head = Float64Array.from(
		{ length: Math.min(times.length, RATE_SAMPLES) },
		(_, index) => times[index]!,
	);
	return head.length < MIN_EVEN_SAMPLES ? 0 : (clockRateHz(head, null) ?? 0);
}

/** Whether ascending times in ms come from a clock of at least 1 Hz, however its packets were delayed or lost. */
export function isEvenlySampled(times: Float64Array): boolean {
	return times.length >= MIN_EVEN_SAMPLES && (clockRateHz(times, null) ?? 0) >= MIN_EVEN_HZ;
}

/** A weighted sum of values, or of the unit vectors of angles. */
class Sum {
	weight = 0;
	x = 0;
	y = 0;

	clear(): void {
		this.weight = 0;
		this.x = 0;
		this.y = 0;
	}
}

/**
 * The mean of one field over one step of time. The viewer, the statistics and aligned tables all use it.
 *
 * | Signal | Result |
 * |---|---|
 * | Evenly sampled | The mean of the samples |
 * | Irregular | The mean, weighted by how long each value held |
 * | An angle | The circular mean with the same weights, or NaN if the directions cancel |
 * | A state | The last value |
 * | A marker | The first value other than the resting one. It never holds. |
 *
 * The caller adds the step's samples and the times for which values held in it, in time order. An unknown value is NaN.
 */
export class StepMean {
	#rule: MeanRule;
	readonly #samples = new Sum();
	readonly #held = new Sum();
	#min = Number.POSITIVE_INFINITY;
	#max = Number.NEGATIVE_INFINITY;
	#intervals = 0;
	/** The longest interval that follows one at least as long. A loss or a pause is a single interval. */
	#repeatedMs = 0;
	#minIntervalMs = Number.POSITIVE_INFINITY;
	#maxIntervalMs = 0;
	/** The last state, or the first code. */
	#chosen = Number.NaN;

	constructor(rule: MeanRule) {
		this.#rule = rule;
	}

	/** Starts another step, which is several times faster than creating a new mean. */
	reset(rule: MeanRule): void {
		this.#rule = rule;
		this.#samples.clear();
		this.#held.clear();
		this.#min = Number.POSITIVE_INFINITY;
		this.#max = Number.NEGATIVE_INFINITY;
		this.#intervals = 0;
		this.#repeatedMs = 0;
		this.#minIntervalMs = Number.POSITIVE_INFINITY;
		this.#maxIntervalMs = 0;
		this.#chosen = Number.NaN;
	}

	/** Whether the added intervals are about equal. */
	get hasEqualIntervals(): boolean {
		return this.#intervals > 1 && this.#maxIntervalMs <= MAX_INTERVAL_RATIO * this.#minIntervalMs + 1;
	}

	/** Adds a sample, or the mean of several. */
	add(value: number, count = 1): void {
		if (Number.isNaN(value)) return;
		const rule = this.#rule;
		if (rule.kind === "state") this.#chosen = value;
		else if (rule.kind !== "marker") this.#include(this.#samples, value, count);
		else if (Number.isNaN(this.#chosen) || (!isEvent(this.#chosen, rule) && isEvent(value, rule)))
			this.#chosen = value;
	}

	/** Adds the time for which a value held within the step. */
	hold(value: number, ms: number): void {
		const { kind } = this.#rule;
		if (Number.isNaN(value) || !(ms > 0) || kind === "marker") return;
		if (kind !== "state") this.#include(this.#held, value, ms);
		else if (Number.isNaN(this.#chosen)) this.#chosen = value;
	}

	/** Adds an interval between two samples that touches the step, with the interval before it. A gap is NaN. */
	addInterval(intervalMs: number, beforeMs: number): void {
		if (this.#intervals === 0) this.#compare(beforeMs);
		this.#compare(intervalMs);
		if (intervalMs > this.#repeatedMs && beforeMs > this.#repeatedMs)
			this.#repeatedMs = Math.min(intervalMs, beforeMs);
	}

	#compare(intervalMs: number): void {
		if (!(intervalMs > 0)) return;
		this.#intervals++;
		if (intervalMs < this.#minIntervalMs) this.#minIntervalMs = intervalMs;
		if (intervalMs > this.#maxIntervalMs) this.#maxIntervalMs = intervalMs;
	}

	/** Returns the mean, or NaN. @param isEven whether the signal is evenly sampled despite unequal intervals */
	result(isEven: boolean): number {
		const rule = this.#rule;
		if (rule.kind === "state" || rule.kind === "marker") return this.#chosen;
		const countsSamples =
			this.#samples.weight > 0 && ((isEven && this.#repeatedMs <= MAX_LATE_MS) || this.hasEqualIntervals);
		const { weight, x, y } = countsSamples || this.#held.weight === 0 ? this.#samples : this.#held;
		if (this.#min === this.#max) return this.#min;
		if (rule.kind !== "angle") return x / weight;
		if (!(Math.hypot(x, y) >= MIN_RESULTANT * weight && weight > 0)) return Number.NaN;
		const { turn } = rule;
		const angle = (Math.atan2(y, x) * turn) / (2 * Math.PI);
		// The result has the range of the values: from 0, around 0, or beyond one turn.
		const isWrapped = this.#min >= -turn / 2 && this.#max <= turn;
		const centre = isWrapped ? Number(this.#min >= 0) * (turn / 2) : (this.#min + this.#max) / 2;
		const rounded = Number(angle.toFixed(12));
		return rounded - turn * Math.floor((rounded - centre) / turn + 0.5);
	}

	#include(sum: Sum, value: number, weight: number): void {
		const rule = this.#rule;
		if (value < this.#min) this.#min = value;
		if (value > this.#max) this.#max = value;
		sum.weight += weight;
		if (rule.kind === "angle") {
			const radians = (2 * Math.PI * value) / rule.turn;
			sum.x += weight * Math.cos(radians);
			sum.y += weight * Math.sin(radians);
		} else sum.x += weight * value;
	}
}

/** Whether a marker's value is an event. As in MNE, 0 is never a trigger code. */
export function isEvent(value: number, { resting }: { readonly resting: number | null }): boolean {
	return resting === null || (value !== resting && value !== 0);
}
