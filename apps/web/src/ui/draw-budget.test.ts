import { afterEach, expect, it, vi } from "vitest";
import { DrawBudget } from "./draw-budget.ts";

afterEach(() => vi.unstubAllGlobals());

it("draws less while input is lost, but no less than an animation needs", () => {
	let step: FrameRequestCallback = () => {};
	vi.stubGlobal("requestAnimationFrame", (callback: FrameRequestCallback) => {
		step = callback;
		return 1;
	});
	const budget = new DrawBudget();
	const drawn = { ring: 0, pacer: 0 };
	budget.animate(() => drawn.ring++);
	budget.animate(() => drawn.pacer++, 100);
	for (let now = 0; now < 1_000; now += 20) step(now);
	expect(drawn).toEqual({ ring: 50, pacer: 50 });
	budget.report(true);
	budget.report(true);
	for (let now = 1_000; now < 2_000; now += 20) step(now);
	expect(drawn).toEqual({ ring: 54, pacer: 60 });
});

it("waits twice as long before drawing more if that has lost input before", () => {
	const budget = new DrawBudget();
	const reportsUntilFullRate = (): number => {
		let reports = 0;
		for (budget.report(true); budget.intervalMs > 0; reports++) budget.report(false);
		return reports;
	};
	expect([reportsUntilFullRate(), reportsUntilFullRate()]).toEqual([15, 30]);
});
