import { getOrInsert } from "../../../infrastructure/get-or-insert.ts";
import { inLayer, type Precedence, UNEDITED } from "../edit-layers.ts";
import { HISTORY } from "../history-limits.ts";
import { encodePackedRow } from "../packing/packed-row.ts";
import { SampleMerger, type SampleVisitor } from "../read/sample-merger.ts";
import {
	encodeJsonRow,
	isPackedRow,
	jsonbText,
	type SampleOffsets,
	withPrecedence,
} from "../write/copy-encoder.ts";
import { type HourChunk, inSlices } from "./hour-chunks.ts";

/** Rows that replace the source chunks. */
export interface MergedChunks {
	/** Encoded for COPY, with the column `seq` last. */
	rows: Buffer[];
	/** Duration of the longest row, in ms. */
	spanMs: number;
	/** Number of samples that later ones have replaced with other values. */
	replaced: number;
}

/** Overhead of a row in bytes: the row header and the array headers. */
const ROW_BYTES = 110;

/** Typical size of a sample in arrays, divided by its packed size. */
const PACKING_GAIN = 6;

/**
 * Merges the chunks of a closed hour into fewer, larger rows. They contain exactly the samples that a reader would get,
 * with each timestamp once in each layer (see `edit-layers.ts`). Each layer has its own rows.
 *
 * Each row is small enough to be stored inline in its page (`HISTORY.mergedBytes`), where it is fastest to read. It
 * keeps its layer, or gets the highest write sequence number of its sources, so later writes still take precedence.
 * Its arrival time and clock offset come from the source of its last sample.
 * @returns `undefined` if merging saves too little and there are no overlaps to resolve, or if the value kinds differ
 */
export async function mergeChunks(chunks: readonly HourChunk[]): Promise<MergedChunks | undefined> {
	const [first] = chunks;
	if (!first) return undefined;
	const stride = strideOf(first);
	if (chunks.some((chunk) => chunk.kind !== first.kind || strideOf(chunk) !== stride)) return undefined;
	const hasFractions = chunks.some(({ dt }) => dt instanceof Float64Array);
	const { kind } = first;
	const createRows = (): MergedRows =>
		kind === "json" ? new JsonRows() : new NumericRows(kind, stride, hasFractions);
	const layers = new Map<number, MergedRows>();
	const sourceOf = new Map<unknown, HourChunk>();
	const add: SampleVisitor<ArrayLike<unknown>> = (t, values, at) => {
		const source = sourceOf.get(values)!;
		getOrInsert(layers, source.layer, createRows).add(t, values, at, source);
	};
	const merger = new SampleMerger<ArrayLike<unknown>>(stride, add);
	// An undo may move the edited sample away, and the later one must then still be there.
	merger.onRepeat = add;
	await inSlices(chunks, (chunk) => {
		const values = chunk.numbers ?? chunk.values ?? [];
		sourceOf.set(values, chunk);
		merger.add({ ...chunk, values });
	});
	merger.finish();
	const merged = [...layers].map(([layer, each]) =>
		each.finish(layer === UNEDITED ? uneditedPrecedence(chunks) : inLayer(layer)),
	);
	const rows = merged.flatMap((each) => each.rows);
	const spanMs = Math.max(0, ...merged.map((each) => each.spanMs));
	const isWorthwhile =
		rows.length <= chunks.length * HISTORY.mergeGain ||
		(rows.some(isPackedRow) && isMostlyArrays(chunks)) ||
		!isResolved(chunks);
	return isWorthwhile ? { rows, spanMs, replaced: merger.replaced } : undefined;
}

function uneditedPrecedence(chunks: readonly HourChunk[]): Precedence {
	const unedited = chunks.filter(({ layer }) => layer === UNEDITED);
	const seq = unedited.reduce((newest, chunk) => Math.max(newest, chunk.seq), 0);
	return { layer: UNEDITED, seq, hasPoints: unedited.every(({ hasPoints }) => hasPoints) };
}

/** Checks whether so many samples are stored as arrays that they take about as much space as the packed ones. */
function isMostlyArrays(chunks: readonly HourChunk[]): boolean {
	let excess = 0;
	for (const { dt, isPacked } of chunks) excess += isPacked ? -dt.length : dt.length * PACKING_GAIN;
	return excess > 0;
}

/** Checks that each timestamp occurs once and that chunks do not overlap. */
export function isResolved(chunks: readonly HourChunk[]): boolean {
	let last = Number.NEGATIVE_INFINITY;
	for (const { t0, dt } of chunks)
		for (const ms of dt) {
			if (t0 + ms <= last) return false;
			last = t0 + ms;
		}
	return true;
}

