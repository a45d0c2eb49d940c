import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { HEADLINES, isKey, README_HEADLINES } from "./headlines.ts";
import { readResults, type StoredResult } from "./result-file.ts";
import { headlineTable, machinesOf, metricOf, metricText, summaryTable, withMisses } from "./table.ts";

/** Matches the name of one of the {@link PARTS} in double braces, and `{{benchmark: metric}}` (one value with its unit). */
const PLACEHOLDER = /\{\{([^{}]+)\}\}/g;

/** Matches the performance table of the README. */
const README_TABLE = /^\| Metric \|.*(\n\|.*)*/m;

function valueText(results: readonly StoredResult[], reference: string): string {
	const colon = reference.indexOf(":");
	return metricText(metricOf(results, reference.slice(0, colon).trim(), reference.slice(colon + 1).trim()));
}

const PARTS: Readonly<Record<string, (results: readonly StoredResult[]) => string>> = {
	"key results": (results) => headlineTable(results, HEADLINES.filter(isKey)),
	"other results": (results) =>
		headlineTable(
			results,
			withMisses(results, HEADLINES).filter((headline) => !isKey(headline)),
		),
	machines: machinesOf,
};

/**
 * Fills a template with results.
 *
 * @throws Error if the template refers to a result that does not exist
 */
export function fillTemplate(template: string, results: readonly StoredResult[]): string {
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
