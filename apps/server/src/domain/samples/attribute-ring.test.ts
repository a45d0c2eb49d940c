import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import { AttributeRing, REORDER_WINDOW_MS } from "./attribute-ring.ts";
import { ByteLedger } from "./budget/byte-ledger.ts";

const limits = { keepMs: 1_000, maxSamples: 64 };

/** Chunk size of a ring with these limits. */
const CHUNK_SAMPLES = 16;

function contents(ring: AttributeRing<number | string>): [number, number][] {
	return Array.from({ length: ring.length }, (_, i) => [
		ring.timeAt(ring.tail + i),
		ring.valueAt(ring.tail + i) as number,
	]);
}

describe("AttributeRing", () => {
	it("rejects a late sample outside the reorder window", () => {
		const ring = new AttributeRing(64, 1, limits);
		ring.append(10_000, 1);
		expect(ring.append(7_999, 2)).toBe(-1);
		expect(contents(ring)).toEqual([[10_000, 1]]);
		expect(ring.append(8_000, 2)).toBe(0);
	});

	it("inserts a late sample in order and returns its position", () => {
		const ring = new AttributeRing(64, 1, limits);
		for (const time of [10, 20, 40]) ring.append(time, time);
		expect(ring.append(30, 30)).toBe(2);
		expect(contents(ring).map(([time]) => time)).toEqual([10, 20, 30, 40]);
		expect(ring.head).toBe(4);
	});

	it("stores vectors by stride and structured values by reference", () => {
		const vectors = new AttributeRing(32, 3, limits);
		vectors.append(1, Float64Array.of(1, 2, Number.NaN));
		expect([vectors.valueAt(0, 0), vectors.valueAt(0, 1), vectors.valueAt(0, 2)]).toEqual([1, 2, Number.NaN]);
		const value = { title: "song" };
		const structured = new AttributeRing<object>("json", 1, limits);
		structured.append(1, value);
		expect(structured.valueAt(0)).toBe(value);
	});

	it("allocates little memory for few samples", () => {
		const ring = new AttributeRing(32, 1, { keepMs: 60_000, maxSamples: 65_536 });
		ring.append(1, 1);
		expect(ring.byteLength).toBeLessThan(300);
	});

	it("finds the first sample at or after a time", () => {
		const ring = new AttributeRing(64, 1, limits);
		for (const time of [10, 20, 20, 40]) ring.append(time, time);
		expect([5, 10, 15, 20, 40, 41].map((time) => ring.positionAt(time))).toEqual([0, 0, 1, 1, 3, 4]);
	});

	it("matches a sorted list with the same limits (property)", async () => {
		// Large steps reach the age limit, and small ones reach the size limit.
		const sequences = [
			{ min: -2_500, max: 400 },
			{ min: -20, max: 20 },
		].map((range) => fc.array(fc.integer(range), { maxLength: 300, size: "max" }));
		await fc.assert(
			fc.property(fc.oneof(...sequences), (steps) => {
				const ring = new AttributeRing(64, 1, limits);
				const model: [number, number][] = [];
				let newest = 100_000;
				steps.forEach((delta, value) => {
					const time = newest + delta;
					const accepted = ring.append(time, value) >= 0;
					// Only a sample outside the window, or older than all that remain after an eviction, may be rejected.
					if (model.length === 0 || time >= newest) expect(accepted).toBe(true);
					else if (newest - time > REORDER_WINDOW_MS) expect(accepted).toBe(false);
					else if (!accepted) expect(time).toBeLessThan(model[CHUNK_SAMPLES]![0]);
					if (!accepted) {
						const corrected = model.findLast(([known]) => known === time);
						if (corrected !== undefined) corrected[1] = value;
						return;
					}
					newest = model.length === 0 ? time : Math.max(newest, time);
					const wasFull = model.length === limits.maxSamples;
					const evicted = model.splice(0, model.length + 1 - ring.length);
					// A sample within `keepMs` is evicted only from a full ring, and only with the oldest chunk.
					if (evicted.some(([known]) => newest - known <= limits.keepMs))
						expect([wasFull, evicted.length]).toEqual([true, CHUNK_SAMPLES]);
					model.splice(model.findLastIndex(([known]) => known <= time) + 1, 0, [time, value]);
					expect(ring.length).toBeLessThanOrEqual(limits.maxSamples);
				});
				expect(contents(ring)).toEqual(model);
			}),
			// A sample outside the window corrects the one at its time, which random steps rarely hit.
			{ examples: [[[0, 400, 400, 400, 400, 400, 400, -2_400]]] },
		);
	});

	it("never drops a sample younger than its time limit before it is full", () => {
		const ring = new AttributeRing(64, 1, { keepMs: 1_000, maxSamples: 1_024 });
		for (let time = 0; time < 5_000; time += 4) ring.append(time, time);
		expect(ring.timeAt(ring.tail)).toBeLessThanOrEqual(ring.lastTime - 1_000);
		expect(ring.length).toBeLessThanOrEqual(512);
	});

	it("preserves exact times when the device's clock jumps by decades", () => {
		const ring = new AttributeRing(32, 1, { keepMs: 60_000, maxSamples: 65_536 });
		const times = [5, 10, 1_700_000_000_000, 1_700_000_000_004.25, 1_700_000_000_008];
		for (const time of times) ring.append(time, time);
		expect(contents(ring).map(([time]) => time)).toEqual(times);
	});

	it("keeps samples at 20 kHz distinct, using no more memory than for a slower signal", () => {
		const ledgers = [new ByteLedger(), new ByteLedger()];
		for (const [k, stepMs] of [1, 0.05].entries()) {
			const ring = new AttributeRing(32, 1, { keepMs: 60_000, maxSamples: 65_536 }, ledgers[k]);
			for (let n = 0; n < 40_000; n++) ring.append(1_700_000_000_000 + n * stepMs, n);
			const times = contents(ring).map(([time]) => time - 1_700_000_000_000);
			expect(ring.length).toBe(40_000);
			expect(Math.max(...times.map((time, n) => Math.abs(time - n * stepMs)))).toBeLessThan(0.001);
		}
		expect(ledgers[1]!.total).toBe(ledgers[0]!.total);
	});

	it("shifts all times when the device's clock changes", () => {
		const ring = new AttributeRing(64, 1, limits);
		for (const time of [1_000, 1_010, 4_000_000_000, 4_000_000_500]) ring.append(time, time);
		ring.moveTimes(-500);
		expect(contents(ring).map(([time]) => time)).toEqual([500, 510, 3_999_999_500, 4_000_000_000]);
		expect([ring.lastTime, ring.append(4_000_000_001, 1)]).toEqual([4_000_000_000, 4]);
	});

	it.each([2 ** 24, 2 ** 27, 2 ** 28, 2 ** 31, 2 ** 32])(
		"preserves exact times of samples %i ms apart, plus or minus 1 ms",
		(span) => {
			for (const apart of [span - 1, span, span + 1]) {
				const ring = new AttributeRing(32, 1, { keepMs: 1e12, maxSamples: 1_024 });
				const times = [1_700_000_000_001, 1_700_000_000_002, 1_700_000_000_001 + apart];
				for (const time of [...times, times[2]! + 1]) ring.append(time, 0);
				ring.append(times[2]! - 1, 0);
				expect(contents(ring).map(([time]) => time)).toEqual([
					...times.slice(0, 2),
					...[times[2]! - 1, times[2], times[2]! + 1],
				]);
			}
		},
	);

	it("uses about 8 bytes per sample, and evicts its oldest samples on request", () => {
		const ledger = new ByteLedger();
		const ring = new AttributeRing(32, 1, { keepMs: 60_000, maxSamples: 65_536 }, ledger);
		for (let k = 0; k < 15_000; k++) ring.append(k * 4, k);
		expect(ledger.total).toBe(ring.byteLength);
		expect(ring.byteLength / ring.length).toBeLessThan(8.8);
		const [freed, next] = [ring.byteLength, ring.secondOldestTime];
		ring.evictOldest();
		expect(ring.timeAt(ring.tail)).toBe(next);
		expect(ledger.total).toBe(ring.byteLength);
		expect(ring.byteLength).toBeLessThan(freed);
		while (ring.evictOldest() > 0);
		expect(ring.valueAt(ring.head - 1)).toBe(14_999);
		ring.release();
		expect(ledger.total).toBe(0);
	});

	it("keeps working after evicting all but its newest samples, for numbers and structured values", () => {
		for (const kind of [32, "json"] as const) {
			const ledger = new ByteLedger();
			const ring = new AttributeRing<number | string>(kind, 1, { keepMs: 1e9, maxSamples: 1_024 }, ledger);
			const value = (k: number) => (kind === 32 ? k : `${k}`.padStart(1_000));
			for (let k = 0; k < 700; k++) ring.append(k * 10, value(k));
			while (ring.evictOldest() > 0);
			expect(ring.canEvict).toBe(false);
			expect(ring.byteLength).toBeLessThan(600);
			expect(contents(ring).at(-1)).toEqual([6_990, kind === 32 ? 699 : null]);
			const rest = contents(ring);
			for (let k = 700; k < 1_000; k++) ring.append(k * 10, value(k));
			ring.append(9_005, value(5));
			const later = Array.from({ length: 300 }, (_, k) => [7_000 + k * 10, value(700 + k)]);
			later.splice(201, 0, [9_005, value(5)]);
			expect(contents(ring)).toEqual([...rest, ...later]);
			expect(ledger.total).toBe(ring.byteLength);
			ring.release();
			expect(ledger.total).toBe(0);
		}
	});

	it("copies the same values as reading samples individually (property)", async () => {
		const ring = new AttributeRing(32, 2, { keepMs: 1e9, maxSamples: 65_536 });
		for (let k = 0; k < 1_500; k++) ring.append(k * 3, Float64Array.of(k, -k));
		const position = fc.integer({ min: 0, max: 1_500 });
		await fc.assert(
			fc.property(position, position, (a, b) => {
				const [from, to] = [Math.min(a, b), Math.max(a, b)];
				const [times, values] = [new Float64Array(1_501), new Float64Array(3_002)];
				ring.copy(from, to, times, values, 1);
				for (let p = from; p < to; p++) {
					expect(times[1 + p - from]).toBe(p * 3);
					expect([values[2 * (1 + p - from)], values[2 * (1 + p - from) + 1]]).toEqual([p, -p]);
				}
			}),
		);
	});
});
