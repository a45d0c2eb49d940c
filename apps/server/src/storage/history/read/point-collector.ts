import { partitionPoint } from "@sensocto/protocol";
import type { SampleOffsets } from "../write/copy-encoder.ts";

/** The time range of a response and its maximum number of points. */
export interface PointRange {
	/** In ms. */
	from: number;
	to: number;
	maxPoints: number;
	/** Whether decimated vectors keep the extremes of each component, instead of the last sample. */
	keepsExtremes?: boolean | undefined;
}

/** Collects the points of a response from samples in time order. Memory use is independent of the sample count. */
export interface PointCollector<V> {
	/** Adds the sample at time `t` (ms), which starts at index `at` of `values`. */
	add(t: number, values: V, at: number): void;
	/** Adds all samples of a chunk. Their times are `t0 + dt[i]`, and must ascend strictly. */
	addChunk(t0: number, dt: SampleOffsets, values: V): void;
	/** Returns the points in time order, with `v` flattened by stride, and whether they were decimated. */
	points(): { t: number[]; v: unknown[]; decimated: boolean };
}

/** Returns the number of buckets in a range. Each bucket yields two points. */
export function bucketsOf({ maxPoints }: PointRange): number {
	return Math.max(1, Math.floor(maxPoints / 2));
}

/** Returns the index of the bucket that contains a time. Multiplying first keeps the edges exact. */
export function bucketOf(t: number, { from, to }: PointRange, buckets: number): number {
	const span = to - from;
	return span <= 0 ? 0 : Math.min(buckets - 1, Math.floor(((t - from) * buckets) / span));
}

/**
 * Keeps all samples if they fit, otherwise the minimum and maximum of each equal time bucket.
 *
 * The result equals min/max decimation of the entire series, but it is computed one sample at a time, so an hour of a
 * waveform never has to be in memory. A bucket that contains only NaN keeps one NaN, so that a plotted line breaks there.
 */
export class MinMaxCollector implements PointCollector<ArrayLike<number>> {
	readonly #range: PointRange;
	readonly #raw: { t: number[]; v: number[] } = { t: [], v: [] };
	readonly #buckets: number;
	#count = 0;
	#minT = new Float64Array();
	#minV = new Float64Array();
	#maxT = new Float64Array();
	#maxV = new Float64Array();

	/** @param decimate whether to decimate even if few samples are added, because each one represents many */
	constructor(range: PointRange, decimate = false) {
		this.#range = range;
		this.#buckets = bucketsOf(range);
		if (decimate) this.#beginBuckets();
	}

