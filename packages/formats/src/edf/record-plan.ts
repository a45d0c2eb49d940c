import { phrase } from "@sensocto/protocol";
import { cannotExport, OTHER_FORMAT, tooLong } from "../writing/cannot-export.ts";
import type { Exported, ExportedSignal } from "../writing/exported-signals.ts";
import { type FileSampling, type FileTiming, fileTimingOf } from "../writing/nominal-rate.ts";
import {
	type Grid,
	type Sampling,
	type SamplingMeter,
	samplingMeterOf,
	WAVEFORM_HZ,
} from "../writing/sample-grid.ts";
import { isTrigger, restingValueOf } from "../writing/triggers.ts";
import { BDF, type EdfKind } from "./edf-kind.ts";
import { type Gap, SignalScan } from "./signal-scan.ts";
import type { ScaleFinder, ValueScale } from "./value-scale.ts";

/** A signal to write to the file. Its step and its gaps are in the file's time. */
export interface PlannedSignal extends FileSampling {
	readonly grid: Grid;
	readonly scale: ValueScale;
	/** Samples per record. */
	readonly samples: number;
	readonly stepMs: number;
	/** Number of slots up to and including the last sample. */
	readonly end: number;
	/** The periods without samples before the last one, in ms since the start. */
	readonly gaps: readonly Gap[];
	/** Number of samples that are dropped because they are too dense for the signal's evenly spaced sample slots. */
	readonly dropped: number;
}

/** The division of the samples into records of equal duration. */
export interface RecordPlan extends Pick<FileTiming, "rates" | "timeScale"> {
	readonly kind: EdfKind;
	/** The grid on whose samples the events are placed. */
	readonly lead: Grid | undefined;
	readonly signals: readonly PlannedSignal[];
	/** Time of the first sample, in ms since 1970. */
	readonly startMs: number;
	readonly durationMs: number;
	/** Indices of the records to write, in ascending order. */
	readonly records: readonly number[];
}

const DURATIONS_S = [1, 2, 5, 10, 30, 60];

/** Maximum number of records per file: half a year at one record per second. */
const MAX_RECORDS = 16_000_000;

/** Maximum size of the empty records of a continuous file, in bytes. Beyond that, they are omitted (EDF+D). */
const MAX_PADDING_BYTES = 256_000_000;

/** Maximum size of the annotation space that shortened records may need, in bytes. */
const MAX_OVERHEAD_BYTES = 16_000_000;

/** Approximate size of a record's annotation space without annotations, in bytes. */
const RECORD_OVERHEAD = 100;

/**
 * Scans the signals to find their value ranges and the records that contain samples.
 *
 * @throws SensoctoError `nothing_to_export` if no signal is a waveform, or if one needs more bits than the file has
 */
export async function planRecords({ signals }: Exported, kind: EdfKind): Promise<RecordPlan> {
	const meters: SamplingMeter[] = [];
	for (const signal of signals) {
		const meter = signal.fields.length > 0 ? null : await samplingMeterOf(signal);
		if (meter !== null) meters.push(meter);
	}
	// The first scan assumes the nominal rates while it measures the actual ones. Only a drifting clock needs a second.
	const assumed = layoutOf(meters);
	let { records, scans } = await scanSignals(assumed.channels, meters);
	const { channels, durationMs, lead, rates, startMs, timeScale } = layoutOf(meters);
	if (!isSameLayout(assumed.channels, channels)) ({ records, scans } = await scanSignals(channels));
	const found: PlannedSignal[] = [];
	for (const channel of channels) {
		const { dropped, end, finder, gaps } = scans.get(channel.signal)!;
		if (!finder.isEmpty)
			found.push({ ...channel, gaps, dropped, end, scale: await scaleOf(channel.signal, finder, kind) });
	}
	if (found.length === 0)
		throw cannotExport(phrase`There are no waveforms with at least one sample per second`, OTHER_FORMAT);
	const filled = [...records].sort((a, b) => a - b);
	const count = filled.at(-1)! + 1;
	const recordBytes = found.reduce((sum, { samples }) => sum + kind.width * samples, RECORD_OVERHEAD);
	const isPadded = (count - filled.length) * recordBytes <= MAX_PADDING_BYTES;
	return {
		kind,
		lead: found.find(({ signal }) => signal === lead?.signal)?.grid,
		rates,
		timeScale,
		signals: found,
		startMs,
		durationMs,
		records: isPadded ? Array.from({ length: count }, (_, index) => index) : filled,
	};
}

type Channel = Omit<PlannedSignal, "dropped" | "end" | "gaps" | "scale">;

/** Returns the time axis of the file for the samplings that have been measured so far. */
function layoutOf(meters: readonly SamplingMeter[]) {
	const { samplings, ...timing } = fileTimingOf(channelsOf(meters.map((meter) => meter.sampling())));
	const startMs = Math.min(...samplings.map(({ firstMs }) => firstMs));
	const durationS = durationOf(samplings);
	const durationMs = durationS * 1_000;
	const channels = samplings.map((sampling): Channel => {
		const samples = Math.round(sampling.fileHz * durationS);
		const stepMs = durationMs / samples;
		return { ...sampling, samples, stepMs, grid: { sampling, startMs, stepMs: stepMs / timing.timeScale } };
	});
	return { ...timing, channels, durationMs, startMs };
}

function isSameLayout(some: readonly Channel[], others: readonly Channel[]): boolean {
	const termsOf = ({ fileHz, grid, samples, signal, stepMs }: Channel) => [
		signal,
		fileHz,
		samples,
		stepMs,
		grid.stepMs,
	];
	const [terms, otherTerms] = [some.flatMap(termsOf), others.flatMap(termsOf)];
	return terms.length === otherTerms.length && terms.every((term, index) => term === otherTerms[index]);
}

