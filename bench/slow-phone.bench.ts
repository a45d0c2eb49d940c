import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import type { Page } from "@playwright/test";
import { fakeMediaArgs } from "../e2e/fixtures/chromium.ts";
import type { BenchContext, Result } from "./benchmark.ts";
import { startBrowser } from "./load/browser.ts";
import { openStage, PHONE, startClass } from "./load/class-stage.ts";
import { fingertipVideo } from "./load/fingertip-video.ts";
import { median, significant } from "./statistics.ts";

export const name = "slow-phone";
export const description =
	"A guest measures their pulse on the stage of 24 people, in headless Chromium with a fake camera and a main thread that is throttled four times. Counts the camera frames that reach the pulse detector: through the worker, and through the video element that Safari 16.4 needs";

const RATE_HZ = 30;
const THROTTLING = 4;
/** Time in which the stage adapts its drawing to the throttling, and the time of one turn, in s. */
const ADAPT_S = 10;
const TURN_S = 5;

type Reader = "worker" | "video";

declare global {
	interface Window {
		cameraFrames: Record<Reader, number>;
	}
}

/** Counts the frames that the page receives from each reader. Runs in the browser, before the camera's code loads. */
function countFrames(reader: Reader): void {
	const counts = { worker: 0, video: 0 };
	window.cameraFrames = counts;
	if (reader === "video") Reflect.deleteProperty(window, "MediaStreamTrackProcessor");
	window.Worker = class extends Worker {
		constructor(url: string | URL, options?: WorkerOptions) {
			super(url, options);
			this.addEventListener("message", ({ data }) => data.red !== undefined && counts.worker++);
		}
	};
	const request = HTMLVideoElement.prototype.requestVideoFrameCallback;
	HTMLVideoElement.prototype.requestVideoFrameCallback = function (
		callback: VideoFrameRequestCallback,
	): number {
		counts.video++;
		return request.call(this, callback);
	};
}

/** Returns the frames per second of each turn. */
async function frameRates(page: Page, reader: Reader, turns: number): Promise<number[]> {
	const devTools = await page.context().newCDPSession(page);
	await devTools.send("Emulation.setCPUThrottlingRate", { rate: THROTTLING });
	await sleep(1_000 * ADAPT_S);
	const read = () =>
		page.evaluate((key) => ({ frames: window.cameraFrames[key], at: performance.now() }), reader);
	const rates: number[] = [];
	let before = await read();
	while (rates.length < turns) {
		await sleep(1_000 * TURN_S);
		const after = await read();
		rates.push((1_000 * (after.frames - before.frames)) / (after.at - before.at));
		before = after;
	}
	return rates;
}

export async function run({ log, repeats, root }: BenchContext): Promise<Result> {
	await using resources = new AsyncDisposableStack();
	const folder = mkdtempSync(join(tmpdir(), "slow-phone-"));
	resources.defer(() => rmSync(folder, { recursive: true }));
	const video = join(folder, "fingertip.y4m");
	writeFileSync(video, fingertipVideo());
	const args = [...fakeMediaArgs(RATE_HZ), `--use-file-for-fake-video-capture=${video}`];
	const browser = resources.use(await startBrowser(root, args));
	const { guests, url } = await startClass(root, resources);

	async function measure(reader: Reader): Promise<number> {
		const page = await openStage(browser, url, PHONE, guests[0]!.guest.cookie, async (form) => {
			await form.evaluate(countFrames, reader);
			await form.getByTestId("measure-pulse").check();
		});
		const rates = await frameRates(page, reader, repeats);
		const state = await page.getByTestId("own-quality").innerText();
		log(`${reader}: ${rates.map((rate) => rate.toFixed(1)).join(", ")} frames per second; ${state}`);
		await page.context().close();
		return significant(median(rates), 3);
	}

	const worker = await measure("worker");
	const fallback = await measure("video");
	return {
		metrics: {
			"frames through the worker": { value: worker, unit: "/s" },
			"frames through a video element": { value: fallback, unit: "/s" },
		},
		notes: ["Chromium throttles only the main thread. On a slow phone, the worker is slower too."],
	};
}