	add(t: number, values: ArrayLike<number>, at: number): void {
		const value = values[at]!;
		this.#count += 1;
		if (this.#minT.length === 0 && this.#count <= this.#range.maxPoints) {
			this.#raw.t.push(t);
			this.#raw.v.push(value);
			return;
		}
		if (this.#minT.length === 0) this.#beginBuckets();
		this.#include(t, value);
	}

	addChunk(t0: number, dt: SampleOffsets, values: ArrayLike<number>): void {
		let from = 0;
		for (; from < dt.length && this.#minT.length === 0; from += 1) this.add(t0 + dt[from]!, values, from);
		while (from < dt.length) {
			const to = this.#endOfBucket(t0, dt, from);
			const { hi, lo } = extremesOf(values, from, to);
			this.#include(t0 + dt[lo]!, values[lo]!);
			this.#include(t0 + dt[hi]!, values[hi]!);
			from = to;
		}
	}

	points(): { t: number[]; v: number[]; decimated: boolean } {
		if (this.#minT.length === 0) return { ...this.#raw, decimated: false };
		const t: number[] = [];
		const v: number[] = [];
		for (let bucket = 0; bucket < this.#buckets; bucket += 1) {
			const [minT, maxT] = [this.#minT[bucket]!, this.#maxT[bucket]!];
			if (Number.isNaN(minT)) continue;
			const minFirst = minT <= maxT;
			t.push(minFirst ? minT : maxT);
			v.push(minFirst ? this.#minV[bucket]! : this.#maxV[bucket]!);
			if (minT === maxT) continue;
			t.push(minFirst ? maxT : minT);
			v.push(minFirst ? this.#maxV[bucket]! : this.#minV[bucket]!);
		}
		return { t, v, decimated: true };
	}

	#beginBuckets(): void {
		this.#minT = new Float64Array(this.#buckets).fill(Number.NaN);
		this.#minV = new Float64Array(this.#buckets).fill(Number.NaN);
		this.#maxT = new Float64Array(this.#buckets).fill(Number.NaN);
		this.#maxV = new Float64Array(this.#buckets).fill(Number.NaN);
		for (let index = 0; index < this.#raw.t.length; index += 1)
			this.#include(this.#raw.t[index]!, this.#raw.v[index]!);
	}

	/** Returns the index after the last sample that shares a bucket with the sample at `from`. */
	#endOfBucket(t0: number, dt: SampleOffsets, from: number): number {
		const bucket = bucketOf(t0 + dt[from]!, this.#range, this.#buckets);
		const isInBucket = (index: number): boolean =>
			bucketOf(t0 + dt[index]!, this.#range, this.#buckets) <= bucket;
		return partitionPoint(dt.length, isInBucket, from + 1);
	}

	#include(t: number, value: number): void {
		const bucket = bucketOf(t, this.#range, this.#buckets);
		const isFirst =
			Number.isNaN(this.#minT[bucket]!) || (Number.isNaN(this.#minV[bucket]!) && !Number.isNaN(value));
		if (isFirst || value < this.#minV[bucket]!) {
			this.#minT[bucket] = t;
			this.#minV[bucket] = value;
		}
		if (isFirst || value > this.#maxV[bucket]!) {
			this.#maxT[bucket] = t;
			this.#maxV[bucket] = value;
		}
	}
}

/** Returns the indexes of the first minimum and the first maximum before `to`. Both are `from` if all values are NaN. */
function extremesOf(values: ArrayLike<number>, from: number, to: number): { lo: number; hi: number } {
	let first = from;
	while (first < to && Number.isNaN(values[first])) first += 1;
	if (first === to) return { lo: from, hi: from };
	let lo = first;
	let hi = first;
	let min = values[first]!;
	let max = min;
	for (let index = first + 1; index < to; index += 1) {
		const value = values[index]!;
		if (value < min) {
			min = value;
			lo = index;
		} else if (value > max) {
			max = value;
			hi = index;
		}
	}
	return { lo, hi };
}

/** Keeps all samples if they fit, otherwise the last of each equal time bucket. For vectors and structured values. */
export class LastCollector implements PointCollector<ArrayLike<unknown>> {
	readonly #range: PointRange;
	readonly #stride: number;
	#t: number[] = [];
	#v: unknown[][] = [];
	#decimated = false;

	constructor(range: PointRange, stride: number) {
		this.#range = range;
		this.#stride = stride;
	}

	add(t: number, values: ArrayLike<unknown>, at: number): void {
		const sample: unknown[] = [];
		for (let index = 0; index < this.#stride; index += 1) sample.push(values[at + index]);
		if (this.#decimated && this.#sharesBucket(t)) {
			this.#t[this.#t.length - 1] = t;
			this.#v[this.#v.length - 1] = sample;
			return;
		}
		this.#t.push(t);
		this.#v.push(sample);
		if (!this.#decimated && this.#t.length > this.#range.maxPoints) this.#decimate();
	}

	addChunk(t0: number, dt: SampleOffsets, values: ArrayLike<unknown>): void {
		for (let index = 0; index < dt.length; index += 1)
			this.add(t0 + dt[index]!, values, index * this.#stride);
	}

	points(): { t: number[]; v: unknown[]; decimated: boolean } {
		return { t: this.#t, v: this.#v.flat(), decimated: this.#decimated };
	}

	#sharesBucket(t: number): boolean {
		const last = this.#t.at(-1);
		return last !== undefined && this.#bucket(last) === this.#bucket(t);
	}

	#bucket(t: number): number {
		return bucketOf(t, this.#range, this.#range.maxPoints);
	}

	#decimate(): void {
		const [times, samples] = [this.#t, this.#v];
		this.#decimated = true;
		const keep = times.map((t, index) => {
			const next = times[index + 1];
			return next === undefined || this.#bucket(next) !== this.#bucket(t);
		});
		this.#t = times.filter((_, index) => keep[index]);
		this.#v = samples.filter((_, index) => keep[index]);
	}
}
