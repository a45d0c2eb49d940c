import { readdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { parseArgs } from "node:util";
import { type BenchContext, type Benchmark, type Result, Unavailable } from "./benchmark.ts";
import { writePage } from "./benchmarks-page.ts";
import { verdicts } from "./gate.ts";
import { needsPrevious, withPrevious } from "./judge.ts";
import { describeMachine, type Machine, observeMachine } from "./machine.ts";
import { PREVIOUS, previousCheckout, runOnPrevious } from "./peers/releases.ts";
import { RELEASE_BENCHMARKS } from "./release.ts";
import { type ResultFile, refusal, resultFileOf, writeResult } from "./result-file.ts";
import { detailSections } from "./table.ts";

/** Minimum number of repetitions of a published result. */
const PUBLISHED_REPEATS = 5;

const USAGE = `node bench/run.ts [--repeats N] [--gate] [--release] [NAME...]

Runs the named benchmarks (default: all) in sequence and writes bench/results/NAME.json.
A benchmark that would be written does not run if the machine is busy at its start.
--release      run the benchmarks that a release requires, in 60 to 90 minutes
--repeats N    repetitions of each measurement (default ${PUBLISHED_REPEATS}); with fewer, bench/results is not updated
--peers A,B    compare with these peers only; the previous release is "${PREVIOUS}"
--gate         exit with an error if a result is below 60 % of its target, even after one retry;
               ignores the targets that need a second run on the previous release
--no-write     do not update bench/results
--report FILE  write the verdicts of the gate as JSON
--table        regenerate docs/benchmarks.md and the README's table from bench/results without measuring
--list         list the benchmarks without running them
`;

const OPTIONS = {
	release: { type: "boolean", default: false },
	repeats: { type: "string", default: String(PUBLISHED_REPEATS) },
	peers: { type: "string" },
	gate: { type: "boolean", default: false },
	"no-write": { type: "boolean", default: false },
	report: { type: "string" },
	table: { type: "boolean", default: false },
	list: { type: "boolean", default: false },
	help: { type: "boolean", default: false },
} as const;

const root = join(import.meta.dirname, "..");

async function load(name: string): Promise<Benchmark> {
	return (await import(`./${name}.bench.ts`)) as Benchmark;
}

interface Choice extends Pick<BenchContext, "peers" | "repeats"> {
	readonly isGate: boolean;
}

function isComparedWithPrevious(name: string, { isGate, peers }: Choice): boolean {
	return needsPrevious(name) && (peers?.includes(PREVIOUS) ?? !isGate);
}

async function addPrevious(result: Result, name: string, repeats: number): Promise<Result> {
	console.error(`  ${PREVIOUS}`);
	try {
		return { ...result, metrics: withPrevious(result.metrics, PREVIOUS, await runOnPrevious(name, repeats)) };
	} catch (error) {
		if (!(error instanceof Unavailable)) throw error;
		return { ...result, missingPeers: [...(result.missingPeers ?? []), `${PREVIOUS} (${error.message})`] };
	}
}

async function measure(benchmark: Benchmark, choice: Choice, machine: Machine): Promise<ResultFile> {
	const startedAt = performance.now();
	try {
		let result = await benchmark.run({ ...choice, root, log: (line) => console.error(`  ${line}`) });
		if (isComparedWithPrevious(benchmark.name, choice))
			result = await addPrevious(result, benchmark.name, choice.repeats);
		return resultFileOf(benchmark, result, machine, startedAt);
	} catch (error) {
		const outcome = error instanceof Unavailable ? "unavailable" : "failed";
		if (outcome === "failed") console.error(error);
		const notes = [error instanceof Error ? error.message : String(error)];
		return { ...resultFileOf(benchmark, { metrics: {}, notes }, machine, startedAt), outcome };
	}
}

/** Runs one benchmark. In gate mode, retries once if it is below the threshold, which a load spike can cause. */
async function outcomeOf(name: string, choice: Choice, machine: Machine): Promise<ResultFile> {
	const benchmark = await load(name);
	let result = await measure(benchmark, choice, machine);
	if (choice.isGate && result.outcome === "missed" && !result.acceptable) {
		console.error("  below 60 % of the target; retrying");
		result = await measure(benchmark, choice, machine);
	}
	for (const note of result.notes) console.error(`  ${note}`);
	return result;
}

async function main(): Promise<number> {
	const { values, positionals } = parseArgs({ allowPositionals: true, options: OPTIONS });
	const known = readdirSync(import.meta.dirname)
		.filter((file) => file.endsWith(".bench.ts"))
		.map((file) => file.slice(0, -".bench.ts".length))
		.sort();
	const unknown = positionals.filter((name) => !known.includes(name));
	const repeats = Number(values.repeats);
	if (values.help) {
		console.log(USAGE);
		return 0;
	}
	if (unknown.length > 0 || !Number.isInteger(repeats) || repeats < 1) {
		console.error(
			unknown.length > 0
				? `Unknown benchmark: ${unknown.join(", ")}. Available: ${known.join(", ")}.`
				: USAGE,
		);
		return 2;
	}
	const chosen = new Set([...(values.release ? RELEASE_BENCHMARKS : []), ...positionals]);
	const names = chosen.size > 0 ? [...chosen] : known;
	if (values.list) {
		console.log(names.join("\n"));
		return 0;
	}
	if (values.table) {
		writePage(root);
		return 0;
	}
	const peers = values.peers?.split(",");
	const choice: Choice = { repeats, isGate: values.gate, ...(peers && { peers }) };
	const isWritten = !values["no-write"] && repeats >= PUBLISHED_REPEATS;
	// The installation must not count towards a duration. If it fails, each comparison reports the cause.
	if (names.some((name) => isComparedWithPrevious(name, choice))) await previousCheckout().catch(() => {});
	const results: ResultFile[] = [];
	for (const name of names) {
		console.error(name);
		const machine = isWritten ? await observeMachine() : describeMachine();
		const refused = isWritten ? refusal(machine) : undefined;
		if (refused !== undefined) {
			console.error(`  ${refused} Stop them, or pass --no-write.`);
			continue;
		}
		const result = await outcomeOf(name, choice, machine);
		// A failed or unavailable run must not overwrite stored results.
		const measured = result.outcome !== "failed" && result.outcome !== "unavailable";
		if (measured && isWritten) writeResult(root, result);
		results.push(result);
	}
	if (isWritten) writePage(root);
	console.log(detailSections(results));
	const judged = results.flatMap(verdicts);
	if (values.report !== undefined) writeFileSync(values.report, JSON.stringify(judged));
	const failed = values.gate
		? judged.some(({ verdict }) => verdict === "failed")
		: results.some(({ outcome }) => outcome === "failed");
	return failed || results.length < names.length ? 1 : 0;
}

process.exitCode = await main();
