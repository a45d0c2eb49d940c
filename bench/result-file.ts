import { mkdirSync, readdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import type { Benchmark, Metric, Result } from "./benchmark.ts";
import { judge } from "./judge.ts";
import { busyReason, type Machine } from "./machine.ts";

/**
 * Outcome of a run: `incomplete` if no target is missed but one was not measured, `unavailable` if the system under
 * test could not be started, `failed` if the run threw.
 */
export type Outcome = "met" | "missed" | "incomplete" | "unavailable" | "failed";

/** The result of a benchmark, with the conditions of its run. */
export interface ResultFile {
	name: string;
	description: string;
	/** The targets at the time of the run. The benchmark page uses the current ones. */
	target: string;
	outcome: Outcome;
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

/** Judges the result of a run that began at `startedAt`, on the clock of `performance.now`. */
export function resultFileOf(
	{ description, name }: Pick<Benchmark, "name" | "description">,
	{ metrics, missingPeers = [], notes = [] }: Result,
	machine: Machine,
	startedAt: number,
): ResultFile {
	const checks = [...judge(name, metrics)];
	const verdicts = new Set(checks.map(([, { verdict }]) => verdict));
	const otherwise = verdicts.has("not measured") ? "incomplete" : "met";
	return {
		name,
		description,
		target: checks.map(([metric, { target }]) => `${metric} ${target}`).join("; "),
		outcome: verdicts.has("missed") ? "missed" : otherwise,
		acceptable: checks.every(
			([, { isAcceptable, verdict }]) =>
				isAcceptable || (verdict === "not measured" && missingPeers.length > 0),
		),
		metrics,
		missingPeers,
		notes,
		date: new Date().toISOString(),
		durationS: Math.round((performance.now() - startedAt) / 100) / 10,
		machine,
	};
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

/** Returns the message with which a result is refused, if the machine was busy at the start of its run. */
export function refusal(machine: Machine): string | undefined {
	const reason = busyReason(machine);
	return reason && `The result cannot be published, because ${reason}.`;
}

/** Stores a result under the checkout's version. @throws Error if the machine was busy at the start of its run */
export function writeResult(root: string, result: ResultFile): void {
	const refused = refusal(result.machine);
	if (refused !== undefined) throw new Error(refused);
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
