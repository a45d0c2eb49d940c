import { measuredRateHz } from "../time/measured-rate.ts";
import { distancesOf, packetPaceOf } from "../time/packet-pace.ts";
import type { ExportedSignal } from "./exported-signals.ts";
import { leadingTimes } from "./leading-times.ts";

/** The timing of an evenly sampled signal. Times are in ms. */
export interface Sampling {
	readonly signal: ExportedSignal;
	/** The nominal rate, or the measured one if the device's clock drifts. */
	readonly rateHz: number;
	readonly isDrifting: boolean;
	/** The measured rate, even if its drift is too small to matter. It is the nominal one within the timestamps' error. */
	readonly measuredHz: number;
	readonly firstMs: number;
	readonly lastMs: number;
	/** Longest interval that is jitter. A longer one is a gap. */
	readonly maxStepMs: number;
	/** Maximum distance between a sample's timestamp and its slot. */
	readonly maxShiftMs: number;
}

/** The slots in which a file stores a signal. Times are in ms, on the clock of the samples. */
export interface Grid {
	readonly sampling: Sampling;
	/** Time of slot 0. */
	readonly startMs: number;
	readonly stepMs: number;
}

/** Minimum rate of an evenly sampled signal, in Hz. */
const MIN_RATE = 1;

/** Minimum rate of a waveform, in Hz. Slower signals are readings, such as a heart rate. */
export const WAVEFORM_HZ = 10;

/** Number of leading samples from which the rate and the jitter are estimated. */
const HEAD_SAMPLES = 10_000;

/** Maximum deviation of a device's clock from its nominal rate, as a fraction. */
const MAX_DRIFT = 0.02;

const MAX_JITTER_MS = 2_000;

/** Scans a signal's timestamps. Returns null unless the signal is numeric and evenly sampled. */
export async function samplingOf(signal: ExportedSignal): Promise<Sampling | null> {
	const meter = await samplingMeterOf(signal);
	if (meter === null) return null;
	for await (const { times } of signal.read()) meter.add(times);
	return meter.sampling();
}

/** Measures a signal's clock from all of its times. Until it has received some, it returns the nominal sampling. */
export interface SamplingMeter {
	add(times: Float64Array): void;
	sampling(): Sampling;
}

/** Like {@link samplingOf}, for a caller that reads the signal anyway. */
export async function samplingMeterOf(signal: ExportedSignal): Promise<SamplingMeter | null> {
	const { attributeType, precision, provenance } = signal;
	// A steady heart looks evenly sampled, but the times of its beats are the measurement.
	const isPerBeat = attributeType === "rr" || (attributeType === "heartrate" && provenance === "derived");
	if (precision === "json" || isPerBeat) return null;
	const head = await leadingTimes(signal, HEAD_SAMPLES);
	const packetMs = packetPaceOf(head, signal.rateHz)?.packetMs ?? 0;
	const nominalHz = head.length === 0 ? 0 : rateOf(head, signal.rateHz, packetMs > 0);
	if (nominalHz < MIN_RATE) return null;
	const stepMs = 1_000 / nominalHz;
	const jitterMs = jitterOf(head, stepMs, packetMs);
	const maxStepMs = stepMs + Math.max(0.7 * stepMs, jitterMs);
	const maxShiftMs = Math.max(2 * stepMs, 100) + 2 * jitterMs;
	const firstMs = head[0]!;
	const pace: Pace = { lastMs: Number.NaN, steps: 0, spanMs: 0, runs: 0 };
	const sampling = (): Sampling => {
		const { runs, spanMs, steps } = pace;
		const driftMs = Math.abs(spanMs - steps * stepMs);
		// The timestamps of each run lack the duration of its first packet.
		const exceeds = (ms: number): boolean =>
			driftMs > ms + jitterMs + runs * packetMs && driftMs < MAX_DRIFT * spanMs;
		const isDrifting = exceeds(Math.max(stepMs, 20));
		const measuredHz = isDrifting || exceeds(runs) ? (1_000 * steps) / spanMs : nominalHz;
		const rateHz = isDrifting ? measuredHz : nominalHz;
		const lastMs = runs === 0 ? firstMs : pace.lastMs;
		return { signal, rateHz, isDrifting, measuredHz, firstMs, lastMs, maxStepMs, maxShiftMs };
	};
	return { sampling, add: (times) => addSteps(pace, times, maxStepMs) };
}

/** The number and the total length of the intervals that are no gap, and the number of runs between gaps. */
type Pace = Record<"lastMs" | "runs" | "spanMs" | "steps", number>;

