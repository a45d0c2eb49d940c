import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import { minMaxDecimate } from "./min-max-decimate.ts";
import type { Series } from "./series.ts";

const samples = fc.array(
	fc.record({
		gap: fc.integer({ min: 0, max: 50 }),
		value: fc.oneof(fc.integer({ min: -99, max: 99 }), fc.constant(Number.NaN)),
	}),
	{ minLength: 1, maxLength: 300 },
);

function axes(list: readonly { gap: number; value: number }[]): { t: number[]; v: number[] } {
	let now = 1_000;
	return { t: list.map(({ gap }) => (now += gap)), v: list.map(({ value }) => value) };
}

function bucketOf(t: readonly number[], at: number, count: number): number {
	const [from, to] = [t[0]!, t[t.length - 1]!];
	return to > from ? Math.min(count - 1, Math.floor(((at - from) * count) / (to - from))) : 0;
}

/** Returns the finite values of each bucket, computed naively. */
function buckets(t: readonly number[], v: readonly number[], count: number): Map<number, number[]> {
	const found = new Map<number, number[]>();
	t.forEach((at, i) => {
		const index = bucketOf(t, at, count);
		found.set(index, [...(found.get(index) ?? []), v[i]!].filter(Number.isFinite));
	});
	return found;
}

function isPartOf({ t, v }: Series, whole: { t: number[]; v: number[] }): boolean {
	let from = 0;
	return Array.from(t).every((at, k) => {
		while (from < whole.t.length && !(whole.t[from] === at && Object.is(whole.v[from], v[k]))) from++;
		return from++ < whole.t.length;
	});
}

describe("minMaxDecimate", () => {
	it("rejects arrays of different lengths and invalid bucket counts", () => {
		expect(() => minMaxDecimate([1, 2, 3], [1, 2], 1)).toThrow(RangeError);
		expect(() => minMaxDecimate([1, 2], [1, 2, 3], 1)).toThrow(RangeError);
		for (const count of [0, -1, 1.5, Number.NaN])
			expect(() => minMaxDecimate([1, 2, 3], [1, 2, 3], count)).toThrow(RangeError);
	});

	it("returns an empty series for empty input", () => {
		expect(minMaxDecimate([], [], 10).t).toHaveLength(0);
	});

	it("returns a series that already fits unchanged", () => {
		const { t, v } = minMaxDecimate([1, 2], [Number.NaN, 5], 1);
		expect([...t, ...v]).toEqual([1, 2, Number.NaN, 5]);
	});

	it("returns a subsequence of the input within the limit per bucket", async () => {
		await fc.assert(
			fc.property(samples, fc.integer({ min: 1, max: 40 }), (list, count) => {
				const whole = axes(list);
				const decimated = minMaxDecimate(whole.t, whole.v, count);
				expect(decimated.t.length).toBeLessThanOrEqual(2 * count);
				expect(isPartOf(decimated, whole)).toBe(true);
			}),
		);
	});

	it("keeps the minimum and maximum of every bucket", async () => {
		await fc.assert(
			fc.property(samples, fc.integer({ min: 1, max: 40 }), (list, count) => {
				const { t, v } = axes(list);
				const decimated = minMaxDecimate(t, v, count);
				const reduced = buckets(t, v, count);
				const byBucket = new Map<number, number[]>();
				decimated.t.forEach((at, k) => {
					const index = bucketOf(t, at, count);
					byBucket.set(index, [...(byBucket.get(index) ?? []), decimated.v[k]!]);
				});
				for (const [index, values] of reduced) {
					const finite = (byBucket.get(index) ?? []).filter(Number.isFinite);
					if (values.length === 0) expect(byBucket.get(index)).not.toEqual([]);
					else
						expect([Math.min(...finite), Math.max(...finite)]).toEqual([
							Math.min(...values),
							Math.max(...values),
						]);
				}
			}),
		);
	});

	it("skips samples outside the range and aligns the buckets with it", () => {
		const t = Array.from({ length: 100 }, (_, i) => i);
		const v = t.map((i) => (i % 10 === 3 ? 50 : i % 10));
		const decimated = minMaxDecimate(t, v, 2, { from: 20, to: 40 });
		expect(Math.min(...decimated.t)).toBeGreaterThanOrEqual(20);
		expect(Math.max(...decimated.t)).toBeLessThanOrEqual(40);
		expect(Array.from(decimated.v).filter((x) => x === 50)).toHaveLength(2);
	});

	it("breaks the line where a bucket has no finite value", () => {
		const t = Array.from({ length: 30 }, (_, i) => i);
		const v = t.map((i) => (i >= 10 && i < 20 ? Number.NaN : 1));
		expect(Array.from(minMaxDecimate(t, v, 3).v).filter(Number.isNaN)).toHaveLength(1);
	});
});
