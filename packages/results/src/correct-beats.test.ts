import type { BeatCorrection, ExportedSignal } from "@sensocto/formats";
import { SeededRng } from "@sensocto/testkit";
import { expect, it } from "vitest";
import { type BeatInterval, correctBeats, withCorrectedBeats } from "./correct-beats.ts";

const intervalsOf = (...runs: number[][]): BeatInterval[] =>
	runs.flatMap((beats) =>
		beats.slice(1).map((to, at) => ({ from: beats[at]!, to, value: to - beats[at]!, startsRun: at === 0 })),
	);
const at = (kind: BeatCorrection["kind"], from: number, to = from): BeatCorrection => ({ kind, from, to });
/** Writes intervals as text: `|` starts a run, and `x` marks an excluded interval. */
const text = (intervals: readonly BeatInterval[]) =>
	intervals.map((each) => `${each.startsRun ? "|" : ""}${each.value}${each.isExcluded ? "x" : ""}`).join(" ");

const TWO_RUNS = intervalsOf([0, 800, 1_100, 1_600, 3_200, 4_000], [7_200, 8_000, 8_800]);

it.each<[string, BeatCorrection[], string]>([
	["joins the intervals of a removed beat", [at("remove", 1_130)], "|800 800 1600 800 |800 800"],
	[
		"drops the interval of a removed first or last beat",
		[at("remove", 0), at("remove", 4_000)],
		"|300 500 1600 |800 800",
	],
	["ignores a removal far from any beat", [at("remove", 2_400)], "|800 300 500 1600 800 |800 800"],
	["splits the interval of an added beat", [at("add", 2_400)], "|800 300 500 800 800 800 |800 800"],
	[
		"adds no beat twice",
		[at("add", 2_400), at("add", 2_410), at("add", 810)],
		"|800 300 500 800 800 800 |800 800",
	],
	["moves a beat in any order", [at("add", 1_150), at("remove", 1_100)], "|800 350 450 1600 800 |800 800"],
	["closes a gap that added beats fill", [at("add", 5_600)], "|800 300 500 1600 800 1600 1600 800 800"],
	["keeps a gap that added beats do not fill", [at("add", 4_150)], "|800 300 500 1600 800 |800 800"],
	["marks both intervals of an excluded beat", [at("exclude", 1_600)], "|800 300 500x 1600x 800 |800 800"],
	["turns an excluded range into a gap", [at("exclude", 1_100, 1_600)], "|800 |800 |800 800"],
])("%s", (_, corrections, expected) => {
	expect(text(correctBeats(TWO_RUNS, corrections))).toBe(expected);
});

it("restores the true intervals, wherever the pages end and whatever the unit", async () => {
	for (let seed = 0; seed < 50; seed++) {
		const rng = new SeededRng(seed);
		const truth = [0];
		while (truth.length < 200) truth.push(truth.at(-1)! + 700 + Math.floor(200 * rng.next()));
		const missed = truth.filter(
			(_, index) => index > 1 && index < 198 && index % 2 === 0 && rng.next() < 0.05,
		);
		const extra = truth.slice(0, -1).flatMap((time) => (rng.next() < 0.03 ? time + 300 : []));
		const stored = intervalsOf(
			[...truth.filter((time) => !missed.includes(time)), ...extra].sort((a, b) => a - b),
		);
		const size = 1 + Math.floor(40 * rng.next());
		const signal = withCorrectedBeats({
			attributeType: "rr",
			unit: "s",
			precision: 64,
			source: null,
			corrections: [...missed.map((time) => at("add", time)), ...extra.map((time) => at("remove", time))],
			async *read() {
				for (let from = 0; from < stored.length; from += size) {
					const page = stored.slice(from, from + size);
					yield {
						times: Float64Array.from(page, ({ to }) => to),
						values: Float64Array.from(page, ({ value }) => value / 1_000),
					};
				}
			},
		} as unknown as ExportedSignal);
		const pages = await Array.fromAsync(signal.read());
		expect(pages.flatMap(({ times }) => [...times])).toEqual(truth.slice(1));
		expect(pages.flatMap(({ values }) => [...values])).toEqual(
			intervalsOf(truth).map(({ value }) => value / 1_000),
		);
	}
});
