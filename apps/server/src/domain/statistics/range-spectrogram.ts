import { evenRuns } from "@sensocto/formats";
import { SPECTRUM_LIMITS } from "@sensocto/protocol";
import type { RangeSpectrogram } from "@sensocto/protocol/schemas";
import { powerSpectrum } from "@sensocto/signals";
import type { Work } from "../../infrastructure/heavy-work.ts";
import type { Samples } from "./known-samples.ts";
import { fittingSegment, segmentStarts } from "./range-spectrum.ts";

/** Approximate maximum number of densities in a response. */
const MAX_CELLS = 100_000;

/** The default segment is at most this long, and leaves at least `minColumns`. */
const DEFAULT = { segment: 512, minColumns: 32 } as const;

/** The share by which the rate of a slice may differ from that of the first. */
const RATE_TOLERANCE = 0.02;

const DIGITS = 6;

type Spectrogram = NonNullable<RangeSpectrogram["spectrogram"]>;

/** The samples of a selection, of which only one slice is in memory at a time. */
export interface SlicedSamples {
	readonly slices: AsyncIterable<Samples> | Iterable<Samples>;
	/** The number of samples in all slices. */
	readonly count: number;
	readonly declaredHz: number | null;
}

/**
 * Computes the spectra of a selection's half-overlapping segments, or returns the reason why it has none. If they are too
 * many, each column is the mean of consecutive segments. A slice that is irregular, or has another rate, is a gap.
 */
export async function spectrogramOf(
	{ count, declaredHz, slices }: SlicedSamples,
	requestedSegment: number | undefined,
	work: Work,
): Promise<RangeSpectrogram> {
	let columns: Columns | undefined;
	let isEven = false;
	/** The samples from the start of the next segment. */
	let rest: Samples | undefined;
	for await (const slice of slices) {
		const samples = rest === undefined ? slice : joined(rest, slice);
		rest = undefined;
		const even = evenRuns(samples.times, declaredHz);
		if (even === null || Math.abs(even.rateHz / (columns ?? even).rateHz - 1) > RATE_TOLERANCE) continue;
		isEven = true;
		const { rateHz, runs } = even;
		const segment =
			columns?.segment ??
			requestedSegment ??
			fittingSegment(runs, Math.min(DEFAULT.segment, (2 * count) / DEFAULT.minColumns));
		const starts = segmentStarts(runs, segment);
		const isWhole = count <= SPECTRUM_LIMITS.maxSamples;
		if (starts.length > 0)
			columns ??= new Columns(rateHz, segment, isWhole ? starts.length : (2 * count) / segment);
		for (const start of starts) {
			await work.spend(segment * Math.log2(segment));
			columns!.add(samples, start);
		}
		const next = Math.max(runs.at(-1)!.from, (starts.at(-1) ?? -segment) + segment / 2);
		rest = { times: samples.times.slice(next), values: samples.values.slice(next) };
	}
	if (columns === undefined) return { count, problem: isEven ? "gaps" : "irregular", spectrogram: null };
	return { count, problem: null, spectrogram: columns.finish() };
}

function joined(first: Samples, second: Samples): Samples {
	const join = (name: keyof Samples): Float64Array => {
		const all = new Float64Array(first[name].length + second[name].length);
		all.set(first[name]);
		all.set(second[name], first[name].length);
		return all;
	};
	return { times: join("times"), values: join("values") };
}

/** Averages consecutive segments into columns. */
class Columns {
	readonly rateHz: number;
	readonly segment: number;
	readonly #averaged: number;
	readonly #maxColumns: number;
	readonly #columns: Spectrogram["columns"] = [];
	readonly #sums: Float64Array;
	#open: { readonly from: number; to: number; segments: number } | undefined;
	#cutsAtGaps = 0;

	/** @param segments Their total number, or an upper bound. */
	constructor(rateHz: number, segment: number, segments: number) {
		this.rateHz = rateHz;
		this.segment = segment;
		this.#sums = new Float64Array(segment / 2 + 1);
		this.#averaged = Math.ceil((segments * this.#sums.length) / MAX_CELLS);
		this.#maxColumns = segments / this.#averaged;
	}

	add({ times, values }: Samples, start: number): void {
		const { rateHz, segment } = this;
		const from = times[start + segment / 4]!;
		const columnMs = (500 * this.#averaged * segment) / rateHz;
		// A column would hide a gap that is longer than itself. The limit bounds the response.
		if (this.#open && from - this.#open.to > columnMs && this.#cutsAtGaps++ < this.#maxColumns) this.#close();
		this.#open ??= { from, to: from, segments: 0 };
		this.#open.to = times[start + (3 * segment) / 4]!;
		const { density } = powerSpectrum(values.subarray(start, start + segment), rateHz, segment)!;
		for (let bin = 0; bin < density.length; bin++) this.#sums[bin]! += density[bin]!;
		if (++this.#open.segments === this.#averaged) this.#close();
	}

	finish(): Spectrogram {
		const { rateHz, segment } = this;
		this.#close();
		return {
			rate_hz: rateHz,
			segment,
			step_hz: rateHz / segment,
			averaged: this.#averaged,
			columns: this.#columns,
		};
	}

	#close(): void {
		if (this.#open === undefined) return;
		const { from, segments, to } = this.#open;
		const density = Array.from(this.#sums, (sum) => Number((sum / segments).toPrecision(DIGITS)));
		this.#columns.push({ from, to, density });
		this.#sums.fill(0);
		this.#open = undefined;
	}
}
