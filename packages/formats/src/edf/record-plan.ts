import { phrase, SensoctoError } from "@sensocto/protocol";
import type { Exported, ExportedSignal } from "../export/exported-signals.ts";
import { ScaleFinder, type ValueScale } from "./value-scale.ts";

/** A signal of the file. */
export interface PlannedSignal {
	readonly signal: ExportedSignal;
	readonly scale: ValueScale;
	/** Samples of each record. */
	readonly samples: number;
}

/** How the samples are divided into records of one duration. */
export interface RecordPlan {
	readonly signals: readonly PlannedSignal[];
	/** Time of the first sample, in ms since 1970. */
	readonly startMs: number;
	readonly durationMs: number;
	/** Numbers of the records that have samples, in order. */
	readonly records: readonly number[];
}

/** Rates from which a signal counts as a curve, in Hz. */
const MIN_RATE = 1;

const DURATIONS_S = [1, 2, 5, 10, 30, 60];

/** Records of one file: with one a second they last half a year. */
const MAX_RECORDS = 16_000_000;

/**
 * Goes through the signals once to find their ranges, and when there are samples.
 *
 * @throws SensoctoError `nothing_to_export` when none is a curve
 */
export async function planRecords({ signals }: Exported): Promise<RecordPlan> {
	const curves: { readonly signal: ExportedSignal; readonly rateHz: number }[] = [];
	let startMs = Number.POSITIVE_INFINITY;
	for (const signal of signals) {
		if (signal.precision === "json" || signal.fields.length > 0) continue;
		for await (const { times } of signal.read()) {
			if (times.length === 0) continue;
			const rateHz = rateOf(times, signal.rateHz);
			if (rateHz >= MIN_RATE) {
				curves.push({ signal, rateHz });
				startMs = Math.min(startMs, times[0]!);
			}
			break;
		}
	}
	const isWhole = (samples: number): boolean => Math.abs(samples - Math.round(samples)) < 1e-3;
	const durationS =
		DURATIONS_S.find((seconds) => curves.every(({ rateHz }) => isWhole(rateHz * seconds))) ?? 10;
	const found: { signal: ExportedSignal; rateHz: number; finder: ScaleFinder }[] = [];
	const durationMs = durationS * 1_000;
	const records = new Set<number>();
	for (const { rateHz, signal } of curves) {
		const finder = new ScaleFinder(signal.precision as 32 | 64);
		const stepMs = durationMs / Math.round(rateHz * durationS);
		let last = -1;
		for await (const { times, values } of signal.read())
			for (let index = 0; index < times.length; index++) {
				finder.add(values[index] as number);
				const record = recordOf(times[index]! - startMs, stepMs, durationMs);
				if (record !== last) records.add(record);
				last = record;
			}
		if (!finder.isEmpty) found.push({ signal, rateHz, finder });
		if (records.size > MAX_RECORDS)
			throw new SensoctoError("nothing_to_export", {
				received: phrase`The recording is too long for one file`,
			});
	}
	if (found.length === 0)
		throw new SensoctoError("nothing_to_export", {
			received: phrase`There are no curves of one sample a second and more`,
		});
	return {
		signals: found.map(({ finder, rateHz, signal }) => ({
			signal,
			scale: finder.scale(),
			samples: Math.round(rateHz * durationS),
		})),
		startMs,
		durationMs,
		records: [...records].sort((a, b) => a - b),
	};
}

/** Steps that differ by less than this share are one. */
const SAME_STEP = 0.1;

/** Share of the steps between samples that must be usual ones in an even signal. */
const EVEN = 0.6;

/** Samples a second of an even signal, by its first ones; 0 for one whose samples come when they come. */
function rateOf(times: Float64Array, stated: number | null): number {
	const steps = times.slice(1, 1_000).map((time, index) => time - times[index]!);
	// Times in whole ms make steps of 7 and 8 ms of 130 Hz.
	const jitter = (usual: number): number => (usual >= 2 && times.every(Number.isInteger) ? 1 : 0);
	const evenSteps = (of: (step: number) => number, tolerance: number): Float64Array | undefined => {
		const even = steps.filter((step) => Math.abs(step - of(step)) <= tolerance);
		return even.length >= EVEN * steps.length ? even : undefined;
	};
	if (stated !== null) {
		// Where samples are missing a step lasts several times as long.
		const usual = 1_000 / stated;
		if (evenSteps((step) => Math.max(1, Math.round(step / usual)) * usual, SAME_STEP * usual)) return stated;
	}
	const usual = steps.toSorted()[Math.floor(steps.length / 2)] ?? Number.POSITIVE_INFINITY;
	const even = evenSteps(() => usual, Math.max(SAME_STEP * usual, jitter(usual)));
	if (even === undefined || even.length === 0) return 0;
	const measured = (1_000 * even.length) / even.reduce((sum, step) => sum + step);
	// 1.004 Hz mean 1 Hz, but 51.2 Hz do not mean 51.
	const doubt = Math.min(0.01 * measured, 0.1 + measured / even.length);
	return Math.abs(measured - Math.round(measured)) < doubt ? Math.round(measured) : measured;
}

/** The record of a sample; one that came a little early belongs to its place on the grid. */
export function recordOf(sinceStartMs: number, stepMs: number, durationMs: number): number {
	return Math.floor((Math.round(sinceStartMs / stepMs) * stepMs + stepMs / 4) / durationMs);
}
