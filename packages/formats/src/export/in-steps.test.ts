import * as fc from "fast-check";
import { expect, it } from "vitest";
import { writeLongTable, writeTable } from "../csv/write-table.ts";
import { exportedSignal } from "../testing/exported-signal.ts";
import { inSteps } from "./in-steps.ts";

async function resampled(signal, steps, gapMs) {
	const pages = await Array.fromAsync(inSteps(signal, steps, (time) => time + gapMs).read());
	return {
		times: pages.flatMap(({ times }) => [...times]),
		values: pages.flatMap(({ values }) => [...values]),
	};
}

it("weights the values of an irregular signal by how long they held, for any pages", async () => {
	const value = fc.oneof({ weight: 9, arbitrary: fc.integer({ min: -9, max: 9 }) }, fc.constant(Number.NaN));
	// Short and long intervals alternate.
	const samples = fc
		.array(fc.tuple(fc.integer({ min: 1, max: 5 }), value))
		.map((all) => all.map(([ms, v], at) => [10 * at - 50 + (at % 2) * (10 - Math.min(ms, 3) - 1), v]));
	const small = (max) => fc.integer({ min: 1, max });
	await fc.assert(
		fc.property(
			samples,
			small(40),
			fc.integer({ min: 19, max: 60 }),
			small(100),
			small(5),
			async (all, everyMs, gapMs, fromMs, page) => {
				const steps = {
					everyMs,
					fromMs,
					untilMs: Number.POSITIVE_INFINITY,
					first: Math.floor(fromMs / everyMs),
					last: Math.floor(300 / everyMs),
				};
				const times = Array.from(
					{ length: steps.last - steps.first + 1 },
					(_, k) => (steps.first + k) * everyMs,
				);
				const values = times.map((label) => {
					const start = Math.max(label, fromMs);
					const held = Array.from({ length: label + everyMs - start }, (_, ms) => {
						const [t, v] = all.findLast(([time]) => time <= start + ms) ?? [];
						const [next] = all.find(([time]) => time > start + ms) ?? [];
						return next - t <= gapMs ? v : Number.NaN;
					}).filter((v) => !Number.isNaN(v));
					// A step in which nothing holds can still have a sample before a gap.
					const inside = all.filter(([t, v]) => t >= start && t < label + everyMs && !Number.isNaN(v));
					const counted = held.length > 0 ? held : inside.map(([, v]) => v);
					return counted.reduce((sum, v) => sum + v, 0) / counted.length;
				});
				expect(await resampled(exportedSignal(all, {}, page), steps, gapMs)).toEqual({ times, values });
			},
		),
	);
});

const STEPS = { everyMs: 10, fromMs: 0, untilMs: 30, first: 0, last: 2 };

it("keeps the last text of a step", async () => {
	const texts = exportedSignal(
		[
			[11, "on"],
			[12, "off"],
		],
		{ precision: "json" },
	);
	expect((await resampled(texts, STEPS, 100)).values).toEqual([null, "off", "off"]);
});

it("averages a battery's level, but not whether it is charging", async () => {
	const fields = ["level", "charging"].map((name) => ({ name, unit: null }));
	const battery = exportedSignal(
		[
			[1, [50, 0]],
			[2, [52, 1]],
			[10, [52, 1]],
		],
		{ attributeType: "battery", fields },
	);
	expect((await resampled(battery, { ...STEPS, last: 0 }, 100)).values).toEqual([expect.closeTo(466 / 9), 1]);
});

it("takes the circular mean of angles", async () => {
	const headings = exportedSignal(
		[
			[0, 350],
			[5, 20],
			[10, 90],
			[15, 270],
			[20, 0],
		],
		{ unit: "°" },
	);
	expect((await resampled(headings, { ...STEPS, last: 1 }, 100)).values).toEqual([5, Number.NaN]);
});

it("keeps a step's first marker in its own step only", async () => {
	const markers = exportedSignal(
		[
			[11, "go"],
			[12, "stop"],
		],
		{ attributeId: "Markers", precision: "json" },
	);
	expect((await resampled(markers, STEPS, 100)).values).toEqual([null, "go", null]);
});

it("fills a long gap in bounded pages", async () => {
	const steps = { everyMs: 1, fromMs: 0, untilMs: 10_000, first: 0, last: 9_999 };
	const pages = await Array.fromAsync(
		inSteps(
			exportedSignal([
				[0, 1],
				[9_999, 2],
			]),
			steps,
			(t) => t,
		).read(),
	);
	expect(pages.map(({ times }) => times.length)).toEqual([2_048, 2_048, 2_048, 2_048, 1_808]);
});

it.each([
	["wide", writeTable, (cell) => `,${cell}`],
	["long", writeLongTable, (cell) => `,${cell},`],
])("leaves the cell of a step without text empty in a %s table", async (_, write, ending) => {
	const markers = exportedSignal([[11, "go"]], { attributeId: "Markers", precision: "json", unit: null });
	const signals = [inSteps(markers, STEPS, (time) => time + 100)];
	const chunks = [];
	for await (const chunk of write({ signals, notes: [], nowMs: 0 })) chunks.push(Buffer.from(chunk));
	const rows = Buffer.concat(chunks).toString().split("\r\n").slice(-4, -1);
	expect(rows).toEqual(["", "go", ""].map((cell) => expect.stringMatching(new RegExp(`${ending(cell)}$`))));
});
