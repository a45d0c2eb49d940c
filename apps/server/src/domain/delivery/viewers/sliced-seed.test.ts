import { describe, expect, it } from "vitest";
import { DeliveryBench } from "../testing/delivery-bench.ts";
import { TICK_MS, VIEWER_BACKLOG_BYTES } from "../topics/delivery-class.ts";

const STREAMS = 60;
const PAST = 10_000;
const ALL = Array.from({ length: STREAMS }, (_, k) => k);

/** Returns a viewer that watches the first stream, and has just requested a large seed of the others. */
function seeding(encoding: "columns" | "binary", needsWholeSeeds = false) {
	const bench = new DeliveryBench(STREAMS);
	let count = 0;
	const append = (samples = 1): void => {
		for (const end = count + samples; count < end; count++)
			for (const attribute of bench.attributes) attribute.append(1_000 + count, count % 7, 0);
	};
	append(PAST);
	const { sink, viewer } = bench.viewer(encoding);
	viewer.needsWholeSeeds = needsWholeSeeds;
	bench.router.watch(viewer, [bench.topic(0)], 1, 3_600_000);
	append();
	bench.router.watch(viewer, ALL.slice(1).map(bench.topic, bench), 1, 3_600_000);
	const isComplete = (k: number): boolean =>
		sink.times(`s${k}/ecg`).length === count && sink.continuous(`s${k}/ecg`);
	const gaps = () => [...sink.received.values()].flat().flatMap(({ gap }) => gap ?? []);
	return { append, bench, gaps, incomplete: () => ALL.filter((k) => !isComplete(k)), sink, viewer };
}

describe.each(["columns", "binary"] as const)("a large seed in %s", (encoding) => {
	it("is sent over several ticks, while other streams continue and no sample is lost or repeated", async () => {
		const { append, bench, gaps, incomplete, sink, viewer } = seeding(encoding);
		await bench.pass(TICK_MS, append);
		expect(incomplete()).not.toContain(0);
		expect(incomplete()).not.toContain(1);
		expect(incomplete()).toContain(STREAMS - 1);
		await bench.pass(500, append);
		await bench.pass(500);
		expect(viewer.isServed).toBe(true);
		expect([incomplete(), gaps(), sink.notices]).toEqual([[], [], []]);
	});
});

describe("a large seed", () => {
	it("waits while the socket is full, without delaying the seeds of other viewers", async () => {
		const { append, bench, gaps, incomplete, sink } = seeding("binary");
		const other = bench.viewer("binary");
		bench.router.watch(other.viewer, ALL.map(bench.topic, bench), 1, 3_600_000);
		const { frames } = sink;
		sink.bufferedBytes = VIEWER_BACKLOG_BYTES + 1;
		await bench.pass(500, append);
		expect([sink.frames, other.viewer.isServed]).toEqual([frames, true]);
		sink.bufferedBytes = 0;
		await bench.pass(500);
		expect([incomplete(), gaps()]).toEqual([[], []]);
	});

	it("reports a gap in a running stream whose samples were evicted meanwhile", async () => {
		const { bench, gaps } = seeding("binary");
		for (let k = 0; k < 70_000; k++) bench.attributes[0]!.append(20_000 + k, 0, 0);
		await bench.pass(500);
		expect(gaps()).toEqual(["your connection"]);
	});

	it("stops while the tab is hidden, and continues when it is shown", async () => {
		const { append, bench, incomplete, sink, viewer } = seeding("binary");
		await bench.pass(TICK_MS);
		bench.router.pause(viewer);
		const { frames } = sink;
		await bench.pass(500, append);
		expect(sink.frames).toBe(frames);
		bench.router.resume(viewer);
		await bench.pass(500);
		expect([incomplete(), viewer.isServed]).toEqual([[], true]);
	});

	it("omits a stream that is no longer watched, and ends when the viewer leaves", async () => {
		const { bench, incomplete, viewer } = seeding("binary");
		bench.router.unwatch(viewer, [bench.topic(1)]);
		await bench.pass(TICK_MS);
		expect(incomplete()).toContain(1);
		expect(incomplete()).not.toContain(2);
		bench.router.remove(viewer);
		expect([bench.stalled.size, bench.topics.size]).toEqual([0, 0]);
	});

	it("is sent at once to a viewer that relies on that", () => {
		expect(seeding("binary", true).incomplete()).toEqual([0]);
	});
});
