import { type ExportedSignal, type ExportFormat, type SamplePage, TABLE_FORMATS } from "@sensocto/formats";
import { SensoctoError } from "@sensocto/protocol";
import { ComputedSignal } from "../reading/computed/computed-signal.ts";
import { excerptOf } from "../reading/excerpt.ts";
import type { Signal, TimeRange } from "../reading/signal.ts";

/** Number of leading samples of each signal that the writer gets. */
const CHECKED_SAMPLES = 8_192;

/** The formats that reject a signal whose range of values is too wide. */
const SCALED_FORMATS: readonly ExportFormat[] = ["edf", "bdf", "bids"];

/** The signals of a file that is no aligned table. */
interface Content {
	readonly range: TimeRange;
	readonly signals: readonly ExportedSignal[];
	/** The opened signal of each one. */
	readonly sources: readonly Signal[];
}

/**
 * Returns whether a format's writer accepts a small sample of a file's signals: their start, and their extremes. A
 * sample can be less suitable than the whole signal, so false means that only the whole file can decide.
 *
 * @param generate Starts the writer, which rejects signals before its first chunk.
 */
export async function passesQuickCheck(
	format: ExportFormat,
	{ range, signals, sources }: Content,
	generate: (signals: readonly ExportedSignal[]) => AsyncGenerator<unknown>,
): Promise<boolean> {
	if (TABLE_FORMATS.includes(format)) return true;
	const samples: ExportedSignal[] = [];
	for (const [index, signal] of signals.entries()) {
		const source = sources[index]!;
		const hasScale =
			SCALED_FORMATS.includes(format) && signal.precision !== "json" && signal.fields.length === 0;
		samples.push(await sampleOf(signal, source, range, hasScale));
	}
	const chunks = generate(samples);
	try {
		await chunks.next();
		return true;
	} catch (error) {
		if (error instanceof SensoctoError && error.code === "nothing_to_export") return false;
		throw error;
	} finally {
		await chunks.return(undefined);
	}
}

/** Reads a signal's leading samples. If it has more, its extremes can replace the last two values. */
async function sampleOf(
	signal: ExportedSignal,
	source: Signal,
	range: TimeRange,
	needsExtremes: boolean,
): Promise<ExportedSignal> {
	const pages: SamplePage[] = [];
	let count = 0;
	for await (const page of (
		await excerptOf(source, [range], { samples: CHECKED_SAMPLES, isStrict: true })
	).read()) {
		pages.push(page);
		count += page.times.length;
		if (count >= CHECKED_SAMPLES) break;
	}
	// The extremes of a filter or formula are not stored.
	if (needsExtremes && count >= CHECKED_SAMPLES && !(source instanceof ComputedSignal)) {
		const { times, values } = pages.pop()!;
		const changed = Float64Array.from(values as Float64Array);
		const extremes = (await extremesOf(source, range)).slice(0, changed.length);
		changed.set(extremes, changed.length - extremes.length);
		pages.push({ times, values: changed });
	}
	async function* read(): AsyncGenerator<SamplePage> {
		yield* pages;
	}
	return { ...signal, read };
}

async function extremesOf(signal: Signal, { from, to }: TimeRange): Promise<number[]> {
	const extent = (await signal.extent()) ?? { from, to };
	const stored = { from: Math.max(from, extent.from), to: Math.min(to, extent.to) };
	const { v } = await signal.overview(stored, { maxPoints: 2 });
	const known = v.filter((value) => typeof value === "number");
	return known.length === 0 ? [] : [Math.min(...known), Math.max(...known)];
}
