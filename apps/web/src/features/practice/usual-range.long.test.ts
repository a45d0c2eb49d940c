import { heartCoherence } from "@sensocto/signals";
import { SeededRng } from "@sensocto/testkit";
import { describe, expect, it } from "vitest";
import { placeIn, usualRange } from "./usual-range.ts";

type Key = Parameters<typeof usualRange>[1];
type Person = (rng: SeededRng) => number;

/** Returns the coherence of five minutes, for a heart whose swing in bpm differs from day to day. */
function coherenceOf(rng: SeededRng, usualSwing: number): number {
	const swing = usualSwing * Math.exp(0.2 * rng.normal());
	const windows = Array.from({ length: 5 }, () => windowOf(rng, swing));
	return windows.reduce((sum, each) => sum + each, 0) / windows.length;
}

/** Returns the coherence of one window with this swing, on top of resting variability. */
function windowOf(rng: SeededRng, swing: number): number {
	const intervals: number[] = [];
	let noise = 0;
	for (let ms = 0; ms < 75_000; ms += intervals.at(-1)!) {
		noise = 0.8 * noise + 1.2 * rng.normal();
		intervals.push(60_000 / (66 + noise + (swing / 2) * Math.sin((2 * Math.PI * ms) / 10_000)));
	}
	const result = heartCoherence(intervals);
	return typeof result === "string" ? windowOf(rng, swing) : 100 * result.share;
}

/** Returns the shares of reports that say "above" and "below", after `count` earlier sessions. */
function verdicts(key: Key, count: number, earlier: Person, latest = earlier) {
	const rng = new SeededRng(1);
	const [before, now] = [earlier, latest].map((person) => Array.from({ length: 300 }, () => person(rng)));
	const draw = (pool: number[]): number => pool[rng.int(0, pool.length - 1)]!;
	const places = Array.from({ length: 4_000 }, () => {
		const values = Array.from({ length: count }, () => draw(before!));
		return placeIn(usualRange(values, key)!, draw(now!), 0);
	});
	const shareOf = (place: string): number => places.filter((each) => each === place).length / places.length;
	return { above: shareOf("above"), below: shareOf("below") };
}

describe.each([5, 11])("after %i sessions", (count) => {
	it.each<[string, Key, Person]>([
		["a low coherence", "coherence", (rng) => coherenceOf(rng, 4)],
		["a high coherence", "coherence", (rng) => coherenceOf(rng, 16)],
		["a heart rate", "heart_rate", (rng) => 66 + 5 * rng.normal()],
		["a skewed RMSSD", "rmssd", (rng) => 40 * Math.exp(0.35 * rng.normal())],
	])("rarely calls %s of an unchanged person unusual", (_name, key, person) => {
		const { above, below } = verdicts(key, count, person);
		expect(above + below).toBeLessThanOrEqual(0.065);
	});

	it("finds a real change in either direction", () => {
		const beginner: Person = (rng) => coherenceOf(rng, 4);
		const practised: Person = (rng) => coherenceOf(rng, 16);
		expect(verdicts("coherence", count, beginner, practised).above).toBeGreaterThan(0.85);
		expect(verdicts("coherence", count, practised, beginner).below).toBeGreaterThan(0.85);
	});
});

it("is the prediction interval of at least five values", () => {
	expect(usualRange([60, 62, 64, 66], "heart_rate")).toBeUndefined();
	// 64 ± 2.776 × √10 × √1.2
	const [low, high] = usualRange([60, 62, 64, 66, 68], "heart_rate")!;
	expect(low).toBeCloseTo(54.38, 1);
	expect(high).toBeCloseTo(73.62, 1);
});

it("allows for the error of the measurement, and stays within the possible values", () => {
	const range = usualRange([99, 99, 99, 99, 99], "coherence")!;
	expect(range.map(Math.round)).toEqual([96, 100]);
	expect([95.4, 95.6].map((value) => placeIn(range, value, 0))).toEqual(["below", "within"]);
});

it("leaves out the start of a steady rise", () => {
	const [low] = usualRange(
		Array.from({ length: 40 }, (_, index) => 46 + index),
		"coherence",
	)!;
	expect(low).toBeGreaterThan(65);
});