function addSteps(pace: Pace, times: Float64Array, maxStepMs: number): void {
	for (let index = 0; index < times.length; index++) {
		const intervalMs = times[index]! - pace.lastMs;
		if (intervalMs <= maxStepMs) {
			pace.steps++;
			pace.spanMs += intervalMs;
		} else pace.runs++;
		pace.lastMs = times[index]!;
	}
}

/** Returns how late a sample can be, in ms. Late samples are followed by early ones, whereas lost samples are not. */
function jitterOf(times: Float64Array, stepMs: number, packetMs: number): number {
	let [earlyMs, maxMs] = [0, 0];
	for (let index = 1; index < times.length; index++) {
		earlyMs = Math.max(0, earlyMs + (1 - MAX_DRIFT) * stepMs - (times[index]! - times[index - 1]!));
		maxMs = Math.max(maxMs, earlyMs);
	}
	// A longer run of early samples is a change of the rate.
	return maxMs > MAX_JITTER_MS + 2 * packetMs ? 0 : 1.5 * maxMs;
}

/**
 * Assigns each next sample to a slot of an even grid. Between gaps, a sample takes the slot after its predecessor, so
 * that jitter leaves no holes. Samples that are too dense for the grid share a slot.
 */
export class Slots {
	readonly #grid: Grid;
	#slots = new Float64Array(0);
	#lastSlot = -1;
	#lastMs = Number.NEGATIVE_INFINITY;

	constructor(grid: Grid) {
		this.#grid = grid;
	}

	/** Returns the slots of the next samples. The next call overwrites them. */
	of(times: Float64Array): Float64Array {
		if (this.#slots.length !== times.length) this.#slots = new Float64Array(times.length);
		const { sampling, startMs, stepMs } = this.#grid;
		const { maxShiftMs, maxStepMs } = sampling;
		const slots = this.#slots;
		let slot = this.#lastSlot;
		let lastMs = this.#lastMs;
		for (let index = 0; index < times.length; index++) {
			const time = times[index]!;
			const lateMs = time - startMs - (slot + 1) * stepMs;
			if (time - lastMs > maxStepMs || lateMs > maxShiftMs)
				slot += 1 + Math.max(0, Math.round(lateMs / stepMs));
			else if (lateMs > -maxShiftMs) slot++;
			lastMs = time;
			slots[index] = slot;
		}
		this.#lastSlot = slot;
		this.#lastMs = lastMs;
		return slots;
	}
}

/** Returns the nominal rate in Hz, or 0 for an irregularly sampled signal. */
function rateOf(times: Float64Array, stated: number | null, isInPackets: boolean): number {
	const mean = measuredRateHz(times, stated);
	if (mean === null) return stated ?? 0;
	if (!isInPackets) {
		if (stated !== null && fitsRate(times, stated)) return stated;
		if (mean < WAVEFORM_HZ && !fitsRate(times, mean)) return 0;
	}
	return stated !== null && Math.abs(stated / mean - 1) < MAX_DRIFT
		? stated
		: nominalRateHz(mean, times.length);
}

/** Sample intervals that differ by less than this fraction count as equal. */
const SAME_STEP = 0.1;

/** Minimum fraction of the sample intervals that must be regular in an evenly sampled signal. */
const MIN_REGULAR_FRACTION = 0.6;

/** Whether most intervals are that of a rate. Missing samples make an interval a multiple of it. */
function fitsRate(times: Float64Array, rateHz: number): boolean {
	const stepMs = 1_000 / rateHz;
	const steps = distancesOf(times.subarray(0, 1_000));
	const regular = steps.filter(
		(ms) => Math.abs(ms - Math.max(1, Math.round(ms / stepMs)) * stepMs) <= SAME_STEP * stepMs,
	);
	return regular.length >= MIN_REGULAR_FRACTION * steps.length;
}

/** Rounds 1.004 Hz to 1 Hz, but not 51.2 Hz to 51 Hz. */
function nominalRateHz(measuredHz: number, samples: number): number {
	const margin = Math.min(0.01 * measuredHz, 0.1 + measuredHz / samples);
	if (Math.abs(measuredHz - Math.round(measuredHz)) < margin) return Math.round(measuredHz);
	// The measured span is uncertain by about 1 ms.
	const tenths = Math.round(measuredHz * 10) / 10;
	return Math.abs(tenths / measuredHz - 1) < measuredHz / (1_000 * samples) ? tenths : measuredHz;
}
