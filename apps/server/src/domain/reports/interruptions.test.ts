import type { ExportedSignal } from "@sensocto/formats";
import { readTracks } from "@sensocto/results";
import { expect, it } from "vitest";
import { personResults } from "./person-results.ts";

/** What a phone sends in one second; undefined while its page is frozen. */
type Second = { readonly quality: number; readonly reason?: string } | undefined;

const GOOD = { quality: 100 };
const iso = (seconds: number): string => new Date(1_000 * seconds).toISOString();

function signal(attributeId: string, attributeType: string, samples: [number, unknown][]): ExportedSignal {
	const isJson = attributeType === "structured";
	const values = samples.map(([, value]) => value);
	return {
		attributeId,
		attributeType,
		sensorName: "Phone",
		unit: null,
		precision: isJson ? "json" : 64,
		fields: [],
		clockOffsetMs: null,
		async *read() {
			const times = Float64Array.from(samples, ([time]) => time);
			if (times.length > 0) yield { times, values: isJson ? values : Float64Array.from(values) };
		},
	} as unknown as ExportedSignal;
}

/** Measures a fingertip in a rest of 60 s and a paced phase of 180 s. */
async function resultsOf(secondAt: (seconds: number) => Second, paused: { from: string; to: string }[] = []) {
	const sent = Array.from({ length: 240 }, (_, seconds) => [1_000 * seconds, secondAt(seconds)] as const);
	const beats: [number, number][] = [];
	for (let time = 0; time < 240_000;) {
		const interval = Math.round(900 + 60 * Math.sin((2 * Math.PI * time) / 10_000));
		time += interval;
		if (secondAt(Math.floor(time / 1_000))?.quality === 100) beats.push([time, interval]);
	}
	const qualities = sent.flatMap(([time, each]): [number, unknown][] => (each ? [[time, each.quality]] : []));
	const states = sent.flatMap(([time, each]): [number, unknown][] =>
		each?.reason ? [[time, { reason: each.reason }]] : [],
	);
	const tracks = await readTracks([
		signal("pulse_interval", "rr", beats),
		signal("fingertip_quality", "signal_quality", qualities),
		signal("fingertip_state", "structured", states),
	]);
	const phases = [
		{ name: "Rest", from: iso(0), to: iso(60), paced: false },
		{ name: "Paced", from: iso(60), to: iso(240), paced: true, paused },
	];
	const outline = { id: "s", name: "Week 1", from: iso(0), to: iso(240), is_running: false, phases };
	const member = { id: "ada", name: "Ada" };
	return personResults({ detrend: "none", step_ms: 60_000, infos: [], member, outline }, tracks);
}

it("names a hidden page as the cause until the frozen phone sends again", async () => {
	const hiddenUntil = (end: number) => (seconds: number) => {
		if (seconds === 40) return { quality: 100, reason: "hidden" };
		return seconds < 40 || seconds >= end ? GOOD : undefined;
	};
	const returned = await resultsOf(hiddenUntil(100));
	expect(returned.interruptions).toEqual([{ cause: "hidden", seconds: 60 }]);
	expect(returned.pacing!.interruptions).toEqual([{ cause: "hidden", seconds: 40 }]);
	const gone = await resultsOf(hiddenUntil(999));
	expect(gone.paced!.coherence.value).toBeNull();
	expect(gone.pacing!.interruptions).toEqual([{ cause: "hidden", seconds: 180 }]);
});

it("leaves the host's pause out of an interruption", async () => {
	const call = (seconds: number) =>
		seconds >= 100 && seconds < 150 ? { quality: 0, reason: "interrupted" } : GOOD;
	const { pacing } = await resultsOf(call, [{ from: iso(110), to: iso(140) }]);
	expect(pacing!.interruptions).toEqual([{ cause: "interrupted", seconds: 20 }]);
});

it("names no cause if a hidden tab kept measuring", async () => {
	const results = await resultsOf((seconds) => (seconds < 200 ? { ...GOOD, reason: "hidden" } : GOOD));
	expect(results.interruptions).toBeUndefined();
});

it("withholds only the RMSSD of the phases in which the phone bridged many gaps", async () => {
	const plain = await resultsOf(() => GOOD);
	const slow = await resultsOf((seconds) => (seconds >= 55 ? { ...GOOD, reason: "slow" } : GOOD));
	expect(plain.phases[1]!.rmssd.value).toBeGreaterThan(0);
	expect(plain.phases[1]!.coherence.value).toBeGreaterThan(90);
	expect(slow.phases).toEqual([
		plain.phases[0],
		{ ...plain.phases[1], rmssd: { value: null, problem: "too_many_gaps" } },
	]);
	expect(slow.pacing!.interruptions).toEqual([{ cause: "slow", seconds: 180 }]);
});
