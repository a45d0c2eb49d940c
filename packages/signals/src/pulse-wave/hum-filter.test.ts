import { expect, it } from "vitest";
import { HumFilter } from "./hum-filter.ts";

const wave = (hz: number, seconds: number): number => Math.sin(2 * Math.PI * hz * seconds + 1);
const pulse = (seconds: number): number => wave(1.2, seconds) + 0.5 * wave(2.4, seconds);

/** Returns the largest difference between the filtered signal and the pulse, from `fromS` to 40 s. */
function largestError(rateHz: number, hum: (seconds: number) => number, fromS: number): number {
	const filter = new HumFilter(rateHz);
	let largest = 0;
	for (let index = 0; index < 40 * rateHz; index++) {
		const seconds = index / rateHz;
		const error = Math.abs(filter.push(pulse(seconds) + hum(seconds)) - pulse(seconds));
		if (seconds >= fromS) largest = Math.max(largest, error);
	}
	return largest;
}

it.each([
	[125, 50.02],
	[125, 59.95],
	[100, 50],
	[100, 50.03],
	[250, 100],
	[64, 50],
])("removes hum from a wave at %d Hz if it has %d Hz", (rateHz, humHz) => {
	expect(largestError(rateHz, (seconds) => 2 * wave(humHz, seconds), 2)).toBeLessThan(0.15);
});

it("leaves a wave unchanged that has no hum, or whose hum has ended", () => {
	expect(largestError(125, () => 0, 2)).toBe(0);
	expect(largestError(125, (seconds) => (seconds < 10 ? wave(50, seconds) : 0), 25)).toBe(0);
});
