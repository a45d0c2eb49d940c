import { createRequire } from "node:module";
import { type Browser, type CDPSession, errors, type Page } from "@playwright/test";
import { taskSeconds } from "../load/main-thread.ts";
import { prepareBare, sharpAt, watchPlots, zoomIn } from "./in-page.ts";

/** The measurements of one visit to a sensor's page. */
export interface Visit {
	readonly openMs: number;
	/** Undefined for a live page, which is not zoomed, and if the picture stays coarse. */
	readonly zoomMs: number | undefined;
	/** Main thread CPU time per drawn frame. */
	readonly frameMs: number;
	readonly memoryMb: number;
	readonly visiblePlots: number;
	/** The drawings of the measured frames, as JSON. */
	readonly recorded: string;
}

const VIEWPORT = { width: 1280, height: 800 };
const FRAMES = 25;
const DRAG_PX = 6;
const HALVINGS = 5;
const POLL_MS = 20;

/** The longest waits for a sharp picture, in ms. */
export const TIMEOUT_MS = { open: 30_000, zoom: 8_000 } as const;

/** Returns undefined for a timeout of the browser, and throws any other error. */
export function ignoreTimeout(error: unknown): undefined {
	if (error instanceof errors.TimeoutError) return undefined;
	throw error;
}

/** Opens a page. A live one then scrolls by itself, and a recording is zoomed and dragged. */
export function visit(browser: Browser, url: string, windowMs: number, isLive: boolean): Promise<Visit> {
	return inNewPage(browser, async (page, session) => {
		const sharp = async (ms: number, timeout: number): Promise<number> =>
			Number(await (await page.waitForFunction(sharpAt, ms, { polling: POLL_MS, timeout })).jsonValue());
		await page.addInitScript(watchPlots);
		await page.goto(url, { waitUntil: "commit" });
		const openMs = await sharp(windowMs, TIMEOUT_MS.open);
		let zoomMs: number | undefined;
		if (!isLive) {
			const zoomedAt = await page.evaluate(zoomIn, HALVINGS);
			zoomMs = await sharp(windowMs / 2 ** HALVINGS, TIMEOUT_MS.zoom).then(
				(at) => at - zoomedAt,
				ignoreTimeout,
			);
		}
		const move = isLive ? () => page.waitForTimeout(1_500) : await startDrag(page);
		// The first pass compiles the drawing code.
		await move();
		await session.send("HeapProfiler.collectGarbage");
		const { backingStorageSize, embedderHeapUsedSize, usedSize } = await session.send("Runtime.getHeapUsage");
		await page.evaluate(() => {
			window.__viewer.isRecording = true;
		});
		const startedAt = await taskSeconds(session);
		await move();
		const frames = await page.evaluate(
			() => new Set(window.__viewer.visible()[0]!.drawings.map(({ toMs }) => toMs)).size - 1,
		);
		const cpuMs = 1_000 * ((await taskSeconds(session)) - startedAt);
		if (frames === 0) throw new Error(`the window of ${url} did not move`);
		return {
			openMs,
			zoomMs,
			frameMs: cpuMs / frames,
			memoryMb: (usedSize + embedderHeapUsedSize + backingStorageSize) / 1e6,
			visiblePlots: await page.evaluate(() => window.__viewer.visible().length),
			recorded: await page.evaluate(() => JSON.stringify(window.__viewer.visible())),
		};
	});
}

/** Returns the main thread CPU time per frame, in ms, that uPlot alone needs for the points of a visit. */
export function bareFrameMs(browser: Browser, { recorded }: Visit): Promise<number> {
	const { resolve } = createRequire(new URL("../../apps/web/", import.meta.url));
	const file = (name: string): { path: string } => ({ path: resolve(`uplot/dist/${name}`) });
	return inNewPage(browser, async (page, session) => {
		await page.addScriptTag(file("uPlot.iife.min.js"));
		await page.addStyleTag(file("uPlot.min.css"));
		const frames = await page.evaluate(prepareBare, recorded);
		await page.evaluate(() => window.__drawBare());
		const startedAt = await taskSeconds(session);
		await page.evaluate(() => window.__drawBare());
		return (1_000 * ((await taskSeconds(session)) - startedAt)) / frames;
	});
}

/** Presses the mouse on the first plot. Returns a function that drags it further, one step per frame. */
async function startDrag(page: Page): Promise<() => Promise<void>> {
	const box = (await page.getByTestId("trend").first().boundingBox())!;
	let x = box.x + 100;
	const y = box.y + 20;
	await page.mouse.move(x, y);
	await page.mouse.down();
	return async () => {
		for (let frame = 0; frame < FRAMES; frame++) {
			x += DRAG_PX;
			await page.mouse.move(x, y);
		}
	};
}

async function inNewPage<T>(
	browser: Browser,
	use: (page: Page, session: CDPSession) => Promise<T>,
): Promise<T> {
	const page = await browser.newPage({ viewport: VIEWPORT, serviceWorkers: "block" });
	try {
		const session = await page.context().newCDPSession(page);
		await session.send("Performance.enable", { timeDomain: "threadTicks" });
		return await use(page, session);
	} finally {
		await page.close();
	}
}
