import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import type { Page } from "@playwright/test";
import { DAY_MS, HOUR_MS } from "@sensocto/protocol";
import { Platform } from "./fixtures/platform.ts";
import { test as base, expect } from "./fixtures/test.ts";

const LANES =
	"temperature;value;width=1,temperature;gauge;width=1,humidity;bar;width=1,door;value;width=1,temperature|humidity;xy;width=2,temperature;width=2,door";
const INTERVAL_MS = 10_000;

/** The server of this file has a clock that `skipTo` sets ahead. */
const test = base.extend<{ skipTo: (ms: number) => void; clockFile: string }>({
	// biome-ignore lint/correctness/noEmptyPattern: Playwright reads a fixture's dependencies from this pattern.
	clockFile: async ({}, use) => {
		const folder = mkdtempSync(join(tmpdir(), "sensocto-clock-"));
		writeFileSync(join(folder, "ms"), "0");
		await use(join(folder, "ms"));
		rmSync(folder, { recursive: true });
	},
	skipTo: ({ clockFile }, use) => use((ms) => writeFileSync(clockFile, String(ms))),
	platform: [
		async ({ clockFile }, use) => {
			const preload = import.meta.resolve("./fixtures/skipped-time.ts");
			const platform = await Platform.start({
				NODE_OPTIONS: `--import=${preload}`,
				SKIPPED_TIME_FILE: clockFile,
			});
			await use(platform);
			await platform.stop();
		},
		{ scope: "test", timeout: 120_000 },
	],
});

async function memoryOf(page: Page): Promise<{ bytes: number; nodes: number; listeners: number }> {
	const session = await page.context().newCDPSession(page);
	await session.send("HeapProfiler.collectGarbage");
	const { backingStorageSize, usedSize } = await session.send("Runtime.getHeapUsage");
	const { jsEventListeners, nodes } = await session.send("Memory.getDOMCounters");
	await session.detach();
	return { bytes: usedSize + backingStorageSize, nodes, listeners: jsEventListeners };
}

test("a wall of all kinds keeps its memory for a day, and recovers from a restart and an upgrade", async ({
	page,
	platform,
	skipTo,
}) => {
	test.slow();
	const numbers = page.locator('[data-testid="value"], [data-testid="gauge"]').getByTestId("panel-value");
	/** Sends the samples of an hour of the day. Its temperature ends on the number of the hour. */
	async function send(hour: number): Promise<void> {
		const length = HOUR_MS / INTERVAL_MS;
		const endMs = Date.now() + hour * HOUR_MS;
		const rows = Array.from({ length }, (_, index) => ({
			timestamp: endMs - (length - 1 - index) * INTERVAL_MS,
			temperature: `${(hour + (index + 1) / length - 1).toFixed(2)} °C`,
			humidity: `${50 + (index % 20)} %`,
			door: index % 100 < 50 ? "OPEN" : "CLOSED",
		}));
		await platform.api("/api/sensors/hall/data", "POST", rows);
	}
	const shows = (hour: number) => expect(numbers).toHaveText([`${hour}.0 °C`, `${hour}.0 °C`, "closed"]);

	await send(0);
	await page.clock.install();
	await page.goto(`/sensors/hall?wall=1&window=${HOUR_MS}&lanes=${encodeURIComponent(LANES)}`);
	await shows(0);
	const hours = DAY_MS / HOUR_MS;
	const memory = [];
	for (let hour = 2; hour <= hours; hour += 2) {
		skipTo(hour * HOUR_MS);
		await page.clock.fastForward(2 * HOUR_MS);
		// A time without samples turns the values grey, and they keep their place.
		await expect(page.getByTestId("gauge").getByTestId("reading-status")).toContainText("Overdue");
		await send(hour);
		await shows(hour);
		if (hour % 8 === 0) memory.push(await memoryOf(page));
	}
	const [first, , last] = memory;
	// The heap varies by a tenth with the history that is loaded at the moment.
	expect(last.bytes).toBeLessThan(1.25 * first.bytes);
	expect(last.nodes).toBeLessThan(first.nodes + 50);
	expect(last.listeners).toBeLessThan(first.listeners + 10);
	await expect(page.getByTestId("value").first()).toContainText(/Between 23(\.\d)? and 24\./);

	await platform.halt();
	skipTo((hours + 1) * HOUR_MS);
	// Another build has another entry script.
	await page
		.context()
		.route(`${platform.url}/`, (route) => route.fulfill({ body: "<script src=new.js>" }), { times: 1 });
	const reloaded = page.waitForEvent("load");
	await platform.launch();
	await reloaded;
	await send(hours + 1);
	await shows(hours + 1);
	await expect(page.getByTestId("gauge")).not.toContainText("Overdue");
});
