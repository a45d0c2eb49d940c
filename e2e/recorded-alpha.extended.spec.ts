import { readFileSync, writeFileSync } from "node:fs";
import path from "node:path";
import type { Page } from "@playwright/test";
import { FEEDBACK_PRESETS } from "@sensocto/protocol";
import { findExternalData, findPython, launchProcess } from "@sensocto/testkit";
import { rolldown } from "rolldown";
import { installPythonPackage, PYTHON } from "../apps/server/test/harness/python-package.ts";
import {
	type RecordedChannel,
	readChannels,
	readEyeState,
} from "../apps/server/test/harness/recorded-channels.ts";
import type { Platform } from "./fixtures/platform.ts";
import type * as renderer from "./fixtures/render-sound.ts";
import { expect, test } from "./fixtures/test.ts";

declare global {
	interface Window {
		renderer: typeof renderer;
	}
}

/** A start and an end in s, counted in samples of the recording. */
type Period = readonly [fromS: number, toS: number];

const DATA = findExternalData("data/eeg");

/** The periods of OpenBCI's recording. They are model-labelled from plots of the signal. */
const OPENBCI = {
	rateHz: 250,
	startS: 20,
	periods: {
		closed: [[50, 75]],
		open: [[77, 82]],
		clench: [
			[82.4, 83.1],
			[84.7, 85.2],
		],
		movement: [[86.3, 88.8]],
	},
} as const;

/** The length of a block of the sound's envelope, in ms. */
const BLOCK_MS = 10;

/** The bells at the end of the baseline have died away after this time, in ms. */
const BELLS_MS = 2_500;

test.skip(DATA === undefined, "needs the EEG recordings");
test.use({ settings: { SIMULATOR_ENABLED: "false" } });
test.beforeEach(async ({ page }) => {
	const bundle = await rolldown({ input: path.join(import.meta.dirname, "fixtures/render-sound.ts") });
	const { output } = await bundle.generate({ format: "iife", name: "renderer" });
	await page.addScriptTag({ content: output[0].code });
});

/**
 * Renders a training from `startS` on, and prints and returns the percentage of each kind of period in which the tone is loud.
 * Checks that the trainer's time on target is that of the sound.
 */
async function listen<Kind extends string>(
	page: Page,
	name: string,
	{ rateHz, values }: renderer.Channel,
	startS: number,
	periods: Record<Kind, readonly Period[]>,
): Promise<Record<Kind, number>> {
	const channel = { rateHz, values: values.slice(startS * rateHz) };
	const { envelope, onTargetMs, trainedMs } = await page.evaluate(
		([feedback, each]) => window.renderer.renderFeedback(feedback, each, "stopped"),
		[FEEDBACK_PRESETS.alpha, channel] as const,
	);
	const end = (1_000 * Math.floor(channel.values.length / rateHz)) / BLOCK_MS;
	const first = end - Math.round(trainedMs / BLOCK_MS);
	const loud = 0.6 * Math.max(...envelope.slice(first + BELLS_MS / BLOCK_MS));
	const blockAt = (seconds: number): number =>
		Math.min(end, Math.max(first, Math.round((1_000 * (seconds - startS)) / BLOCK_MS)));
	const percentOf = (each: readonly Period[]): number => {
		const levels = each.flatMap(([fromS, toS]) => envelope.slice(blockAt(fromS), blockAt(toS)));
		return (100 * levels.filter((level) => level > loud).length) / levels.length;
	};
	const heard = Object.fromEntries(
		Object.entries<readonly Period[]>(periods).map(([kind, each]) => [kind, percentOf(each)]),
	);
	const onTarget = {
		counted: (100 * onTargetMs) / trainedMs,
		sounded: percentOf([[0, Number.POSITIVE_INFINITY]]),
	};
	const figures = Object.entries({ ...heard, ...onTarget }).map(
		([kind, percent]) => `${kind} ${percent.toFixed(1)} %`,
	);
	process.stdout.write(`${name}: ${figures.join(", ")}\n`);
	expect.soft(Math.abs(onTarget.counted - onTarget.sounded), name).toBeLessThanOrEqual(2);
	return heard as Record<Kind, number>;
}

/** Converts a file of OpenBCI's GUI to BrainFlow's format, which has the same columns, with times in s. */
function brainflowRows(file: string): number[][] {
	return readFileSync(file, "utf8")
		.split(/\r?\n/)
		.filter((line) => /^\d/.test(line))
		.map((line) => line.split(",").slice(0, 24).map(Number))
		.map((row) => row.with(22, row[22]! / 1_000));
}

