import { firstLook } from "../e2e/fixtures/measure-load.ts";
import { manyPeople } from "../e2e/fixtures/scenario-text.ts";
import type { BenchContext, Result } from "./benchmark.ts";
import { startBrowser } from "./load/browser.ts";
import { numberLatencies } from "./load/number-latency.ts";
import { startWithScenario } from "./load/scenario.ts";
import { median, significant } from "./statistics.ts";

export const name = "ui-load";
export const description =
	"Loads the lobby with 100 simulated sensors in headless Chromium with an empty cache. Measures the time until a tile shows a live value, the time until the page responds to a click, and the gzipped script size. Also measures the latency from a device's sample to its display while the sensor is focused";

const SENSORS = 100;
const MIN_REPEATS = 5;
const TIMEOUT_MS = 60_000;

export async function run({ root, repeats, log }: BenchContext): Promise<Result> {
	const browser = await startBrowser(root);
	try {
		const yaml = manyPeople("benchmark", 10, SENSORS / 10, ["heartrate", "respiration", "battery"]);
		const server = await startWithScenario(root, yaml, SENSORS);
		try {
			const readings: number[] = [];
			const interactive: number[] = [];
			let scriptBytes = Number.NaN;
			// The first load warms up the server's and the browser's files and is not counted.
			for (let i = 0; i <= Math.max(MIN_REPEATS, repeats); i++) {
				const context = await browser.newContext({ viewport: { width: 1440, height: 900 } });
				const page = await context.newPage();
				const look = await firstLook(page, `http://127.0.0.1:${server.port}/lobby`, TIMEOUT_MS);
				await context.close();
				log(`${i === 0 ? "warm-up" : "load"}: reading ${look.readingMs.toFixed(0)} ms`);
				scriptBytes = look.scriptBytes;
				if (i === 0) continue;
				readings.push(look.readingMs);
				interactive.push(look.interactiveMs);
			}
			// The default locale would display the measured temperatures in °F.
			const page = await browser.newPage({ locale: "en-GB" });
			const latencies = (await numberLatencies(page, `http://127.0.0.1:${server.port}`)).sort(
				(a, b) => a - b,
			);
			const late = latencies[Math.floor(latencies.length * 0.95)] ?? Number.NaN;
			log(`number: ${median(latencies).toFixed(0)} ms, ${late.toFixed(0)} ms at the 95th percentile`);
			return {
				metrics: {
					"first reading": { value: significant(median(readings), 3), unit: "ms" },
					interactive: { value: significant(median(interactive), 3), unit: "ms" },
					scripts: { value: significant(scriptBytes / 1000, 3), unit: "kB gzip" },
					"sample to display p50": { value: significant(median(latencies), 3), unit: "ms" },
					"sample to display p95": { value: significant(late, 3), unit: "ms" },
				},
			};
		} finally {
			await server.stop();
		}
	} finally {
		await browser.close();
	}
}
