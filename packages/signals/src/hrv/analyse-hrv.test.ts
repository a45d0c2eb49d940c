import { readFileSync } from "node:fs";
import { findExternalData, withSeed } from "@sensocto/testkit";
import { describe, expect, it } from "vitest";
import { recordedEcg } from "../fixtures/recorded-ecg.ts";
import { analyseHrv, type Hrv } from "./analyse-hrv.ts";
import { classifyBeats, interpolateBeats } from "./classify-beats.ts";
import reference from "./neurokit-reference.json" with { type: "json" };

const MITDB = findExternalData("data/mitdb");
const BEAT_CODES = new Set([1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11, 12, 13, 25, 34, 35, 38, 41]);

function annotatedBeats(record: string): number[] {
	const bytes = readFileSync(`${MITDB}/${record}.atr`);
	const beats: number[] = [];
	for (let at = 0, time = 0; at < bytes.length; at += 2) {
		const [code, number] = [bytes.readUInt16LE(at) >> 10, bytes.readUInt16LE(at) & 1023];
		if (code < 59) time += number;
		if (code === 59) time += (bytes.readUInt16LE(at + 2) << 16) | bytes.readUInt16LE(at + 4);
		at += code === 59 ? 4 : code === 63 ? number + (number & 1) : 0;
		if (BEAT_CODES.has(code)) beats.push(time);
	}
	return beats;
}

/** Intervals around 900 ms that follow a breath of `hz`. */
function breathing(count: number, hz = 0.25, amplitude = 40): number[] {
	let seconds = 0;
	return Array.from({ length: count }, () => {
		const interval = 900 + amplitude * Math.sin(2 * Math.PI * hz * seconds);
		seconds += interval / 1_000;
		return interval;
	});
}

describe("analyseHrv", () => {
	for (const [record, expected] of Object.entries(reference.records))
		it.skipIf(record !== "bundled" && MITDB === undefined)(
			`agrees with NeuroKit2 on record ${record}`,
			() => {
				const beats = record === "bundled" ? recordedEcg.noise12dB().beats : annotatedBeats(record);
				const intervals = beats.slice(1).map((beat, j) => (beat - beats[j]!) / 0.36);
				const { hrv } = analyseHrv([intervals], { correct: false });
				for (const [name, value] of Object.entries(expected)) {
					const tolerance = /lf|hf|dfa/.test(name) ? 0.05 : 0.01;
					expect(Math.abs(hrv![name as keyof Hrv]! - value), name).toBeLessThanOrEqual(tolerance * value);
				}
			},
		);

	it.each([
		[0.1, "lf", "hf"],
		[0.25, "hf", "lf"],
	] as const)("puts the power of a breath of %d Hz into %s", (hz, band, other) => {
		const { corrected_share, hrv } = analyseHrv([breathing(400, hz)]);
		expect(hrv![band]! / (40 ** 2 / 2)).toBeCloseTo(1, 1);
		expect(hrv![other]).toBeLessThan(5);
		expect(corrected_share).toBe(0);
	});

	it("takes no difference across a gap", () => {
		const { gaps, hrv } = analyseHrv([Array(40).fill(600), Array(40).fill(1_000)]);
		expect([gaps, hrv!.rmssd, hrv!.pnn50, hrv!.dfa_alpha1]).toEqual([1, 0, 0, null]);
	});

	it("withholds what a range is too short for", () => {
		expect(analyseHrv([])).toMatchObject({ problem: "too_short", hrv: null, intervals: 0 });
		expect(analyseHrv([breathing(30)])).toMatchObject({ problem: "too_short", hrv: null });
		expect(analyseHrv([breathing(100), breathing(100)]).hrv).toMatchObject({ lf: null, vlf: null });
		// The beats within a condition of two minutes span a little less.
		expect(analyseHrv([breathing(131)]).hrv).toMatchObject({ lf: expect.any(Number), vlf: null });
		expect(analyseHrv([breathing(150)]).hrv).toMatchObject({ lf: expect.any(Number), vlf: null });
	});

	it.each([
		[0.1, 220],
		[0.25, 120],
	])("accepts a deep breath of %d Hz that moves the intervals by %d ms", (hz, amplitude) => {
		expect(analyseHrv([breathing(400, hz, amplitude)])).toMatchObject({ problem: null, corrected_share: 0 });
	});

	it.each([
		["inhalation", [910, 1_000, 1_030, 1_010, 960, 740, 690, 660, 670, 720]],
		["exhalation", [620, 610, 600, 610, 630, 1_080, 980, 850, 720, 650, 630]],
	])("accepts a deep %s that changes the interval within one beat", (_name, breath) => {
		const intervals = Array.from({ length: 110 }, (_, j) => breath[j % breath.length]! + 8 * Math.sin(j * j));
		expect(analyseHrv([intervals])).toMatchObject({ problem: null, corrected_share: 0 });
	});

	it.each([
		["a run of early beats", [640, 630, 640, 630], 4],
		["two long intervals of a steady heart", [1_440, 1_400], 2],
		["two missed beats in a row", [1_790, 1_810], 2],
	])("does not take %s for a breath", (_name, faulty, count) => {
		expect(classifyBeats(breathing(200).toSpliced(100, 0, ...faulty)).abnormal).toBe(count);
	});

	it.each([2, 3, 6, 12, 20])("counts every early beat if one in %d is early", (every) => {
		const intervals = breathing(360).map((interval, j) => interval * ([0.65, 1.35][(j + 1) % every] ?? 1));
		const { abnormal_share, hrv } = analyseHrv([intervals]);
		expect([hrv, Math.abs(abnormal_share! - 1 / every) < 0.01]).toEqual([null, true]);
	});

	it("gives no result for independent intervals", () =>
		withSeed((rng) => {
			const intervals = Array.from({ length: 400 }, () => rng.int(500, 1_100));
			expect(analyseHrv([intervals])).toMatchObject({ hrv: null, problem: "irregular_rhythm" });
		}));

	it("gives no result for many artefacts, unless correction is off", () => {
		const intervals = breathing(300).map((interval, j) => interval + ([-300, 300][j % 14] ?? 0));
		expect(analyseHrv([intervals])).toMatchObject({ problem: "too_many_artefacts", hrv: null });
		expect(analyseHrv([intervals], { correct: false })).toMatchObject({
			problem: null,
			corrected_share: null,
		});
	});
});