/** Returns the stored values of a channel, and the gaps between them. */
async function stored(
	platform: Platform,
	channel: string,
	fromMs: number,
): Promise<{ values: number[]; gaps: unknown[] }> {
	const pages: { v: number[]; gaps: unknown[] }[] = [];
	// A longer range would be decimated.
	for (let from = fromMs; from < Date.now(); from += 60_000)
		pages.push(
			await platform.api(
				`/api/sensors/cap/attributes/${channel}/history?from=${from}&to=${from + 59_999}&max_points=20000`,
			),
		);
	return { values: pages.flatMap(({ v }) => v), gaps: pages.flatMap(({ gaps }) => gaps) };
}

/** Joins the first seconds of a channel in several runs. */
function joined(name: string, seconds: number, ...runs: RecordedChannel[][]): renderer.Channel {
	const parts = runs.map((channels) => channels.find((channel) => channel.name.startsWith(name))!);
	const { rateHz } = parts[0]!;
	return { rateHz, values: parts.flatMap(({ values }) => values.slice(0, seconds * rateHz)) };
}

test("OpenBCI's recording, played through BrainFlow, is rewarded for closed eyes and not for artifacts", async ({
	page,
	platform,
}, testInfo) => {
	test.skip(!PYTHON || !findPython("brainflow"), "needs BrainFlow");
	test.setTimeout(600_000);
	const rows = brainflowRows(path.join(DATA!, "OpenBCI_GUI-v6-blinks-jawClench-alpha.txt"));
	const file = testInfo.outputPath("recording.csv");
	writeFileSync(file, rows.map((row) => `${row.join("\t")}\n`).join(""));
	const site = await installPythonPackage(testInfo.outputPath());
	const board = ["playback_file", "--file", file, "--master-board", "cyton", "--type", "eeg"];
	const startMs = Date.now();
	const player = await launchProcess(
		PYTHON!,
		[path.join(site, "bin/sensocto-brainflow"), ...board, "--url", platform.url, "--sensor", "cap"],
		{ env: { PYTHONPATH: site, PYTHONUNBUFFERED: "1", no_proxy: "127.0.0.1" } },
	);
	try {
		const count = async () => (await stored(platform, "O2", startMs).catch(() => undefined))?.values.length;
		await expect.poll(count, { timeout: 400_000, intervals: [5_000] }).toBe(rows.length);
	} finally {
		await player.stop();
	}

	for (const channel of ["O1", "O2"]) {
		const { gaps, values } = await stored(platform, channel, startMs);
		expect(gaps).toEqual([]);
		const signal = { values, rateHz: OPENBCI.rateHz };
		const heard = await listen(page, `OpenBCI ${channel}`, signal, OPENBCI.startS, OPENBCI.periods);
		expect.soft(heard.closed).toBeGreaterThan(2 * heard.open);
		expect.soft(heard.clench).toBeLessThanOrEqual(10);
		expect.soft(heard.movement).toBeLessThanOrEqual(10);
	}
});

test("the same preset has the manual's results on two baseline runs of another person", async ({ page }) => {
	const open = await readChannels(path.join(DATA!, "S001R01.edf"));
	const closed = await readChannels(path.join(DATA!, "S001R02.edf"));
	for (const channel of ["O1", "O2"]) {
		const closedFirst = joined(channel, 60, closed, open);
		await listen(page, `Closed first ${channel}`, closedFirst, 0, { closed: [[30, 60]], open: [[60, 120]] });
		const openFirst = joined(channel, 60, open, closed);
		await listen(page, `Open first ${channel}`, openFirst, 0, { closed: [[60, 120]], open: [[30, 60]] });
	}
});

test("the same preset has the manual's results on a consumer headset's recording", async ({ page }) => {
	const channels = readEyeState(path.join(DATA!, "EEG Eye State.arff"));
	const { rateHz, values: states } = channels.at(-1)!;
	const periods: Record<"closed" | "open", Period[]> = { closed: [], open: [] };
	for (let from = 0, to = 1; to <= states.length; to++) {
		if (states[to] === states[from]) continue;
		periods[states[from] === 1 ? "closed" : "open"].push([from / rateHz, to / rateHz]);
		from = to;
	}
	for (const channel of ["O1", "O2"])
		await listen(page, `Eye State ${channel}`, joined(channel, 117, channels), 0, periods);
});
