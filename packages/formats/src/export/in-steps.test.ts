import fc from "fast-check";
import { expect, it } from "vitest";
import { exportedSignal } from "../testing/exported-signal.ts";
import { inSteps } from "./in-steps.ts";

async function resampled(signal, steps, gapMs) {
	const pages = await Array.fromAsync(inSteps(signal, steps, (time) => time + gapMs).read());
	return {
		times: pages.flatMap(({ times }) => [...times]),
		values: pages.flatMap(({ values }) => [...values]),
	};
}

it("gives each step its mean, or else the last sample that still holds, for any pages", async () => {
	const value = fc.oneof({ weight: 9, arbitrary: fc.integer({ min: -9, max: 9 }) }, fc.constant(Number.NaN));
	const samples = fc.uniqueArray(fc.tuple(fc.integer({ min: -50, max: 300 }), value), {
		selector: ([t]) => t,
	});
	const small = (max) => fc.integer({ min: 1, max });
	await fc.assert(
		fc.asyncProperty(
			samples,
			small(40),
			small(60),
			small(100),
			small(5),
			async (all, everyMs, gapMs, fromMs, page) => {
				all.sort(([a], [b]) => a - b);
				const steps = {
					everyMs,
					fromMs,
					first: Math.floor(fromMs / everyMs),
					last: Math.floor(300 / everyMs),
				};
				const times = Array.from(
					{ length: steps.last - steps.first + 1 },
					(_, k) => (steps.first + k) * everyMs,
				);
				const values = times.map((label) => {
					const start = Math.max(label, fromMs);
					const own = all.filter(([t]) => t >= start && t < label + everyMs).map(([, v]) => v);
					const known = own.filter((v) => !Number.isNaN(v));
					if (own.length > 0) return known.reduce((sum, v) => sum + v, 0) / known.length;
					const [t, v] = all.findLast(([time]) => time < start) ?? [];
					return start - t < gapMs ? v : Number.NaN;
				});
				expect(await resampled(exportedSignal(all, {}, page), steps, gapMs)).toEqual({ times, values });
			},
		),
	);
});

const STEPS = { everyMs: 10, fromMs: 0, first: 0, last: 2 };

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
		],
		{ attributeType: "battery", fields },
	);
	expect((await resampled(battery, { ...STEPS, last: 0 }, 100)).values).toEqual([51, 1]);
});

it("takes the last angle of a step in which the angles wrap around", async () => {
	const headings = exportedSignal(
		[
			[1, 350],
			[2, 10],
			[11, 10],
			[12, 30],
		],
		{ unit: "°" },
	);
	expect((await resampled(headings, { ...STEPS, last: 1 }, 100)).values).toEqual([10, 20]);
});

it("fills a long gap in bounded pages", async () => {
	const steps = { everyMs: 1, fromMs: 0, first: 0, last: 9_999 };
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
