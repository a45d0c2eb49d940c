import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import { LEFT_OUT } from "../../samples/left-out-marks.ts";
import type { Encoding } from "../codecs/stream-codec.ts";
import { DeliveryBench } from "../testing/delivery-bench.ts";
import { TICK_MS, WATCHED } from "../topics/delivery-class.ts";

const STREAMS = 8;
const ALL = Array.from({ length: STREAMS }, (_, k) => k);

/** A router whose streams get one sample every 5 ms. */
function rig(bytesPerSecond?: number, type = "ecg") {
	const bench = new DeliveryBench(STREAMS, type);
	const allocations = bench.wires.allocation.produce("test");
	const limit = (bytes?: number) =>
		allocations.send({
			...{ at: 0, epoch: 1, lambda: Number.POSITIVE_INFINITY, pauseBelow: 0, contended: false },
			...{ demanded: 0, granted: 0, budget: 0, reason: "" },
			...(bytes !== undefined && { uplink: { bytesPerSecond: bytes, isFull: false } }),
		});
	bench.router.start(bench.scope());
	limit(bytesPerSecond);
	const times: number[] = [];
	const append = () => {
		const time = 1_000 + 5 * times.length;
		times.push(time);
		const value = Math.round(1_000 * Math.sin(time)) / 1_000;
		for (const { ring, topic } of bench.attributes) {
			const position = ring.append(time, type === "button" ? [1, 0] : value);
			topic?.appended(position);
		}
	};
	const run = (ms: number) =>
		bench.pass(ms, () => {
			for (let k = 0; k < TICK_MS / 5; k++) append();
		});
	const join = (streams: number[], encoding: Encoding = "columns", level = WATCHED.view, seedMs = 0) => {
		const joined = bench.viewer(encoding);
		bench.router.watch(
			joined.viewer,
			streams.map((k) => bench.topic(k)),
			level,
			seedMs,
		);
		return joined;
	};
	const rate = async (ms: number) => {
		const before = bench.uplink.sentBytes;
		await run(ms);
		return ((bench.uplink.sentBytes - before) * 1_000) / ms;
	};
	return { append, bench, join, limit, rate, run, times };
}

