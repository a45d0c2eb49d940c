import { describe, expect, it } from "vitest";
import { SystemLoad } from "../../src/domain/load/system-load.ts";

describe("memory use at 86 %, 80 % and 77 % of the limit", () => {
	for (const signal of ["heap", "memory"] as const) {
		it(`turns memory protection on, keeps it on, then turns it off (${signal})`, () => {
			const load = new SystemLoad("production");
			const protection = [0.86, 0.8, 0.77].map((share, index) => {
				const monotonic = 500 * (index + 1);
				const reading = { at: monotonic, monotonic, sojournMs: 0, loopDelayP99Ms: 0 };
				return load.observe({ ...reading, signals: { [signal]: share } }).memoryProtection;
			});
			expect(protection).toEqual([true, true, false]);
			expect(load.memoryProtection).toBe(false);
		});
	}
});
