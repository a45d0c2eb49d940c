import { byWriteOrder, type Precedence } from "../edit-layers.ts";
import { FRACTIONS, type SampleOffsets } from "../write/copy-encoder.ts";

/** Samples of one chunk: `values` holds `stride` entries per sample. */
export interface TimedValues<V extends ArrayLike<unknown>> extends Precedence {
	t0: number;
	/** ms since `t0`, in write order. */
	dt: SampleOffsets;
	values: V;
	/** Server time minus device time in ms; absent or NaN while unknown. */
	offsetMs?: number;
}

/** Clock offsets that differ by more than this many ms indicate that the device's clock was adjusted. */
const SAME_CLOCK_MS = 1_000;

/** Number of overlapping samples that are collected before the earlier ones are merged. */
const MERGE_SAMPLES = 8_192;

interface MergedSample<V extends ArrayLike<unknown>> {
	t: number;
	chunk: TimedValues<V>;
	/** Its start index in the chunk's values. */
	at: number;
}

/** Receives a sample: its time in ms and its start index in `values`. */
export type SampleVisitor<V> = (t: number, values: V, at: number) => void;

/**
 * Merges chunks, added in order of `t0`, into one strictly ascending sequence of samples.
 *
 * 1. If samples have the same timestamp, the last one written wins. Streams have two exceptions: a device clock that was
 *    set back and repeats timestamps, and samples of different layers (see `edit-layers.ts`). Samples with different
 *    values are then all kept: the oldest at its time, and each other one at the next free fraction of a millisecond.
 * 2. Chunks that overlap no other chunk are passed through. Only overlapping chunks are buffered, sorted and merged.
 * 3. A long run of overlapping chunks is merged in parts, so that no call takes time in proportion to the whole run.
 */
export class SampleMerger<V extends ArrayLike<unknown>> {
	/** Receives each sample that is left out because an older layer has the same time and value. */
	onRepeat: SampleVisitor<V> | undefined;
	/** Number of samples so far that a later one has replaced with another value. */
	replaced = 0;
	readonly #stride: number;
	readonly #visit: SampleVisitor<V>;
	readonly #takeWhole: ((chunk: TimedValues<V>) => boolean) | undefined;
	#cluster: TimedValues<V>[] = [];
	#clusterEnd = Number.NEGATIVE_INFINITY;
	#ascends = true;
	/** The cluster's samples before this time have been emitted. */
	#mergedUntil = Number.NEGATIVE_INFINITY;
	/** Number of samples that the cluster takes before its next part is merged. */
	#room = MERGE_SAMPLES;

	/** @param takeWhole Is offered each chunk that needs no merging. If it returns true, the samples are not visited. */
	constructor(stride: number, visit: SampleVisitor<V>, takeWhole?: (chunk: TimedValues<V>) => boolean) {
		this.#takeWhole = takeWhole;
		this.#stride = stride;
		this.#visit = visit;
	}

