import { spawn } from "node:child_process";
import path from "node:path";
import { createInterface } from "node:readline";
import { setTimeout as sleep } from "node:timers/promises";
import type { Page } from "@playwright/test";
import { FEEDBACK_PRESETS } from "@sensocto/protocol";
import { findPython, waitUntil } from "@sensocto/testkit";
import { emulateBoard } from "../e2e/fixtures/emulated-board.ts";
import { type BenchContext, type Metric, type Result, Unavailable } from "./benchmark.ts";
import { printSteps, probeTone } from "./feedback/in-page.ts";
import { startBrowser } from "./load/browser.ts";
import { SensoctoServer } from "./sensocto-server.ts";
import { median, spreadOf } from "./statistics.ts";

export const name = "feedback";
export const description =
	"A signal at 250 Hz steps across a feedback's target about twice a second. Measures the time from the step's sample until headless Chromium schedules the tone's change, for a board on the same page and for the Python client through the server. The page also computes the alpha preset, whose own delay is left out";

/** The duration of one turn, and the wait for the tone of its last step, in ms. */
const TURN_MS = 20_000;
const SETTLE_MS = 1_000;

/** Starts a feedback that costs as much as the alpha preset, but whose level is the sample itself. Returns after the baseline. */
async function train(page: Page): Promise<void> {
	const { expression, inhibit } = FEEDBACK_PRESETS.alpha;
	const result = inhibit.lastIndexOf(";") + 1;
	await page.getByText("Expression and target").click();
	await page.getByLabel("Level, as an expression in x").fill(`x + 0 * (${expression})`);
	await page
		.getByLabel("Withhold the reward")
		.fill(`${inhibit.slice(0, result)} 0 * (${inhibit.slice(result)})`);
	await page.getByLabel("Fixed target").fill("50");
	await page.getByRole("button", { name: "Start", exact: true }).click();
	await page.getByTestId("time-on-target").waitFor();
}

/** Returns the delays of each turn in ms, in ascending order. That of a step which the tone has missed is infinite. */
async function measure(page: Page, readSteps: () => Promise<number[]>, repeats: number): Promise<number[][]> {
	const fromMs = Date.now() + SETTLE_MS;
	await sleep(repeats * TURN_MS + 2 * SETTLE_MS);
	const steps = await readSteps();
	const changes = await page.evaluate(() => window.toneChanges);
	const delayOf = (stepMs: number, index: number): number =>
		(changes.find((ms) => ms >= stepMs && ms < steps[index + 1]!) ?? Number.POSITIVE_INFINITY) - stepMs;
	return Array.from({ length: repeats }, (_, turn) =>
		steps
			.flatMap((ms, index) => (Math.floor((ms - fromMs) / TURN_MS) === turn ? delayOf(ms, index) : []))
			.sort((a, b) => a - b),
	);
}

async function fromBoard(page: Page, base: string, repeats: number): Promise<number[][]> {
	await emulateBoard(page);
	await page.addInitScript(printSteps);
	await page.goto(`${base}/board`);
	await page.getByRole("button", { name: "USB", exact: true }).click();
	const tile = page.locator('[data-testid="tile"][data-state="live"]', { hasText: /eeg/i });
	await tile.waitFor();
	// A reload would disconnect the board, and a training that starts before it is back uses the server's stream.
	await page.getByRole("link", { name: "Open in the viewer" }).click();
	await page.getByTestId("attribute-eeg").getByTestId("lane-menu").click();
	await page.getByRole("link", { name: "Train with this" }).click();
	await train(page);
	return measure(page, () => page.evaluate(() => window.boardSteps), repeats);
}

async function fromPython(page: Page, base: string, { repeats, root }: BenchContext): Promise<number[][]> {
	const env = { ...process.env, PYTHONPATH: path.join(root, "clients/python/src"), no_proxy: "127.0.0.1" };
	const script = path.join(import.meta.dirname, "feedback", "steps.py");
	using python = spawn("python3", ["-B", script, base], { env, stdio: ["ignore", "pipe", "inherit"] });
	const steps: number[] = [];
	createInterface(python.stdout).on("line", (line) => steps.push(Number(line)));
	await waitUntil(() => steps.length > 4, { timeoutMs: 60_000 });
	await page.goto(`${base}/sensors/python/train/eeg`);
	await train(page);
	return await measure(page, async () => steps, repeats);
}

export async function run(context: BenchContext): Promise<Result> {
	if (findPython("websockets") === undefined) throw new Unavailable("no Python with websockets");
	await using resources = new AsyncDisposableStack();
	const browser = resources.use(await startBrowser(context.root));
	const server = await SensoctoServer.start(context.root, { HOST_SENSOR: "false" });
	resources.defer(() => server.stop());
	const base = `http://127.0.0.1:${server.port}`;
	const ways = {
		"same page": (page: Page) => fromBoard(page, base, context.repeats),
		"from Python": (page: Page) => fromPython(page, base, context),
	};
	const metrics: Record<string, Metric> = {};
	for (const [way, measureTurns] of Object.entries(ways)) {
		await using page = await browser.newPage({ viewport: { width: 390, height: 844 }, locale: "en-GB" });
		page.setDefaultTimeout(120_000);
		await page.addInitScript(probeTone);
		const turns = await measureTurns(page);
		metrics[`${way}, median`] = spreadOf(turns.map(median), "ms");
		metrics[`${way} at the 95th percentile`] = spreadOf(
			turns.map((delays) => delays[Math.ceil(0.95 * delays.length) - 1]!),
			"ms",
		);
	}
	return {
		metrics,
		notes: ["The delays of a real port, network, audio driver and speaker are not included."],
	};
}
