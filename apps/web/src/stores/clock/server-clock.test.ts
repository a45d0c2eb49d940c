import { describe, expect, it, vi } from "vitest";
import { ServerClock } from "./server-clock.ts";

describe("ServerClock", () => {
	it("uses the timestamp with the least delay", () => {
		let local = 1000;
		const clock = new ServerClock(() => local);
		for (const delay of [80, 12, 300, 45]) {
			local += 100;
			clock.observe(local + 5000 - delay);
		}
		expect(clock.offsetMs).toBe(4988);
		expect(clock.now()).toBe(local + 4988);
	});

	it("drops old timestamps, so that it adapts to a corrected device clock", () => {
		let local = 0;
		const clock = new ServerClock(() => local);
		clock.observe(9000);
		for (let i = 0; i < 64; i++) {
			local += 100;
			clock.observe(local + 50);
		}
		expect(clock.offsetMs).toBe(50);
	});

	it("knows the date after a sleep in which the local time stood still, although the device's clock is wrong", () => {
		const wallClock = vi.spyOn(Date, "now").mockReturnValue(500);
		const clock = new ServerClock(() => 0);
		clock.observe(9000);
		wallClock.mockReturnValue(86_400_500);
		const times = [clock.now(), clock.calendarNow()];
		wallClock.mockRestore();
		expect(times).toEqual([9000, 86_409_000]);
	});

	it("ignores jitter of 2 ms or less", () => {
		const clock = new ServerClock(() => 0);
		clock.observe(100);
		clock.observe(101.5);
		expect(clock.offsetMs).toBe(100);
	});
});
