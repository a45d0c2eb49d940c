import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import { ByteLedger } from "./budget/byte-ledger.ts";
import { SummaryTier } from "./summary-tier.ts";

const all = (tier: SummaryTier) => Array.from({ length: tier.length }, (_, k) => tier.at(k));

describe("SummaryTier", () => {
	it("ignores unknown values", () => {
		const tier = new SummaryTier(1_000, 10, new ByteLedger());
		tier.add(500, Number.NaN);
		expect(tier.length).toBe(0);
	});

	it("adds a sample that is too late for its bucket to the newest bucket", () => {
		const tier = new SummaryTier(1_000, 10, new ByteLedger());
		tier.add(1_500, 3);
		tier.add(900, 1);
		expect(all(tier)).toEqual([{ time: 1_000, least: 1, greatest: 3, mean: 2, count: 2 }]);
	});

	it("discards its summaries when the clock jumps by decades", () => {
		const tier = new SummaryTier(100, 10, new ByteLedger());
		tier.add(5, 1);
		tier.add(1_700_000_000_000, 2);
		tier.add(1_700_000_000_100, 3);
		expect(all(tier).map(({ least, time }) => [time, least])).toEqual([
			[1_700_000_000_000, 2],
			[1_700_000_000_100, 3],
		]);
	});

	it("finds buckets by time and frees its bytes", () => {
		const ledger = new ByteLedger();
		const tier = new SummaryTier(1_000, 10, ledger);
		for (const time of [0, 3_000, 4_000]) tier.add(time, time);
		expect([0, 1, 3_000, 4_001].map((time) => tier.indexAt(time))).toEqual([0, 1, 1, 3]);
		expect(ledger.total).toBe(tier.byteLength);
		tier.clear();
		expect([ledger.total, tier.length]).toEqual([0, 0]);
		tier.add(9_000, 1);
		expect(all(tier).map(({ time }) => time)).toEqual([9_000]);
	});

	it("behaves like a new tier after being cleared, at any fill level", () => {
		for (const before of [3, 20, 25, 47]) {
			for (const after of [1, 16, 17, 20, 21, 50]) {
				const ledger = new ByteLedger();
				const [cleared, fresh] = [new SummaryTier(1, 20, ledger), new SummaryTier(1, 20, ledger)];
				for (let time = 0; time < before; time++) cleared.add(time, time);
				cleared.clear();
				for (let time = 100; time < 100 + after; time++)
					for (const tier of [cleared, fresh]) tier.add(time, -time);
				expect(all(cleared)).toEqual(all(fresh));
				expect(cleared.indexAt(100 + after - 2)).toBe(fresh.indexAt(100 + after - 2));
				expect(ledger.total).toBe(cleared.byteLength + fresh.byteLength);
			}
		}
	});

	it("matches the newest buckets of a summarised list (property)", async () => {
		const sample = fc.record({
			step: fc.integer({ min: 0, max: 2_500 }),
			value: fc.integer({ min: -50, max: 50 }),
		});
		await fc.assert(
			fc.property(fc.array(sample, { maxLength: 200 }), fc.integer({ min: 1, max: 40 }), (samples, limit) => {
				const tier = new SummaryTier(1_000, limit, new ByteLedger());
				const buckets = new Map<number, number[]>();
				let time = 1_700_000_000_000;
				for (const { step, value } of samples) {
					time += step;
					tier.add(time, value);
					const bucket = Math.floor(time / 1_000) * 1_000;
					buckets.set(bucket, [...(buckets.get(bucket) ?? []), value]);
				}
				expect(all(tier)).toEqual(
					[...buckets].slice(-limit).map(([start, values]) => ({
						time: start,
						least: Math.min(...values),
						greatest: Math.max(...values),
						mean: expect.closeTo(values.reduce((sum, each) => sum + each, 0) / values.length, 4),
						count: values.length,
					})),
				);
			}),
		);
	});
});
