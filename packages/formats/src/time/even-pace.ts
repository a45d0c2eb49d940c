import { MAX_STEP } from "./even-rate.ts";
import { overlappingRateHz } from "./overlapping-pace.ts";
import { distancesOf, LOOP_HZ, MAX_PACKET_MS, medianByTime, medianOf, packetPaceOf } from "./packet-pace.ts";

/** The clock of an evenly sampled signal. */
export interface EvenPace {
	readonly rateHz: number;
	/** Typical time between two packets, or between two samples that have their own timestamps. */
	readonly arrivalMs: number;
}

/** Some samples, and the time in which the device measured them. */
interface Segment {
	readonly samples: number;
	readonly ms: number;
}

/** Longest interval between the timestamps of one packet, in ms. */
const MAX_PACKET_STEP_MS = 1.01;

/** A longer interval is a pause, unless the other intervals are shorter than those of any converter. In ms. */
const MAX_ARRIVAL_MS = 2_500;
const MIN_CONVERTER_MS = 0.019;

/** Number of arrivals within which a delayed signal catches up. This is a guess. */
const CATCH_UP = 16;

/** Number of arrivals over which the first estimate averages jitter. Most such spans must be free of losses. */
const SPAN = 6;
const REFINEMENTS = 3;

/** A lasting delay of this share of the time between arrivals is a loss. */
const MIN_LOSS = 0.6;

/** An even signal loses at most this share of its packets, and has nearly the same rate in most parts. These are guesses. */
const MAX_LOSS_SHARE = 0.2;
const PARTS = 8;
const MIN_STEADY_PARTS = 6;
const MAX_DEVIATION = 0.02;

/** A resting heart can keep its rate within 2 %, so a signal that could be a series of beats must be steadier. */
const BEATS = { maxHz: 4, maxDeviation: 0.003 } as const;

/** In fewer arrivals, a loss cannot be distinguished from irregular sampling. */
const MIN_ARRIVALS_WITH_LOSS = 64;

/** Limit of {@link wanderMs}, as a share of the time between arrivals. This is a guess. */
const MAX_WANDER = 0.2;

/** Only this many of the latest arrivals are measured, which bounds the time. */
const MAX_ARRIVALS = 2_048;

/** Only this many of the latest samples are searched for arrivals. */
const MAX_SAMPLES = 262_144;

/** An even signal is sampled more slowly for at most this share of its time. This is a guess. */
const MAX_SLOW_SHARE = 0.05;

/** A rate that is this close to an integer is rounded to it. The error moves a notch at 50 Hz by 0.1 Hz. */
const INTEGER_WITHIN = 0.002;

/**
 * Measures the clock of a signal whose timestamps may be those of its packets' arrival. Returns null for an irregular
 * signal, and for too few arrivals.
 */
export function evenPaceOf(times: Float64Array, declaredHz: number | null): EvenPace | null {
	const latest = times.subarray(-MAX_SAMPLES);
	const pace = paceOfArrivals(latest);
	if (pace === null || slowsDown(times, pace.rateHz)) return null;
	// Fast samples between long pauses are either short recordings or rare packets.
	const packets = pace.rateHz > LOOP_HZ ? packetPaceOf(latest, declaredHz) : null;
	if (packets === null || packets.packetMs <= MAX_PACKET_MS) return pace;
	return { rateHz: roundedRateHz(packets.rateHz), arrivalMs: packets.packetMs };
}

/**
 * Whether a signal is also sampled more slowly, like a meter that reports each pulse. Most of its intervals can be equal,
 * and yet cover little of its time. A pause or a loss is a single long interval, so only three in a row count.
 */
export function slowsDown(times: Float64Array, rateHz: number): boolean {
	const stepMs = 1_000 / rateHz;
	let slowMs = 0;
	for (let at = 3; at < times.length; at++) {
		const ms = Math.min(
			times[at]! - times[at - 1]!,
			times[at - 1]! - times[at - 2]!,
			times[at - 2]! - times[at - 3]!,
		);
		if (ms > MAX_STEP * stepMs) slowMs += ms;
	}
	return slowMs > MAX_SLOW_SHARE * stepMs * times.length;
}

function paceOfArrivals(times: Float64Array): EvenPace | null {
	const overlappingHz = overlappingRateHz(times);
	if (overlappingHz !== null)
		return { rateHz: roundedRateHz(overlappingHz), arrivalMs: 1_000 / overlappingHz };
	const ends = packetEnds(times, arrivalMsOf(distancesOf(times).sort()) / 4).slice(-MAX_ARRIVALS);
	if (ends.length <= PARTS) return null;
	const spans = ends
		.slice(SPAN)
		.map((end, at) => ({ samples: end - ends[at]!, ms: times[end]! - times[ends[at]!]! }));
	const stepMs = medianOf(spans.map(({ ms, samples }) => ms / samples));
	const arrivalMs = medianOf(spans.map(({ ms }) => ms / SPAN));
	let fit = withoutLosses(times, ends, stepMs, arrivalMs);
	// The size of each loss has the error of the previous estimate.
	for (let round = 0; round < REFINEMENTS; round++)
		fit = withoutLosses(times, ends, 1_000 / rateOf(fit.segments), arrivalMs);
	const { creepMs, losses, segments } = fit;
	const maxLosses = ends.length < MIN_ARRIVALS_WITH_LOSS ? 0 : MAX_LOSS_SHARE * ends.length;
	if (losses > maxLosses || creepMs > MAX_DEVIATION * arrivalMs * ends.length) return null;
	const rateHz = rateOf(segments);
	if (!isSteady(segments, rateHz)) return null;
	// In a short signal, one loss lengthens most spans, and the estimate then explains more time than has passed.
	if (maxLosses === 0 && delaysOf(times, ends, 1_000 / rateHz).at(-1)! < -arrivalMs) return null;
	if (wanderMs(delaysOf(times, ends, 1_000 / rateHz)) > MAX_WANDER * arrivalMs) return null;
	return { rateHz: roundedRateHz(rateHz), arrivalMs };
}

