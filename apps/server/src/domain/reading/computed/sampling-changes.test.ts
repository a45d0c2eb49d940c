import { Formula } from "@sensocto/formulas";
import { expect, it } from "vitest";
import { ALL_TIME, type Signal, type TimeRange } from "../signal.ts";
import { Results } from "./results.ts";

/** Returns the times of runs, each with its number of samples and its interval in ms. */
function timesOf(...runs: (readonly [count: number, ms: number])[]): number[] {
	let time = 0;
	return runs.flatMap(([count, ms]) => Array.from({ length: count }, () => (time += ms)));
}

/** Computes an expression over mains hum, with the proposals for 500 Hz. */
async function resultsOf(expression: string, all: number[], range: TimeRange): Promise<Map<number, number>> {
	const signal = {
		readable: [ALL_TIME],
		describe: async () => ({ attributeId: "x", attributeType: "numeric", fields: [] }),
		extent: async () => ({ from: all[0], to: all.at(-1) }),
		overview: async (range: TimeRange) => range,
		neighbours: async ({ to }: TimeRange) => ({ t0: 0, dt: all.filter((time) => time <= to).slice(-1) }),
		async *pages({ from, to }: TimeRange) {
			const inside = all.filter((time) => time >= from && time <= to);
			for (let at = 0; at < inside.length; at += 5_000) {
				const times = Float64Array.from(inside.slice(at, at + 5_000));
				yield { times, values: times.map((ms) => Math.sin((2 * Math.PI * ms) / 20)) };
			}
		},
	} as unknown as Signal;
	const results = new Results({
		formula: new Formula(expression, [{ name: "x", maxGapS: 2, rateHz: 500 }]),
		inputs: new Map([["x", { signal, followsGap: true, followsRate: true }]]),
		nowMs: 1e9,
	});
	const found = new Map<number, number>();
	for await (const { times, values } of results.read(range, { fields: [undefined] }))
		for (const [row, time] of times.entries()) found.set(time, values[row]!);
	return found;
}

it.each([
	["after a gap", 10_000],
	["without a gap", 2],
])("removes hum from each run if the rate changes %s, in any range", async (_, pauseMs) => {
	const times = timesOf([6_000, 4], [1, pauseMs], [6_000, 2]);
	const settled = times.filter((ms) => ms > 3_000 && (ms < 24_000 || ms > 27_000 + pauseMs));
	for (const range of [ALL_TIME, { from: 10_000, to: 10_050 }, { from: 23_900, to: 50_000 }]) {
		const results = await resultsOf("notch(x, 50)", times, { ...range, to: Math.min(range.to, 1e6) });
		const isInside = (ms: number): boolean => ms >= range.from && ms <= range.to;
		expect([...results.keys()]).toEqual(times.filter(isInside));
		expect(settled.filter((ms) => isInside(ms) && !(Math.abs(results.get(ms)!) < 0.01))).toEqual([]);
	}
});

it("finds a short run at another rate that no gap separates", async () => {
	const results = await resultsOf("notch(x, 50)", timesOf([1_000, 4], [6_000, 2]), { from: 0, to: 1e6 });
	expect([results.get(3_504), results.get(9_004)]).toEqual([expect.closeTo(0), expect.closeTo(0)]);
});

it("has unknown results for a run that is too slow for the cutoff", async () => {
	const results = await resultsOf("lowpass(x, 100)", timesOf([500, 20], [1, 9_000], [500, 2]), {
		from: 0,
		to: 1e6,
	});
	expect([results.get(5_000), results.get(19_500)]).toEqual([Number.NaN, expect.closeTo(0, -1)]);
});

it("has a moving average for the time in which the device sent once a minute", async () => {
	const times = timesOf([60, 60_000], [1_000, 2]);
	for (const [from, to] of [
		[1_200_000, 3_000_000],
		[1_230_000, 3_000_000],
		[1_200_000, 1_260_000],
		[1_220_000, 1_240_000],
	] as const) {
		const results = await resultsOf("mean(x * 0 + 7, 10s)", times, { from, to });
		expect(new Set(results.values()), `from ${from}`).toEqual(new Set([7]));
		expect(results.has(from)).toBe(true);
	}
	const results = await resultsOf("mean(x * 0 + 7, 10min)", times, { from: 1_200_000, to: 3_000_000 });
	expect(new Set(results.values())).toEqual(new Set([7]));
});
