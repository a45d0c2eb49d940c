import { describe, expect, it } from "vitest";
import type { TrendSegment } from "./data/trend-segment.ts";
import { type PanelLine, panelData } from "./panel-data.ts";

const source = (times: readonly number[], values: readonly number[]) => {
	const segment: TrendSegment = {
		length: times.length,
		stride: 1,
		time: (index) => times[index]!,
		value: (index) => values[index]!,
		breakMs: 30,
		gaps: [],
		decimated: false,
		samples: times.length,
	};
	return { segments: () => [segment], version: () => 0 };
};
const line = (of: PanelLine["source"], scale = 1): PanelLine => ({
	source: of,
	component: 0,
	shown: { scale, offset: 0 },
});
const view = { fromMs: 0, toMs: 100, pixelMs: 1 };
const pulse = source([0, 20, 40], [60, 61, 62]);

describe("panelData", () => {
	it("returns a single signal's points, converted to the panel's unit", () => {
		expect(panelData([line(pulse), line(pulse, 10)], view)).toMatchObject({
			x: [0, 20, 40],
			ys: [
				[60, 61, 62],
				[600, 610, 620],
			],
		});
	});

	it("merges signals with different timestamps onto one time axis", () => {
		const breath = source([10, 20, 30], [1, 2, 3]);
		const { x, ys } = panelData([line(breath), line(pulse)], view);
		expect(x).toEqual([0, 10, 20, 20, 30, 40]);
		expect(ys[0]!.filter((value) => value !== undefined)).toEqual([1, 2, 3]);
		expect(ys[1]!.filter((value) => value !== undefined)).toEqual([60, 61, 62]);
		for (const row of ys) expect(row).toHaveLength(x.length);
	});

	it("breaks only the line of the signal that has a gap", () => {
		const broken = source([0, 90], [1, 2]);
		const [, whole] = panelData([line(broken), line(pulse)], view).ys;
		expect(whole).not.toContain(null);
		expect(panelData([line(broken), line(pulse)], view).ys[0]).toContain(null);
	});
});
