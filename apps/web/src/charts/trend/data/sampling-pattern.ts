import { type AttributeSummary, typeOfAttribute } from "@sensocto/protocol";
import { GAP_INTERVALS, type TrendSegment } from "./trend-segment.ts";

/** How a signal without a fixed rate is drawn. */
export interface SamplingPattern {
	/** Whether a value holds until the next sample. */
	readonly isStepped: boolean;
	/** The longest silence that is not a gap, in ms. */
	readonly breakMs: number;
}

const SET_POINT = /set[ _-]?point|target[ _-]?temp|soll(wert|temp)/i;

/** Quantities that change continuously, however they are sampled. */
const CONTINUOUS_TYPES = ["altitude", "breathing_rate", "distance", "heartrate", "speed", "spo2"];

/** Faster signals are taken to have a fixed rate. In ms. */
const MIN_INTERVAL_MS = 500;

/** Only a signal with at least this period is taken to omit unchanged values. In ms. */
const MIN_OMITTING_MS = 50_000;

/** Silences of a length are normal for a signal once it has had this many. */
const RECURRING = 5;

/** Returns the pattern that follows from a signal's type or name. */
export function declaredPattern(attribute: AttributeSummary): SamplingPattern | undefined {
	const isSetPoint = SET_POINT.test(`${attribute.attribute_id} ${attribute.display_name}`);
	const isHeld = isSetPoint || typeOfAttribute(attribute).delivery === "event";
	return isHeld ? { isStepped: true, breakMs: Number.POSITIVE_INFINITY } : undefined;
}

/** Whether a signal's samples are worth examining with {@link observedPattern}. */
export function mayBeIrregular(attribute: AttributeSummary): boolean {
	const { type, waveform } = typeOfAttribute(attribute);
	if (waveform || type === "rr" || attribute.provenance === "derived") return false;
	return attribute.interval_ms >= MIN_INTERVAL_MS;
}

/**
 * Infers a pattern from raw samples, or returns undefined if they have a fixed rate. Devices do not declare that they report
 * only changes. The factors were chosen on a month of the Open Smart Home Data Set and on three GPX tracks.
 */
export function observedPattern(
	attribute: AttributeSummary,
	samples: TrendSegment,
): SamplingPattern | undefined {
	const steps = Array.from({ length: Math.max(0, samples.length - 1) }, (_, index) => ({
		ms: samples.time(index + 1) - samples.time(index),
		value: samples.value(index, 0),
		change: Math.abs(samples.value(index + 1, 0) - samples.value(index, 0)),
	}));
	const intervals = steps.map(({ ms }) => ms);
	const typicalMs = quantile(intervals, 0.5);
	const { shape, tile, type } = typeOfAttribute(attribute);
	const isStepped = shape === "scalar" && !CONTINUOUS_TYPES.includes(type);

	// A device that switches between rates has long runs of equal intervals.
	const uneven = intervals.filter(
		(ms, index) => differ(ms, typicalMs) && differ(ms, intervals[index - 1] ?? typicalMs),
	);
	const hasNoPeriod = uneven.length >= Math.max(3, 0.25 * intervals.length);
	const silences = steps.filter(({ ms }) => ms > GAP_INTERVALS * typicalMs).sort((a, b) => b.ms - a.ms);
	// A GPS logger skips positions while it stands still or moves in a straight line.
	const skipsPositions = tile === "map" && silences.length >= RECURRING;
	if (hasNoPeriod || skipsPositions) return { isStepped, breakMs: 10 * quantile(intervals, 0.9) };

	if (typicalMs < MIN_OMITTING_MS || silences.length < Math.max(RECURRING, 0.01 * steps.length))
		return undefined;
	// The value drifts during an outage, whereas the first change ends a deliberate silence.
	const usualChange = quantile(
		steps.map(({ change }) => change).filter((change) => change > 0),
		0.5,
	);
	const changeInSilence = quantile(
		silences.map(({ change }) => change),
		0.5,
	);
	// Outages start at any value, whereas a lamp or a plug always falls silent at the same one.
	const starts = silences.map(({ value }) => value);
	const rests = quantile(starts, 0.25) === quantile(starts, 0.75);
	if (!rests && changeInSilence > 1.5 * usualChange) return undefined;
	return { isStepped, breakMs: 2 * silences[RECURRING - 1]!.ms };
}

function differ(oneMs: number, otherMs: number): boolean {
	return Math.max(oneMs, otherMs) > 1.25 * Math.min(oneMs, otherMs);
}

function quantile(values: readonly number[], share: number): number {
	return Float64Array.from(values).sort()[Math.floor(share * values.length)] ?? 0;
}
