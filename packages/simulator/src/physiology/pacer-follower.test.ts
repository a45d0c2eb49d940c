import { type BreathRatio, pacerAt } from "@sensocto/protocol";
import { expect, it } from "vitest";
import { PacerFollower } from "./pacer-follower.ts";

const EVEN = { inhale: 5, hold: 0, exhale: 5 };

/** Returns a person who breathes 14 times a minute, and sees a pacer from 60 s to 660 s. */
function follower(seed: number, steadiness: number, rate = 6, ratio: BreathRatio = EVEN): PacerFollower {
	const run = { at_ms: 60_000, phase: 0, from_rate: rate, ramp_ms: 0, until_ms: 660_000 };
	const pacer = (timeS: number) => (timeS < 60 ? undefined : pacerAt({ rate, ratio, run }, 1_000 * timeS));
	return new PacerFollower({ seed, ratePerMinute: 14, steadiness, pacer });
}

/** Returns the phase at each second. */
const phases = (person: PacerFollower): number[] => Array.from({ length: 840 }, (_, s) => person.phaseAt(s));
const perMinute = (all: number[], from: number, to: number) => (60 * (all[to]! - all[from]!)) / (to - from);

it.each([
	[6, EVEN],
	[3.75, { inhale: 4, hold: 4, exhale: 4, hold_out: 4 }],
])("takes on a pacer's rate of %d, and returns to its own afterwards", (rate, ratio) => {
	const all = phases(follower(1, 1, rate, ratio));
	expect(Math.abs(perMinute(all, 0, 60) - 14)).toBeLessThan(2);
	expect(Math.abs(perMinute(all, 100, 580) - rate)).toBeLessThan(0.3);
	expect(Math.abs(perMinute(all, 700, 830) - 14)).toBeLessThan(2);
	expect(all).toEqual(all.toSorted((a, b) => a - b));
});

it("inhales slightly after the pacer, each person with another delay", () => {
	// The pacer starts a breath at 300 s.
	const offsets = [1, 2, 3, 4].map((seed) => phases(follower(seed, 1))[300]!).map((x) => x - Math.round(x));
	for (const offset of offsets) expect(Math.abs(offset)).toBeLessThan(0.12);
	expect(new Set(offsets.map((each) => each.toFixed(2))).size).toBeGreaterThan(2);
});

it("loses the pacer more often if the person is less steady", () => {
	expect(perMinute(phases(follower(1, 0.4)), 100, 640)).toBeGreaterThan(8);
});

it("makes the heart rate swing most near the resonance rate", () => {
	const swing = (rate: number): number => {
		const person = follower(1, 1, rate);
		const leads = Array.from({ length: 1_200 }, (_, index) => person.heartLeadAt(index / 4)).slice(800);
		return Math.max(...leads.slice(1).map((lead, index) => lead - leads[index]!));
	};
	expect(swing(5.5)).toBeGreaterThan(1.8 * swing(10));
});