/** Rounds a rate to the precision that jitter leaves. */
function roundedRateHz(rateHz: number): number {
	const isInteger = Math.abs(Math.round(rateHz) / rateHz - 1) < INTEGER_WITHIN;
	return isInteger ? Math.round(rateHz) : Number(rateHz.toPrecision(5));
}

/** Returns roughly the time between two arrivals. */
function arrivalMsOf(intervals: Float64Array): number {
	const typicalMs = intervals[intervals.length >> 1] ?? 0;
	if (typicalMs > MAX_PACKET_STEP_MS) return typicalMs;
	const short = intervals.filter((ms) => ms <= MAX_ARRIVAL_MS);
	// Most of the time passes between packets. A few pauses are not packets, however long they last.
	const frequentMs = medianByTime(short.subarray(0, -2));
	if (frequentMs >= MIN_CONVERTER_MS) return frequentMs;
	return intervals[(short.length + intervals.length) >> 1] ?? Number.POSITIVE_INFINITY;
}

/** Returns the indexes of the samples that are followed by an interval above `minMs`. */
function packetEnds(times: Float64Array, minMs: number): number[] {
	const ends: number[] = [];
	for (let index = 0; index + 1 < times.length; index++)
		if (times[index + 1]! - times[index]! > minMs) ends.push(index);
	return ends;
}

/**
 * Returns the segments between arrivals without jitter, losses and pauses, and the number of losses and pauses. A late
 * packet is followed by early ones, so it does not raise the lowest delay of the next arrivals. A loss delays them all.
 * `creepMs` is the lost time that no long interval explains, because the signal was slower for a while.
 */
function withoutLosses(
	times: Float64Array,
	ends: readonly number[],
	stepMs: number,
	arrivalMs: number,
): { segments: Segment[]; losses: number; creepMs: number } {
	const measured = delaysOf(times, ends, stepMs);
	const delays = [measured[0]!];
	let lostMs = 0;
	let losses = 0;
	let abruptMs = 0;
	for (let at = 1; at < ends.length; at++) {
		const jumpMs = measured[at]! - measured[at - 1]!;
		if (jumpMs > arrivalMs / 2) abruptMs += jumpMs;
		const riseMs = lowestFrom(measured, at) - lostMs - Math.min(...delays.slice(-CATCH_UP));
		if (riseMs > MIN_LOSS * arrivalMs) {
			lostMs += riseMs;
			losses++;
		}
		delays.push(measured[at]! - lostMs);
	}
	const segments = ends.slice(1).map((end, at) => {
		const samples = end - ends[at]!;
		return { samples, ms: samples * stepMs + lowestFrom(delays, at + 1) - lowestFrom(delays, at) };
	});
	return { segments, losses, creepMs: lostMs - abruptMs };
}

/** Returns how late each packet is on an even clock. */
const delaysOf = (times: Float64Array, ends: readonly number[], stepMs: number): number[] =>
	ends.map((end) => times[end]! - times[0]! - end * stepMs);

/**
 * Returns how far the lowest delay moves from some arrivals to the next ones. It is the lower quartile, which losses do
 * not reach. Random events have no clock to return to, so they wander.
 */
function wanderMs(delays: readonly number[]): number {
	const count = Math.min(CATCH_UP / 2, delays.length >> 2);
	const lowest = delays.slice(count - 1).map((_, at) => Math.min(...delays.slice(at, at + count)));
	const moves = Float64Array.from(lowest.slice(count), (ms, at) => Math.abs(ms - lowest[at]!));
	return moves.sort()[moves.length >> 2]!;
}

function lowestFrom(delays: readonly number[], start: number): number {
	let lowest = delays[start]!;
	for (let at = start + 1; at < Math.min(start + CATCH_UP, delays.length); at++)
		lowest = Math.min(lowest, delays[at]!);
	return lowest;
}

function rateOf(segments: readonly Segment[]): number {
	const samples = segments.reduce((sum, segment) => sum + segment.samples, 0);
	return (1_000 * samples) / segments.reduce((sum, segment) => sum + segment.ms, 0);
}

function isSteady(segments: readonly Segment[], rateHz: number): boolean {
	const size = segments.length / PARTS;
	const parts = Array.from({ length: PARTS }, (_, at) => segments.slice(at * size, (at + 1) * size));
	const maxDeviation = rateHz <= BEATS.maxHz ? BEATS.maxDeviation : MAX_DEVIATION;
	const steady = parts.filter((part) => Math.abs(rateOf(part) / rateHz - 1) <= maxDeviation);
	return steady.length >= MIN_STEADY_PARTS;
}
