import type { JsonValue } from "../json.ts";
import { partitionPoint } from "../partition-point.ts";
import { toMicroseconds } from "../timestamp.ts";

/** Samples in columns: `dt` has the ms since `t0`, and `v` the values, flattened by field. */
export interface Points {
	readonly t0: number;
	readonly dt: readonly number[];
	readonly v: readonly JsonValue[];
}

/** The samples of a moving window, in time order. The server and the page of a live link keep the same ones. */
export class PointWindow {
	readonly times: number[] = [];
	readonly values: JsonValue[] = [];
	/** Number of values per sample. */
	readonly stride: number;

	constructor(stride: number, points?: Points) {
		this.stride = stride;
		if (points !== undefined) this.append(points);
	}

	get length(): number {
		return this.times.length;
	}

	/** The time of the newest sample, or -Infinity. */
	get lastMs(): number {
		return this.times.at(-1) ?? Number.NEGATIVE_INFINITY;
	}

	/** Appends the samples that are not older than the newest one, and that pass a test. */
	append({ dt, t0, v }: Points, isKept: (timeMs: number, index: number) => boolean = () => true): void {
		for (const [index, ms] of dt.entries()) {
			if (t0 + ms < this.lastMs || !isKept(t0 + ms, index)) continue;
			this.times.push(t0 + ms);
			for (let field = 0; field < this.stride; field++)
				this.values.push(v[index * this.stride + field] ?? null);
		}
	}

	/** Removes the samples before a time, but keeps at least `kept` samples. */
	dropBefore(timeMs: number, kept = 0): void {
		const count = partitionPoint(Math.max(0, this.length - kept), (index) => this.times[index]! < timeMs);
		this.times.splice(0, count);
		this.values.splice(0, count * this.stride);
	}

	/** Returns the samples from an index up to another. */
	toPoints(start = 0, end = this.length): Points {
		const t0 = Math.floor(this.times[start] ?? 0);
		const dt = this.times.slice(start, end).map((time) => toMicroseconds(time - t0));
		return { t0, dt, v: this.values.slice(start * this.stride, end * this.stride) };
	}
}
