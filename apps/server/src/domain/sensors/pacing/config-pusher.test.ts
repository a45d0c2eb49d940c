import { type BackpressureConfig, backpressureConfig, type SystemLoad } from "@sensocto/protocol";
import { type Scope, Supervisor } from "@sensocto/supervision";
import { FakeClock } from "@sensocto/testkit";
import { describe, expect, it } from "vitest";
import { CONFIG_TTL_MS, ConfigPusher } from "./config-pusher.ts";

type Level = BackpressureConfig["attention_level"];

/** Creates a pusher whose random generator always returns `random`. */
async function start(random = 0.5) {
	const clock = new FakeClock();
	const pushes: [string, number][] = [];
	const state = { level: "none" as Level, load: "normal" as SystemLoad, offeredMs: Number.POSITIVE_INFINITY };
	let scope!: Scope;
	const root = new Supervisor("root", { strategy: "one_for_one", clock }, [
		{
			id: "sensor",
			create: () => ({
				start(own: Scope) {
					scope = own;
				},
			}),
		},
	]);
	await root.start();
	const began = clock.monotonic();
	const pace = () => backpressureConfig({ ...state, memoryProtection: false, timestamp: clock.now() });
	const made: number[] = [];
	const pusher = new ConfigPusher(scope, {
		pace,
		config: (epoch) => {
			made.push(epoch);
			return { ...pace(), epoch };
		},
		send: (config) =>
			pushes.push([
				`${config.attention_level} ${config.recommended_batch_window}`,
				clock.monotonic() - began,
			]),
		random: () => random,
	});
	const set = (change: Partial<typeof state>, common = false): void => {
		Object.assign(state, change);
		pusher.changed(common);
	};
	return { clock, made, pusher, root, set, pushes };
}

describe("ConfigPusher", () => {
	it("sends an improvement immediately and a slowdown within the jitter", async () => {
		const { clock, set, pushes } = await start();
		set({ level: "high" });
		expect(pushes).toEqual([["high 100", 0]]);
		await clock.advance(1_000);
		set({ level: "none" });
		expect(pushes).toHaveLength(1);
		await clock.advance(125);
		expect(pushes.at(-1)).toEqual(["none 5000", 1_125]);
	});

	it("sends no pause if the viewer returns within three seconds", async () => {
		const { clock, set, pushes } = await start(0);
		set({ level: "high", load: "critical" });
		set({ level: "none" });
		await clock.advance(2_999);
		set({ level: "high" });
		await clock.advance(10_000);
		expect(pushes.map(([text]) => text)).toEqual(["high 500"]);
		set({ level: "none" });
		await clock.advance(3_000);
		expect(pushes.map(([text]) => text)).toEqual(["high 500", "none 25000"]);
	});

	it("sends at most one slowdown in two seconds, with the state at the time of sending", async () => {
		const { clock, set, pushes } = await start(0);
		set({ level: "high" });
		set({ level: "medium" });
		await clock.advance(0);
		set({ level: "low" });
		set({ level: "none" });
		await clock.advance(1_999);
		expect(pushes.map(([text]) => text)).toEqual(["high 100", "medium 500"]);
		await clock.advance(1);
		expect(pushes.at(-1)).toEqual(["none 5000", 2_000]);
	});

	it("replaces a scheduled slowdown with an improvement", async () => {
		const { clock, set, pushes } = await start(0);
		set({ level: "high" });
		set({ level: "low" });
		await clock.advance(10);
		set({ level: "none" });
		await clock.advance(500);
		set({ level: "medium" });
		await clock.advance(5_000);
		expect(pushes.map(([text]) => text)).toEqual(["high 100", "low 2000", "medium 500"]);
	});

	it("sends nothing if a change is reverted or the window differs by at most 25 percent", async () => {
		const { clock, set, pushes } = await start();
		set({ level: "high" });
		set({ level: "medium" });
		set({ level: "high" });
		set({ level: "high", load: "high", offeredMs: 125 });
		await clock.advance(10_000);
		expect(pushes).toHaveLength(1);
		set({ offeredMs: 126 });
		await clock.advance(10_000);
		expect(pushes.at(-1)![0]).toBe("high 126");
	});

	it("spreads a load increase over 500 ms and a decrease over 100 ms", async () => {
		for (const [random, worse, better] of [
			[0, 0, 0],
			[0.999, 475, 75],
		] as const) {
			const { clock, set, pushes } = await start(random);
			set({ load: "critical" }, true);
			await clock.advance(600);
			set({ load: "normal" }, true);
			await clock.advance(200);
			expect(pushes.map(([text]) => text)).toEqual(["none 25000", "none 5000"]);
			expect(Math.floor(pushes[0]![1])).toBe(worse);
			expect(Math.floor(pushes[1]![1] - 600)).toBe(better);
		}
	});

	it("builds a full configuration only to send it", async () => {
		const { clock, made, set, pushes } = await start();
		for (const offeredMs of [4_900, 4_500, 4_000, 3_000, 4_000, 5_000]) set({ offeredMs }, true);
		set({ level: "high" });
		for (const offeredMs of [100, 90, 80]) set({ offeredMs }, true);
		await clock.advance(10_000);
		expect(pushes.map(([text]) => text)).toEqual(["high 100"]);
		expect(made).toEqual([1]);
	});

	it("resends a configuration that is better than the fallback before it expires", async () => {
		const { clock, set, pushes } = await start();
		set({ level: "medium" });
		await clock.advance(CONFIG_TTL_MS * 2);
		const gaps = pushes.slice(1).map(([, at], i) => at - pushes[i]![1]);
		expect(gaps.length).toBeGreaterThanOrEqual(3);
		for (const gap of gaps) expect(gap).toBeLessThanOrEqual(CONFIG_TTL_MS / 2);
		set({ level: "none" });
		await clock.advance(1_000);
		const count = pushes.length;
		await clock.advance(CONFIG_TTL_MS * 2);
		expect(pushes).toHaveLength(count);
	});
});
