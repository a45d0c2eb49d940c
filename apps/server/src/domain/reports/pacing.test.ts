import type { Span, Track } from "@sensocto/results";
import { SeededRng } from "@sensocto/testkit";
import { describe, expect, it } from "vitest";
import { personResults } from "./person-results.ts";
import type { Subject } from "./subjects.ts";

type Phase = Subject["outline"]["phases"][number];

const iso = (seconds: number): string => new Date(1_000 * seconds).toISOString();
const track = (kind: Track["kind"], spans: Span[]): Track => ({
	kind,
	sensorName: kind,
	attributeType: kind === "beats" ? "rr" : "respiration",
	shiftMs: 0,
	recorded: spans,
	spans,
});

/** A heart that swings by `swing` bpm with each breath. `rng` adds a slow wave of the blood pressure, and noise. */
function heart(rateAt: (seconds: number) => number, seconds = 300, swing = 10, rng?: SeededRng): Track {
	const beats: Span[] = [];
	let [turns, slow, slowBefore] = [0, 0, 0];
	for (let from = 0; from < 1_000 * seconds; from = beats.at(-1)!.to) {
		// A damped oscillator with a period of about 10 s.
		[slow, slowBefore] = [1.45 * slow - 0.72 * slowBefore + 0.7 * (rng?.normal() ?? 0), slow];
		const value = 60_000 / (66 + slow + (swing / 2) * Math.sin(2 * Math.PI * turns));
		turns += (rateAt(from / 1_000) * value) / 60_000;
		beats.push({ from, to: from + value, value });
	}
	return track("beats", beats);
}

const breaths = (rateAt: (seconds: number) => number, seconds = 300): Track =>
	track(
		"breathing_rate",
		Array.from({ length: seconds / 5 }, (_, k) => ({
			from: 5e3 * k,
			to: 5e3 * (k + 1),
			value: rateAt(5 * k),
		})),
	);

/** Measures five minutes with one paced phase. */
function resultsOf(tracks: Track[], rate = 6, change: Partial<Phase> = {}, step_ms: number | null = 300_000) {
	const range = { from: iso(0), to: iso(300) };
	const phase = { name: "", ...range, paced: true, pacer_rate: { min: rate, max: rate }, ...change };
	const outline = { id: "", name: "", ...range, is_running: false, phases: [phase] };
	const member = { id: "", name: "" };
	return personResults({ detrend: "none", infos: [], member, outline, step_ms }, tracks);
}

const followingOf = (...given: Parameters<typeof resultsOf>) => resultsOf(...given).pacing!.following!;

describe.each([
	["heart", heart],
	["breathing", breaths],
] as const)("judged by the %s", (basis, person) => {
	it.each([3, 4.5, 6, 10, 20])("a person follows a pacer of %d per minute", (rate) => {
		expect(followingOf([person(() => rate)], rate)).toMatchObject({ verdict: "followed", basis });
	});

	it.each([4, 9, 12, 14.6, 20])("a person at %d per minute does not follow a pacer of 6", (rate) => {
		const following = followingOf([person(() => rate)]);
		expect(following).toMatchObject({ verdict: "not_followed", percent: 0 });
		expect(Math.abs(following.rate! - rate)).toBeLessThan(0.5);
	});

	it("a person who gives up halfway follows it partly, and the course shows when", () => {
		const { course, pacing } = resultsOf([person((seconds) => (seconds < 150 ? 6 : 14))]);
		expect(pacing!.following!.verdict).toBe("partly");
		expect([8, 22].map((step) => Math.round(course!.breathing_rate[step]!))).toEqual([6, 14]);
		expect(course!.is_estimated).toBe(basis === "heart");
	});

	it("the measured share is the time with a signal", () => {
		expect(resultsOf([person(() => 6)]).pacing!.measured_percent).toBeGreaterThan(98);
		expect(resultsOf([person(() => 6, 90)]).pacing!.measured_percent).toBe(30);
	});

	it("a pause counts neither as paced nor as measured, and is a gap in the course", () => {
		const paused = [{ from: iso(100), to: iso(160) }];
		const { course, pacing } = resultsOf(
			[person((seconds) => (seconds > 100 && seconds < 160 ? 15 : 6))],
			6,
			{
				paused,
			},
		);
		expect(pacing).toMatchObject({ duration_s: 240, following: { percent: 100 } });
		expect(pacing!.measured_percent).toBeGreaterThan(95);
		expect([5, 12, 23].map((step) => course!.breathing_rate[step] !== null)).toEqual([true, false, true]);
	});
});

it("claims nothing if the pacer's rate changed widely", () => {
	expect(followingOf([breaths(() => 9)], 6, { pacer_rate: { min: 6, max: 12 } }).verdict).toBe("unclear");
});

it("judges only the time after the pacer has slowed down to its rate", () => {
	const slowing = breaths((seconds) => Math.max(6, 14 - (8 * seconds) / 180));
	expect(followingOf([slowing], 6, { pacer_rate: { min: 6, max: 6, ramp_until: iso(180) } })).toMatchObject({
		percent: 100,
	});
	expect(followingOf([slowing], 6, { pacer_rate: { min: 6, max: 6, ramp_until: iso(400) } })).toBeNull();
});

it("trusts the measured breaths more than the heart", () => {
	const { paced, pacing } = resultsOf([heart(() => 6), breaths(() => 15)]);
	expect(paced!.coherence.value).toBeGreaterThan(90);
	expect(pacing).toMatchObject({ source: "heart", following: { verdict: "not_followed", rate: 15 } });
});

it("does not take the blood pressure's slow wave for following, but finds those who follow", () => {
	const shareFollowing = (rate: number, swing: number): number => {
		const seeds = Array.from({ length: 20 }, (_, seed) => new SeededRng(seed + 1));
		const all = seeds.map((rng) => followingOf([heart(() => rate, 300, swing, rng)]));
		return all.filter(({ verdict }) => verdict === "followed").length / all.length;
	};
	expect(shareFollowing(15, 3)).toBeLessThanOrEqual(0.05);
	expect(shareFollowing(6, 10)).toBeGreaterThanOrEqual(0.9);
});

it.each([
	["a noisy heart", [heart(() => 6, 300, 4, new SeededRng(1))]],
	["a heart that gives up", [heart((seconds) => (seconds < 150 ? 6 : 14))]],
	["a heart and a belt", [heart(() => 6, 200), breaths(() => 15)]],
	["no signal", []],
])("the summary for Progress has the report's values for %s", (_, tracks) => {
	const change = { paused: [{ from: iso(100), to: iso(120) }] };
	const { paced, pacing } = resultsOf(tracks, 6, change);
	const summary = resultsOf(tracks, 6, change, null);
	expect([summary.paced, summary.pacing]).toEqual([paced, pacing]);
	expect([summary.timeline, summary.course]).toEqual([[], undefined]);
});
