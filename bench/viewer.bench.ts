import { join } from "node:path";
import type { Browser } from "@playwright/test";
import { type BenchContext, type Result, Unavailable } from "./benchmark.ts";
import { withPrevious } from "./judge.ts";
import { startBrowser } from "./load/browser.ts";
import { startWithScenario } from "./load/scenario.ts";
import { PREVIOUS, previousCheckout } from "./peers/releases.ts";
import type { SensoctoServer } from "./sensocto-server.ts";
import { ratioOf, spreadOf } from "./statistics.ts";
import { bareFrameMs, ignoreTimeout, TIMEOUT_MS, type Visit, visit } from "./viewer/measure-page.ts";
import { awaitSummaries, importRecording, type Recording, START_MS } from "./viewer/recordings.ts";

export const name = "viewer";
export const description =
	"A sensor's page at 1280 × 800 in headless Chromium with software rendering: 8 live ECGs of 250 Hz, 64 channels of one hour at 125 Hz, and an ECG of 24 hours at 250 Hz. Measures the time to a sharp picture after opening and after zooming in 32 times, the main thread CPU time per frame while the window moves, and the tab's heap";

const DAY: Recording = { sensorId: "day", channels: 1, seconds: 86_400, rateHz: 250 };
const TENTH: Recording = { ...DAY, sensorId: "tenth", seconds: DAY.seconds / 10 };
const MANY: Recording = { sensorId: "many", channels: 64, seconds: 3_600, rateHz: 125 };

/** The recording of each case. The live case has none. */
const CASES: Readonly<Record<string, Recording | undefined>> = {
	"8 live lanes": undefined,
	"2.4 hours": TENTH,
	"24 hours": DAY,
	"64 channels": MANY,
};

const LIVE_WINDOW_MS = 10_000;
/** The signals have another type, so that the server derives no further lanes from them. */
const LIVE_SCENARIO = JSON.stringify({
	version: 1,
	seed: 9,
	title: "benchmark",
	connectors: [
		{
			id: "amplifier",
			name: "Amplifier",
			sensors: [
				{
					id: "live",
					name: "Live",
					type: "ecg",
					attributes: Array.from({ length: 8 }, (_, index) => ({
						type: "emg",
						generator: "ecg",
						rate: 250,
						id: `lead_${index + 1}`,
					})),
				},
			],
		},
	],
});

/** The longest wait for the summaries of the imported hours, in ms. */
const SUMMARIES_MS = 60_000;

const MEASURES = [
	["sharp after opening", "openMs", "ms"],
	["sharp after a zoom", "zoomMs", "ms"],
	["CPU time", "frameMs", "ms/frame"],
	["memory", "memoryMb", "MB"],
] as const;

export async function run({ log, peers, repeats, root }: BenchContext): Promise<Result> {
	let checkout: string | undefined;
	const missingPeers: string[] = [];
	try {
		if (peers?.includes(PREVIOUS) ?? true) checkout = await previousCheckout();
	} catch (error) {
		if (!(error instanceof Unavailable)) throw error;
		missingPeers.push(`${PREVIOUS} (${error.message})`);
	}
	const browser = await startBrowser(root);
	const servers: SensoctoServer[] = [];
	try {
		servers.push(await startWithScenario(root, LIVE_SCENARIO, 1));
		if (checkout !== undefined) {
			const env = { WEB_DIST: join(checkout, "apps", "web", "dist") };
			servers.push(await startWithScenario(checkout, LIVE_SCENARIO, 1, env));
		}
		log("importing");
		const [unsummarised] = await Promise.all(servers.map(fill));
		const metrics = await measure(browser, servers, repeats, log);
		const notes = [
			"CPU time covers the whole page. Bare uPlot draws the visible plots' points, with a value axis.",
			"Memory is the heap of scripts, array buffers and the document. It excludes the pixels of canvases.",
			`The previous release has no value if its picture was not sharp ${TIMEOUT_MS.open} ms after opening, or ${TIMEOUT_MS.zoom} ms after a zoom.`,
			`Hours of a channel that the server had not summarised when the measurements began: ${unsummarised}.`,
		];
		return { metrics, missingPeers, notes };
	} finally {
		await browser.close();
		for (const server of servers) await server.stop();
	}
}

/** Imports the recordings, and returns the number of hours that have no summaries yet. */
async function fill(server: SensoctoServer): Promise<number> {
	for (const recording of [TENTH, DAY, MANY]) await importRecording(server, recording);
	return awaitSummaries(server, SUMMARIES_MS);
}

async function measure(
	browser: Browser,
	[current, previous]: readonly SensoctoServer[],
	turns: number,
	log: BenchContext["log"],
): Promise<Result["metrics"]> {
	const metrics: Result["metrics"] = {};
	const visitsOf = new Map<Recording | undefined, Visit[]>();
	for (const [title, recording] of Object.entries(CASES)) {
		log(title);
		const ours: Visit[] = [];
		const theirs: Visit[] = [];
		const ratios: number[] = [];
		for (let turn = 0; turn < turns; turn++) {
			const own = await open(browser, current!, recording);
			if (recording !== undefined && own.zoomMs === undefined)
				throw new Error(`${title} stayed coarse after a zoom`);
			ours.push(own);
			if (recording === TENTH) continue;
			ratios.push(own.frameMs / (await bareFrameMs(browser, own)));
			const hasTimedOut = theirs.length < turn;
			if (previous === undefined || hasTimedOut) continue;
			const other = await open(browser, previous, recording).catch(ignoreTimeout);
			if (other !== undefined) theirs.push(other);
		}
		visitsOf.set(recording, ours);
		Object.assign(metrics, withPrevious(metricsOf(title, ours), PREVIOUS, metricsOf(title, theirs)));
		if (ratios.length > 0) metrics[`${title}: ratio to bare uPlot`] = spreadOf(ratios, "");
	}
	for (const [what, key] of MEASURES)
		metrics[`ten times as long: ${what}`] = ratioOf(
			visitsOf.get(DAY)!,
			visitsOf.get(TENTH)!,
			(each) => each[key]!,
		);
	return metrics;
}

function open(browser: Browser, { port }: SensoctoServer, recording: Recording | undefined): Promise<Visit> {
	const base = `http://127.0.0.1:${port}/sensors`;
	if (recording === undefined)
		return visit(browser, `${base}/live?window=${LIVE_WINDOW_MS}`, LIVE_WINDOW_MS, true);
	const windowMs = recording.seconds * 1_000;
	return visit(
		browser,
		`${base}/${recording.sensorId}?at=${START_MS + windowMs}&window=${windowMs}`,
		windowMs,
		false,
	);
}

function metricsOf(title: string, visits: readonly Visit[]): Result["metrics"] {
	const metrics: Result["metrics"] = {};
	for (const [what, key, unit] of [...MEASURES, ["visible", "visiblePlots", "plots"] as const]) {
		const values = visits.flatMap((each) => each[key] ?? []);
		if (values.length > 0) metrics[`${title}: ${what}`] = spreadOf(values, unit);
	}
	return metrics;
}
