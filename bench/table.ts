import type { Metric } from "./benchmark.ts";
import type { Headline, ReadmeHeadline } from "./headlines.ts";
import { type Check, judge } from "./judge.ts";
import { busyReason } from "./machine.ts";
import type { ResultFile, StoredResult } from "./result-file.ts";
import { significant } from "./statistics.ts";

const spaced = (x: number): string =>
	Math.abs(x) >= 10_000 ? Math.round(x).toLocaleString("en").replaceAll(",", " ") : String(x);

/** Formats a value with its unit. */
export const metricText = ({ unit, value }: Metric): string => `${spaced(value)}${unit ? ` ${unit}` : ""}`;

const rangeText = ({ range }: Metric): string =>
	range ? ` (${spaced(range.min)} to ${spaced(range.max)})` : "";

const row = (cells: readonly string[]): string =>
	`| ${cells.map((text) => text.replaceAll("|", "\\|").replaceAll("\n", " ")).join(" | ")} |`;

function table(head: readonly string[], rows: readonly (readonly string[])[]): string {
	return [row(head), row(head.map(() => "---")), ...rows.map(row)].join("\n");
}

function verdict(result: ResultFile): string {
	const missing = result.missingPeers.length > 0 ? ` (without ${result.missingPeers.join(", ")})` : "";
	return `${result.outcome}${missing}`;
}

function resultOf<Result extends ResultFile>(results: readonly Result[], benchmark: string): Result {
	const found = results.find(({ name }) => name === benchmark);
	if (found === undefined) throw new Error(`bench/results has no benchmark "${benchmark}"`);
	return found;
}

/**
 * Returns one metric of a benchmark.
 *
 * @throws Error if the results do not contain it
 */
export function metricOf(results: readonly ResultFile[], benchmark: string, metric: string): Metric {
	const found = results.find(({ name }) => name === benchmark)?.metrics[metric];
	if (found === undefined)
		throw new Error(`bench/results has no metric "${metric}" of the benchmark "${benchmark}"`);
	return found;
}

/** Formats a metric's ratio to the previous release, such as `; 1.02 × Sensocto 1.4`. */
const previousText = ({ previous, value }: Metric): string =>
	previous?.value ? `; ${significant(value / previous.value, 3)} × ${previous.release}` : "";

/** Formats a headline's result, such as `**2 ×** NATS (1.5 to 3)`. */
function resultText(found: Metric | undefined, peer: string | undefined): string {
	if (found === undefined) return peer === undefined ? "" : `against ${peer}`;
	const unit = found.unit === "" && peer !== undefined ? "×" : found.unit;
	const value = `**${metricText({ value: found.value, unit })}**`;
	if (peer === undefined) return `${value}${rangeText(found)}${previousText(found)}`;
	const baseline = unit === "×" ? peer : `against ${peer}`;
	return `${value} ${baseline}${rangeText(found)}`;
}

/** Formats a target with its verdict, such as `≤ 300 MB: met`. */
const targetText = (check: Check | undefined): string | undefined =>
	check && `${check.target}: ${check.verdict}`;

/** Returns a headline's result and its target. A result from a busy machine gets no verdict. */
function judgedCells(result: ResultFile, { metric, peer }: Headline): string[] {
	const check = judge(result.name, result.metrics).get(metric);
	const cell = resultText(result.metrics[metric], peer);
	if (busyReason(result.machine) !== undefined)
		return [`${cell}; unreliable, because the machine was busy`, check?.target ?? "none"];
	return [cell, targetText(check) ?? "none"];
}

/** Adds the missed targets that have no headline after their benchmark's last one, so that the page hides no miss. */
export function withMisses(results: readonly ResultFile[], headlines: readonly Headline[]): Headline[] {
	return [...Map.groupBy(headlines, ({ of }) => of)].flatMap(([of, own]) => {
		const missed = [...judge(of, resultOf(results, of).metrics)]
			.filter(([metric, { verdict }]) => verdict === "missed" && !own.some((each) => each.metric === metric))
			.map(([metric]) => ({ of, metric, what: metric }));
		return [...own, ...missed];
	});
}

/** Renders a table of `docs/benchmarks.md`. A description or a benchmark that repeats the row above is left out. */
export function headlineTable(results: readonly StoredResult[], headlines: readonly Headline[]): string {
	const rows = headlines.map((headline, index) => {
		const { of, what } = headline;
		const result = resultOf(results, of);
		const above = headlines[index - 1];
		const isContinued = above?.of === of;
		const source = isContinued ? "" : `[\`${of}\`](../bench/results/${of}.json) ${result.version}`;
		return [isContinued && above.what === what ? "" : what, ...judgedCells(result, headline), source];
	});
	return table(["Metric", "Result", "Target", "Benchmark"], rows);
}

/** Renders the table of the README: results, their targets, and the direction in which they improve. */
export function summaryTable(results: readonly ResultFile[], headlines: readonly ReadmeHeadline[]): string {
	const rows = headlines.map((headline) => [
		headline.what,
		...judgedCells(resultOf(results, headline.of), headline),
		headline.better,
	]);
	return table(["Metric", "Result", "Target", "Better is"], rows);
}

/** Renders one section per benchmark, with all its results, for the terminal. */
export function detailSections(results: readonly ResultFile[]): string {
	return results
		.map((result) => {
			const { date, description, metrics, name, notes } = result;
			const checks = judge(name, metrics);
			const rows = Object.entries(metrics).map(([metric, value]) => [
				metric,
				metricText(value) + rangeText(value) + previousText(value),
				targetText(checks.get(metric)) ?? "",
			]);
			const facts = `Outcome: ${verdict(result)}, ${date.slice(0, 10)}. ${notes.join(" ")}`.trimEnd();
			const details = table(["Metric", "Value", "Target"], rows);
			return `### Results of \`${name}\`\n\n${description}.\n\n${facts}\n\n${details}`;
		})
		.join("\n\n");
}

/** Returns a one-line list of the machines that the results were measured on. */
export function machinesOf(results: readonly ResultFile[]): string {
	const machines = results.map(
		({ machine }) => `${machine.cpu}, ${machine.cores} cores, ${machine.memoryGib} GiB, Node ${machine.node}`,
	);
	return [...new Set(machines)].join("; ");
}