/** Returns the number of values per sample. */
export function strideOf({ dt, numbers }: HourChunk): number {
	return numbers && dt.length > 0 ? numbers.length / dt.length : 1;
}

/** Collects samples and splits them into rows. */
abstract class MergedRows {
	readonly #encoded: Buffer[] = [];
	readonly #maxSamples: number;
	#spanMs = 0;
	/** The source of each sample of the open row. */
	protected readonly sources: HourChunk[] = [];
	protected t0 = 0;
	protected samples = 0;
	protected dt: SampleOffsets;

	/** @param hasFractions whether timestamps have fractions of a millisecond. */
	constructor(maxSamples: number, hasFractions = false) {
		this.#maxSamples = Math.max(1, maxSamples);
		this.dt = hasFractions ? new Float64Array(this.#maxSamples) : new Int32Array(this.#maxSamples);
	}

	protected abstract push(values: ArrayLike<unknown>, at: number): void;
	protected abstract encode(): Buffer[];
	protected get isFull(): boolean {
		return this.samples === this.#maxSamples;
	}

	add(t: number, values: ArrayLike<unknown>, at: number, source: HourChunk): void {
		if (this.isFull) this.#cut();
		if (this.samples === 0) this.t0 = Math.floor(t);
		const ms = t - this.t0;
		if (ms !== Math.floor(ms) && this.dt instanceof Int32Array) this.dt = Float64Array.from(this.dt);
		this.dt[this.samples] = ms;
		this.push(values, at);
		this.sources[this.samples] = source;
		this.samples += 1;
	}

	finish(precedence: Precedence): Pick<MergedChunks, "rows" | "spanMs"> {
		this.#cut();
		return { rows: this.#encoded.map((row) => withPrecedence(row, precedence)), spanMs: this.#spanMs };
	}

	#cut(): void {
		if (this.samples === 0) return;
		this.#spanMs = Math.max(this.#spanMs, Math.ceil(this.dt[this.samples - 1]!));
		this.#encoded.push(...this.encode());
		this.samples = 0;
	}
}

class NumericRows extends MergedRows {
	readonly #bits: 32 | 64;
	readonly #stride: number;
	readonly #values: Float64Array;
	/** Number of samples that fit into a row of arrays. */
	readonly #arraySamples: number;

	constructor(bits: 32 | 64, stride: number, hasFractions: boolean) {
		const timeBytes = hasFractions ? 6 : 4;
		const sampleBytes = timeBytes + (stride * bits) / 8;
		const arraySamples = Math.max(1, Math.floor((HISTORY.mergedBytes - ROW_BYTES) / sampleBytes));
		const packedSamples = Math.min(HISTORY.chunkSamples, Math.floor(HISTORY.chunkValues / stride));
		const maxSamples = Math.max(arraySamples, packedSamples);
		super(maxSamples, hasFractions);
		this.#bits = bits;
		this.#stride = stride;
		this.#arraySamples = arraySamples;
		this.#values = new Float64Array(maxSamples * stride);
	}

	protected push(values: ArrayLike<number>, at: number): void {
		for (let field = 0; field < this.#stride; field += 1)
			this.#values[this.samples * this.#stride + field] = values[at + field]!;
	}

	/** Encodes a range of the open row's samples. Their packed size is known only afterwards, so a large row is halved. */
	protected encode(from = 0, to = this.samples): Buffer[] {
		const startMs = Math.floor(this.dt[from]!);
		const dt = from === 0 ? this.dt : this.dt.slice(from, to).map((ms) => ms - startMs);
		const values = this.#values.subarray(from * this.#stride);
		const row = encodePackedRow(
			this.t0 + startMs,
			dt,
			to - from,
			values,
			this.#stride,
			this.#bits,
			this.sources[to - 1]!,
		);
		if (to - from <= this.#arraySamples || row.length <= HISTORY.mergedBytes) return [row];
		const middle = (from + to) >> 1;
		return [...this.encode(from, middle), ...this.encode(middle, to)];
	}
}

class JsonRows extends MergedRows {
	#texts: string[] = [];
	#bytes = 0;

	constructor() {
		super(HISTORY.chunkSamples);
	}

	protected override get isFull(): boolean {
		return super.isFull || this.#bytes >= HISTORY.mergedJsonBytes;
	}

	protected push(values: ArrayLike<unknown>, at: number): void {
		const text = jsonbText(values[at]);
		this.#texts.push(text);
		this.#bytes += text.length;
	}

	protected encode(): Buffer[] {
		const row = encodeJsonRow(this.t0, this.dt, this.samples, this.#texts, this.sources[this.samples - 1]!);
		this.#texts = [];
		this.#bytes = 0;
		return [row];
	}
}
