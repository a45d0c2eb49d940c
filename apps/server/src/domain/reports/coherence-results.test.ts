import type { BeatInterval } from "@sensocto/results";
import { found, phaseCoherence, withheld } from "@sensocto/results";
import { SeededRng } from "@sensocto/testkit";
import { expect, it } from "vitest";
import { resonanceOf } from "./resonance.ts";
import type { Subject } from "./subjects.ts";

const RATES = [6.5, 6, 5.5, 5, 4.5];

/** Returns beats whose rate swings by `swing` bpm, `rate` times a minute. `rng` adds resting variability. */
function heart(rate: number, swing: number, seconds = 120, rng?: SeededRng): BeatInterval[] {
	const beats: BeatInterval[] = [];
	let noise = 0;
	for (let from = 0; from < seconds * 1_000; from = beats.at(-1)!.to) {
		noise = 0.8 * noise + 1.7 * (rng?.normal() ?? 0);
		const value = 60_000 / (65 + noise + (swing / 2) * Math.sin((2 * Math.PI * rate * from) / 60_000));
		beats.push({ from, to: from + value, value, startsRun: from === 0 });
	}
	return beats;
}

const phase = (rate: number, swing: number, seconds = 120, rmssd = found(40)) =>
	phaseCoherence(heart(rate, swing, seconds), rmssd);

/** Measures beats without the last `lost` of each `period`. */
function withGaps(beats: BeatInterval[], lost: number, period: number) {
	const marked = beats.map((beat, index) => ({ ...beat, startsRun: index % period === 0 }));
	return phaseCoherence(
		marked.filter((_, index) => index % period < period - lost),
		found(40),
	);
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
	expect(resonanceOf(outline(RATES), peaked.with(3, phase(5, 9, 40)))).toEqual({
		rate: null,
		problem: "too_short",
	});
});

it("evaluates only a finished session with several rates", () => {
	const results = sweep([9, 11, 13, 12, 9]);
	expect(resonanceOf(outline(RATES, true), results)).toBeUndefined();
	expect(resonanceOf(outline([6, 6, 6, 5, 12]), results)).toBeUndefined();
});

it.each([
	[1, 60],
	[2, 15],
	[5, 40],
	[12, 90],
])("keeps coherence and swing if %i of every %i beats are missing", (lost, period) => {
	for (const swing of [0, 12]) {
		const beats = heart(6, swing, 400, new SeededRng(1));
		const whole = phaseCoherence(beats, found(40));
		const broken = withGaps(beats, lost, period);
		expect(Math.abs(broken.coherence.value! - whole.coherence.value!)).toBeLessThan(5);
		expect(Math.abs(broken.heart_swing.value! - whole.heart_swing.value!)).toBeLessThan(0.6);
	}
});

it("names gaps as the cause, unless a window fits between them", () => {
	expect(withGaps(heart(6, 12, 300), 20, 50).coherence).toEqual(withheld("too_many_gaps"));
	expect(withGaps(heart(6, 12, 300), 60, 150).coherence.value).toBeGreaterThan(95);
});

it("tolerates a missing rate away from the peak, and marks a peak at the edge", () => {
	const missing = phase(4.5, 9, 40);
	expect(resonanceOf(outline(RATES), sweep([9, 11, 13, 12, 9]).with(4, missing))!.rate).toBe(5.5);
	expect(resonanceOf(outline(RATES), sweep([9, 9, 9, 9, 9]).with(4, missing))!.problem).toBe("too_short");
	expect(resonanceOf(outline(RATES), sweep([8, 9, 10, 12, 14]))).toMatchObject({
		rate: 4.5,
		edge: "slowest",
	});
	expect(resonanceOf(outline(RATES), sweep([14, 12, 10, 9, 8]))).toMatchObject({
		rate: 6.5,
		edge: "fastest",
	});
});
