import { setTimeout as sleep } from "node:timers/promises";
import type { Page } from "@playwright/test";
import type { BenchContext, Result } from "./benchmark.ts";
import type { Breather } from "./load/breathing-group.ts";
import { startBrowser } from "./load/browser.ts";
import { openStage, PHONE, startClass } from "./load/class-stage.ts";
import { watchMainThread } from "./load/main-thread.ts";
import { median, significant } from "./statistics.ts";

export const name = "stage";
export const description =
	"24 guests send their breathing, heartbeats and signal quality in a paced session, each over their own connection. One headless Chromium at a time shows the stage: as the host on a laptop, and as a guest on a phone. Measures the main thread's CPU time per frame, the WebSocket bytes that the phone receives, and the time from a step in another guest's breathing curve until that guest's ring has covered half of it";

/** Measuring time per repetition, in s. */
const SECONDS = 5;
/** Time between two steps of the probe's breathing curve, in ms. It is no multiple of a batch window. */
const STEP_MS = 1_130;

const LAPTOP = { viewport: { width: 1366, height: 768 } };

/** Returns the kB per second that a page receives on its WebSockets. */
async function receivedRate(page: Page, seconds: number): Promise<number> {
	const session = await page.context().newCDPSession(page);
	let bytes = 0;
	session.on("Network.webSocketFrameReceived", ({ response: { opcode, payloadData } }) => {
		const length = Buffer.byteLength(payloadData, opcode === 1 ? "utf8" : "base64");
		bytes += length + (length < 126 ? 2 : 4);
	});
	await session.send("Network.enable");
	await sleep(seconds * 1_000);
	await session.detach();
	return bytes / seconds / 1_000;
}

/** Returns the times from each step of a guest's curve until the frame in which their ring passes its middle size. */
async function breathLatencies(page: Page, probe: Breather, seconds: number): Promise<number[]> {
	const steps: number[] = [];
	let isFull = false;
	probe.curve = (at) => {
		const isNowFull = Math.floor(at / STEP_MS) % 2 === 1;
		if (isNowFull !== isFull) steps.push(at);
		isFull = isNowFull;
		return isFull ? 100 : 0;
	};
	await sleep(3 * STEP_MS);
	const from = Date.now();
	const ring = page.locator(`[data-person="${probe.guest.id}"] [data-testid=ring-breath]`);
	const crossings = await ring.evaluateHandle((element) => {
		const times: number[] = [];
		const isLarge = (): boolean => Number(element.style.scale) > 0.75;
		let wasLarge = isLarge();
		new MutationObserver(() => {
			if (isLarge() !== wasLarge) times.push(Date.now());
			wasLarge = isLarge();
		}).observe(element, { attributes: true });
		return times;
	});
	await sleep(seconds * 1_000 + STEP_MS);
	const times = await crossings.jsonValue();
	return steps
		.filter((at) => at > from + STEP_MS / 2 && at < from + seconds * 1_000)
		.map((at) => (times.find((time) => time > at) ?? Number.POSITIVE_INFINITY) - at);
}

export async function run({ log, repeats, root }: BenchContext): Promise<Result> {
	await using resources = new AsyncDisposableStack();
	const browser = resources.use(await startBrowser(root));
	const { guests, url } = await startClass(root, resources);
	const seconds = repeats * SECONDS;

	const laptop = await openStage(browser, url, LAPTOP);
	const host = await watchMainThread(laptop, seconds);
	await laptop.context().close();
	const phone = await openStage(browser, url, PHONE, guests[0]!.guest.cookie);
	const kBPerSecond = await receivedRate(phone, seconds);
	const latencies = await breathLatencies(phone, guests[1]!, seconds);
	const participant = await watchMainThread(phone, seconds);
	log(`frames per second: laptop ${host.frames}, phone ${participant.frames}`);
	log(`breath: ${latencies.join(", ")} ms`);

	const hostMs = median(host.perFrameMs);
	const phoneMs = median(participant.perFrameMs);
	const latencyMs = median(latencies);
	return {
		metrics: {
			"main thread per frame, host": { value: significant(hostMs, 3), unit: "ms" },
			"main thread per frame, phone": { value: significant(phoneMs, 3), unit: "ms" },
			"received by a phone": { value: significant(kBPerSecond, 3), unit: "kB/s" },
			"breath latency": { value: significant(latencyMs, 3), unit: "ms" },
			"breath latency, slowest": { value: significant(Math.max(...latencies), 3), unit: "ms" },
		},
		notes: [
			"The phone is a small window of the same machine. Its bytes are counted before compression, without TCP and TLS.",
		],
	};
}
