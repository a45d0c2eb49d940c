import type { BeatInterval } from "@sensocto/formats";
import { expect, it } from "vitest";
import { phaseCoherence, resonanceOf } from "./coherence-results.ts";
import { found, withheld } from "./measures.ts";
import type { Subject } from "./subjects.ts";

const RATES = [6.5, 6, 5.5, 5, 4.5];

/** Measures a phase in which the heart rate swings by `swing` bpm, `rate` times a minute. */
function phase(rate: number, swing: number, seconds = 120, rmssd = found(40)) {
	const beats: BeatInterval[] = [];
	for (let from = 0; from < seconds * 1_000; from = beats.at(-1)!.to) {
		const value = 60_000 / (65 + (swing / 2) * Math.sin((2 * Math.PI * rate * from) / 60_000));
		beats.push({ from, to: from + value, value, startsRun: from === 0 });
	}
	return phaseCoherence(beats, rmssd);
}

const outline = (rates: number[], is_running = false) =>
	({
		is_running,
		phases: rates.map((rate) => ({ pacer_rate: { min: rate, max: rate } })),
	}) as Subject["outline"];
const sweep = (swings: number[]) => RATES.map((rate, index) => phase(rate, swings[index]!));

it("measures a phase's coherence and swing, unless it is short or its variability is withheld", () => {
	const { coherence, heart_swing } = phase(6, 12);
	expect(coherence.value).toBeGreaterThan(95);
	expect(heart_swing.value).toBeCloseTo(12, 0);
	expect(phase(6, 12, 60).coherence).toEqual(withheld("too_short"));
	expect(phase(6, 12, 120, withheld("too_noisy")).coherence).toEqual(withheld("too_noisy"));
});

it("names the rate with the largest swing, if it stands out and the heart followed it", () => {
	const peaked = sweep([9, 11, 13, 12, 9]);
	expect(resonanceOf(outline(RATES), peaked)).toEqual({ rate: 5.5, problem: null });
	const none = { rate: null, problem: null };
	expect(resonanceOf(outline(RATES), sweep([10, 10.3, 10.5, 10, 10]))).toEqual(none);
	expect(resonanceOf(outline(RATES), peaked.with(2, phase(11, 14)))).toEqual(none);
	expect(resonanceOf(outline(RATES), peaked.with(4, phase(4.5, 9, 40)))).toEqual({
		rate: null,
		problem: "too_short",
	});
});

it("evaluates only a finished session with several rates", () => {
	const results = sweep([9, 11, 13, 12, 9]);
	expect(resonanceOf(outline(RATES, true), results)).toBeUndefined();
	expect(resonanceOf(outline([6, 6, 6, 5, 12]), results)).toBeUndefined();
});
