import type { ExportedSignal } from "@sensocto/formats";
import { FEEDBACK_PRESETS, FEEDBACK_SIGNALS } from "@sensocto/protocol";
import { expect, it } from "vitest";
import type { EndedPhase } from "./ended-phase.ts";
import { mainFeedback, measureFeedback, readFeedbackTracks } from "./feedback-results.ts";

const { alpha, muscle } = FEEDBACK_PRESETS;
const iso = (seconds: number): string => new Date(1_000 * seconds).toISOString();
const phase = (from: number, to: number, rest: Partial<EndedPhase> = {}): EndedPhase => ({
	name: "",
	paced: false,
	from: iso(from),
	to: iso(to),
	feedback: alpha,
	...rest,
});

/** A time range in seconds with constant values, and optionally the length of its steps in ms. */
type Part = [
	from: number,
	to: number,
	values: Partial<Record<keyof typeof FEEDBACK_SIGNALS, unknown>>,
	stepMs?: number,
];

function tracksOf(...parts: Part[]) {
	const signals = Object.entries(FEEDBACK_SIGNALS).map(([key, attributeId]) => {
		const samples = parts.flatMap(([from, to, values, stepMs = 250]) => {
			const value = values[key as keyof typeof values];
			const length = value === undefined ? 0 : (1_000 * (to - from)) / stepMs;
			return Array.from({ length }, (_, step) => ({ time: 1_000 * from + (step + 1) * stepMs - 1, value }));
		});
		const page = {
			times: Float64Array.from(samples, ({ time }) => time),
			values: samples.map(({ value }) => value),
		};
		return {
			sensorId: "phone",
			sensorName: "Phone",
			attributeId,
			read: () => [page],
		} as unknown as ExportedSignal;
	});
	return readFeedbackTracks(signals);
}

const channel = { reason: "O1 µV" };
const training = { channel, level: 8, target: 6, baseline: 5, onTarget: 100 };
const valuesIn = async (phases: EndedPhase[], ...parts: Part[]) =>
	Object.values(measureFeedback(await tracksOf(...parts), phases, alpha).results).map(
		({ problem, value }) => value ?? problem,
	);

it("leaves out the baseline, pauses and other phases", async () => {
	const other = { ...training, level: 99, onTarget: 0 };
	const paused = [{ from: iso(40), to: iso(50) }];
	expect(
		await valuesIn(
			[phase(0, 60, { paused })],
			[0, 30, { channel, level: 5 }],
			[30, 40, training],
			[40, 50, other],
			[50, 60, { ...training, level: 10, target: 7, onTarget: 50 }],
			[60, 70, other],
		),
	).toEqual([9, 5, 6.5, 75]);
});

it("counts a time without a level against the time on target, but not for the mean", async () => {
	const withheld = { ...training, level: undefined, onTarget: 0 };
	expect(await valuesIn([phase(0, 40)], [0, 10, training], [10, 40, withheld])).toEqual([8, 5, 6, 25]);
	expect(await valuesIn([phase(0, 40)], [0, 40, withheld])).toEqual(["too_noisy", 5, 6, 0]);
});

it("weights the long steps of a hidden tab by their time", async () => {
	const hidden = { ...training, onTarget: 0 };
	expect((await valuesIn([phase(0, 20)], [0, 10, training], [10, 20, hidden, 1_000]))[3]).toBe(50);
});

it("uses only the last channel of a phase", async () => {
	const later = { ...training, channel: { reason: "Cz" }, level: 0.000_012_345_67 };
	const measured = measureFeedback(await tracksOf([0, 20, training], [20, 30, later]), [phase(0, 30)], alpha);
	expect(measured.results.feedback_mean.value).toBe(0.000_012_346);
	expect(measured.trained).toMatchObject({ channel: "Cz", unit: null });
});

it("gives the reason for a missing result", async () => {
	expect(await valuesIn([phase(0, 20)])).toEqual(Array(4).fill("no_data"));
	expect(await valuesIn([phase(0, 20)], [0, 20, { channel, level: 5 }])).toEqual(Array(4).fill("too_short"));
});

it("describes a session by the feedback that ran longest", async () => {
	const phases = [phase(0, 50), phase(50, 110, { feedback: muscle }), phase(110, 140)];
	const tracks = await tracksOf(
		[30, 50, training],
		[50, 110, { ...training, level: 1 }],
		[110, 115, training],
	);
	expect(mainFeedback(tracks, phases)).toMatchObject({
		results: { feedback_mean: { value: 8 } },
		pacing: { feedback: { signal_type: "eeg", unit: "µV" }, duration_s: 80, measured_percent: 50 },
	});
	expect(mainFeedback(tracks, [phase(0, 50, { feedback: undefined })])).toBeUndefined();
});
