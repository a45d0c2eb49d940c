import { isViewWindow } from "@sensocto/protocol";
import { expect, it } from "vitest";
import { defaultWindow } from "./trend-window.ts";

it("defaults to a window that suits the fastest signal", () => {
	expect(defaultWindow([4, 60_000])).toBe(10_000);
	expect(defaultWindow([1000])).toBe(60_000);
	expect(defaultWindow([5000])).toBe(300_000);
	expect(defaultWindow([60_000])).toBe(3_600_000);
	expect(defaultWindow([300_000])).toBe(86_400_000);
	expect(defaultWindow([])).toBe(3_600_000);
});

it("accepts any window from 5 ms to 50 years, in integer milliseconds", () => {
	expect([5, 7_345, 30 * 86_400_000].every(isViewWindow)).toBe(true);
	expect([4, 1500.5, Number.NaN, 51 * 366 * 86_400_000].some(isViewWindow)).toBe(false);
});
