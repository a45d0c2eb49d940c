import type { Metric } from "./benchmark.ts";
import type { Headline, ReadmeHeadline } from "./headlines.ts";
import type { ResultFile } from "./result-file.ts";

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

/** Formats a headline's result, such as `**2 ×** NATS (1.5 to 3)`. */
function resultText(results: readonly ResultFile[], { metric, of, peer }: Headline): string {
	const found = metricOf(results, of, metric);
	const unit = found.unit === "" && peer !== undefined ? "×" : found.unit;
	const value = `**${metricText({ value: found.value, unit })}**`;
	if (peer === undefined) return `${value}${rangeText(found)}`;
	const baseline = unit === "×" ? peer : `against ${peer}`;
	return `${value} ${baseline}${rangeText(found)}`;
}

/** Renders the table of `docs/benchmarks.md`: one row per metric, with its results and its result file. */
export function headlineTable(results: readonly ResultFile[], headlines: readonly Headline[]): string {
	const groups = Map.groupBy(headlines, ({ of, what }) => `${of}: ${what}`);
	const rows = Array.from(groups.values(), (group) => {
		const { of, what } = group[0]!;
		const result = group.map((headline) => resultText(results, headline)).join("; ");
		return [what, result, `[\`${of}\`](../bench/results/${of}.json)`];
	});
	return table(["Metric", "Result", "Benchmark"], rows);
}

/** Renders the table of the README: results, and the direction in which they improve. */
export function summaryTable(results: readonly ResultFile[], headlines: readonly ReadmeHeadline[]): string {
	const rows = headlines.map((headline) => [headline.what, resultText(results, headline), headline.better]);
	return table(["Metric", "Result", "Better is"], rows);
}

/** Renders one section per benchmark, with all its results, for the terminal. */
export function detailSections(results: readonly ResultFile[]): string {
	return results
		.map((result) => {
			const { date, description, metrics, name, notes, target } = result;
			const rows = Object.entries(metrics).map(([metric, value]) => [
				metric,
				metricText(value) + rangeText(value),
			]);
			const facts =
				`Target: ${target}. Outcome: ${verdict(result)}, ${date.slice(0, 10)}. ${notes.join(" ")}`.trimEnd();
			return `### Results of \`${name}\`\n\n${description}.\n\n${facts}\n\n${table(["Metric", "Value"], rows)}`;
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