describe("the uplink limit", () => {
	it("changes no frame while the traffic is within it", async () => {
		const received = async (bytesPerSecond?: number) => {
			const { bench, join, run } = rig(bytesPerSecond);
			const { sink } = join(ALL);
			await run(10_000);
			expect(bench.wires.uplink.latest).toBeUndefined();
			return { bytes: sink.sentBytes, received: sink.received, notices: sink.notices };
		};
		const unlimited = await received();
		expect(await received(unlimited.bytes / 10 / 0.95)).toEqual(unlimited);
	});

	it.each([
		["columns", 3, 20_000],
		["binary", 10, 20_000],
		["columns", 100, 20_000],
	] as const)("holds for %s with %i viewers, and is used", async (encoding, viewers, limit) => {
		const { bench, join, rate, run, times } = rig(limit);
		const sinks = Array.from({ length: viewers }, () => join(ALL, encoding).sink);
		await run(10_000);
		const used = (await rate(30_000)) / limit;
		expect(used).toBeGreaterThan(0.8);
		expect(used).toBeLessThan(1.05);
		expect(bench.wires.uplink.carried).toBe(1);
		for (const sink of sinks) {
			expect(sink.notices.at(-1)).toMatchObject({ reason: "server busy: uplink" });
			for (const k of ALL) {
				const parts = sink.received.get(`s${k}/ecg`)!;
				const jumps = parts.slice(1).map(({ seq }, n) => seq - parts[n]!.seq - parts[n]!.times.length);
				expect(parts.slice(1).map(({ gap }) => gap)).toEqual(jumps.map((by) => (by === 0 ? null : LEFT_OUT)));
				expect(Math.min(...jumps)).toBeGreaterThanOrEqual(0);
				expect(times.at(-1)! - parts.at(-1)!.times.at(-1)!).toBeLessThan(viewers < 100 ? 700 : 10_000);
			}
		}
	});

	it("keeps focused streams and small viewers complete and fresh, and recovers", async () => {
		const { bench, join, run, times } = rig(20_000);
		const focused = join([0], "columns", WATCHED.focus).sink;
		const small = join([1], "binary").sink;
		const large = Array.from({ length: 6 }, () => join(ALL));
		await run(10_000);
		expect(bench.uplink.isFull).toBe(true);
		expect(times.at(-1)! - focused.times("s0/ecg").at(-1)!).toBeLessThanOrEqual(50);
		expect(times.at(-1)! - small.times("s1/ecg").at(-1)!).toBeLessThanOrEqual(150);
		for (const { viewer } of large) bench.router.remove(viewer);
		await run(6_000);
		await bench.pass(200);
		expect(bench.wires.uplink.latest).toMatchObject({ isFull: false });
		expect(bench.groups.size).toBe(2);
		expect(focused.times("s0/ecg")).toEqual(times);
		expect(small.times("s1/ecg")).toEqual(times);
		expect([...focused.notices, ...small.notices]).toEqual([]);
	});

	it("lets a batch through that fits on average, but not one that is multiplied by many viewers", async () => {
		const burst = async (viewers: number) => {
			const { append, bench, join, times } = rig(20_000);
			const sinks = Array.from({ length: viewers }, () => join([0]).sink);
			for (let k = 0; k < 2_000; k++) append();
			await bench.pass(5_000);
			for (const sink of sinks) expect(sink.times("s0/ecg").at(-1)).toBe(times.at(-1));
			return {
				bytes: bench.uplink.sentBytes,
				whole: sinks.filter((sink) => sink.times("s0/ecg").length === 2_000),
			};
		};
		expect((await burst(4)).whole).toHaveLength(4);
		expect((await burst(100)).bytes).toBeLessThan(20_000 * (5 + 5));
	});

	it("delays events but never skips them", async () => {
		const { bench, join, run, times } = rig(4_000, "button");
		const { sink } = join([0, 1, 2, 3]);
		await run(3_000);
		expect(bench.uplink.isFull).toBe(true);
		await bench.pass(10_000);
		expect(sink.times("s3/ecg")).toEqual(times);
	});

	it("charges seeds, and audits those that it sends later but no live samples", async () => {
		const { bench, join, run } = rig(20_000);
		await run(10_000);
		const first = join(ALL, "columns", WATCHED.view, 10_000);
		const second = join(ALL, "columns", WATCHED.view, 10_000);
		expect(first.sink.sentBytes).toBeGreaterThan(150_000);
		expect(second.sink.sentBytes).toBeLessThan(30_000);
		const audited: string[] = [];
		second.viewer.onCatchUp = (id) => audited.push(id);
		bench.router.unwatch(second.viewer, [bench.topic(0)]);
		bench.router.watch(second.viewer, [bench.topic(0)], WATCHED.view, 10_000);
		expect(audited).toEqual([]);
		await run(5_000);
		expect(audited).toEqual(["s0"]);
	});

	it("sends nothing to a hidden tab or a full socket, and names the cause of the gap", async () => {
		const { bench, join, run } = rig(10_000);
		const [hidden, blocked] = [join(ALL), join(ALL), join(ALL)];
		await run(3_000);
		bench.router.pause(hidden.viewer);
		blocked.sink.bufferedBytes = 100_000;
		const before = [hidden.sink.frames, blocked.sink.frames];
		await run(3_000);
		expect([hidden.sink.frames, blocked.sink.frames]).toEqual(before);
		blocked.sink.bufferedBytes = 0;
		await run(TICK_MS);
		expect(blocked.sink.received.get("s0/ecg")!.at(-1)!.gap).toBe("your connection");
	});

	it("never repeats a sample, gives every jump a reason, and ends with the newest sample (property)", async () => {
		const action = fc.record({
			what: fc.constantFrom(
				"burst",
				"run",
				"run",
				"idle",
				"fill",
				"drain",
				"pause",
				"resume",
				"focus",
				"view",
			),
			viewer: fc.integer({ min: 0, max: 2 }),
			count: fc.integer({ min: 1, max: 10 }),
		});
		const property = fc.property(fc.array(action, { maxLength: 40, size: "max" }), async (actions) => {
			const { append, bench, join, run, times } = rig(2_000);
			const ends = [join([0, 1]), join([0, 1]), join([0, 1], "binary")];
			for (const { count, viewer: index, what } of actions) {
				const { sink, viewer } = ends[index]!;
				if (what === "burst") for (let k = 0; k < 50 * count; k++) append();
				else if (what === "run") await run(count * TICK_MS);
				else if (what === "idle") await bench.pass(count * 500);
				else if (what === "fill") sink.bufferedBytes = 2 ** 21;
				else if (what === "drain") sink.bufferedBytes = 0;
				else if (what === "pause" || what === "resume") bench.router[what](viewer);
				else bench.router.watch(viewer, [bench.topic(0)], WATCHED[what]);
			}
			for (const { sink, viewer } of ends) {
				sink.bufferedBytes = 0;
				bench.router.resume(viewer);
			}
			await bench.pass(20_000);
			for (const parts of ends.flatMap(({ sink }) =>
				[0, 1].map((k) => sink.received.get(`s${k}/ecg`) ?? []),
			)) {
				let next = 0;
				for (const { gap, seq, times: received } of parts) {
					expect(Math.sign(seq - next)).toBe(gap === null ? 0 : 1);
					next = seq + received.length;
				}
				expect(next).toBe(times.length);
			}
		});
		await fc.assert(property, { numRuns: 25 });
	});

	it("ends rationing as soon as the limit is removed", async () => {
		const { join, limit, rate, run } = rig(5_000);
		const { sink, viewer } = join(ALL);
		await run(3_000);
		expect(viewer.isRationed).toBe(true);
		limit(undefined);
		await rate(200);
		expect(viewer.isServed).toBe(true);
		expect(sink.notices.at(-1)).toMatchObject({ reason: null });
	});
});
