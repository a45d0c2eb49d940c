import type { SystemLoad } from "@sensocto/protocol";
import { beforeEach, describe, expect, it } from "vitest";
import { type Allocation, type LoadReading, type LoadSignal, Wires } from "../../../bio/wires.ts";
import { LensRouter } from "../lens-router.ts";
import { DeliveryBench, type TestSink } from "../testing/delivery-bench.ts";
import { VIEWER_DRAINED_BYTES, VIEWER_THINNED_BYTES } from "../topics/delivery-class.ts";
import { Viewer } from "./viewer.ts";

const UNCONTENDED: Allocation = {
	at: 0,
	epoch: 1,
	lambda: Number.POSITIVE_INFINITY,
	pauseBelow: 0,
	contended: false,
	demanded: 1,
	granted: 1,
	budget: 1_000,
	reason: "",
};

describe("a viewer's pace", () => {
	let bench: DeliveryBench;
	let viewer: Viewer;
	let sink: TestSink;
	let time: number;

	beforeEach(() => {
		bench = new DeliveryBench(2);
		({ sink, viewer } = bench.viewer("binary"));
		time = 1_000;
		bench.router.watch(viewer, [bench.topic(0)], 0);
	});

	/** Streams samples continuously. Every 250 ms, acknowledges the newest frame sent at least `delayMs` earlier. */
	async function stream(ms: number, delayMs: number | null): Promise<void> {
		const sent: { seq: number; at: number }[] = [];
		let elapsed = 0;
		let seen = viewer.seq;
		await bench.pass(ms, () => {
			const at = bench.clock.monotonic();
			for (let k = 0; k < 5; k++) {
				time += 10;
				bench.attributes[0]!.append(time, k, 0);
			}
			if (viewer.seq > seen) sent.push({ seq: viewer.seq, at });
			seen = viewer.seq;
			elapsed += 25;
			if (delayMs === null || elapsed % 250 !== 0) return;
			const last = sent.findLast((frame) => frame.at + delayMs <= at);
			if (last === undefined) return;
			const held = at - last.at - delayMs;
			bench.router.acked(viewer, { seq: last.seq, paintLagMs: 5, heldMs: held + 5 });
		});
	}

	const framesIn = async (ms: number, delayMs: number | null): Promise<number> => {
		const before = sink.frames;
		await stream(ms, delayMs);
		return sink.frames - before;
	};

	it("does not take the server's own delay for a slow connection, nor the wait of queued devices for that delay", async () => {
		const load = bench.wires.load.produce("SystemLoadMonitor");
		await stream(3_000, 20);
		load.send({ label: "normal", loopDelays: [{ ms: 280 }] });
		expect(await framesIn(8_000, 300)).toBeGreaterThan(300);
		load.send({ label: "normal", loopDelays: [{ ms: 5 }], loopDelayP99Ms: 2_000 });
		await stream(8_000, 300);
		expect(sink.notices.at(-1)).toMatchObject({ interval_ms: 1_000, reason: "your connection" });
	});

	it("slows down on a slow connection, notifies the viewer, and recovers within 5 s", async () => {
		expect(await framesIn(3_000, 20)).toBeGreaterThan(100);
		await stream(8_000, 300);
		expect(sink.notices.at(-1)).toEqual({
			interval_ms: 1_000,
			label: "minimal",
			reason: "your connection",
			chosen: "auto",
		});
		expect(await framesIn(4_000, 300)).toBeLessThanOrEqual(5);
		await stream(5_300, 20);
		expect(sink.notices.at(-1)).toEqual({ interval_ms: 25, label: "high", reason: null, chosen: "auto" });
		expect(await framesIn(1_000, 20)).toBeGreaterThanOrEqual(39);
		expect(sink.continuous("s0/ecg")).toBe(true);
		expect(sink.times("s0/ecg")).toEqual(
			Array.from({ length: sink.times("s0/ecg").length }, (_, k) => 1_010 + k * 10),
		);
	});

	it("shares frames with other viewers in the same lane, whatever their watch level", async () => {
		const { sink: other, viewer: looking } = bench.viewer("binary");
		bench.router.watch(looking, [bench.topic(0)], 1);
		expect(bench.groups.size).toBe(2);
		bench.router.choose(viewer, "medium");
		bench.router.choose(looking, "medium");
		expect(bench.groups.size).toBe(1);
		await stream(3_000, null);
		expect(other.times("s0/ecg")).toEqual(sink.times("s0/ecg"));
	});

	it("follows the user's selection regardless of the connection", async () => {
		bench.router.choose(viewer, "low");
		expect(sink.notices).toEqual([{ interval_ms: 350, label: "low", reason: "you chose", chosen: "low" }]);
		expect(await framesIn(3_500, 20)).toBeLessThanOrEqual(11);
		bench.router.choose(viewer, "high");
		await stream(5_000, 400);
		await stream(5_000, 800);
		expect(sink.notices.at(-1)).toEqual({ interval_ms: 25, label: "high", reason: null, chosen: "high" });
		expect(sink.continuous("s0/ecg")).toBe(true);
	});

	it("follows the node's budget, except for focused streams, and names the bottleneck", async () => {
		bench.wires.load
			.produce("SystemLoadMonitor")
			.send({ bottleneck: "event loop", label: "normal" } as LoadReading);
		bench.router.start(bench.scope());
		const { send } = bench.wires.allocation.produce("ResourceArbiter");
		send({ ...UNCONTENDED, lambda: 0.01, contended: true });
		expect(await framesIn(3_000, null)).toBeGreaterThan(100);
		bench.router.watch(viewer, [bench.topic(0)], 1);
		expect(sink.notices.at(-1)).toMatchObject({ interval_ms: 250, reason: "server busy: event loop" });
		expect(await framesIn(3_000, null)).toBeCloseTo(12, -0.5);
		send(UNCONTENDED);
		expect(sink.notices.at(-1)).toEqual({ interval_ms: 25, label: "high", reason: null, chosen: "auto" });
		expect(sink.continuous("s0/ecg")).toBe(true);
	});

	it("is reported with the load label and its bottleneck, once per label change", async () => {
		const load = bench.wires.load.produce("SystemLoadMonitor");
		const read = async (label: SystemLoad, bottleneck: LoadSignal, injected = false) => {
			load.send({ label, bottleneck, injected } as LoadReading);
			await stream(200, 20);
		};
		await read("normal", "memory");
		await read("high", "event loop");
		await read("high", "sockets");
		await read("high", "sockets", true);
		await read("normal", "sockets", true);
		expect(sink.notices.map((notice) => notice.load)).toEqual([
			{ label: "high", injected: false, bottleneck: "event loop" },
			{ label: "high", injected: true, bottleneck: "sockets" },
			undefined,
		]);
		expect(sink.notices.map(({ label, reason }) => [label, reason])).toEqual(Array(3).fill(["high", null]));
	});

	it("is reset to the current budget when the router restarts", () => {
		const { send } = bench.wires.allocation.produce("ResourceArbiter");
		bench.router.start(bench.scope());
		bench.router.watch(viewer, [bench.topic(0)], 1);
		send({ ...UNCONTENDED, lambda: 0.01, contended: true });
		const slowed = [...viewer.watches.values()].map(({ lane }) => lane);
		const context = {
			clock: bench.clock,
			wires: new Wires(),
			sensor: () => ({ clockOffsetMs: 0, store: null }),
		};
		new LensRouter(bench, context).start(bench.scope());
		expect(slowed).not.toEqual([2]);
		expect([...viewer.watches.values()].map(({ lane }) => lane)).toEqual([2]);
	});

	it("is reported as paused when the tab is hidden, and again when delivery resumes", () => {
		bench.router.pause(viewer);
		bench.router.resume(viewer);
		expect(sink.notices.map(({ label, reason }) => [label, reason])).toEqual([
			["paused", "tab hidden"],
			["high", null],
		]);
	});

	it("drops to occasional snapshots after 3 s without an acknowledgement, and recovers on the next one", async () => {
		await stream(2_000, 20);
		await stream(3_300, null);
		expect(sink.notices.at(-1)).toMatchObject({ label: "paused", reason: "your connection" });
		expect(await framesIn(9_000, null)).toBeLessThanOrEqual(9);
		const before = sink.received.get("s0/ecg")!.length;
		bench.router.acked(viewer, { seq: viewer.seq, paintLagMs: 0 });
		const woken = sink.received.get("s0/ecg")!.slice(before);
		expect(woken).toEqual([expect.objectContaining({ times: [time], gap: "your connection" })]);
		await stream(5_000, 20);
		expect(sink.notices.at(-1)).toMatchObject({ label: "high", reason: null });
	});

	it("drops to newest values and extremes, in order, while more than 256 KiB are unsent", async () => {
		sink.bufferedBytes = VIEWER_THINNED_BYTES + 1;
		const samples = await framesIn(5_000, null).then(() => sink.times("s0/ecg").length);
		expect(samples).toBeGreaterThanOrEqual(10);
		expect(samples).toBeLessThanOrEqual(40);
		sink.bufferedBytes = VIEWER_DRAINED_BYTES;
		await stream(1_000, null);
		const parts = sink.received.get("s0/ecg")!;
		parts.reduce((before, part) => {
			const expected = before.seq + before.times.length;
			expect(part.seq).toBeGreaterThanOrEqual(expected);
			expect(part.gap).toBe(part.seq > expected ? "your connection" : null);
			return part;
		});
		expect(sink.times("s0/ecg").at(-1)).toBeGreaterThan(time - 600);
	});

	it("drops to a waveform's minimum, maximum and newest sample while the viewer is behind", async () => {
		const seen: [time: number, value: number][] = [];
		let bufferedBytes = VIEWER_THINNED_BYTES + 1;
		const sendBatch = (_head: string, body: Buffer): void => {
			const { dt, t0, v } = JSON.parse(String(body)).s1.ecg;
			dt.forEach((ms: number, k: number) => void seen.push([t0 + ms, v[k]]));
		};
		const slow = new Viewer(
			{
				sendBatch,
				get bufferedBytes() {
					return bufferedBytes;
				},
			},
			"columns",
		);
		bench.router.watch(slow, [bench.topic(1)], 1);
		const feed = (from: number, values: readonly number[]): void =>
			values.forEach((value, k) => void bench.attributes[1]!.append(from + k * 10, value, 0));
		feed(1_000, [5]);
		await bench.pass(600);
		seen.length = 0;
		feed(2_000, [3, 9, 4, -7, 1, 2]);
		await bench.pass(600);
		expect(seen).toEqual([
			[2_010, 9],
			[2_030, -7],
			[2_050, 2],
		]);
		await bench.pass(2_000);
		expect(seen).toHaveLength(3);
		bufferedBytes = 0;
		feed(3_000, [8, 6]);
		await bench.pass(600);
		expect(seen.at(-1)).toEqual([3_010, 6]);
	});

	it("publishes each acknowledgement's delay once, excluding the time it was withheld", async () => {
		const acks: unknown[] = [];
		bench.wires.acks.consume("test", ({ ackDelayMs, paintLagMs }) => acks.push([ackDelayMs, paintLagMs]));
		bench.router.start(bench.scope());
		await stream(1_000, 20);
		acks.length = 0;
		bench.attributes[0]!.append(time + 10, 1, 0);
		await bench.pass(25);
		await bench.clock.advance(300);
		const ack = { seq: viewer.seq, paintLagMs: 16, heldMs: 216 };
		bench.router.acked(viewer, ack);
		bench.router.acked(viewer, ack);
		expect(acks).toEqual([[100, 16]]);
	});

	it("stays live while the socket buffer still contains the requested seed", async () => {
		for (let k = 0; k < 100; k++) bench.attributes[1]!.append(1_000 + k, k, 0);
		sink.bytesPerFrame = VIEWER_THINNED_BYTES * 2;
		bench.router.watch(viewer, [bench.topic(1)], 1, 60_000);
		sink.bytesPerFrame = 0;
		await stream(1_000, null);
		expect(viewer.service).toBe("live");
	});
});
