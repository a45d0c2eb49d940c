import { FRACTIONS, type SampleOffsets } from "../write/copy-encoder.ts";

/** Samples of one chunk: `values` holds `stride` entries per sample. */
export interface TimedValues<V extends ArrayLike<unknown>> {
	t0: number;
	/** ms since `t0`, in write order. */
	dt: SampleOffsets;
	values: V;
	/** Write sequence number of the chunk. */
	seq: number;
	/** Server time minus device time in ms; absent or NaN while unknown. */
	offsetMs?: number;
}

/** Clock offsets that differ by more than this many ms indicate that the device's clock was adjusted. */
const SAME_CLOCK_MS = 1_000;

interface MergedSample<V> {
	t: number;
	values: V;
	at: number;
	offsetMs: number;
}

/** Receives a sample: its time in ms and its start index in `values`. */
export type SampleVisitor<V> = (t: number, values: V, at: number) => void;

/**
 * Merges chunks, added in order of `t0`, into one strictly ascending sequence of samples.
 *
 * 1. If samples have the same timestamp, the last one written wins. The exception is a device clock that was set back
 *    and repeats timestamps: samples with different values are then all kept, a fraction of a millisecond apart.
 * 2. Chunks that overlap no other chunk are passed through. Only overlapping chunks are buffered, sorted and merged.
 */
export class SampleMerger<V extends ArrayLike<unknown>> {
	readonly #stride: number;
	readonly #visit: SampleVisitor<V>;
	readonly #takeWhole: ((chunk: TimedValues<V>) => boolean) | undefined;
	#cluster: TimedValues<V>[] = [];
	#clusterEnd = Number.NEGATIVE_INFINITY;
	#ascends = true;

	/** @param takeWhole Is offered each chunk that needs no merging. If it returns true, the samples are not visited. */
	constructor(stride: number, visit: SampleVisitor<V>, takeWhole?: (chunk: TimedValues<V>) => boolean) {
		this.#takeWhole = takeWhole;
		this.#stride = stride;
		this.#visit = visit;
	}

	add(chunk: TimedValues<V>): void {
		if (chunk.t0 > this.#clusterEnd) this.finish();
		this.#cluster.push(chunk);
		const { dt } = chunk;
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
		if (cluster.length > 1 || !this.#ascends) this.#merge(cluster);
		else if (!this.#takeWhole?.(only))
			for (let index = 0; index < only.dt.length; index += 1)
				this.#visit(only.t0 + only.dt[index]!, only.values, index * this.#stride);
		this.#cluster = [];
		this.#clusterEnd = Number.NEGATIVE_INFINITY;
		this.#ascends = true;
	}

	#merge(cluster: TimedValues<V>[]): void {
		const samples = cluster
			.sort((a, b) => a.seq - b.seq)
			.flatMap(({ t0, dt, offsetMs = Number.NaN, values }) =>
				Array.from(dt, (ms, index) => ({ t: t0 + ms, values, at: index * this.#stride, offsetMs })),
			);
		samples.sort((a, b) => a.t - b.t); // Stable: samples with equal timestamps stay in write order.
		for (let from = 0, to = 1; from < samples.length; from = to++) {
			while (samples[to]?.t === samples[from]!.t) to += 1;
			if (to - from === 1) this.#pass(samples[from]!, 0);
			else
				for (const [index, sample] of this.#distinct(samples.slice(from, to)).entries())
					this.#pass(sample, index);
		}
	}

	#pass({ at, t, values }: MergedSample<V>, index: number): void {
		this.#visit(t + index / FRACTIONS, values, at);
	}

	/** Takes samples with the same timestamp, and drops each one that a later sample repeats or corrects. */
	#distinct(samples: readonly MergedSample<V>[]): MergedSample<V>[] {
		return samples.filter((sample, index) =>
			samples.slice(index + 1).every((later) => {
				const isOtherClock = Math.abs(sample.offsetMs - later.offsetMs) > SAME_CLOCK_MS;
				return isOtherClock && this.#textOf(sample) !== this.#textOf(later);
			}),
		);
	}

	#textOf({ at, values }: MergedSample<V>): string {
		return JSON.stringify(Array.from({ length: this.#stride }, (_, field) => values[at + field]));
	}
}
