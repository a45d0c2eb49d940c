import { setTimeout as sleep } from "node:timers/promises";
import type { Browser, Page } from "@playwright/test";
import type { BenchContext, Result } from "./benchmark.ts";
import { startBrowser } from "./load/browser.ts";
import { probePacer } from "./load/pacer-probe.ts";
import { SensoctoServer } from "./sensocto-server.ts";
import { median, significant } from "./statistics.ts";

export const name = "pacer";
export const description =
	"Five headless Chromium processes join a running pacer one after another. Their clocks are wrong by up to 7 s, and their WebSocket messages are delayed by 0 to 80 ms plus up to 30 ms of jitter in each direction. For each change between inhaling and exhaling, measures the time from the first to the last browser, in the page and in the rendered audio";

/** Changes that are at most this far apart count as simultaneous, in ms. */
const TOGETHER_MS = 50;
const JITTER_MS = 30;
const DEVICES = [
	{ clockErrorMs: 0, delayMs: 0 },
	{ clockErrorMs: 7_000, delayMs: 10 },
	{ clockErrorMs: -3_300, delayMs: 20 },
	{ clockErrorMs: 450, delayMs: 40 },
	{ clockErrorMs: -120, delayMs: 80 },
];

/** Breaths per minute, and the measuring time per repetition in ms. */
const RATE = 15;
const MEASURE_MS = 20_000;
const SETTLE_MS = 5_000;

/** Changes that are further apart than this are different changes, in ms. The shorter stage lasts 1.6 s. */
const SAME_CHANGE_MS = 800;

/** Returns a function that sends messages late, but in order. */
function delayed<T>(delayMs: number, send: (message: T) => void): (message: T) => void {
	let previous: Promise<unknown> = Promise.resolve();
	return (message) => {
		previous = Promise.all([previous, sleep(delayMs + JITTER_MS * Math.random())]).then(() => send(message));
	};
}

async function openPage(browser: Browser, url: string, device: (typeof DEVICES)[number]): Promise<Page> {
	const page = await browser.newPage({ viewport: { width: 390, height: 844 }, locale: "en-GB" });
	page.setDefaultTimeout(120_000);
	await page.addInitScript(probePacer, device.clockErrorMs);
	await page.routeWebSocket(/./, (client) => {
		const server = client.connectToServer();
		client.onMessage(delayed(device.delayMs, (message) => server.send(message)));
		server.onMessage(delayed(device.delayMs, (message) => client.send(message)));
	});
	await page.goto(url);
	return page;
}

/** Returns the time from the first to the last browser for each change in a range, or infinity if one missed it. */
function spreads(browsers: readonly (readonly number[])[], from: number, to: number): number[] {
	return browsers[0]!
		.filter((change) => change > from && change < to)
		.map((change) => {
			const times = browsers.map(
				(own) => own.find((time) => Math.abs(time - change) < SAME_CHANGE_MS) ?? Number.POSITIVE_INFINITY,
			);
			return Math.max(...times) - Math.min(...times);
		});
}

export async function run({ log, repeats, root }: BenchContext): Promise<Result> {
	await using resources = new AsyncDisposableStack();
	const browsers: Browser[] = [];
	for (const _ of DEVICES) browsers.push(resources.use(await startBrowser(root)));
	const server = await SensoctoServer.start(root, {
		HOST_SENSOR: "false",
		RATE_LIMIT: "0",
	});
	resources.defer(() => server.stop());
	const base = `http://127.0.0.1:${server.port}`;
	const response = await fetch(`${base}/api/rooms`, {
		method: "POST",
		headers: { "content-type": "application/json" },
		body: JSON.stringify({ name: "Choir" }),
	});
	const { room } = (await response.json()) as { room: { id: string } };

	const pages: Page[] = [];
	for (const [index, device] of DEVICES.entries()) {
		const page = await openPage(browsers[index]!, `${base}/rooms/${room.id}?panel=pacer`, device);
		if (index === 0) {
			await page.getByText("Rhythm:").click();
			await page.getByLabel("Breaths per minute").fill(String(RATE));
			await page.getByRole("button", { name: "Start pacer" }).click();
		}
		await page.getByRole("region", { name: "Pacer" }).getByLabel("Sound").check();
		pages.push(page);
	}
	const from = Date.now() + SETTLE_MS;
	await sleep(2 * SETTLE_MS + repeats * MEASURE_MS);
	const changes = await Promise.all(pages.map((page) => page.evaluate(() => window.pacerChanges)));

	const metrics: Result["metrics"] = {};
	for (const output of ["shown", "heard"] as const) {
		const all = spreads(
			changes.map((each) => each[output]),
			from,
			from + repeats * MEASURE_MS,
		);
		log(`${output}: ${all.map(Math.round).join(", ")} ms`);
		if (all.length === 0) throw new Error(`no change of stage was ${output}`);
		const label = output === "shown" ? "animation" : "sound";
		const share = all.filter((ms) => ms <= TOGETHER_MS).length / all.length;
		metrics[label] = { value: significant(median(all), 3), unit: "ms" };
		metrics[`${label}, changes within 50 ms`] = { value: Math.round(100 * share), unit: "%" };
	}
	return {
		metrics,
		notes: ["The browsers have no display or speaker, so the latency of real hardware is not included."],
	};
}
