import { expect, it } from "vitest";
import { PlaybackClock } from "./playback-clock.ts";

const MINUTE = { from: 1_000_000, to: 1_059_999, speed: 2, isLoop: false };

it("plays at double speed, stops advancing while paused, and finishes at the end", () => {
	const clock = new PlaybackClock(MINUTE, 5_000);
	expect([clock.liveTime(0, 1_000_000), clock.liveTime(0, 1_004_000)]).toEqual([5_000, 7_000]);
	clock.pause(7_000);
	expect(clock.positionAt(60_000)).toBe(1_004_000);
	expect(clock.isOver(600_000)).toBe(false);
	clock.resume(60_000);
	expect([clock.positionAt(60_000), clock.positionAt(61_000)]).toEqual([1_004_000, 1_006_000]);
	expect([clock.isOver(87_999), clock.isOver(88_000)]).toEqual([false, true]);
	expect(clock.positionAt(999_999)).toBe(MINUTE.to);
});

it("restarts a loop when it ends, at most once per second", () => {
	const clock = new PlaybackClock({ ...MINUTE, isLoop: true }, 0);
	expect([clock.liveTime(1, 1_000_000), clock.positionAt(30_000)]).toEqual([30_000, 1_000_000]);
	expect(clock.isOver(90_000)).toBe(false);
	const short = new PlaybackClock({ from: 0, to: 3, speed: 16, isLoop: true }, 0);
	expect([short.liveTime(1, 0), short.positionAt(500), short.positionAt(1_000)]).toEqual([1_000, 3, 0]);
});
