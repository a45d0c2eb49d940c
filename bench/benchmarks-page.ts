import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { HEADLINES, README_HEADLINES } from "./headlines.ts";
import { type ResultFile, readResults } from "./result-file.ts";
import { headlineTable, machinesOf, metricOf, metricText, summaryTable } from "./table.ts";

/** Matches `{{headlines}}`, `{{machines}}` and `{{benchmark: metric}}` (one value with its unit). */
const PLACEHOLDER = /\{\{([^{}]+)\}\}/g;

/** Matches the performance table of the README. */
const README_TABLE = /^\| Metric \|.*(\n\|.*)*/m;

function valueText(results: readonly ResultFile[], reference: string): string {
	const colon = reference.indexOf(":");
	return metricText(metricOf(results, reference.slice(0, colon).trim(), reference.slice(colon + 1).trim()));
}

const PARTS: Readonly<Record<string, (results: readonly ResultFile[]) => string>> = {
	headlines: (results) => headlineTable(results, HEADLINES),
	machines: machinesOf,
};

/**
 * Fills a template with results.
 *
 * @throws Error if the template refers to a result that does not exist
 */
export function fillTemplate(template: string, results: readonly ResultFile[]): string {
	return template.replaceAll(
		PLACEHOLDER,
		(_, reference: string) => PARTS[reference]?.(results) ?? valueText(results, reference),
	);
}

/** Reads the template of `docs/benchmarks.md`. */
const readTemplate = (root: string): string =>
	readFileSync(join(root, "bench", "benchmarks.template.md"), "utf8");

/** Renders `docs/benchmarks.md` from its template and the stored results. */
export function benchmarksPage(root: string): string {
	return fillTemplate(readTemplate(root), readResults(root));
}

/**
 * Returns the README with the stored results in its performance table.
 *
 * @throws Error if the README has no such table
 */
export function readmePage(root: string): string {
	const readme = readFileSync(join(root, "README.md"), "utf8");
	if (!README_TABLE.test(readme)) throw new Error('README.md has no table that starts with "| Metric |"');
	return readme.replace(README_TABLE, () => summaryTable(readResults(root), README_HEADLINES));
}

/** Regenerates `docs/benchmarks.md` and the performance table of the README. */
export function writePage(root: string): void {
	writeFileSync(join(root, "docs", "benchmarks.md"), benchmarksPage(root));
	writeFileSync(join(root, "README.md"), readmePage(root));
}