describe("classifyBeats", () => {
	const clean = breathing(200);
	const [a, b] = [clean[100]!, clean[101]!];
	it.each([
		["a missed beat", [a + b]],
		["an extra beat", [0.4 * a, 0.6 * a, b]],
		["an ectopic beat with a pause", [a - 300, b + 300]],
		["an early beat without a pause", [a - 300, b]],
	])("corrects %s and leaves the other intervals alone", (_name, faulty) => {
		const rr = clean.toSpliced(100, 2, ...faulty);
		const { abnormal, normal } = classifyBeats(rr);
		const intervalsMs = interpolateBeats(rr, normal);
		expect(abnormal).toBe(1);
		expect(intervalsMs).toHaveLength(clean.length);
		for (const [j, interval] of intervalsMs.entries())
			expect(Math.abs(interval - clean[j]!)).toBeLessThanOrEqual(j >= 100 && j <= 102 ? 80 : 0);
	});
});

describe("detrending", () => {
	const rr = Array.from(
		{ length: 600 },
		(_, n) => 800 + 0.2 * n + 60 * Math.sin(n / 25) + 25 * Math.sin(n / 1.8) + 15 * Math.sin(1.3 * n),
	);

	it("equals SciPy's solution of the smoothness priors", () => {
		// From a natural CubicSpline at 4 Hz, spsolve(I + 500² DᵀD, z) and welch, in SciPy 1.17.
		const hrv = analyseHrv([rr], { detrend: true }).hrv!;
		for (const [key, value] of Object.entries({ mean_rr: 861.378, sdnn: 20.462, rmssd: 16.036 }))
			expect(hrv[key as keyof Hrv]).toBeCloseTo(value, 2);
		expect(hrv.lf! / 308.349).toBeCloseTo(1, 2);
		expect(hrv.hf! / 110.993).toBeCloseTo(1, 2);
		expect(hrv.vlf).toBeLessThan(analyseHrv([rr]).hrv!.vlf! / 100);
	});

	it("lets neither a missed beat nor a gap bend the trend", () => {
		const runs = [rr.toSpliced(100, 2, rr[100]! + rr[101]!), rr.map((interval) => interval + 300)];
		expect(analyseHrv(runs, { detrend: true }).hrv!.sdnn).toBeCloseTo(20.462, 0);
	});
});
