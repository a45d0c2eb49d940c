import { isBrowserTest } from "./test-files.mjs";
import { recordedSeconds } from "./test-records.mjs";
import { aloneBrowserTests, aloneUnitTests, callTests, playwright, vitest } from "./test-runners.mjs";

/** @typedef {import("./test-runners.mjs").Runner} Runner */

/** The number of failed files that run even after the deadline. A broken build can fail more files than fit. */
const MAX_FORCED_FILES = 10;

const CORE_UNIT_TESTS = vitest("--project=units", "--project=servers", "--project=mocks", "--project=long");
const CORE_BROWSER_TESTS = playwright(["smoke"], 2);

/**
 * The runners of the files outside the core, in running order. A file belongs to the first one whose pattern it matches.
 * The last two have many files, so they can absorb an error in the estimates of the others.
 *
 * @type {[RegExp, Runner][]}
 */
const RUNNERS = [
	[/\.alone\.test\.ts$/, aloneUnitTests],
	[/\.alone\.spec\.ts$/, aloneBrowserTests],
	[/^e2e\/calls\//, callTests],
	[/\.spec\.ts$/, playwright(["long"], 3)],
	[/\.test\.ts$/, vitest("--project=long")],
];

/** @type {(file: string) => Runner} */
const runnerOf = (file) => RUNNERS.find(([pattern]) => pattern.test(file))[1];

/**
 * Yields the runners of a check that ends near a deadline: the core, and then as many other files as fit.
 *
 * The caller runs each one before it takes the next. The choice is renewed each time, from the time that is left and from
 * the speed that the machine has shown so far.
 *
 * @param {object} check
 * @param {string[]} check.core the files that run even after the deadline
 * @param {string[]} check.others the other files, in order of priority
 * @param {string[]} check.failed the files whose last run has failed
 * @param {Runner[]} check.background the runners that wait for background work
 * @param {import("./test-records.mjs").Durations} check.durations
 * @param {() => number} check.secondsLeft
 * @returns {Generator<Runner & { files?: string[] }>}
 */
export function* timedCheck({ core, others, failed, background, durations, secondsLeft }) {
	let spentSeconds = 0;
	let expectedSeconds = 0;
	function* measure({ name, run }, files) {
		// A runner that gets no files would run all of them.
		if (files.length === 0) return;
		const before = secondsLeft();
		yield { name, files, run: () => run(files) };
		spentSeconds += before - secondsLeft();
		expectedSeconds += recordedSeconds(files, durations);
	}

	const coreUnitFiles = core.filter((file) => !isBrowserTest(file));
	yield* measure(CORE_UNIT_TESTS, coreUnitFiles);
	yield* measure(CORE_BROWSER_TESTS, core.filter(isBrowserTest));
	yield* background;

	const forced = others.filter((file) => failed.includes(file)).slice(0, MAX_FORCED_FILES);
	let waiting = others;
	let leftOut = others.length;
	for (const [, runner] of RUNNERS) {
		const slowness = spentSeconds / expectedSeconds;
		const fitting = fill(secondsLeft() / slowness, waiting, forced, durations);
		const files = fitting.filter((file) => runnerOf(file) === runner);
		yield* measure(runner, files);
		waiting = waiting.filter((file) => runnerOf(file) !== runner);
		leftOut -= files.length;
	}
	const note = `Left out ${leftOut} of the ${others.length} long files outside the core. \`.ci/run --full\` runs all.`;
	yield { name: "counting the files", run: () => ({ notes: [note] }) };
}

/**
 * Returns the forced files, and the first others that fit into a time of the recorded run.
 *
 * @param {number} seconds
 * @param {string[]} files
 * @param {string[]} forced
 * @param {import("./test-records.mjs").Durations} durations
 * @returns {string[]}
 */
function fill(seconds, files, forced, durations) {
	const chosen = [];
	let free = seconds;
	for (const file of files) {
		const needed = recordedSeconds([file], durations);
		if (needed > free && !forced.includes(file)) continue;
		chosen.push(file);
		free -= needed;
	}
	return chosen;
}
