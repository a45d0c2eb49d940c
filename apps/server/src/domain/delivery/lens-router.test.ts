import * as fc from "fast-check";
import { describe, expect, it, vi } from "vitest";
import { DeliveryBench } from "./testing/delivery-bench.ts";
import { TICK_MS, VIEWER_BACKLOG_BYTES, type WatchLevel } from "./topics/delivery-class.ts";

describe("LensRouter", () => {
	it("encodes a stream once for all viewers of a set and writes once per viewer and window", async () => {
		const bench = new DeliveryBench(3);
		const all = [0, 1, 2].map((index) => bench.topic(index));
		const ends = Array.from({ length: 5 }, () => bench.viewer());
		for (const { viewer } of ends) bench.router.watch(viewer, all, 1);
		expect(bench.groups.size).toBe(1);
		await bench.pass(200);
		for (let k = 0; k < 10; k++)
			for (const attribute of bench.attributes) attribute.append(1_000 + k * 10, k, 0);
		await bench.pass(100);
		for (const { sink } of ends) {
			expect(sink.frames).toBe(1);
			expect(sink.times("s2/ecg")).toHaveLength(10);
		}
	});

	it("ticks slowly once a viewer has ended its watches, and quickly again with a new one", async () => {
		const bench = new DeliveryBench(1);
		const { clock, router } = bench;
		const every = (ms: number, fn: () => void) => {
			const timer = clock.setInterval(fn, ms);
			return () => clock.clearInterval(timer);
		};
		router.start({ every, bind: (fn: unknown) => fn, defer: () => () => {} } as never);
		const tick = vi.spyOn(router, "tick");
		const ticksInOneSecond = async (): Promise<number> => {
			tick.mockClear();
			await clock.advance(1_000);
			return tick.mock.calls.length;
		};
		const { viewer } = bench.viewer();
		router.watch(viewer, [bench.topic(0)], 1);
		router.unwatch(viewer, [bench.topic(0)]);
		await clock.advance(3_000);
		expect(await ticksInOneSecond()).toBe(2);
		router.watch(viewer, [bench.topic(0)], 1);
		await clock.advance(3_000);
		expect(await ticksInOneSecond()).toBe(1_000 / TICK_MS);
	});

	it("flushes an idle level on the next tick, then respects its window", async () => {
		const bench = new DeliveryBench(1);
		const { sink, viewer } = bench.viewer();
		bench.router.watch(viewer, [bench.topic(0)], 1);
		await bench.pass(500);
		bench.attributes[0]!.append(1_000, 1, 0);
		await bench.pass(TICK_MS);
		expect(sink.frames).toBe(1);
		bench.attributes[0]!.append(1_010, 1, 0);
		await bench.pass(75 - TICK_MS);
		expect(sink.frames).toBe(1);
		await bench.pass(2 * TICK_MS);
		expect(sink.frames).toBe(2);
	});

	it("continues live where the seed ends, without gap or overlap", async () => {
		const bench = new DeliveryBench(1);
		const [attribute] = bench.attributes;
		const { sink: first, viewer: early } = bench.viewer();
		bench.router.watch(early, [bench.topic(0)], 1);
		for (let k = 0; k < 100; k++) attribute!.append(1_000 + k * 10, k, 0);
		const { sink, viewer } = bench.viewer();
		bench.router.watch(viewer, [bench.topic(0)], 1, 500);
		for (let k = 100; k < 200; k++) attribute!.append(1_000 + k * 10, k, 0);
		await bench.pass(200);
		expect(sink.times("s0/ecg")).toEqual(Array.from({ length: 151 }, (_, k) => 1_490 + k * 10));
		expect(first.times("s0/ecg")).toHaveLength(200);
		expect(sink.continuous("s0/ecg") && first.continuous("s0/ecg")).toBe(true);
	});

	it("delivers a late sample once, even if later samples were already sent", async () => {
		const bench = new DeliveryBench(1);
		const { sink, viewer } = bench.viewer();
		bench.router.watch(viewer, [bench.topic(0)], 1);
		for (const time of [1_000, 1_010, 1_030]) bench.attributes[0]!.append(time, 1, 0);
		await bench.pass(200);
		bench.attributes[0]!.append(1_020, 1, 0);
		bench.attributes[0]!.append(1_040, 1, 0);
		await bench.pass(200);
		expect(sink.times("s0/ecg")).toEqual([1_000, 1_010, 1_030, 1_020, 1_040]);
		expect(sink.continuous("s0/ecg")).toBe(true);
	});

	it("queues nothing for a viewer with a full socket, and resumes at the newest sample once it has drained", async () => {
		const bench = new DeliveryBench(1);
		const { sink, viewer } = bench.viewer();
		const { sink: healthy, viewer: other } = bench.viewer();
		for (const each of [viewer, other]) bench.router.watch(each, [bench.topic(0)], 1);
		sink.bufferedBytes = VIEWER_BACKLOG_BYTES + 1;
		for (let k = 0; k < 50; k++) {
			bench.attributes[0]!.append(1_000 + k * 10, k, 0);
			await bench.pass(TICK_MS);
		}
		expect(sink.frames).toBe(0);
		expect(bench.stalled.size).toBe(1);
		sink.bufferedBytes = 0;
		await bench.pass(TICK_MS);
		expect(sink.times("s0/ecg")).toEqual([1_490]);
		bench.attributes[0]!.append(1_500, 50, 0);
		await bench.pass(200);
		expect(sink.times("s0/ecg")).toEqual([1_490, 1_500]);
		expect(healthy.times("s0/ecg")).toHaveLength(51);
	});

	it("preserves a stream's pending samples when the viewer unwatches another stream", async () => {
		for (const encoding of ["columns", "binary"] as const) {
			const bench = new DeliveryBench(2);
			const { sink, viewer } = bench.viewer(encoding);
			bench.router.watch(viewer, [bench.topic(0), bench.topic(1)], 1);
			await bench.pass(200);
			bench.attributes[0]!.append(1_000, 1, 0);
			bench.router.unwatch(viewer, [bench.topic(1)]);
			await bench.pass(200);
			expect(sink.times("s0/ecg")).toEqual([1_000]);
		}
	});

	it("sends nothing early to other viewers when one viewer changes streams", async () => {
		const bench = new DeliveryBench(3);
		const [still, restless] = [bench.viewer(), bench.viewer()];
		bench.router.watch(still.viewer, [bench.topic(0), bench.topic(1)], 1);
		bench.router.watch(restless.viewer, [bench.topic(1)], 1);
		await bench.pass(200);
		const [before, sentTo] = [still.sink.frames, restless.sink.frames];
		for (let k = 0; k < 10; k++) {
			for (const attribute of bench.attributes) attribute.append(1_000 + k * 10, k, 0);
			bench.router.watch(restless.viewer, [bench.topic(2)], 1);
			bench.router.pause(restless.viewer);
			bench.router.resume(restless.viewer);
			bench.router.unwatch(restless.viewer, [bench.topic(2)]);
		}
		// Only the shared stream is flushed, because the resuming viewer must rejoin at the ring's head.
		expect(still.sink.times("s0/ecg")).toEqual([]);
		expect(restless.sink.frames).toBeGreaterThan(sentTo);
		await bench.pass(200);
		expect(still.sink.frames - before).toBeLessThanOrEqual(11);
		for (const key of ["s0/ecg", "s1/ecg"]) {
			expect(still.sink.times(key)).toHaveLength(10);
			expect(still.sink.continuous(key)).toBe(true);
		}
		expect(restless.sink.times("s1/ecg")).toHaveLength(10);
	});

	it("preserves pending samples when an attribute is rebound, and switches to a replacement attribute", async () => {
		const bench = new DeliveryBench(2);
		const { sink, viewer } = bench.viewer();
		bench.router.watch(viewer, [bench.topic(0)], 1);
		const [first, second] = bench.attributes;
		first!.append(1_000, 1, 0);
		bench.topics.bind("s0", first!);
		await bench.pass(200);
		expect(sink.times("s0/ecg")).toEqual([1_000]);
		first!.append(990, 1, 0);
		bench.topics.bind("s0", second!);
		first!.append(1_010, 1, 0);
		second!.append(2_000, 1, 0);
		await bench.pass(200);
		expect(sink.times("s0/ecg")).toEqual([1_000, 2_000]);
	});

	it("shares frames between a resumed viewer and others that watch the same streams", async () => {
		const bench = new DeliveryBench(1);
		const [returning, other] = [bench.viewer(), bench.viewer()];
		bench.router.watch(returning.viewer, [bench.topic(0)], 1);
		for (let times = 0; times < 2; times++) {
			bench.router.pause(returning.viewer);
			expect(bench.groups.size).toBe(0);
			bench.router.resume(returning.viewer);
			expect(bench.groups.size).toBe(1);
		}
		bench.router.watch(other.viewer, [bench.topic(0)], 1);
		expect(bench.groups.size).toBe(1);
		bench.attributes[0]!.append(1_000, 1, 0);
		await bench.pass(200);
		expect([returning.sink.times("s0/ecg"), other.sink.times("s0/ecg")]).toEqual([[1_000], [1_000]]);
	});

	it("drops a topic after level changes and unwatching, and one that was never watched", () => {
		const bench = new DeliveryBench(2);
		const { viewer } = bench.viewer();
		for (const level of [1, 0, 2, 0, 1] as const) bench.router.watch(viewer, [bench.topic(0)], level);
		expect([bench.topic(0).watchers, bench.topic(0).focused, viewer.levels]).toEqual([1, 0, [0, 1, 0]]);
		bench.router.unwatch(viewer, [bench.topic(0), bench.topic(1)]);
		expect([bench.topics.size, bench.groups.size]).toEqual([0, 0]);
	});

	it("groups a seed by sensor, regardless of the order in which attributes were requested", () => {
		const bench = new DeliveryBench(3);
		for (const [k, attribute] of bench.attributes.entries()) attribute.append(1_000 + k, k, 0);
		const { sink, viewer } = bench.viewer();
		const other = bench.topics.topic("s0", "other", 0, bench.attributes[2]);
		bench.router.watch(viewer, [bench.topic(0), bench.topic(1), other], 1);
		expect([...sink.received.keys()].toSorted()).toEqual(["s0/ecg", "s0/other", "s1/ecg"]);
	});

	it("drops topics that have no watchers", () => {
		const bench = new DeliveryBench(2);
		const { viewer } = bench.viewer();
		bench.router.watch(viewer, [bench.topic(0), bench.topic(1)], 0);
		expect(bench.viewers.size).toBe(1);
		bench.router.remove(viewer);
		expect([bench.viewers.size, bench.topics.size, bench.groups.size]).toEqual([0, 0, 0]);
		expect(bench.attributes[0]!.topic).toBeNull();
	});

	it("delivers each sample once and in order to every viewer, for any sequence of actions (property)", async () => {
		const action = fc.record({
			what: fc.constantFrom(
				"append",
				"append",
				"append",
				"watch",
				"level",
				"unwatch",
				"pause",
				"resume",
				"pass",
			),
			stream: fc.integer({ min: 0, max: 2 }),
			viewer: fc.integer({ min: 0, max: 2 }),
			level: fc.constantFrom<WatchLevel>(0, 1, 2),
			count: fc.integer({ min: 1, max: 12 }),
		});
		await fc.assert(
			fc.property(fc.array(action, { maxLength: 120 }), async (actions) => {
				const bench = new DeliveryBench(3);
				const ends = [bench.viewer(), bench.viewer("binary"), bench.viewer("binary")];
				const next = [1_000, 1_000, 1_000];
				/** Time of the first sample that each watch must deliver, by viewer and stream. Null while not watching. */
				const since: (number | null)[][] = ends.map(() => [null, null, null]);
				const append = (stream: number) => {
					bench.attributes[stream]!.append(next[stream]!, 0, 0);
					next[stream]! += 10;
				};
				for (const { count, level, stream, viewer: at, what } of actions) {
					const { sink, viewer } = ends[at]!;
					const key = `s${stream}/ecg`;
					if (what === "append") for (let k = 0; k < count; k++) append(stream);
					else if (what === "pass") await bench.pass(count * TICK_MS);
					else if (what === "pause") bench.router.pause(viewer);
					else if (what === "resume") bench.router.resume(viewer);
					else if (what === "unwatch") {
						bench.router.unwatch(viewer, [bench.topic(stream)]);
						since[at]![stream] = null;
						sink.received.delete(key);
					} else if (what === "watch" || since[at]![stream] !== null) {
						// A new watch starts with the newest existing sample.
						since[at]![stream] ??= Math.max(1_000, next[stream]! - 10);
						bench.router.watch(viewer, [bench.topic(stream)], level);
					}
				}
				for (const { viewer } of ends) bench.router.resume(viewer);
				await bench.pass(1_000);
				ends.forEach(({ sink }, at) => {
					for (const stream of [0, 1, 2]) {
						const first = since[at]![stream];
						if (first === null || first === undefined) continue;
						const expected = Array.from({ length: (next[stream]! - first) / 10 }, (_, k) => first + k * 10);
						expect(sink.times(`s${stream}/ecg`)).toEqual(expected);
						expect(sink.continuous(`s${stream}/ecg`)).toBe(true);
					}
				});
			}),
			{ numRuns: 500 },
		);
	});
});