/** Reads each signal once, for its channel and for its meter. */
async function scanSignals(channels: readonly Channel[], meters: readonly SamplingMeter[] = []) {
	const records = new Set<number>();
	const scans = new Map(channels.map((channel) => [channel.signal, new SignalScan(channel, records)]));
	const meterOf = new Map(meters.map((meter) => [meter.sampling().signal, meter]));
	for (const signal of new Set([...meterOf.keys(), ...scans.keys()])) {
		for await (const page of signal.read()) {
			meterOf.get(signal)?.add(page.times);
			scans.get(signal)?.add(page);
		}
		if (records.size > MAX_RECORDS) throw tooLong();
	}
	return { records, scans };
}

/** Selects among the evenly sampled scalar signals. Trigger codes become annotations instead, unless an amplifier samples them. */
function channelsOf(even: readonly Sampling[]): Sampling[] {
	const fastestHz = new Map<string, number>();
	for (const { rateHz, signal } of even)
		if (!isTrigger(signal))
			fastestHz.set(signal.sensorId, Math.max(rateHz, fastestHz.get(signal.sensorId) ?? 0));
	const isSampledAlong = ({ rateHz, signal: { sensorId } }: Sampling): boolean =>
		fastestHz.has(sensorId) && rateHz >= Math.min(WAVEFORM_HZ, fastestHz.get(sensorId)!);
	return even.filter((each) => !isTrigger(each.signal) || fastestHz.size === 0 || isSampledAlong(each));
}

async function scaleOf(signal: ExportedSignal, finder: ScaleFinder, kind: EdfKind): Promise<ValueScale> {
	const resting = isTrigger(signal) ? await restingValueOf(signal) : undefined;
	const scale = finder.scale(kind, resting);
	if (scale !== undefined) return scale;
	const { attributeId, sensorName } = signal;
	throw cannotExport(
		phrase`The range of ${attributeId} of ${sensorName} is too wide to keep its detail in ${8 * kind.width} bits`,
		finder.scale(BDF, resting) === undefined
			? phrase`Choose CSV or Parquet, or leave out this signal or the time of its extreme values.`
			: phrase`Choose BDF+, which has 24 bits.`,
	);
}

/**
 * Shortens the records so that the last one ends with the last sample, or as soon after it as the format allows.
 *
 * @param noteBytes size of the longest annotation, for which every record needs space
 */
export function fitRecords(plan: RecordPlan, noteBytes: number): RecordPlan {
	const { durationMs, records, signals } = plan;
	if (records.length <= records.at(-1)!) return plan;
	// A tick is the shortest time in which every signal has an integer number of samples.
	const ticks = signals.map(({ samples }) => samples).reduce(gcd);
	const length = Math.max(...signals.map(({ end, samples }) => Math.ceil((end * ticks) / samples)));
	const padding = (size: number): number => (size - (length % size)) % size;
	const secondsOf = (size: number): number => headerSeconds((size * durationMs) / ticks / 1_000);
	// Readers divide by the duration in the header. Only a rate that is already approximate may change, by 5 ms in all.
	const keepsRate = (size: number): boolean =>
		durationMs % 1_000 === 0 && !signals.every(({ isDrifting }) => isDrifting)
			? signals.every(
					({ samples }) => ((samples / ticks) * size) / secondsOf(size) === samples / secondsOf(ticks),
				)
			: Math.abs((secondsOf(size) * 1_000) / size - durationMs / ticks) * length < 5;
	let best = ticks;
	for (let size = ticks - 1; size * MAX_OVERHEAD_BYTES > length * (RECORD_OVERHEAD + noteBytes); size--)
		if (padding(size) < padding(best) && keepsRate(size)) best = size;
	return {
		...plan,
		signals: signals.map((planned) => ({ ...planned, samples: (planned.samples / ticks) * best })),
		durationMs: secondsOf(best) * 1_000,
		records: Array.from({ length: Math.ceil(length / best) }, (_, index) => index),
	};
}

const gcd = (a: number, b: number): number => (b === 0 ? a : gcd(b, a % b));

/** Rounds a duration to the eight characters of its header field. */
const headerSeconds = (seconds: number): number => Number(seconds.toFixed(seconds < 10 ? 6 : 5));

/**
 * Returns a record duration in s that contains an integer number of samples at every rate. If there is none, returns
 * the shortest at which the rounded rates keep the samples close to their timestamps.
 */
function durationOf(signals: readonly FileSampling[]): number {
	const error = (samples: number): number => Math.abs(samples - Math.round(samples));
	const fastest = Math.max(1, ...signals.map(({ fileHz }) => fileHz));
	const fitted = Array.from({ length: 60 }, (_, k) => headerSeconds(Math.round(fastest * (k + 1)) / fastest));
	const shift = ({ fileHz, firstMs, lastMs, maxShiftMs }: FileSampling, seconds: number): number =>
		((error(fileHz * seconds) / (fileHz * seconds)) * (lastMs - firstMs)) / maxShiftMs;
	const cost = (seconds: number): number => Math.max(0.25, ...signals.map((each) => shift(each, seconds)));
	return (
		[...DURATIONS_S, fitted[0]!].find((seconds) =>
			signals.every((each) => error(each.fileHz * seconds) < 1e-3 && shift(each, seconds) < 0.25),
		) ?? fitted.reduce((best, seconds) => (cost(seconds) < cost(best) ? seconds : best))
	);
}
