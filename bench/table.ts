import type { Metric } from "./benchmark.ts";
import { type Check, judge } from "./judge.ts";
import type { ResultFile } from "./result-file.ts";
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

/** Formats a target with its verdict, such as `≤ 300 MB: met`. */
const targetText = (check: Check | undefined): string | undefined =>
	check && `${check.target}: ${check.verdict}`;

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
