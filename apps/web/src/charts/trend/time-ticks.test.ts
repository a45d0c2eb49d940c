import { expect, it } from "vitest";
import { elapsedText, readElapsed } from "./time-text.ts";
import { timeTicks } from "./time-ticks.ts";
import { fittedWindow } from "./trend-window.ts";

it("counts from the start of a recording", () => {
	const texts = (fromMs, toMs) => timeTicks({ fromMs, toMs }, 300, 123).map(({ text }) => text);
	expect(texts(174_000, 181_000)).toEqual(["2:54", "2:56", "2:58", "3:00"]);
	expect(texts(123, 128)).toEqual(["0:00.000", "0:00.002", "0:00.004"]);
	expect(readElapsed(elapsedText(3_723_500, 1))).toBe(3_723_500);
	expect(readElapsed("1:x")).toBeNaN();
});

it("labels every zoom with a few distinct ticks, and days at local midnight", () => {
	const toMs = Date.UTC(2026, 3, 2, 7, 11);
	for (let windowMs = 5; windowMs < 1.5e12; windowMs *= 1.7) {
		const ticks = timeTicks({ fromMs: toMs - windowMs, toMs }, 600, undefined);
		expect(ticks.length).toBeGreaterThan(1);
		expect(ticks.length).toBeLessThan(10);
		expect(ticks[0].text).not.toBe(ticks[1].text);
		if (windowMs > 4e8) expect(ticks.filter(({ atMs }) => new Date(atMs).getHours() !== 0)).toEqual([]);
	}
});

it("keeps a window within a recording", () => {
	const bounds = { fromMs: 1_000, toMs: 2_000 };
	expect(fittedWindow({ fromMs: 0, toMs: 9_000 }, bounds)).toEqual({ toMs: 2_000, windowMs: 1_000 });
	expect(fittedWindow({ fromMs: 0, toMs: 100 }, bounds)).toEqual({ toMs: 1_100, windowMs: 100 });
	expect(fittedWindow({ fromMs: 3_000, toMs: 3_001 }, bounds)).toEqual({ toMs: 2_000, windowMs: 5 });
});
