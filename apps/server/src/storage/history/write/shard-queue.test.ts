import { HOUR_MS } from "@sensocto/protocol";
import * as fc from "fast-check";
import { describe, expect, it, vi } from "vitest";
import { HISTORY } from "../history-limits.ts";
import type { SeriesDescriptor } from "./descriptors.ts";
import { HeldRows } from "./held-rows.ts";
import { SensorHandle } from "./sensor-handle.ts";
import { ShardQueue } from "./shard-queue.ts";

const waveform: SeriesDescriptor = {
	attributeId: "ecg",
	attributeType: "ecg",
	unit: "mV",
	samplingRateHz: 250,
	provenance: "real",
	precision: 32,
	stride: 1,
};
const slow: SeriesDescriptor = {
	...waveform,
	attributeId: "battery",
	attributeType: "battery",
	samplingRateHz: null,
};
const structured: SeriesDescriptor = { ...slow, attributeId: "skeleton", precision: "json" };

function sensorOn(queue: ShardQueue, sensorId = "s1"): SensorHandle {
	return new SensorHandle(
		{ sensorId, name: sensorId, type: "ecg", connectorId: "c1", connectorName: "c1", provenance: "real" },
		queue,
	);
}

/** Appends `chunks` full chunks of waveform samples, with values that cannot be packed. */
function fill(sensor: SensorHandle, chunks: number): void {
	const series = sensor.series(waveform);
	for (let index = 0; index <= chunks * HISTORY.chunkSamples; index += 1)
		series.append(index, Math.sin(index));
}

/** Rethrows callback errors, which are unexpected unless a test passes its own handler. */
const report = (error: unknown): never => {
	throw error;
};

