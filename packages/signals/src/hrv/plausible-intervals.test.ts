import { expect, it } from "vitest";
import type { TimedInterval } from "./coherence-across-gaps.ts";
import { arePlausibleIntervals } from "./plausible-intervals.ts";

/** Returns the beats of two minutes. */
function heart(meanMs: number, swingMs = 40): TimedInterval[] {
	const beats: TimedInterval[] = [];
	for (let to = 0; to < 120_000;) {
		const value = meanMs + swingMs * Math.sin(to / 1_600) + 0.3 * swingMs * Math.sin(beats.length ** 2);
		to += value;
		beats.push({ to, value });
	}
	return beats;
}

const withValues = (beats: TimedInterval[], change: (ms: number) => number) =>
	beats.map(({ to, value }) => ({ to, value: change(value) }));
const withTimes = (beats: TimedInterval[], change: (ms: number) => number) =>
	beats.map(({ to, value }) => ({ to: change(to), value }));
const computed = (ms: number): number =>
	Math.round(Math.round(1.024 * Math.floor(60_000 / Math.round(60_000 / ms))) / 1.024);
/** Sends the latest interval at each step, whether or not it is new. */
const held = (beats: TimedInterval[], stepMs: number): TimedInterval[] =>
	Array.from({ length: 118_000 / stepMs }, (_, step) => {
		const to = 2_000 + step * stepMs;
		return { to, value: beats.findLast((beat) => beat.to <= to)!.value };
	});

it.each([
	["a resting heart", heart(900)],
	["a fast, even heart", withValues(heart(400, 3), Math.round)],
	["a constant rhythm", heart(1_000, 0)],
	["an even heart in steps of 8 ms", withValues(heart(1_000, 8), (ms) => 8 * Math.round(ms / 8))],
	["packets of 20 s", withTimes(heart(900), (ms) => 20_000 * Math.ceil(ms / 20_000))],
	["a list that was uploaded at once", withTimes(heart(900), (ms) => ms / 1_000)],
	["a recording with gaps", heart(900).filter((_, index) => index % 40 < 30)],
])("accepts %s", (_, beats) => {
	expect(arePlausibleIntervals(beats)).toBe(true);
});

it.each([
	["computed from about 50 bpm", withValues(heart(1_200), computed)],
	["computed from about 67 bpm", withValues(heart(900, 20), computed)],
	["computed from about 90 bpm", withValues(heart(667, 25), computed)],
	["sent twice", heart(900).flatMap((beat) => [beat, beat])],
	["repeated each second at 50 bpm", held(heart(1_200), 1_000)],
	["held at 50 Hz", held(heart(900), 20)],
])("rejects intervals that are %s", (_, beats) => {
	expect(arePlausibleIntervals(beats)).toBe(false);
});
