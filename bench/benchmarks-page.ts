import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import type { Metric } from "./benchmark.ts";
import { readResults, type StoredResult } from "./result-file.ts";
import { significant } from "./statistics.ts";
import { machinesOf, metricOf, metricText } from "./table.ts";

/** Matches `{{benchmark: metric}}` and `{{format of benchmark: metric}}`, where `format` is one of the {@link FORMATS}. */
const REFERENCE = /\{\{(?:(\w+) of )?([\w-]+): ([^{}]+)\}\}/g;

/** Matches the performance table of the README. */
const README_TABLE = /^\| Metric \|.*(\n\|.*)*/m;

/** Formats a ratio above 1 as `2 × better (1.5 to 3)`, and one below 1 as its inverse with `worse`. */
function comparisonText(ratio: Metric, isHigherBetter: boolean): string {
	const isHigher = ratio.value >= 1;
	const factor = (value: number): number => significant(isHigher ? value : 1 / value, 2);
	const text = `${factor(ratio.value)} × ${isHigher === isHigherBetter ? "better" : "worse"}`;
	if (ratio.range === undefined) return text;
	const ends = [factor(ratio.range.min), factor(ratio.range.max)].sort((a, b) => a - b);
	return `${text} (${ends.join(" to ")})`;
}

const FORMATS: Readonly<Record<string, (metric: Metric) => string>> = {
	value: metricText,
	/** The number per second of something whose cost is in µs. */
	rate: ({ value }) => metricText({ value: significant(1e6 / value, 2), unit: "" }),
	gain: (ratio) => comparisonText(ratio, true),
	cost: (ratio) => comparisonText(ratio, false),
};

/** Returns the names of the benchmarks that a template refers to. */
export function citedBenchmarks(template: string): string[] {
	return [...new Set(Array.from(template.matchAll(REFERENCE), (match) => match[2]!))];
}

/**
 * Fills a template with results. `{{versions}}` and `{{machines}}` describe the results that it refers to.
 *
 * @throws Error if the template refers to a result that does not exist
 */
export function fillTemplate(template: string, results: readonly StoredResult[]): string {
	const names = citedBenchmarks(template);
	const cited = results.filter(({ name }) => names.includes(name));
	const versions = [...new Set(cited.map(({ version }) => version))].sort();
	return template
		.replaceAll(REFERENCE, (_, format: string | undefined, benchmark: string, metric: string) =>
			FORMATS[format ?? "value"]!(metricOf(results, benchmark, metric)),
		)
		.replace("{{versions}}", versions.join(" and "))
		.replace("{{machines}}", machinesOf(cited));
}

/** Reads the template of `docs/benchmarks.md`, or that of the README's table. */
export const readTemplate = (root: string, name: "benchmarks" | "readme"): string =>
	readFileSync(join(root, "bench", `${name}.template.md`), "utf8");

/** Renders `docs/benchmarks.md` from its template and the stored results. */
export function benchmarksPage(root: string): string {
	return fillTemplate(readTemplate(root, "benchmarks"), readResults(root));
}

/**
 * Returns the README with the stored results in its performance table.
 *
 * @throws Error if the README has no such table
 */
export function readmePage(root: string): string {
	const readme = readFileSync(join(root, "README.md"), "utf8");
	if (!README_TABLE.test(readme)) throw new Error('README.md has no table that starts with "| Metric |"');
	const table = fillTemplate(readTemplate(root, "readme"), readResults(root));
	return readme.replace(README_TABLE, () => table.trimEnd());
}

/** Regenerates `docs/benchmarks.md` and the performance table of the README. */
export function writePage(root: string): void {
	writeFileSync(join(root, "docs", "benchmarks.md"), benchmarksPage(root));
	writeFileSync(join(root, "README.md"), readmePage(root));
}
