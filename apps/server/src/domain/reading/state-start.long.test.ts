import { ClockMap, DAY_MS } from "@sensocto/protocol";
import { withSeed } from "@sensocto/testkit";
import { afterAll, beforeAll, expect, it } from "vitest";
import { HistoryReader } from "../../storage/history/read/history-reader.ts";
import { RunningHistory } from "../../storage/history/testing/running-history.ts";
import { ServerClockSignal } from "./clock/server-clock-signal.ts";
import { filtered } from "./computed/filtered-signal.ts";
import type { Signal, TimeRange } from "./signal.ts";
import { MAX_SEARCHED_SAMPLES, withStateStart } from "./state-start.ts";
import { HistorySignal } from "./stored/history-signal.ts";
import { openerOver } from "./testing/opener-over.ts";

const START = Date.parse("2025-06-01");
const ALWAYS = [{ from: -Infinity, to: Infinity }];
const POINTS = { maxPoints: 1_000 };

let history: RunningHistory;
beforeAll(async () => {
	history = await RunningHistory.start();
});
afterAll(() => history?.stop());

/** Stores pairs of a time and a value, and returns a function that opens them for some readable times. */
async function store(samples: [number, unknown][], precision: 64 | "json") {
	const sensor = history.newSensor();
	const described = {
		attributeType: "numeric",
		unit: null,
		samplingRateHz: 1,
		provenance: "real",
		stride: 1,
	};
	const series = sensor.series({ ...described, attributeId: "relay", precision });
	for (const [index, [time, value]] of samples.entries()) {
		series.append(time, value);
		if (index % 50_000 === 49_999) await history.pool.drain();
	}
	await history.pool.drain();
	const reader = new HistoryReader(history.temporary);
	const catalogue = openerOver(reader, { database: history.temporary }).catalogue();
	const context = { reader, given: { of: () => undefined }, registry: { lookup: () => undefined } };
	const { sensorId } = sensor.descriptor;
	return (readable: TimeRange[] = ALWAYS): HistorySignal =>
		new HistorySignal(context, { attributeId: "relay", catalogue, readable, sensorId });
}

async function readFrom(signal: Signal, from: number) {
	const overview = await signal.overview({ from, to: from + 10 }, POINTS);
	const around = await signal.neighbours(overview, { ...POINTS, neighbours: true, outages: false });
	return withStateStart(signal, around);
}

it.each([
	[64, [0, 0.1, Number.NaN]],
	["json", [true, "on", { mode: [1] }]],
] as const)(
	"finds the start of a state of precision %s from any range, within the readable times",
	(precision, values) =>
		withSeed(async (rng) => {
			const samples: [number, unknown][] = [];
			for (let time = START, value = values[0]; samples.length < 400;) {
				if (rng.chance(0.02)) value = rng.pick(values);
				samples.push([time, value]);
				time += rng.chance(0.01) ? DAY_MS : rng.pick([0.25, 1_000, 1_000, 45_000]);
			}
			const open = await store(samples, precision);
			for (let round = 0; round < 12; round++) {
				const sharedAt = rng.chance(0.5) ? Math.floor(rng.pick(samples)[0]) : -Infinity;
				const earlier = Number.isFinite(sharedAt) ? [{ from: -Infinity, to: sharedAt - 100_000 }] : [];
				const shared = samples.filter(([time]) => time >= sharedAt);
				const from = Math.floor(rng.pick(shared)[0]);
				const first = Math.max(
					0,
					shared.findLastIndex(([time]) => time < from),
				);
				const other = shared
					.slice(0, first)
					.findLastIndex(([, value]) => !Object.is(value, shared[first][1]));
				const { since } = await readFrom(open([...earlier, { from: sharedAt, to: Infinity }]), from);
				expect(since).toEqual({ at: shared[other + 1][0], exact: other >= 0 || earlier.length === 0 });
			}
		}),
);

it("finds the start of a computed state", async () => {
	const open = await store(
		Array.from({ length: 600 }, (_, second) => [START + 1_000 * second, second]),
		64,
	);
	const signal = await filtered(open(), "x >= 60", { nowMs: START + DAY_MS });
	expect((await readFrom(signal, START + 500_000)).since).toEqual({ at: START + 60_000, exact: true });
});

it("states the start on the server's clock, with the offset that applied then", async () => {
	const open = await store(
		Array.from({ length: 600 }, (_, second) => [START + 1_000 * second, second >= 60]),
		"json",
	);
	const periods = [
		{ from: START, offset_ms: 5_000, source: "measured" },
		{ from: START + 300_000, offset_ms: 4_500, source: "measured" },
	] as const;
	const signal = new ServerClockSignal(open(), new ClockMap(periods, START + DAY_MS));
	expect((await readFrom(signal, START + 500_000)).since).toEqual({ at: START + 65_000, exact: true });
	expect((await readFrom(signal, START + 30_000)).since).toEqual({ at: START + 5_000, exact: true });
});

it("stops at its limit, and reports that the state is older", async () => {
	const length = MAX_SEARCHED_SAMPLES + 10_000;
	const open = await store(
		Array.from({ length }, (_, index) => [START + 10 * index, Number(index >= 100)]),
		64,
	);
	const endMs = START + 10 * length;
	const { since } = await readFrom(open(), endMs);
	expect(since.exact).toBe(false);
	expect(endMs - since.at).toBeGreaterThan(10 * 100_000);
	expect(endMs - since.at).toBeLessThanOrEqual(10 * MAX_SEARCHED_SAMPLES);
	expect((await readFrom(open(), START + 10 * 100_000)).since).toEqual({ at: START + 1_000, exact: true });
});

it("judges the gaps of any short range by the readable samples around it, and not by the stored rate", async () => {
	const minutes = [0, 1, 2, 3, 4, 5, 6, 7, 20, 21, 22, 23];
	const at = (minute: number): number => START + 60_000 * minute;
	const open = await store(
		minutes.map((minute) => [at(minute), minute]),
		64,
	);
	const gapsOf = async (signal: Signal, from: number, to: number, neighbours: boolean) => {
		const overview = await signal.overview({ from: at(from), to: at(to) }, POINTS);
		const { gaps } = await signal.neighbours(overview, { ...POINTS, neighbours, outages: false });
		return gaps.map((gap) => [gap.from, gap.to]);
	};
	for (const neighbours of [false, true]) {
		for (const to of [2.6, 3.5, 4.5, 5.5]) expect(await gapsOf(open(), 2.5, to, neighbours)).toEqual([]);
		expect(await gapsOf(open(), 6.5, 20.5, neighbours)).toEqual([[at(7), at(20)]]);
	}
	expect(await gapsOf(open(), 10, 11, true)).toEqual([[at(7), at(20)]]);
	expect(await gapsOf(open([{ from: at(3), to: at(4) }]), 3, 4, true)).toEqual([[at(3), at(4)]]);
});
