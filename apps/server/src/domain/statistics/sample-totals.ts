import { isEvenlySampled, type MeanRule, MIN_EVEN_SAMPLES, meanRuleOf } from "@sensocto/formats";
import { isBodySignal, partitionPoint, SPECTRUM_LIMITS } from "@sensocto/protocol";
import { yieldIfBusy } from "../../infrastructure/time-slice.ts";
import type { Field, Minutes, TimeRange } from "../reading/signal.ts";
import { READINGS_PER_SLICE } from "./meter-readings.ts";
import { asMinute, PeriodTotals } from "./period-totals.ts";

const DEFAULT_GAP_S = 7_200;
const BODY_GAP_S = 60;

/** The number of samples on each side from which a period with only a few is judged. */
const CONTEXT_SAMPLES = 128;

/** Returns the rule for a field's mean. A trigger channel's resting value needs its samples. */
export type RuleOf = (samples?: { times: Float64Array; values: Float64Array }) => MeanRule;

/** The periods for which totals are computed. */
export interface Periods {
	/** The start of each period and the end of the last one, in ms. */
	readonly edges: readonly number[];
	readonly maxGapMs: number;
	readonly ruleOf: RuleOf;
}

/** Returns how long a field's values hold by default, in seconds. */
export const defaultGapS = ({ type }: Field): number => (isBodySignal(type) ? BODY_GAP_S : DEFAULT_GAP_S);

/** Returns the rule for a field of a signal. */
export function ruleOfField(attributeId: string, { name, type, ...field }: Field): RuleOf {
	const signal = { ...field, attributeId, attributeType: type.type };
	const index = type.fields.findIndex((field) => field.name === name);
	return (samples) => meanRuleOf(signal, Math.max(0, index), samples);
}

/**
 * Computes totals from the samples themselves. Returns undefined if they are too many, or if some have expired.
 *
 * @param ranges in order. No value holds from one to the next.
 * @param count the number of their samples
 */
export async function totalsOfSamples(
	source: Pick<Minutes, "hasExpired" | "readSamples">,
	ranges: readonly TimeRange[],
	count: number,
	{ edges, maxGapMs, ruleOf }: Periods,
): Promise<PeriodTotals | undefined> {
	if (count > SPECTRUM_LIMITS.maxSamples) return undefined;
	for (const range of ranges) if (await source.hasExpired(range)) return undefined;
	const read = { times: [] as number[], values: [] as number[] };
	const starts = new Set<number>();
	for (const range of ranges) {
		starts.add(read.times.length);
		await source.readSamples(range, (time, value) => {
			read.times.push(time);
			read.values.push(value);
		});
	}
	const times = Float64Array.from(read.times);
	const values = Float64Array.from(read.values);
	const totals = new PeriodTotals(edges, maxGapMs, ruleOf({ times, values }));
	for (let index = 0; index < times.length; index++) {
		if (index % READINGS_PER_SLICE === 0) await yieldIfBusy();
		if (starts.has(index)) totals.interrupt();
		totals.add(asMinute(times[index]!, values[index]!));
	}
	const indexOf = (ms: number): number => partitionPoint(times.length, (index) => times[index]! < ms);
	for (const [index, period] of totals.periods.entries()) {
		if (period.count === 0 || period.min === period.max) continue;
		await yieldIfBusy();
		const [start, end] = [indexOf(edges[index]!), indexOf(edges[index + 1]!)];
		const margin = end - start < MIN_EVEN_SAMPLES ? CONTEXT_SAMPLES : 0;
		period.isEven = isEvenlySampled(times.subarray(Math.max(0, start - margin), end + margin));
	}
	return totals;
}
