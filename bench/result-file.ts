import { mkdirSync, readdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import type { Metric } from "./benchmark.ts";
import type { Machine } from "./machine.ts";

/** Outcome of a run: `unavailable` if the system under test could not be started, `failed` if the run threw. */
export type Outcome = "met" | "missed" | "unavailable" | "failed";

/** The result of a benchmark, with the conditions of its run. */
export interface ResultFile {
	name: string;
	description: string;
	target: string;
	outcome: Outcome;
	met: boolean;
	/** Whether the result passes in CI. */
	acceptable: boolean;
	metrics: Record<string, Metric>;
	missingPeers: readonly string[];
	notes: readonly string[];
	/** ISO 8601. */
	date: string;
	durationS: number;
	machine: Machine;
}

/** The content of `bench/results/NAME.json`. */
export interface StoredResult extends ResultFile {
	/** The version of Sensocto that was measured. */
	version: string;
}

const folder = (root: string): string => join(root, "bench", "results");

/** Line width of the repository's formatter. */
const LINE = 110;

/** Serialises a result as the repository's formatter would, with short arrays on one line. */
function formatted(result: StoredResult): string {
	const json = JSON.stringify(result, null, "\t");
	const oneLine = json.replace(
		/^(\t"\w+": )\[\n([^[\]{}]*?)\n\t\]/gm,
		(list: string, key: string, items: string) => {
			const line = `${key}[${items.trim().replace(/,\n\t+/g, ", ")}]`;
			return line.length + 2 <= LINE ? line : list;
		},
	);
	return `${oneLine}\n`;
}

/** Stores a result under the checkout's version. */
export function writeResult(root: string, result: ResultFile): void {
	const { version } = JSON.parse(readFileSync(join(root, "package.json"), "utf8")) as { version: string };
	mkdirSync(folder(root), { recursive: true });
	writeFileSync(join(folder(root), `${result.name}.json`), formatted({ ...result, version }));
}

/** Reads all stored results, sorted by name. */
export function readResults(root: string): StoredResult[] {
	return readdirSync(folder(root))
		.filter((file) => file.endsWith(".json"))
		.sort()
		.map((file) => JSON.parse(readFileSync(join(folder(root), file), "utf8")) as StoredResult);
}

/** Returns the stored results that do not describe a version. */
export function outdatedResults(root: string, version: string): StoredResult[] {
	return readResults(root).filter((result) => result.version !== version);
}
