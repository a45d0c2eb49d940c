import path from "node:path";
import { expect, type Page, test } from "@playwright/test";
import { rolldown } from "rolldown";
import type * as renderer from "./fixtures/render-sound.ts";

declare global {
	interface Window {
		renderer: typeof renderer;
	}
}

/** The size of a click that a step of 0.001 makes, which is 44 dB below a sound at the default volume. */
const MAX_CLICK = 0.003;
const SILENT = 0.001;
const SOUNDS = ["tone", "breath", "bowl"] as const;

let page: Page;

test.beforeAll(async ({ browser }) => {
	const bundle = await rolldown({ input: path.join(import.meta.dirname, "fixtures/render-sound.ts") });
	const { output } = await bundle.generate({ format: "iife", name: "renderer" });
	page = await browser.newPage();
	await page.addScriptTag({ content: output[0].code });
});
test.afterAll(() => page.close());

const renderChime = (...values: Parameters<typeof renderer.renderChime>) =>
	page.evaluate((each) => window.renderer.renderChime(...each), values);
const renderPacer = (...values: Parameters<typeof renderer.renderPacer>) =>
	page.evaluate((each) => window.renderer.renderPacer(...each), values);

/** Returns the blocks between two times in s. */
const between = (blocks: number[], from: number, to: number) =>
	blocks.slice(Math.round(100 * from), Math.round(100 * to));
const peak = (envelope: number[], from: number, to: number) => Math.max(...between(envelope, from, to));
const sum = (values: number[]) => values.reduce((total, value) => total + value, 0);

for (const [chime, lengthS] of [
	["change", 2.15],
	["end", 3],
	["rose", 1.52],
	["fell", 1.52],
	["lost", 0.55],
	["returned", 0.5],
	["reward", 0.6],
] as const)
	test(`the chime "${chime}" starts on time, and dies away without a click`, async () => {
		const { click, envelope } = await renderChime(chime);
		expect(peak(envelope, 0, 0.5)).toBe(0);
		expect(peak(envelope, 0.5, 0.52)).toBeGreaterThan(0.05);
		expect(peak(envelope, 0, 4)).toBeLessThan(0.2);
		expect(envelope.findLastIndex((level) => level > 0) / 100 - 0.5).toBeCloseTo(lengthS, 1);
		expect(click.size, `at ${click.atS} s`).toBeLessThan(MAX_CLICK);
	});

test("a lost signal has two notes and its return one, and a level's chime rises or falls", async () => {
	for (const [chime, notes] of [
		["lost", 2],
		["returned", 1],
	] as const) {
		const { envelope } = await renderChime(chime);
		expect(envelope.filter((level, index) => level > 0.05 && envelope[index - 1] <= 0.05)).toHaveLength(
			notes,
		);
	}
	for (const [chime, direction] of [
		["rose", 1],
		["fell", -1],
	] as const) {
		const { crossings } = await renderChime(chime);
		const change = sum(between(crossings, 0.85, 0.95)) / sum(between(crossings, 0.53, 0.63)) - 1;
		expect(direction * change).toBeGreaterThan(0.2);
	}
});

test("the measurement finds the click of a sound that breaks off", async () => {
	const { click } = await renderChime("change", 1.2345);
	expect(click.size).toBeGreaterThan(MAX_CLICK);
	expect(click.atS).toBeCloseTo(1.2345, 2);
});

