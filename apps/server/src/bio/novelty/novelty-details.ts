import type { AlertFigures } from "@sensocto/protocol";
import type { Baseline } from "@sensocto/signals";
import type { NoveltyStream } from "./novelty-stream.ts";

/** Fraction of the alarm threshold that is displayed as the normal range, so that the value lies clearly outside it. */
const BASELINE_SHARE = 0.4;

/** If the expected value is more than this many deviations from the centre, the previous value is displayed too. */
const SHOW_PREVIOUS_DEVIATIONS = 1;

/** Maximum number of decimal places displayed. */
const MAX_DIGITS = 12;

/** Returns the label, unit and default precision of the measured quantity. */
export function quantityDetails({ digits, label, unit }: NoveltyStream): AlertFigures {
	return { label, unit, digits };
}

/** Returns the alert data for an outlier, including the expected range. */
export function spikeDetails(
	stream: NoveltyStream,
	value: number,
	baseline: Omit<Baseline, "level" | "spread">,
): AlertFigures {
	const { before, centre, deviation, expected, threshold } = baseline;
	const width = BASELINE_SHARE * threshold * deviation;
	const unbounded = [stream.least ?? Number.NEGATIVE_INFINITY, Number.POSITIVE_INFINITY] as const;
	const [least, most] = stream.plausible ?? unbounded;
	// Clamp to the plausible range: signal quality, for example, cannot exceed 100 %.
	const low = Math.max(least, expected - width);
	const high = Math.min(most, expected + width);
	return {
		...quantityDetails(stream),
		digits: distinguishingDigits(stream, value, value > expected ? high : low),
		value,
		usual: [low, high],
		...(Math.abs(expected - centre) > SHOW_PREVIOUS_DEVIATIONS * deviation && { before }),
	};
}

/** Returns the alert data for a stream that has shifted to a new level. */
export function shiftDetails(
	stream: NoveltyStream,
	{ centre, level }: Pick<Baseline, "centre" | "level">,
): AlertFigures {
	const digits = distinguishingDigits(stream, level, centre);
	return { ...quantityDetails(stream), digits, value: level, usual: [centre, centre] };
}

/** Returns the alert data for an implausible value. */
export function implausibleDetails(
	stream: NoveltyStream,
	value: number,
	[min, max]: readonly [number, number],
): AlertFigures {
	// Displayed as 0 %, a value of −0.3 % would appear to be within the range.
	const digits = distinguishingDigits(stream, value, value > max ? max : min);
	return { ...quantityDetails(stream), digits, value, usual: [min, max] };
}

/** Returns the number of decimal places needed to distinguish `value` from `other`. */
function distinguishingDigits({ digits }: NoveltyStream, value: number, other: number): number {
	let needed = digits;
	while (needed < MAX_DIGITS && Number(value.toFixed(needed)) === Number(other.toFixed(needed))) needed++;
	return needed;
}
