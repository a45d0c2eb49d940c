import { expect, it, onTestFinished } from "vitest";
import type { LoadReading } from "../../../bio/wires.ts";
import { at, liveSensors, TestDevice } from "../testing/live-sensors.ts";

const BUSY = { signals: { "event loop": 0.95 }, loopDelayP99Ms: 2_000 };
const STARVED = { signals: { "event loop": 0.02, ingress: 1 }, loopDelayP99Ms: 2_000 };
const LOW_MEMORY = { signals: {}, memoryProtection: true };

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
		expect(await pausedAt(load)).toEqual(fast);
		expect(await pausedAt(load)).toEqual(fast);
		expect(await pausedAt(STARVED)).toEqual([]);
	},
);

it("starts a pause only on a server that has fallen behind, and ends it once there is time to spare", async () => {
	const { pausedAt } = await setUp(Array(12).fill(500));
	const keepingUp = { ...BUSY, loopDelayP99Ms: 300 };
	expect(await pausedAt(keepingUp)).toHaveLength(0);
	expect(await pausedAt(BUSY)).toHaveLength(12);
	expect(await pausedAt(keepingUp)).toHaveLength(12);
	expect(await pausedAt({ ...keepingUp, signals: { "event loop": 0.2 } })).toHaveLength(0);
});

it.each(["critical", "high"])(
	"resumes a few sensors at a time on a server that is nearly full, at %s load",
	async (label) => {
		const { pausedAt, wires } = await setUp(Array(40).fill(500));
		wires.allocation
			.produce("ResourceArbiter")
			.send({ epoch: 1, lambda: 0, pauseBelow: 0, contended: false, reason: "" });
		let paused = (await pausedAt(BUSY)).length;
		expect(paused).toBe(40);
		for (let step = 0; step < 7; step++) {
			const { length } = await pausedAt({ label, signals: { "event loop": 0.8 }, loopDelayP99Ms: 40 });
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
