import { execFile, fork } from "node:child_process";
import { once } from "node:events";
import { cpSync, existsSync } from "node:fs";
import { basename, join } from "node:path";
import { promisify } from "node:util";
import {
	hasCommit,
	installRelease,
	PREVIOUS_RELEASE,
} from "../../apps/server/test/harness/previous-release.ts";
import { type Result, Unavailable } from "../benchmark.ts";

/** The name of the latest release as a peer. */
export const PREVIOUS = "Sensocto 1.7";

/** The commits of the two releases that this version must not be slower than, by their names as peers. */
export const RELEASES: Readonly<Record<string, string>> = {
	[PREVIOUS]: PREVIOUS_RELEASE,
	"Sensocto 1.6": "f60cb778",
};

/** Returns the directory of a release with its own dependencies. @throws Unavailable without its commit */
export async function releaseDirectory(commit: string): Promise<string> {
	if (!hasCommit(commit)) throw new Unavailable(`the repository does not have the commit ${commit}`);
	return (await installRelease(commit)).directory;
}

/** Returns a checkout of the previous release with the development dependencies and the web UI, which its benchmarks need. */
export async function previousCheckout(): Promise<string> {
	const release = await releaseDirectory(RELEASES[PREVIOUS]!);
	const checkout = `${release}-bench`;
	// The installation builds this folder last, so an interrupted one is repeated.
	if (existsSync(join(checkout, "dist", "apps", "web", "dist"))) return checkout;
	console.error(`Installing ${PREVIOUS} …`);
	cpSync(release, checkout, { recursive: true, filter: (file) => basename(file) !== "node_modules" });
	await promisify(execFile)("npm", ["ci", "--include=dev", "--prefer-offline"], { cwd: checkout }).catch(
		(error: Error) => Promise.reject(new Unavailable(error.message)),
	);
	return checkout;
}

/**
 * Runs the previous release's own version of a benchmark, because the current one may use a newer API or web UI.
 *
 * @throws Unavailable if the release lacks the benchmark, or if it fails
 */
export async function runOnPrevious(name: string, repeats: number): Promise<Result["metrics"]> {
	const checkout = await previousCheckout();
	const child = fork(join(import.meta.dirname, "release-process.ts"), [name, String(repeats)], {
		cwd: checkout,
		env: { ...process.env, WEB_DIST: undefined },
		serialization: "advanced",
	});
	let metrics: Result["metrics"] | undefined;
	child.on("message", (message: Result["metrics"]) => {
		metrics = message;
	});
	await once(child, "close");
	if (metrics === undefined) throw new Unavailable(`its benchmark ${name} gave no result`);
	return metrics;
}
