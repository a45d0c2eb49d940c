import { describe, expect, it } from "vitest";
import { pacerPath, ratesOf, wavePath } from "./wave-path.ts";

const NOW = 60_000;
const everySecond = (value: (second: number) => number) =>
	Array.from({ length: 61 }, (_, second) => ({ at: second * 1_000, value: value(second) }));
const heights = (path: string) => [...path.matchAll(/[\d.-]+ ([\d.]+)/g)].map(([, y]) => Number(y));
const swing = (path: string) => Math.max(...heights(path)) - Math.min(...heights(path));

describe("wavePath", () => {
	it("fills the height with a large swing, and keeps a steady heart flat", () => {
		expect(
			swing(
				wavePath(
					everySecond((second) => 65 + 8 * Math.sin(second)),
					NOW,
					10,
				),
			),
		).toBeGreaterThan(70);
		expect(
			swing(
				wavePath(
					everySecond((second) => 65 + 0.3 * Math.sin(second)),
					NOW,
					10,
				),
			),
		).toBeLessThan(5);
	});

	it("keeps its scale when one beat is misread", () => {
		const points = everySecond((second) => (second === 59 ? 140 : 65 + 8 * Math.sin(second)));
		const firstHalf = heights(wavePath(points, NOW, 10)).slice(0, 50);
		expect(Math.max(...firstHalf) - Math.min(...firstHalf)).toBeGreaterThan(65);
	});

	it("draws no line across a gap", () => {
		const points = everySecond(() => 60).filter(({ at }) => at < 20_000 || at >= 30_000);
		expect(wavePath(points, NOW, 10).match(/M[\d.]+/g)).toEqual(["M0.0", "M300.0"]);
	});
});

describe("ratesOf", () => {
	it("leaves out intervals that no heart has", () => {
		const intervals = [1_000, 40, 750, 9_000].map((value, at) => ({ at, value }));
		expect(ratesOf(intervals).map(({ value }) => value)).toEqual([60, 80]);
	});
});

describe("pacerPath", () => {
	it("has an area only where the pacer ran", () => {
		expect(pacerPath(() => undefined, NOW)).toBe("");
		const path = pacerPath((time) => (time >= 30_000 ? 1 : undefined), NOW);
		expect(path).toContain("297.5 100.0L300.0 14.0");
	});
});
