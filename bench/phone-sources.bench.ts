import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import type { Page } from "@playwright/test";
import { rolldown } from "rolldown";
import { fakeMediaArgs } from "../e2e/fixtures/chromium.ts";
import { addMotionSensors, type MotionRow } from "../e2e/fixtures/recorded-phone.ts";
import type { BenchContext, Metric, Result } from "./benchmark.ts";
import { startBrowser } from "./load/browser.ts";
import { fingertipVideo } from "./load/fingertip-video.ts";
import { taskSeconds } from "./load/main-thread.ts";
import { median, significant } from "./statistics.ts";

export const name = "phone-sources";
export const description =
	"The pulse, breathing, movement and tilt sources together in headless Chromium, with a fake camera and virtual motion sensors. Measures the CPU time of the page's main thread, without the UI. The page reads the camera itself, as in Safari 16.4";

const RATES_HZ = { frames: 30, events: 60 };
const SETTLE_S = 20;
const TURN_S = 8;

/** CPU time in percent of a core, and the input per second. */
type Turn = Record<"percent" | keyof typeof RATES_HZ, number>;

/** Returns one reading of a phone on a belly at 15 breaths per minute. */
function belly(_: unknown, event: number): MotionRow {
	const seconds = event / RATES_HZ.events;
	const angle = 0.2 + 0.02 * Math.sin((Math.PI * seconds) / 2);
	const gravity = { x: 0, y: 9.81 * Math.sin(angle), z: 9.81 * Math.cos(angle) };
	return { time_ms: 1_000 * seconds, ...gravity, beta: (180 * angle) / Math.PI, gamma: 0, ref_per_min: 15 };
}

export async function run({ repeats, root }: BenchContext): Promise<Result> {
	const folder = mkdtempSync(join(tmpdir(), "phone-sources-"));
	const video = join(folder, "fingertip.y4m");
	try {
		writeFileSync(video, fingertipVideo());
		await using browser = await startBrowser(root, [
			...fakeMediaArgs(RATES_HZ.frames),
			`--use-file-for-fake-video-capture=${video}`,
		]);
		return resultOf(
			await measure(
				await browser.newPage({ permissions: ["accelerometer", "camera", "gyroscope"] }),
				repeats,
			),
		);
	} finally {
		rmSync(folder, { recursive: true });
	}
}

async function measure(page: Page, repeats: number): Promise<Turn[]> {
	const bundle = await rolldown({ input: join(import.meta.dirname, "load", "sensing-page.ts") });
	const { output } = await bundle.generate({ codeSplitting: false });
	await bundle.close();
	await page.route("**", (route) => route.fulfill({ contentType: "text/html", body: "<body>" }));
	const play = await addMotionSensors(page);
	await page.goto("http://localhost/");
	const stop = new AbortController();
	const length = 2 * (SETTLE_S + repeats * TURN_S) * RATES_HZ.events;
	const playing = play(Array.from({ length }, belly), stop.signal);
	try {
		await page.addScriptTag({ type: "module", content: output[0].code });
		await sleep(1_000 * SETTLE_S);
		const turns: Turn[] = [];
		while (turns.length < repeats) turns.push(await measureTurn(page));
		return turns;
	} finally {
		stop.abort();
		await playing;
	}
}

async function measureTurn(page: Page): Promise<Turn> {
	const session = await page.context().newCDPSession(page);
	await session.send("Performance.enable", { timeDomain: "threadTicks" });
	const read = async (): Promise<Record<string, number>> => ({
		...(await page.evaluate<object>("({ ...counts, seconds: performance.now() / 1000 })")),
		cpu: await taskSeconds(session),
	});
	const before = await read();
	await sleep(1_000 * TURN_S);
	const after = await read();
	await session.detach();
	const perSecond = (key: string): number =>
		(after[key]! - (before[key] ?? 0)) / (after.seconds! - before.seconds!);
	for (const attribute of ["pulse", "respiration", "accelerometer", "euler"])
		if (!(perSecond(attribute) > 0)) throw new Error(`the sources sent no ${attribute}`);
	const frames = perSecond("frames");
	const events = perSecond("events");
	const delivered = Math.min(1, frames / RATES_HZ.frames, events / RATES_HZ.events);
	return { percent: (100 * perSecond("cpu")) / delivered, frames, events };
}

function resultOf(turns: readonly Turn[]): Result {
	const metric = (key: keyof Turn, unit: string): Metric => ({
		value: significant(median(turns.map((turn) => turn[key])), 3),
		unit,
	});
	const cpu = metric("percent", "%");
	return {
		metrics: { "main thread": cpu, frames: metric("frames", "/s"), "motion events": metric("events", "/s") },
		notes: ["If a busy machine drops frames or events, the CPU time is scaled up to the full rates."],
	};
}