describe("ShardQueue", () => {
	it("drops the oldest waveforms first when it is full, and counts them", () => {
		const queue = new ShardQueue(report, 60_000);
		const sensor = sensorOn(queue);
		sensor.series(slow).append(5, 80);
		sensor.series(slow).append(HOUR_MS, 79); // Another hour seals the first sample as a row.
		fill(sensor, 10);
		expect(queue.dropped).toBeGreaterThan(0);
		expect(queue.dropped % HISTORY.chunkSamples).toBe(0);
		const rows = queue.take()!.rows;
		expect(rows.filter(({ series }) => series.descriptor === slow)).toHaveLength(2);
		const remaining = rows.filter(({ series }) => series.descriptor.attributeId === "ecg");
		expect(remaining[0]!.t0).toBe(queue.dropped);
		expect(queue.depth).toBe(10 * HISTORY.chunkSamples + 1 + 2 - queue.dropped);
	});

	it("gets the same rows from blocks as from single samples", async () => {
		const block = fc.array(fc.tuple(fc.constantFrom(1, 4, 4, 5, 900), fc.float({ noNaN: true })), {
			minLength: 1,
			maxLength: 700,
			size: "max",
		});
		// The start lies shortly before a full hour, where a chunk ends.
		const start = fc.integer({ min: 3_500_000, max: 3_600_000 });
		await fc.assert(
			fc.property(start, fc.array(block, { minLength: 1 }), (start, blocks) => {
				const queues = [new ShardQueue(report), new ShardQueue(report)];
				const [whole, single] = queues.map((queue) => sensorOn(queue).series(waveform));
				let time = start;
				for (const samples of blocks) {
					const times = Float64Array.from(samples, ([gapMs]) => (time += gapMs));
					const values = Float64Array.from(samples, ([, value]) => value);
					whole.appendBlock(times, values, times.length, time);
					for (const [k, t] of times.entries()) single.append(t, values[k], time);
				}
				expect(queues[0].depth).toBe(queues[1].depth);
				const [actual, expected] = queues.map((queue) => queue.take().rows.map(({ series, ...row }) => row));
				expect(actual).toEqual(expected);
			}),
			{ numRuns: 40 },
		);
	});

	it("encodes JSON samples as rows before they fill the heap, regardless of the number of series", () => {
		const queue = new ShardQueue(report, 1_000_000, 100_000_000);
		const wake = vi.fn();
		queue.wake = wake;
		const sensor = sensorOn(queue);
		const text = "x".repeat(HISTORY.openText / 10);
		for (let k = 0; k < 9; k++) sensor.series({ ...structured, attributeId: `note-${k}` }).append(k, text);
		expect(queue.isOverLimit).toBe(false);
		sensor.series({ ...structured, attributeId: "note-9" }).append(9, text);
		expect(queue.isOverLimit).toBe(true);
		expect(wake).toHaveBeenLastCalledWith(true);
		expect(queue.depth).toBe(10);
	});

	it("drops other rows once no waveform is left", () => {
		const queue = new ShardQueue(report, 1_000);
		const series = sensorOn(queue).series(slow);
		for (let t = 100; t > 0; t -= 1) series.append(t * HOUR_MS, t);
		expect(queue.dropped).toBeGreaterThan(80);
		expect(queue.take()!.rows.at(-1)!.t0).toBe(HOUR_MS);
	});

	it("fails only the barriers of a sensor that lost samples", () => {
		const queue = new ShardQueue(report, 60_000);
		const [loser, other] = [sensorOn(queue), sensorOn(queue, "s2")];
		const [lost, committed] = [vi.fn(), vi.fn()];
		fill(loser, 10);
		other.series(slow).append(1, 1);
		queue.addBarrier({ sensor: loser, session: "a", seq: 1, done: lost });
		queue.addBarrier({ sensor: other, session: "a", seq: 1, done: committed });
		queue.settle(queue.take()!);
		expect(lost.mock.calls[0]![0]).toBeInstanceOf(Error);
		expect(committed).toHaveBeenCalledExactlyOnceWith(undefined);
	});

	it("fails every pending barrier of a sensor that lost samples, because each covers all earlier samples", () => {
		const queue = new ShardQueue(report, 60_000);
		const loser = sensorOn(queue);
		const done = vi.fn();
		queue.addBarrier({ sensor: loser, session: "a", seq: 1, done });
		fill(loser, 10);
		queue.addBarrier({ sensor: loser, session: "a", seq: 2, done });
		expect(queue.take()!.barriers).toEqual([]);
		expect(done.mock.calls.map(([error]) => error instanceof Error)).toEqual([true, true]);
		const later = vi.fn();
		queue.settle(queue.take()!);
		queue.addBarrier({ sensor: loser, session: "a", seq: 3, done: later });
		queue.settle(queue.take()!);
		expect(later).toHaveBeenCalledExactlyOnceWith(undefined);
	});

	it("flushes a barrier no earlier than the last row sealed before it", () => {
		const queue = new ShardQueue(report, Number.POSITIVE_INFINITY);
		const sensor = sensorOn(queue);
		const done = vi.fn();
		fill(sensor, Math.ceil((2 * HISTORY.flushBytes) / (HISTORY.chunkSamples * 8)));
		queue.addBarrier({ sensor, done });
		const first = queue.take()!;
		expect(first.barriers).toHaveLength(0);
		queue.settle(first);
		let next = queue.take();
		while (next && next.barriers.length === 0) {
			queue.settle(next);
			next = queue.take();
		}
		expect(done).not.toHaveBeenCalled();
		queue.settle(next!);
		expect(done).toHaveBeenCalledExactlyOnceWith(undefined);
		expect(queue.depth).toBe(0);
	});

	it("flushes a batch of any size together with its number, however long it takes to append", () => {
		const queue = new ShardQueue(report, Number.POSITIVE_INFINITY);
		const sensor = sensorOn(queue);
		const rows = Math.ceil(HISTORY.flushBytes / (HISTORY.chunkSamples * 8));
		const batch = new HeldRows(sensor);
		batch.collect(() => fill(sensor, rows));
		fill(sensor, 0);
		const between = queue.take()!;
		expect(between.rows).toHaveLength(1);
		queue.settle(between);
		batch.collect(() => fill(sensor, rows));
		batch.commit();
		queue.addBarrier({ sensor, session: "a", seq: 1, done: vi.fn() });
		const flush = queue.take()!;
		expect([flush.rows.length, flush.barriers.length]).toEqual([2 * (rows + 1), 1]);
		queue.settle(flush);
		expect(queue.depth).toBe(0);
	});

	it("calls the other callbacks if one throws", () => {
		const reported = vi.fn();
		const queue = new ShardQueue(reported);
		const done = vi.fn();
		queue.addBarrier({
			done: () => {
				throw new Error("of its owner");
			},
		});
		queue.addBarrier({ done });
		queue.settle(queue.take()!);
		expect(reported.mock.calls[0]![0]).toMatchObject({ message: "of its owner" });
		expect(done).toHaveBeenCalledExactlyOnceWith(undefined);
	});

	it("repeats the same flush until it is settled", () => {
		const queue = new ShardQueue(report);
		const series = sensorOn(queue).series(slow);
		series.append(1, 1);
		const flush = queue.take()!;
		series.append(2, 2);
		expect(queue.take()).toBe(flush);
		queue.settle(flush);
		expect(queue.take()!.id).toBe(flush.id + 1);
	});

	it("drops and counts samples with invalid timestamps or excessive nesting, without throwing", () => {
		const queue = new ShardQueue(report);
		const sensor = sensorOn(queue);
		for (const t of [Number.NaN, Number.POSITIVE_INFINITY, HISTORY.time.max + 1, HISTORY.time.min - 1])
			sensor.series(slow).append(t, 1);
		let deep: never[] = [];
		for (let level = 0; level < 100_000; level += 1) deep = [deep] as never[];
		sensor.series(structured).append(1, deep);
		expect(queue.dropped).toBe(5);
		expect(queue.depth).toBe(0);
	});

	it("keeps accepting a session's barriers in a long outage, because the last one covers the others", () => {
		const queue = new ShardQueue(report);
		const sensor = sensorOn(queue).persist();
		const done = vi.fn();
		for (let seq = 1; seq <= HISTORY.barriers + 1; seq += 1)
			queue.addBarrier({ sensor, session: "a", seq, done });
		expect(done).not.toHaveBeenCalled();
		expect(queue.take()!.barriers.map(({ seq }) => seq)).toEqual([HISTORY.barriers, HISTORY.barriers + 1]);
	});

	it("rejects barriers beyond its limit and drops the oldest presence events", () => {
		const queue = new ShardQueue(report);
		const sensor = sensorOn(queue).persist();
		const refused = vi.fn();
		for (let seq = 0; seq < HISTORY.barriers; seq += 1)
			queue.addBarrier({ sensor, session: `s${seq}`, seq, done: () => {} });
		queue.addBarrier({ sensor, session: "a", seq: HISTORY.barriers, done: refused });
		expect(refused.mock.calls[0]![0]).toBeInstanceOf(Error);
		for (let at = 0; at <= HISTORY.presenceEvents; at += 1) sensor.online(at);
		const { presence } = queue.take()!;
		expect(presence).toHaveLength(HISTORY.presenceEvents);
		expect(queue.lostEvents).toBeGreaterThan(0);
		expect(presence[0]!.atMs).toBe(1);
	});

	it("keeps a waveform's chunk within one UTC day and the maximum duration", () => {
		const queue = new ShardQueue(report);
		const series = sensorOn(queue).series(waveform);
		const midnight = Date.UTC(2026, 0, 2);
		for (const t of [
			midnight - 2,
			midnight - 1,
			midnight,
			midnight + HISTORY.chunkSpanMs,
			midnight + HISTORY.chunkSpanMs + 1,
		])
			series.append(t, 1);
		const rows = queue.take()!.rows;
		expect(rows.map(({ t0, samples }) => [t0 - midnight, samples])).toEqual([
			[-2, 2],
			[0, 2],
			[HISTORY.chunkSpanMs + 1, 1],
		]);
	});

	it("hands all rows and their session positions to the spill file, and keeps the barriers", () => {
		const queue = new ShardQueue(report, 1_000, Number.POSITIVE_INFINITY);
		const sensor = sensorOn(queue);
		const done = vi.fn();
		for (let t = 100; t > 0; t -= 1) sensor.series(slow).append(t * HOUR_MS, t);
		queue.addBarrier({ sensor, session: "a", seq: 7, done });
		expect(queue.isOverLimit).toBe(true);
		const group = queue.takeForSpill()!;
		expect(group.rows).toHaveLength(100);
		expect(group.sessions).toEqual([{ sensor, session: "a", seq: 7 }]);
		expect([queue.isOverLimit, queue.isSpilling, queue.depth]).toEqual([false, true, 100]);
		expect(queue.takeForSpill()).toBeUndefined();
		queue.spilled(group);
		expect([queue.isSpilling, queue.depth, queue.dropped]).toEqual([false, 0, 0]);
		expect(done).not.toHaveBeenCalled();
		queue.settle(queue.take()!);
		expect(done).toHaveBeenCalledExactlyOnceWith(undefined);
	});

	it("counts rows that could not be spilled and fails the barriers that cover them", () => {
		const queue = new ShardQueue(report, 1_000, Number.POSITIVE_INFINITY);
		const sensor = sensorOn(queue);
		const done = vi.fn();
		sensor.series(slow).append(1, 1);
		queue.addBarrier({ sensor, session: "a", seq: 7, done });
		queue.spilled(queue.takeForSpill()!, new Error("full"));
		expect([queue.dropped, queue.depth]).toEqual([1, 0]);
		expect(queue.take()?.barriers).toEqual([]);
		expect(done.mock.calls[0]![0]).toBeInstanceOf(Error);
	});
});
