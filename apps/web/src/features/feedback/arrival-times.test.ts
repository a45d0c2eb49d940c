import { expect, it } from "vitest";
import { ArrivalTimes } from "./arrival-times.ts";
import { samplingOf } from "./sampling.ts";

it("spaces an even signal evenly however it arrives, and keeps a long silence as a gap", () => {
	const clock = new ArrivalTimes(samplingOf(4, null));
	const times = [
		clock.timesOf(2, 5_000),
		clock.timesOf(1, 5_000),
		clock.timesOf(2, 5_400),
		clock.timesOf(1, 6_400),
	];
	expect(times).toEqual([[4, 8], [12], [16, 20], [1_024]]);
});

it("gives a slow signal the intervals of its arrivals", () => {
	const clock = new ArrivalTimes(samplingOf(1_000, null));
	const [first, second, third] = [...clock.timesOf(1, 5_000), ...clock.timesOf(2, 5_700)];
	expect(second! - first!).toBeCloseTo(700, 1);
	expect(third).toBeGreaterThan(second!);
});
