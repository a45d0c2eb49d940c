import { medianOf } from "../time/packet-pace.ts";

/** Numbers with their ascending times in ms. */
export interface TimedNumbers {
	readonly times: ArrayLike<number>;
	readonly values: ArrayLike<number>;
}

/** A code that typically lasts longer labels a phase instead of a pulse. In ms. This is a guess. */
const MAX_PULSE_MS = 2_000;

/** The time on each side of a short range that is needed to find the resting value, in ms. */
export const RESTING_CONTEXT_MS = 5_000;

/** A lowest value without a code in its low byte is the resting one if it covers this share of the time. */
const MIN_SHARE = 0.01;
const BYTE = 256;

/**
 * Returns the value that a continuously sampled trigger channel has between its pulses. It need not be 0: inputs that no
 * cable drives are high, so a BioSemi with an 8-bit cable rests at 65 280. Returns 0 if the codes are not pulses.
 *
 * @param samples all samples, or only the changes
 * @param untilMs the time until which the last value lasts
 */
export function restingValue(
	{ times, values }: TimedNumbers,
	untilMs = times[times.length - 1] ?? 0,
): number {
	const runs: { value: number; ms: number }[] = [];
	const totalsMs = new Map<number, number>();
	for (let start = 0, end = 1; start < times.length; start = end++) {
		const value = values[start]!;
		while (end < times.length && values[end] === value) end++;
		if (Number.isNaN(value)) continue;
		const ms = (times[end] ?? untilMs) - times[start]!;
		runs.push({ value, ms });
		totalsMs.set(value, (totalsMs.get(value) ?? 0) + ms);
	}
	// In a short range, a code can last longer than the rest around it.
	const lowest = runs.reduce((min, { value }) => Math.min(min, value), Number.POSITIVE_INFINITY);
	const knownMs = runs.reduce((sum, { ms }) => sum + ms, 0);
	if (lowest % BYTE === 0 && totalsMs.get(lowest)! >= MIN_SHARE * knownMs) return lowest;
	let usual = runs[0]?.value ?? 0;
	for (const [value, ms] of totalsMs) if (ms > totalsMs.get(usual)!) usual = value;
	// A channel that holds each code until the next one never rests, and its most frequent code is an event too.
	if (2 * (totalsMs.get(usual) ?? 0) < knownMs) return 0;
	const pulsesMs = runs.filter(({ value }) => value !== usual).map(({ ms }) => ms);
	return pulsesMs.length === 0 || medianOf(pulsesMs) <= MAX_PULSE_MS ? usual : 0;
}
