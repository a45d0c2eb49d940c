import { SensoctoError, toMicroseconds } from "@sensocto/protocol";
import { isSameSample } from "./only-changes.ts";
import type { Overview, Signal, TimeRange } from "./signal.ts";

/** Maximum number of samples that one search compares. */
export const MAX_SEARCHED_SAMPLES = 250_000;

const PAGE_SAMPLES = 10_000;

/** The search reads ranges that double in length, from this one in ms. A range with few samples grows faster. */
const GROWTH = { firstMs: 10_000, fewSamples: 1_000, whileFew: 8 } as const;

/** An overview rounds its times by at most this much, in ms. */
const ROUNDING_MS = 0.0006;

/** Consecutive samples with the same value. */
interface Run {
	readonly value: readonly unknown[];
	readonly startMs: number;
	/** Whether a sample with another value precedes it. */
	readonly isChange: boolean;
}

/**
 * Adds the time since which a signal has had the value of an overview's first point. An overview without raw points is
 * returned as it is.
 */
export async function withStateStart(signal: Signal, overview: Overview): Promise<Overview> {
	const { decimated, dt, fields, from_memory, t0 } = overview;
	if (dt.length === 0 || decimated || from_memory) return overview;
	const sampleMs = t0 + dt[0]!;
	const endMs = sampleMs + ROUNDING_MS;
	const partMs = signal.readable.findLast(({ from }) => from <= endMs)?.from ?? sampleMs;
	const firstMs = (await signal.extent())?.from ?? sampleMs;
	const run = await runUntil(signal, Math.max(partMs, firstMs), endMs, Math.max(1, fields.length));
	// Otherwise, the state may have started among hidden samples, or among those of which only summaries remain.
	const isFirst = run !== undefined && !Number.isFinite(partMs) && run.startMs < firstMs + 1;
	const at = toMicroseconds(run?.startMs ?? sampleMs);
	return { ...overview, since: { at, exact: run?.isChange === true || isFirst } };
}

/** Follows the last run of a range backwards, until it reaches a change, the range's start or the limit of samples. */
async function runUntil(
	signal: Signal,
	firstMs: number,
	endMs: number,
	stride: number,
): Promise<Run | undefined> {
	let run: Run | undefined;
	let budget = MAX_SEARCHED_SAMPLES;
	let spanMs: number = GROWTH.firstMs;
	for (let to = Math.floor(endMs); to >= firstMs && !run?.isChange;) {
		const range = { from: Math.max(Math.floor(firstMs), to - spanMs + 1), to };
		const samples = await countSamples(signal, range);
		budget -= samples;
		if (budget < 0) break;
		const earlier = samples === 0 ? undefined : await lastRun(signal, range, endMs, stride);
		if (run && earlier && !isSameSample(earlier.value, 0, run.value, 0, stride))
			return { ...run, isChange: true };
		run = earlier ?? run;
		to = range.from - 1;
		spanMs *= samples < GROWTH.fewSamples ? GROWTH.whileFew : 2;
	}
	return run;
}

/** Returns Infinity for too many samples. An overview uses the stored summaries, and limits the work of a formula. */
async function countSamples(signal: Signal, range: TimeRange): Promise<number> {
	try {
		const { partial, samples } = await signal.overview(range, { maxPoints: 2 });
		return partial ? Number.POSITIVE_INFINITY : samples;
	} catch (error) {
		if (error instanceof SensoctoError && error.code === "too_many_samples") return Number.POSITIVE_INFINITY;
		throw error;
	}
}

/** Returns the last run among a range's samples up to `endMs`, which can be a fraction before the range's end. */
async function lastRun(
	signal: Signal,
	range: TimeRange,
	endMs: number,
	stride: number,
): Promise<Run | undefined> {
	let run: Run | undefined;
	for await (const { times, values } of signal.pages(range, { samples: PAGE_SAMPLES }))
		for (let index = 0; index < times.length && times[index]! <= endMs; index++) {
			if (run && isSameSample(values, index * stride, run.value, 0, stride)) continue;
			const value = Array.from({ length: stride }, (_, field) => values[index * stride + field]);
			run = { value, startMs: times[index]!, isChange: run !== undefined };
		}
	return run;
}
