import { withSeed } from "@sensocto/testkit";
import { expect, it } from "vitest";
import { GapFinder } from "./gap-finder.ts";

/** Returns the lengths of the gaps among runs of equal intervals. */
function gapsOf(expectedGapMs: number, ...runs: (readonly [count: number, ms: number])[]): number[] {
	let time = 0;
	const times = runs.flatMap(([count, ms]) => Array.from({ length: count }, () => (time += ms)));
	return lengthsOf([0, ...times], expectedGapMs);
}

function lengthsOf(times: readonly number[], expectedGapMs: number): number[] {
	const finder = new GapFinder(expectedGapMs);
	for (const time of times) finder.see(time);
	return finder.finish().map(({ from, to }) => to - from);
}

it.each([3, 15_000, 3_600_000])("finds the same gaps whether the present limit is %d ms", (limitMs) => {
	expect(gapsOf(limitMs, [3_000, 60_000], [3_000, 5_000], [20, 60_000])).toEqual([]);
	expect(gapsOf(limitMs, [50, 60_000], [1, 240_000], [3_000, 5_000], [1, 20_000], [9, 5_000])).toEqual([
		240_000, 20_000,
	]);
	expect(gapsOf(limitMs, [500, 1], [1, 40], [500, 1], [2, 9_000], [500, 4])).toEqual([40, 9_000, 9_000]);
});

it("judges an interval without neighbours by the present limit", () => {
	expect([gapsOf(100, [1, 99]), gapsOf(100, [1, 101])]).toEqual([[], [101]]);
});

it.each([
	["share a timestamp", (index: number) => 12 * Math.floor(index / 12) + (index % 12) / 100],
	["are evenly spaced", (index: number) => index],
])("finds only a loss among late packets whose samples %s", (_, place) =>
	withSeed((rng) => {
		const delaysMs = Array.from({ length: 600 }, (_, packet) => [0, 15][packet % 4] ?? 15 * rng.next());
		const times = Array.from(
			{ length: 7_200 },
			(_, index) => place(index) / 0.256 + delaysMs[Math.floor(index / 12)]!,
		);
		times.splice(3_600, 240);
		expect(
			lengthsOf(
				times.sort((a, b) => a - b),
				12,
			),
		).toEqual([expect.closeTo(960, -2)]);
	}),
);

it("finds a loss among packets whose jitter adds up to more than its length", () => {
	const times = Array.from({ length: 7_200 }, (_, index) => {
		const packet = Math.floor(index / 12);
		return 48 * packet + [0, 30, 20, 10][packet % 4]! + (index % 12) / 100;
	});
	times.splice(3_600, 96);
	expect(lengthsOf(times, 12)).toEqual([expect.closeTo(422, -1)]);
});
