import { readFileSync, statSync } from "node:fs";
import path from "node:path";

/**
 * The state of the binaries from which a PostgreSQL server runs.
 *
 * - `current`: a start would use the same files.
 * - `outdated`: a start would use other files, but the server's own are intact.
 * - `replaced`: the server's files have been replaced or deleted, so it may load libraries of another version.
 */
export type BinariesState = "current" | "outdated" | "replaced";

/** Compares the running server of a cluster with `program`, the `postgres` that a start would use. */
export function runningBinaries(cluster: string, program: string): BinariesState {
	// PostgreSQL writes its command line to this file when it starts, whichever release has started it.
	const file = path.join(cluster, "postmaster.opts");
	const [command = ""] = readFileSync(file, "utf8").split(' "');
	const running = statSync(command, { bigint: true, throwIfNoEntry: false });
	// Packages set the modification time of their files, but no program can set the change time.
	if (running === undefined || running.ctimeMs > statSync(file).mtimeMs) return "replaced";
	const chosen = statSync(program, { bigint: true });
	return running.dev === chosen.dev && running.ino === chosen.ino ? "current" : "outdated";
}
