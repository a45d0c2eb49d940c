import { DAY_S } from "@sensocto/protocol";
import { evenPaceOf, slowsDown } from "./even-pace.ts";
import { distancesOf } from "./packet-pace.ts";

/** How a signal is sampled. */
export interface Sampling {
	readonly maxGapS: number;
	/** Null unless the signal is evenly sampled at 1 Hz or more. */
	readonly rateHz: number | null;
}

/** A slower signal has readings, each of which holds until the next. In Hz. */
export const MIN_EVEN_HZ = 1;

/** The gaps that can be proposed, in seconds. The shortest one lets a filter bridge a few lost packets. */
const GAPS_S = [
	...[2, 5, 10, 30],
	...[1, 2, 5, 10, 30].map((minutes) => minutes * 60),
	...[1, 2, 3, 6, 12].map((hours) => hours * 3_600),
	...[1, 2, 3, 7, 14, 31].map((days) => days * DAY_S),
];

/** The gap of a signal whose intervals are not known yet, as in the statistics. */
const DEFAULT_GAP_S = 7_200;

/** With fewer samples, a declared rate is more reliable than a measured one. */
const MIN_SAMPLES_AGAINST_DECLARED = 256;

/** A stored rate may be only the default of a type. It is ignored if the typical interval is longer by this factor. */
const MAX_SLOWDOWN = 1.5;

/** A gap lasts at least this many typical intervals, so that two lost readings in a row are bridged. */
const TYPICAL_INTERVALS = 3;

/** The share of an irregular signal's intervals that count as outages. The nights of a light sensor are about 1 %. */
const OUTAGE_SHARE = 0.0025;

/** Of this many intervals or more, at least the longest one counts as an outage. This is a guess. */
const MIN_INTERVALS_WITH_OUTAGE = 20;

/** The factor by which a gap exceeds the longest interval that is not an outage. */
const MARGIN = 2;

/**
 * Proposes the maximum gap and the rate of an input from its recent samples. A few thousand are enough.
 *
 * The rate is that of the device's clock: late packets, lost packets and pauses do not lower it. The gap of an irregular
 * signal covers nearly all of its intervals, so a set point that is sent only on change stays known.
 *
 * @param times ascending, in ms
 * @param declaredHz the rate that the device states. It applies while there are too few samples to measure one.
 * @example
 * const formula = new Formula("highpass(x, 1)", [{ name: "x", ...proposeSampling(times) }]);
 */
export function proposeSampling(times: Float64Array, declaredHz: number | null = null): Sampling {
	const intervals = distancesOf(times).sort();
	const pace = evenPaceOf(times, declaredHz);
	// A device that has just slowed down has too few long intervals to change their distribution.
	const latestMs = times.length < 4 ? 0 : Math.min(...distancesOf(times.subarray(-4)));
	if (pace !== null && pace.rateHz >= MIN_EVEN_HZ) {
		const maxGapS = gapAbove(TYPICAL_INTERVALS * pace.arrivalMs);
		if (latestMs < 1_000 * maxGapS) return { maxGapS, rateHz: pace.rateHz };
	}
	const isUnmeasured = pace === null && times.length < MIN_SAMPLES_AGAINST_DECLARED;
	const typicalMs = intervals[intervals.length >> 1] ?? 0;
	const fitsDeclared = (hz: number): boolean =>
		typicalMs <= (MAX_SLOWDOWN * 1_000) / hz && !slowsDown(times, hz);
	if (isUnmeasured && declaredHz !== null && declaredHz >= MIN_EVEN_HZ && fitsDeclared(declaredHz))
		return { maxGapS: gapAbove((TYPICAL_INTERVALS * 1_000) / declaredHz), rateHz: declaredHz };
	if (intervals.length === 0) return { maxGapS: DEFAULT_GAP_S, rateHz: null };
	const outages =
		intervals.length < MIN_INTERVALS_WITH_OUTAGE ? 0 : Math.ceil(OUTAGE_SHARE * intervals.length);
	const longMs = Math.max(intervals.at(-1 - outages)!, latestMs);
	return { maxGapS: gapAbove(Math.max(TYPICAL_INTERVALS * typicalMs, MARGIN * longMs)), rateHz: null };
}

const gapAbove = (ms: number): number => GAPS_S.find((seconds) => 1_000 * seconds >= ms) ?? GAPS_S.at(-1)!;
