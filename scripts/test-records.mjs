import { existsSync, mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { homedir } from "node:os";
import path from "node:path";
import { ROOT } from "./prepare.mjs";
import { isBrowserTest, isLong } from "./test-files.mjs";

/**
 * @typedef {import("./test-results.mjs").Outcome} Outcome
 * @typedef {Record<string, number>} Durations seconds by long file, and for each half of `npm test`
 */

/** The durations of the last full run. */
const DURATIONS_FILE = path.join(ROOT, "scripts", "test-seconds.json");

/** The long files whose last run on this machine failed. It is outside the checkout, because each check may get a new clone. */
const FAILURES_FILE = path.join(homedir(), ".cache", "sensocto", "failed-tests.txt");

/** The assumed duration of a file that is newer than the record, in s. */
const NEW_FILE_SECONDS = 20;

/** @type {(file: string) => string} */
function keyOf(file) {
	if (isLong(file)) return file;
	return isBrowserTest(file) ? "quick browser" : "quick unit";
}

/**
 * Returns the time that these files took together in the recorded run, in s.
 *
 * @param {string[]} files
 * @param {Durations} durations
 */
export function recordedSeconds(files, durations) {
	const keys = [...new Set(files.map(keyOf))];
	return keys.reduce((sum, key) => sum + (durations[key] ?? NEW_FILE_SECONDS), 0);
}

/** @returns {Durations} */
export function readDurations(file = DURATIONS_FILE) {
	return JSON.parse(read(file) || "{}");
}

/**
 * Records the durations of a full run, or of a part of it. Files run side by side, so each gets its share of its runner's
 * time. A file that failed keeps its previous duration.
 *
 * @param {(Outcome & { ms: number })[]} outcomes
 * @param {string[]} testFiles all test files that exist
 */
export function recordDurations(outcomes, testFiles, file = DURATIONS_FILE) {
	const measured = {};
	for (const { durations = [], failedFiles = [], ms } of outcomes) {
		const total = durations.reduce((sum, each) => sum + each.ms, 0);
		for (const each of durations.filter((each) => !failedFiles.includes(each.file))) {
			const key = keyOf(each.file);
			measured[key] = (measured[key] ?? 0) + (each.ms / Math.max(total, 1)) * (ms / 1_000);
		}
	}
	const merged = { ...readDurations(file), ...measured };
	const keys = [...new Set(testFiles.map(keyOf))].filter((key) => key in merged).sort();
	const record = Object.fromEntries(keys.map((key) => [key, Math.max(1, Math.round(merged[key]))]));
	writeFileSync(file, `${JSON.stringify(record, null, "\t")}\n`);
}

/** @returns {string[]} */
export function readFailures(file = FAILURES_FILE) {
	return read(file).split("\n").filter(Boolean);
}

/**
 * Records which long files of a runner have failed. A file stays on the list until it has run without a failure.
 *
 * @param {Outcome} outcome
 */
export function recordFailures({ durations = [], failedFiles = [] }, file = FAILURES_FILE) {
	const ran = durations.map((each) => each.file);
	if (![...ran, ...failedFiles].some(isLong)) return;
	const notRun = readFailures(file).filter((each) => !ran.includes(each));
	const failed = new Set([...failedFiles.filter(isLong), ...notRun]);
	try {
		mkdirSync(path.dirname(file), { recursive: true });
		writeFileSync(file, [...failed].join("\n"));
	} catch (error) {
		// The run must still report its results.
		console.error(`The list of failed files was not saved: ${error.message}`);
	}
}

/** @type {(file: string) => string} */
function read(file) {
	return existsSync(file) ? readFileSync(file, "utf8") : "";
}
