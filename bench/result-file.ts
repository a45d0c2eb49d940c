import { mkdirSync, readdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import type { Metric } from "./benchmark.ts";
import type { Machine } from "./machine.ts";

/** Outcome of a run: `unavailable` if the system under test could not be started, `failed` if the run threw. */
export type Outcome = "met" | "missed" | "unavailable" | "failed";

/** The content of `bench/results/NAME.json`. */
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

const folder = (root: string): string => join(root, "bench", "results");

/** Line width of the repository's formatter. */
const LINE = 110;

/** Serialises a result as the repository's formatter would, with short arrays on one line. */
function formatted(result: ResultFile): string {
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

export function writeResult(root: string, result: ResultFile): void {
	mkdirSync(folder(root), { recursive: true });
	writeFileSync(join(folder(root), `${result.name}.json`), formatted(result));
}

/** Reads all stored results, sorted by name. */
export function readResults(root: string): ResultFile[] {
	return readdirSync(folder(root))
		.filter((file) => file.endsWith(".json"))
		.sort()
		.map((file) => JSON.parse(readFileSync(join(folder(root), file), "utf8")) as ResultFile);
}
