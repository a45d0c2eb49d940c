import { SeededRng } from "@sensocto/testkit";
import { describe, expect, it } from "vitest";
import { SampleClock } from "./sample-clock.ts";

const DATE_MS = 1_000_000;

/** A device whose date is an hour behind the server's, and whose estimate is late by the link's delay. */
class Device {
	monotonic = 5_000;
	offsetMs: number | undefined = 3_600_000;
	delayMs = 0;
	readonly clock: SampleClock = new SampleClock(
		() => this.monotonic,
		() => (this.offsetMs === undefined ? undefined : this.clock.now() + this.offsetMs - this.delayMs),
		DATE_MS,
	);

	/** Lets time pass, and returns the offset of the conversion after each second. */
	run(seconds: number): number[] {
		return Array.from({ length: seconds }, () => {
			this.monotonic += 1_000;
			const now = this.clock.now();
			return this.clock.toServer(now) - now;
		});
	}
}

describe("SampleClock", () => {
	it("keeps the time of an event that is handled late", () => {
		const { clock } = new Device();
		expect(clock.at(4_980)).toBe(DATE_MS - 20);
		expect(clock.at(1_000)).toBe(DATE_MS - 4_000);
	});

	it("uses the current time if an event's timestamp is implausible", () => {
		const { clock } = new Device();
		expect(clock.at(1_700_000_000_000)).toBe(DATE_MS);
		expect(clock.at(0)).toBe(DATE_MS);
	});

	it("adopts the first estimate, however late it comes", () => {
		const device = new Device();
		device.offsetMs = undefined;
		expect(device.run(10).at(-1)).toBe(0);
		device.offsetMs = -1_500;
		expect(device.run(1)).toEqual([-1_500]);
	});

	it("changes no second by more than 2.5 ms while the delay varies, and then reaches the server's time", () => {
		const random = new SeededRng(63);
		const device = new Device();
		device.delayMs = 820;
		const offsets = device.run(5).slice(-1);
		for (let change = 0; change < 100; change++) {
			device.delayMs = random.int(20, 1_800);
			offsets.push(...device.run(random.int(1, 20)));
		}
		device.delayMs = 0;
		offsets.push(...device.run(400));
		for (const [index, offset] of offsets.slice(1).entries())
			expect(Math.abs(offset - offsets[index]!)).toBeLessThan(2.51);
		expect(offsets.at(-1)).toBeCloseTo(3_600_000);
	});

	it("steps after the device has slept", () => {
		const device = new Device();
		device.run(10);
		device.offsetMs = 3_660_000;
		expect(device.run(1)).toEqual([3_660_000]);
	});

	it("ignores a backlog of frames, but follows a clock that was set back", () => {
		const device = new Device();
		device.run(10);
		device.delayMs = 30_000;
		expect(device.run(10).at(-1)).toBeCloseTo(3_600_000 - 2);
		expect(device.run(55).at(-1)).toBeCloseTo(3_570_000);
	});
});
