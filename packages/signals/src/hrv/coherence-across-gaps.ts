import { COHERENCE, type Coherence, heartCoherence, MARGIN_MS, PEAK_HZ } from "./coherence.ts";
import { type FittedWave, fitWave } from "./fit-wave.ts";
import type { HrvProblem } from "./time-domain.ts";

/** Maximum total length of the gaps in one window, in ms. */
const MAX_MISSING_MS = COHERENCE.windowMs / 4;
/** Spacing of the frequencies that are tried for the main wave, in Hz: a quarter of a bin of the spectrum. */
const SEARCH_STEP_HZ = 1 / 256;
/** Shortest interval with which a gap is filled, in ms. */
const MIN_INTERVAL_MS = 250;

/** A beat-to-beat interval of `value` ms that ends at the time `to`. */
export interface TimedInterval {
	readonly to: number;
	readonly value: number;
	/** Whether it does not follow the previous interval directly. */
	readonly startsRun?: boolean | undefined;
	/** Whether it starts or ends with a beat of atypical shape. */
	readonly isAtypical?: boolean | undefined;
}

/** Returns the {@link heartCoherence} of the last 64 s of intervals, of which up to a quarter may be missing. */
export function coherenceAcrossGaps(all: readonly TimedInterval[]): Coherence | HrvProblem | "too_many_gaps" {
	const gapBefore = (index: number): number => {
		const { startsRun, to, value } = all[index]!;
		return startsRun ? Math.max(0, to - value - all[index - 1]!.to) : 0;
	};
	let first = all.length - 1;
	let coveredMs = 0;
	let missingMs = 0;
	for (; first > 0 && coveredMs < COHERENCE.windowMs + MARGIN_MS; first--) {
		missingMs += gapBefore(first);
		if (missingMs > MAX_MISSING_MS) break;
		coveredMs += gapBefore(first) + all[first]!.value;
	}
	if (coveredMs < COHERENCE.windowMs) return first > 0 ? "too_many_gaps" : "too_short";

	const known = all.slice(first);
	const hasGap = known.some(({ startsRun }, index) => index > 0 && startsRun);
	const filled = hasGap ? withFilledGaps(known) : known;
	return heartCoherence(
		filled.map(({ value }) => value),
		filled.map(({ isAtypical = false }) => isAtypical),
	);
}

function withFilledGaps(intervals: readonly TimedInterval[]): TimedInterval[] {
	const wave = mainWave(intervals);
	return intervals.flatMap((interval, index) =>
		index > 0 && interval.startsRun
			? [...fillGap(intervals[index - 1]!, interval, wave), interval]
			: interval,
	);
}

function mainWave(intervals: readonly TimedInterval[]): FittedWave {
	const waves: FittedWave[] = [];
	for (let hz: number = PEAK_HZ[0]; hz <= PEAK_HZ[1]; hz += SEARCH_STEP_HZ)
		waves.push(fitWave(intervals, hz));
	return waves.reduce((best, wave) => (wave.error < best.error ? wave : best));
}

/**
 * Continues the main wave through a gap, because a straight line would cut off its crests. The deviations from the wave
 * at both ends are interpolated, so that a gap does not make an uneven rhythm look coherent.
 */
function fillGap(before: TimedInterval, after: TimedInterval, wave: FittedWave): TimedInterval[] {
	const gapMs = after.to - after.value - before.to;
	const valueAt = (timeMs: number): number => {
		const part = (timeMs - before.to) / (after.to - before.to);
		const deviation =
			(1 - part) * (before.value - wave.at(before.to)) + part * (after.value - wave.at(after.to));
		return Math.max(MIN_INTERVAL_MS, wave.at(timeMs) + deviation);
	};
	const filled: TimedInterval[] = [];
	for (let last = before; last.to + last.value / 2 < before.to + gapMs;) {
		const value = valueAt(last.to + last.value);
		last = { to: last.to + value, value };
		filled.push(last);
	}
	return filled;
}