	add(chunk: TimedValues<V>): void {
		if (chunk.t0 > this.#clusterEnd) this.finish();
		else if (this.#room <= 0) this.#mergeBefore(chunk.t0);
		this.#cluster.push(chunk);
		const { dt } = chunk;
		this.#room -= dt.length;
		let last = -1;
		for (let index = 0; index < dt.length; index += 1) {
			const ms = dt[index]!;
			if (ms > last) last = ms;
			else this.#ascends = false;
		}
		this.#clusterEnd = Math.max(this.#clusterEnd, chunk.t0 + last);
	}

	/** Emits the buffered samples. */
	finish(): void {
		const cluster = this.#cluster;
		const [only] = cluster;
		if (!only) return;
		if (cluster.length > 1 || !this.#ascends) this.#merge(Number.POSITIVE_INFINITY);
		else if (!this.#takeWhole?.(only))
			for (let index = 0; index < only.dt.length; index += 1)
				this.#visit(only.t0 + only.dt[index]!, only.values, index * this.#stride);
		this.#cluster = [];
		this.#clusterEnd = Number.NEGATIVE_INFINITY;
		this.#ascends = true;
		this.#mergedUntil = Number.NEGATIVE_INFINITY;
		this.#room = MERGE_SAMPLES;
	}

	/** Emits the samples before the start of the next chunk, which no later chunk can change. */
	#mergeBefore(until: number): void {
		this.#merge(until);
		this.#mergedUntil = until;
		this.#cluster = this.#cluster.filter(({ dt, t0 }) => dt.some((ms) => t0 + ms >= until));
		// The remaining chunks are scanned again, so the next part must be at least as large.
		this.#room = this.#cluster.reduce((sum, { dt }) => sum + dt.length, MERGE_SAMPLES);
	}

	#merge(until: number): void {
		const samples: MergedSample<V>[] = [];
		for (const chunk of this.#cluster.sort(byWriteOrder))
			for (let index = 0; index < chunk.dt.length; index += 1) {
				const t = chunk.t0 + chunk.dt[index]!;
				if (t >= this.#mergedUntil && t < until) samples.push({ t, chunk, at: index * this.#stride });
			}
		samples.sort((a, b) => a.t - b.t); // Stable: samples with equal timestamps stay in write order.
		let displaced: MergedSample<V>[] = [];
		for (let from = 0, to = 1; from < samples.length; from = to++) {
			const { at, chunk, t } = samples[from]!;
			while (samples[to]?.t === t) to += 1;
			if (to - from === 1 && displaced.length === 0) this.#visit(t, chunk.values, at);
			else displaced = this.#passAt(t, samples.slice(from, to), displaced, samples[to]?.t);
		}
	}

	/**
	 * Emits the samples of one timestamp, and those that are displaced, as far as there is room before the next one.
	 * @returns the samples that have found no free time yet
	 */
	#passAt(
		t: number,
		samples: readonly MergedSample<V>[],
		displaced: readonly MergedSample<V>[],
		next = Number.POSITIVE_INFINITY,
	): MergedSample<V>[] {
		const [first, ...others] = this.#distinct(samples);
		// A sample that was displaced in an earlier merge is at this time. Its resent copy is a duplicate.
		const waiting = displaced.filter((sample) => !this.#isEqual(sample, first!));
		this.#visit(t, first!.chunk.values, first!.at);
		for (const sample of others) {
			const isRepeat = sample.chunk.layer !== first!.chunk.layer && this.#isEqual(sample, first!);
			if (isRepeat) this.onRepeat?.(t, sample.chunk.values, sample.at);
			else waiting.push(sample);
		}
		for (let free = t + 1 / FRACTIONS; free < next && waiting.length > 0; free += 1 / FRACTIONS) {
			const { at, chunk } = waiting.shift()!;
			this.#visit(free, chunk.values, at);
		}
		return waiting;
	}

	/** Takes samples with the same timestamp, and drops each one that a later sample repeats or corrects. */
	#distinct(samples: readonly MergedSample<V>[]): MergedSample<V>[] {
		return samples.filter((sample, index) => {
			for (let later = index + 1; later < samples.length; later += 1) {
				if (!this.#replaces(samples[later]!, sample)) continue;
				if (!this.#isEqual(samples[later]!, sample)) this.replaced += 1;
				return false;
			}
			return true;
		});
	}

	#replaces(later: MergedSample<V>, sample: MergedSample<V>): boolean {
		if (later.chunk.hasPoints) return true;
		if (later.chunk.layer !== sample.chunk.layer) return false;
		const offsetChangeMs = (sample.chunk.offsetMs ?? Number.NaN) - (later.chunk.offsetMs ?? Number.NaN);
		const isOtherClock = Math.abs(offsetChangeMs) > SAME_CLOCK_MS;
		return !isOtherClock || this.#isEqual(sample, later);
	}

	#isEqual(a: MergedSample<V>, b: MergedSample<V>): boolean {
		for (let field = 0; field < this.#stride; field += 1) {
			const [left, right] = [a.chunk.values[a.at + field], b.chunk.values[b.at + field]];
			if (left !== right && JSON.stringify(left) !== JSON.stringify(right)) return false;
		}
		return true;
	}
}
