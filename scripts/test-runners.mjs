import { spawnSync } from "node:child_process";
import { existsSync, readFileSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { platformNode } from "../bin/platform-node.mjs";
import { findChromium, withoutChromium } from "./find-chromium.mjs";
import { startInBackground } from "./in-background.mjs";
import { COMPILE_CACHE, ROOT } from "./prepare.mjs";
import { afterRerun, benchmarkOutcome, playwrightOutcome, vitestOutcome } from "./test-results.mjs";

/**
 * One program of a test run. A foreground runner has `run`. A background runner has `start`, which returns a function
 * that waits for the outcome. Without `files`, a runner runs all of its files.
 *
 * @typedef {import("./test-results.mjs").Outcome} Outcome
 * @typedef {{ name: string, run?: (files?: string[]) => Outcome, start?: () => Promise<() => Promise<Outcome>> }} Runner
 */

/** CI runs failed test files once more if there are at most this many. */
const MAX_RERUN_FILES = 5;

/** @type {Runner} */
export const staticChecks = {
	name: "static checks",
	async start() {
		const finish = await startInBackground("scripts/check.mjs", [], newFile("log"));
		return async () => ((await finish()) === 0 ? { passed: 1 } : { failures: [this.name] });
	},
};

/** @returns {Runner} */
export function vitest(...selection) {
	const name = `vitest ${selection.join(" ")}`;
	const attempt = (...args) => {
		const file = newFile("json");
		const reporters = [
			"--reporter=default",
			`--reporter=${path.join(ROOT, "scripts", "vitest-reporter.mjs")}`,
		];
		const status = tool("node_modules/vitest/vitest.mjs", ["run", ...selection, ...args, ...reporters], {
			TEST_REPORT: file,
		});
		return readReport(name, file, status, vitestOutcome);
	};
	return {
		name,
		run(files = []) {
			const outcome = attempt(...files);
			const { failedFiles = [], hasErrorWithoutFile } = outcome;
			// No rerun can clear an error whose file is unknown.
			if (!process.env.CI || hasErrorWithoutFile) return outcome;
			if (failedFiles.length === 0 || failedFiles.length > MAX_RERUN_FILES) return outcome;
			return afterRerun(outcome, attempt(...failedFiles));
		},
	};
}

/**
 * @param {string[]} projects
 * @param {number} workers
 * @param isInLab whether to run the tests in a network namespace
 * @returns {Runner}
 */
export function playwright(projects, workers, isInLab = false) {
	const name = `browser tests (${projects.join(", ")})`;
	return {
		name,
		run(files = []) {
			if (findChromium() === undefined) {
				const notes = [withoutChromium()];
				return process.env.CI ? { notes, failures: [`${name}: Chromium not found`] } : { notes, skipped: 1 };
			}
			const file = newFile("json");
			const args = [
				"test",
				"--config",
				"e2e/playwright.config.ts",
				...projects.map((project) => `--project=${project}`),
				`--workers=${workers}`,
				...files,
			];
			const [cli, env] = ["node_modules/@playwright/test/cli.js", { PLAYWRIGHT_JSON_OUTPUT_NAME: file }];
			const status = isInLab
				? tool("scripts/network-lab.mjs", [platformNode(), cli, ...args], env)
				: tool(cli, args, env);
			return readReport(name, file, status, playwrightOutcome);
		},
	};
}

/** The long tests that need the machine to themselves. */
export const aloneUnitTests = vitest("--project=alone", "--maxWorkers=1");
export const aloneBrowserTests = playwright(["alone"], 2);
export const callTests = playwright(["calls"], 1, true);

/**
 * Runs benchmarks once and checks their targets.
 *
 * @returns {Runner}
 */
export function gates(...benchmarks) {
	const name = `benchmarks (${benchmarks.join(", ")})`;
	return {
		name,
		run() {
			const file = newFile("json");
			return readReport(name, file, tool("bench/run.ts", gateArguments(file, benchmarks)), benchmarkOutcome);
		},
	};
}

/**
 * Like {@link gates}, but in the background, for benchmarks that run on a virtual clock.
 *
 * @returns {Runner}
 */
export function backgroundGates(...benchmarks) {
	const { name } = gates(...benchmarks);
	return {
		name,
		async start() {
			const file = newFile("json");
			const finish = await startInBackground("bench/run.ts", gateArguments(file, benchmarks), newFile("log"));
			return async () => readReport(name, file, await finish(), benchmarkOutcome);
		},
	};
}

function gateArguments(reportFile, benchmarks) {
	return ["--gate", "--repeats", "1", "--no-write", "--report", reportFile, ...benchmarks];
}

/** Runs a script of the project and returns its exit status. */
function tool(script, args, env = {}) {
	const { signal, status } = spawnSync(platformNode(), [path.join(ROOT, script), ...args], {
		cwd: ROOT,
		stdio: "inherit",
		env: { ...process.env, NODE_COMPILE_CACHE: COMPILE_CACHE, ...env },
	});
	// The handler of SIGINT cannot run between two synchronous steps.
	if (signal === "SIGINT" || status === 130) process.exit(130);
	return status ?? 1;
}

let fileCount = 0;

/** Returns a new path in the run's own temporary directory. */
function newFile(extension) {
	return path.join(tmpdir(), `runner-${++fileCount}.${extension}`);
}

/** Reads a runner's report. A runner that crashed, or exited with an error but reported no failure, counts as one. */
function readReport(runner, file, status, convert) {
	if (!existsSync(file)) return { failures: [`${runner} exited with status ${status} and wrote no report`] };
	const outcome = convert(JSON.parse(readFileSync(file, "utf8")), ROOT);
	if (status === 0 || outcome.failures.length > 0) return outcome;
	return { ...outcome, failures: [`${runner} exited with status ${status}; see its output above`] };
}
