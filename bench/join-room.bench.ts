import type { Page } from "@playwright/test";
import type { BenchContext, Result } from "./benchmark.ts";
import { startBrowser } from "./load/browser.ts";
import { countBytes } from "./load/count-bytes.ts";
import { SensoctoServer } from "./sensocto-server.ts";
import { median, significant } from "./statistics.ts";

export const name = "join-room";
export const description =
	"Joins a room by its code in headless Chromium with an empty cache. Measures the time from opening the link, through the join form, until a sensor shows a live value. Also measures the bytes transferred, with gzip where the server uses it";

const MIN_REPEATS = 5;
const TIMEOUT_MS = 60_000;
/** Interval between the sensor's values, in ms. */
const SEND_INTERVAL_MS = 200;
const SENSOR = "belt";

/** Starts a server with a room that contains a live sensor. */
async function startRoom(root: string) {
	const server = await SensoctoServer.start(root, {
		HOST_SENSOR: "false",
		RATE_LIMIT: "0",
	});
	const base = `http://127.0.0.1:${server.port}`;
	const post = async (path: string, body: object = {}): Promise<unknown> => {
		const headers = { "content-type": "application/json" };
		const response = await fetch(base + path, { method: "POST", headers, body: JSON.stringify(body) });
		if (!response.ok) throw new Error(`POST ${path}: ${response.status} ${await response.text()}`);
		return response.json();
	};
	let sentCount = 0;
	const sendValue = () => post(`/api/sensors/${SENSOR}/data`, { heartrate: 60 + (sentCount++ % 10) });
	try {
		await sendValue();
		const { room } = (await post("/api/rooms", { name: "Choir" })) as {
			room: { id: string; join_code: string };
		};
		await post(`/api/rooms/${room.id}/sensors/${SENSOR}`);
		// If sending fails, the page shows no live value, and the benchmark reports that.
		const timer = setInterval(() => void sendValue().catch(() => {}), SEND_INTERVAL_MS);
		const stop = async (): Promise<void> => {
			clearInterval(timer);
			await server.stop();
		};
		return { address: `${base}/R/${room.join_code}`, stop };
	} catch (error) {
		await server.stop();
		throw error;
	}
}

/** Result of one visit. Times are in ms since the URL was opened; `bytes` is measured after gzip. */
interface Visit {
	readonly promptMs: number;
	readonly ms: number;
	readonly bytes: number;
	readonly scripts: number;
}

/** Joins the room through the UI, as a visitor would. */
async function joinRoom(page: Page, address: string): Promise<Visit> {
	const bytes = countBytes(page);
	let scripts = 0;
	page.on("response", (response) => {
		if (response.request().resourceType() === "script") scripts++;
	});
	const started = performance.now();
	await page.goto(address, { waitUntil: "commit" });
	await page.getByTestId("send").click({ timeout: TIMEOUT_MS });
	const promptMs = performance.now() - started;
	await page
		.locator('[data-testid="tile"][data-state="live"] [data-testid="tile-value"]')
		.filter({ hasText: /\d/ })
		.first()
		.waitFor({ timeout: TIMEOUT_MS });
	const ms = performance.now() - started;
	return { promptMs, ms, scripts, bytes: await bytes() };
}

export async function run({ log, repeats, root }: BenchContext): Promise<Result> {
	const browser = await startBrowser(root);
	try {
		const room = await startRoom(root);
		try {
			const visits: Visit[] = [];
			// The first visit warms up the server and the browser and is not counted.
			for (let i = 0; i <= Math.max(MIN_REPEATS, repeats); i++) {
				const context = await browser.newContext({ viewport: { width: 390, height: 844 } });
				const visit = await joinRoom(await context.newPage(), room.address);
				await context.close();
				log(`${i === 0 ? "warm-up" : "visit"}: ${visit.promptMs.toFixed(0)}, ${visit.ms.toFixed(0)} ms`);
				if (i > 0) visits.push(visit);
			}
			const of = (key: keyof Visit): number => median(visits.map((visit) => visit[key]));
			return {
				metrics: {
					"join form shown": { value: significant(of("promptMs"), 3), unit: "ms" },
					"first live value": { value: significant(of("ms"), 3), unit: "ms" },
					loaded: { value: significant(of("bytes") / 1_000, 3), unit: "kB gzip" },
					scripts: { value: of("scripts"), unit: "files" },
				},
			};
		} finally {
			await room.stop();
		}
	} finally {
		await browser.close();
	}
}
