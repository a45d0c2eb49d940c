import type { SampleOffsets } from "../write/copy-encoder.ts";
import { bucketOf, bucketsOf, type PointCollector, type PointRange } from "./point-collector.ts";

/**
 * Keeps all vectors if they fit, otherwise two points for each equal time bucket, at the times of its first and last sample.
 * They hold each component's minimum and maximum in the order of occurrence, so a point may combine several samples.
 */
export class EnvelopeCollector implements PointCollector<ArrayLike<number>> {
	readonly #range: PointRange;
	readonly #stride: number;
	#t: number[] = [];
	#v: number[] = [];
	#decimated = false;
	#bucket: number | undefined;
	#countInBucket = 0;

	constructor(range: PointRange, stride: number) {
		this.#range = range;
		this.#stride = stride;
	}

	add(t: number, values: ArrayLike<number>, at: number): void {
		const bucket = bucketOf(t, this.#range, bucketsOf(this.#range));
		this.#countInBucket = bucket === this.#bucket ? this.#countInBucket + 1 : 1;
		this.#bucket = bucket;
		if (this.#decimated && this.#countInBucket > 2) {
			this.#widen(t, values, at);
			return;
		}
		this.#t.push(t);
		for (let field = 0; field < this.#stride; field++) this.#v.push(values[at + field]!);
		if (!this.#decimated && this.#t.length > this.#range.maxPoints) this.#decimate();
	}

	addChunk(t0: number, dt: SampleOffsets, values: ArrayLike<number>): void {
		for (let index = 0; index < dt.length; index++) this.add(t0 + dt[index]!, values, index * this.#stride);
	}

	points(): { t: number[]; v: number[]; decimated: boolean } {
		return { t: this.#t, v: this.#v, decimated: this.#decimated };
	}

	/** Merges a sample into the last two points. */
	#widen(t: number, values: ArrayLike<number>, at: number): void {
		const v = this.#v;
		this.#t[this.#t.length - 1] = t;
		for (let field = 0; field < this.#stride; field++) {
			const late = v.length - this.#stride + field;
			const early = late - this.#stride;
			const value = values[at + field]!;
			if (Number.isNaN(v[late])) v[late] = value;
			if (Number.isNaN(v[early])) v[early] = v[late]!;
			const min = Math.min(v[early]!, v[late]!);
			const max = Math.max(v[early]!, v[late]!);
			if (!(value < min || value > max)) continue;
			v[early] = value < min ? max : min;
			v[late] = value;
		}
	}

	#decimate(): void {
		const { t, v } = this.points();
		this.#t = [];
		this.#v = [];
		this.#bucket = undefined;
		this.#decimated = true;
		for (const [index, time] of t.entries()) this.add(time, v, index * this.#stride);
	}
}
