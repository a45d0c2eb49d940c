import { expect, it, onTestFinished } from "vitest";
import type { LoadReading } from "../../../bio/wires.ts";
import { at, liveSensors, TestDevice } from "../testing/live-sensors.ts";

const BUSY = { signals: { "event loop": 0.95 }, loopDelayP99Ms: 2_000 };
const STARVED = { signals: { "event loop": 0.02, ingress: 1 }, loopDelayP99Ms: 2_000 };
const LOW_MEMORY = { signals: {}, loopDelayP99Ms: 0, memoryProtection: true };

/** Starts one sensor per rate in Hz. */
async function setUp(rates: number[]) {
	const { clock, join, root, watchers, wires } = await liveSensors();
	onTestFinished(() => root.stop());
	const records = await Promise.all(rates.map((_, index) => join(`s${index}`, new TestDevice())));
	for (const [index, rate] of rates.entries()) {
		const samples = Array.from({ length: 50 }, (_, k) =>
			at("level", k, clock.now() - ((49 - k) * 1_000) / rate),
		);
		records[index]!.sensor!.ingest(samples, clock.now());
	}
	const monitor = wires.load.produce("SystemLoadMonitor");
	/** Returns the rates of the sensors that are paused after 10 s at a load. */
	const pausedAt = async (reading: Partial<LoadReading>): Promise<number[]> => {
		monitor.send({ label: "critical", injected: false, memoryProtection: false, ...reading } as LoadReading);
		await clock.advance(10_000);
		return rates.filter((_, index) => records[index]!.sensor!.sentPace.paused);
	};
	return { clock, pausedAt, watchers, wires, first: records[0]! };
}

it.each([BUSY, STARVED, LOW_MEMORY])(
	"neither pauses nor downsamples negligible traffic at %j",
	async (load) => {
		const { first, pausedAt } = await setUp([5, 500]);
		expect(await pausedAt(load)).toEqual([]);
		expect(first.sensor!.config.attributes).toBeUndefined();
	},
);

it.each([BUSY, LOW_MEMORY])(
	"pauses only the fast sensors, and only while that helps, at %j",
	async (load) => {
		const fast = Array<number>(12).fill(500);
		const { pausedAt } = await setUp([1, 5, ...fast]);
		expect(await pausedAt(STARVED)).toEqual([]);
		for (let period = 0; period < 4; period++) await pausedAt(load);
		expect(await pausedAt(load)).toEqual(fast);
		expect(await pausedAt(STARVED)).toEqual([]);
	},
);

it("pauses more sensors only while the server stays behind, and all at once if memory is short", async () => {
	const { pausedAt } = await setUp(Array(40).fill(500));
	const paused = async (reading) => (await pausedAt(reading)).length;
	expect(await paused({ ...BUSY, loopDelayP99Ms: 1_500 })).toBe(0);
	expect(await paused(BUSY)).toBe(0);
	expect(await paused(BUSY)).toBeCloseTo(10, -0.5);
	const half = await paused(BUSY);
	expect(half).toBeCloseTo(20, -0.5);
	expect(await paused({ ...BUSY, loopDelayP99Ms: 1_500 })).toBe(half);
	expect(await paused(LOW_MEMORY)).toBe(40);
	expect(await paused({ signals: { "event loop": 0.2 }, loopDelayP99Ms: 10 })).toBe(0);
});

it("pauses no sensor because of a single long task, but all if the server stays far behind", async () => {
	const { pausedAt } = await setUp(Array(12).fill(500));
	const stalled = { ...BUSY, loopDelayP99Ms: 8_000 };
	expect(await pausedAt(stalled)).toHaveLength(0);
	expect(await pausedAt(stalled)).toHaveLength(12);
});

it.each(["critical", "high"])(
	"resumes a few sensors at a time on a server that has caught up but stays busy, at %s load",
	async (label) => {
		const { pausedAt, wires } = await setUp(Array(40).fill(500));
		wires.allocation
			.produce("ResourceArbiter")
			.send({ epoch: 1, lambda: 0, pauseBelow: 0, contended: false, reason: "" });
		let paused = (await pausedAt(LOW_MEMORY)).length;
		expect(paused).toBe(40);
		for (let step = 0; step < 8; step++) {
			const { length } = await pausedAt({ label, signals: { "event loop": 1 }, loopDelayP99Ms: 400 });
			expect(paused - length).toBeGreaterThan(0);
			expect(paused - length).toBeLessThanOrEqual(8);
			paused = length;
		}
		expect(paused).toBe(0);
	},
);

it("neither pauses a sensor with an alarm nor lengthens its window, unless memory is short", async () => {
	const { first, pausedAt, watchers, wires } = await setUp(Array(12).fill(500));
	watchers.set(first.id, []);
	wires.allocation
		.produce("ResourceArbiter")
		.send({ epoch: 1, lambda: 0, pauseBelow: Infinity, contended: true, reason: "" });
	for (let period = 0; period < 4; period++) await pausedAt(BUSY);
	expect(await pausedAt(BUSY)).toHaveLength(11);
	expect(first.sensor!.config).toMatchObject({ paused: false, recommended_batch_window: 5_000 });
	expect(await pausedAt(LOW_MEMORY)).toHaveLength(12);
});

it.each([false, true])(
	"estimates the loss of a pause unless the device reports it (%s)",
	async (reportsDrops) => {
		const { clock, first, pausedAt } = await setUp([1]);
		expect(await pausedAt({ signals: {}, injected: true })).toEqual([1]);
		await pausedAt({ signals: {}, label: "normal" });
		first.store!.pauses.reportsDrops = reportsDrops;
		first.sensor!.ingest([at("level", 1, clock.now())], clock.now());
		expect(first.dropped?.samples).toBe(reportsDrops ? undefined : 10);
	},
);
