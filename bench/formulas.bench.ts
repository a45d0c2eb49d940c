import { execFile } from "node:child_process";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { promisify } from "node:util";
import { type Block, Formula } from "../packages/formulas/src/index.ts";
import { SeededRng } from "../packages/testkit/src/seeded-rng.ts";
import type { BenchContext, Metric, Result } from "./benchmark.ts";
import { liveMetrics } from "./formulas/live.ts";
import { storedMetrics } from "./formulas/stored.ts";
import { ratioOf, spreadOf } from "./statistics.ts";

export const name = "formulas";
export const description =
	"CPU time of the formula engine for four hours of a simulated EEG channel at 250 Hz, in pages of 8 192 samples. SciPy and pandas compute the same values from one array. Also measures filtered overviews of stored samples, the delay of a live formula, and the cost of 200 formulas that are not viewed";

const RATE_HZ = 250;
const SAMPLES = 4 * 3_600 * RATE_HZ;
const PAGE_SAMPLES = 8_192;

/** The expressions by case. `peers/scipy-formulas.py` has the same cases. */
const CASES = { filters: "notch(highpass(x, 0.5), 50)", "band power": "bandpower(x, 8, 12, 2s)" };

interface Measured {
	readonly cpuSeconds: number;
	/** The last result, by which the two implementations are compared. */
	readonly last: number;
}

type Turn = Readonly<Record<string, Measured>>;

export async function run({ peers, repeats, root }: BenchContext): Promise<Result> {
	const eeg = simulatedEeg();
	const missing = peers?.includes("SciPy") === false ? "SciPy was not selected" : await checkScipy();
	const turns: Turn[] = [];
	const peerTurns: Turn[] = [];
	// The first turn only warms up the compiler.
	engine(eeg);
	for (let turn = 0; turn < repeats; turn++) {
		turns.push(engine(eeg));
		if (missing === undefined) peerTurns.push(await scipy(eeg));
	}
	const metrics: Record<string, Metric> = {};
	for (const title of Object.keys(CASES)) {
		const cost = (turn: Turn): number => (1e9 * turn[title]!.cpuSeconds) / SAMPLES;
		metrics[title] = spreadOf(turns.map(cost), "ns/sample");
		if (missing !== undefined) continue;
		const ours = turns[0]![title]!.last;
		const theirs = peerTurns[0]![title]!.last;
		if (!(Math.abs(ours / theirs - 1) < 1e-6))
			throw new Error(`${title} ends with ${ours}, but with ${theirs} in SciPy`);
		metrics[`${title}, SciPy`] = spreadOf(peerTurns.map(cost), "ns/sample");
		metrics[`${title}, CPU time relative to SciPy`] = ratioOf(turns, peerTurns, cost);
	}
	Object.assign(metrics, await storedMetrics(CASES.filters, repeats));
	Object.assign(metrics, await liveMetrics(root, CASES["band power"], repeats));
	return {
		metrics,
		missingPeers: missing === undefined ? [] : [missing],
		notes: [
			"The engine also checks each timestamp for gaps and each value for being known. SciPy and pandas get the values alone.",
			"Set `SCIPY_PYTHON` to a Python that has SciPy and pandas. Its time excludes loading the libraries and the file.",
		],
	};
}

/** Returns an alpha rhythm with an offset, mains hum and noise, in µV. */
function simulatedEeg(): Block {
	const rng = new SeededRng(1);
	const startMs = Date.UTC(2025, 0);
	const wave = (hz: number, index: number): number => Math.sin((2 * Math.PI * hz * index) / RATE_HZ);
	const indexes = new Float64Array(SAMPLES).map((_, index) => index);
	return {
		times: indexes.map((index) => startMs + (1_000 * index) / RATE_HZ),
		values: indexes.map((index) => 4_000 + 20 * wave(10, index) + 100 * wave(50, index) + 10 * rng.next()),
	};
}

const engine = (eeg: Block): Turn =>
	Object.fromEntries(Object.entries(CASES).map(([title, expression]) => [title, evaluate(expression, eeg)]));

function evaluate(expression: string, { times, values }: Block): Measured {
	const before = process.cpuUsage();
	const evaluation = new Formula(expression, [{ name: "x", maxGapS: 2, rateHz: RATE_HZ }]).start();
	let last = Number.NaN;
	for (let start = 0; start < SAMPLES; start += PAGE_SAMPLES) {
		const end = Math.min(start + PAGE_SAMPLES, SAMPLES);
		evaluation.push("x", { times: times.subarray(start, end), values: values.subarray(start, end) });
		for (const block of evaluation.advance(times[end - 1]!)) last = block.values.at(-1)!;
	}
	const { system, user } = process.cpuUsage(before);
	return { cpuSeconds: (system + user) / 1e6, last };
}

const python = (...args: string[]) => promisify(execFile)(process.env.SCIPY_PYTHON ?? "python3", args);

/** Returns the reason why SciPy or pandas is not available, if any. */
const checkScipy = (): Promise<string | undefined> =>
	python("-c", "import pandas, scipy").then(
		() => undefined,
		() => "SciPy or pandas is not installed",
	);

async function scipy({ values }: Block): Promise<Turn> {
	const folder = mkdtempSync(path.join(tmpdir(), "sensocto-bench-files-"));
	try {
		const file = path.join(folder, "eeg.f64");
		writeFileSync(file, values);
		const script = path.join(import.meta.dirname, "peers", "scipy-formulas.py");
		return JSON.parse((await python(script, file, String(RATE_HZ))).stdout);
	} finally {
		rmSync(folder, { recursive: true, force: true });
	}
}