for (const sound of SOUNDS) {
	test(`the pacer's ${sound} marks each stage within 75 ms, and ends with the last breath`, async () => {
		const ratio = { inhale: 3, hold: 2, exhale: 4, hold_out: 1 };
		const request = { do: "start", rate: 6, ratio, duration_ms: 21_000 } as const;
		const { crossings, envelope } = await renderPacer(22, [{ atS: 0, request, sound, volume: 1 }], true);
		expect(peak(envelope, 0, 0.92)).toBe(0);
		expect(peak(envelope, 21.02, 22)).toBe(0);
		for (const startS of [1, 4, 6, 10, 11, 14, 16, 20]) {
			const quietest = Math.min(...between(envelope, startS - 0.3, startS + 0.3));
			// A silent hold has no single quietest moment, so its loud neighbour must start or stop on time.
			expect(Math.min(...between(envelope, startS - 0.07, startS + 0.07)), `at ${startS} s`).toBe(quietest);
		}
		for (const [from, to] of [
			[1, 4],
			[6, 10],
			[11, 14],
			[16, 20],
		]) {
			expect(peak(envelope, from, from + 0.07), `from ${from} s`).toBeGreaterThan(SILENT);
			expect(peak(envelope, to - 0.15, to - 0.07), `until ${to} s`).toBeGreaterThan(0);
			expect(peak(envelope, from, to)).toBeGreaterThan(0.3);
		}
		expect(peak(envelope, 0, 22)).toBeLessThan(0.9);
		expect(peak(envelope, 4.1, 5.9)).toBeLessThan(peak(envelope, 1, 4) / 2);
		// Inhaling ends higher than exhaling.
		expect(sum(between(crossings, 3, 3.5))).toBeGreaterThan(1.2 * sum(between(crossings, 9, 9.5)));
	});

	test(`the pacer's ${sound} has no click when anything changes, pauses or stops`, async () => {
		const others = SOUNDS.filter((each) => each !== sound);
		const { click, envelope } = await renderPacer(
			30,
			[
				{ atS: 0, request: { do: "start" }, sound },
				{ atS: 1.5, volume: 0.2 },
				{ atS: 2, volume: 0.6 },
				{ atS: 2.5, volume: 0.1 },
				{ atS: 3.25, volume: 0.5 },
				{ atS: 3.5, request: { do: "set", rate: 12, ratio: { inhale: 1, hold: 1, exhale: 2 } } },
				{ atS: 5.5, clockStepMs: 730 },
				{ atS: 6.5, clockStepMs: -410 },
				{ atS: 7.5, sound: others[0] },
				{ atS: 8.5, sound },
				{ atS: 9.5, sound: others[1] },
				{ atS: 10.5, sound },
				{ atS: 12, isFrozen: true },
				{ atS: 16, isFrozen: false },
				// A pause stops both the pacer and its sound.
				{ atS: 17, request: { do: "stop" }, sound: null },
				{ atS: 18, request: { do: "start" }, sound },
				// The sound is steepest at the start of a stage.
				{ atS: 19, sound: null },
				{ atS: 19.5, sound },
				{ atS: 22, request: { do: "stop" } },
				{ atS: 24, request: { do: "start", duration_ms: 1_600 } },
				{ atS: 27, request: { do: "start" } },
				{ atS: 28.5, sound: null },
			],
			false,
		);
		expect(click.size, `at ${click.atS} s`).toBeLessThan(MAX_CLICK);
		for (const [from, to] of [
			[14.6, 16],
			[17.35, 18.9],
			[22.25, 24.9],
			[25.7, 27.9],
			[28.85, 30],
		])
			expect(peak(envelope, from, to), `from ${from} s`).toBe(0);
		for (const from of [1, 16, 19, 25, 28])
			expect(peak(envelope, from, from + 1), `from ${from} s`).toBeGreaterThan(SILENT);
	});
}

test.describe("a feedback", () => {
	/** The seconds at which each part ends, and its value. Above 100 is an artifact. */
	const PARTS = [
		[32, 10],
		[35, 10.1],
		[37, 10.3],
		[39, 9.9],
		[41, 200],
		[44, null],
		[47, 10.3],
	] as const;
	const values = Array.from({ length: 4_700 }, (_, index) => PARTS.find(([endS]) => index < 100 * endS)![1]);
	const render = (outputs: ("tone" | "chime")[], end: "stopped" | "frozen") => {
		const feedback = {
			signal_type: "numeric",
			expression: "x",
			direction: "up",
			inhibit: "x > 10 * baseline(x)",
			outputs,
		} as const;
		return page.evaluate((each) => window.renderer.renderFeedback(...each), [
			feedback,
			{ rateHz: 100, values },
			end,
		] as Parameters<typeof renderer.renderFeedback>);
	};

	test("has a tone that differs for a reward, a miss, an artifact and a gap, and is heard for the time on target", async () => {
		const { crossings, envelope, onTargetMs } = await render(["tone"], "stopped");
		const hz = (from: number) => sum(between(crossings, from, from + 1)) / 2;
		expect(peak(envelope, 0, 30)).toBe(0);
		expect(peak(envelope, 30, 30.2)).toBeGreaterThan(0.1);
		expect(peak(envelope, 32.05, 32.1)).toBeGreaterThan(0.1);
		expect(hz(36) / hz(34)).toBeGreaterThan(1.2);
		expect(peak(envelope, 37.2, 39)).toBeCloseTo(0.02, 2);
		expect(hz(38)).toBeLessThan(hz(34));
		expect(peak(envelope, 39.2, 41.7)).toBeLessThan(SILENT);
		expect(peak(envelope, 42.5, 44)).toBeGreaterThan(0.01);
		expect(hz(43)).toBeGreaterThan(2 * hz(36));
		const heardMs = 10 * between(envelope, 31, 47).filter((level) => level > 0.07).length;
		expect(Math.abs(heardMs - onTargetMs)).toBeLessThan(100);
		expect(peak(envelope, 47.35, 51)).toBe(0);
	});

	test("chimes once a second while it rewards", async () => {
		const { envelope } = await render(["chime"], "stopped");
		const strokes = envelope.flatMap((level, index) =>
			index > 3_150 && level > 0.08 && peak(envelope, index / 100 - 0.2, index / 100) <= 0.08 ? index : [],
		);
		expect(strokes.map((index) => Math.floor(index / 100))).toEqual([32, 33, 34, 35, 36, 44, 45, 46]);
		expect(peak(envelope, 47.35, 51)).toBe(0);
	});

	test("falls silent in a frozen tab", async () => {
		const { envelope } = await render(["tone"], "frozen");
		expect(peak(envelope, 47, 48)).toBeGreaterThan(0.1);
		expect(peak(envelope, 48.7, 51)).toBeLessThan(SILENT);
	});
});
