import path from "node:path";

/** Number of files in the summary's list of the slowest. */
const SLOWEST_FILES = 20;

/**
 * The result of one test runner.
 *
 * @typedef {object} Outcome
 * @property {number} [passed] tests that passed at the first attempt
 * @property {number} [skipped]
 * @property {string[]} [failures] one description for each failure
 * @property {string[]} [failedFiles] the files with a failure, even if a retry passed
 * @property {boolean} [hasErrorWithoutFile]
 * @property {string[]} [retried] descriptions of tests that failed and then passed on a retry
 * @property {{ file: string, ms: number }[]} [durations] the entries of one file add up
 * @property {string[]} [notes] notices for the end of the output
 */

/**
 * Converts the report of `vitest-reporter.mjs`.
 *
 * @param {any} report
 * @param {string} root folder that file names are shown relative to
 * @returns {Outcome}
 */
export function vitestOutcome(report, root) {
	const { numPassedTests, numPendingTests, testResults, unhandledErrors = [] } = report;
	const failedResults = testResults.filter(({ status }) => status === "failed");
	const failures = failedResults.flatMap(({ name, message, assertionResults }) => {
		const file = path.relative(root, name);
		const failed = assertionResults.filter(({ status }) => status === "failed");
		// A file that could not be loaded, or whose hook failed, has no failed test.
		if (failed.length === 0) return [`${file}: ${message}`];
		return failed.map(({ fullName, failureMessages }) => `${file} > ${fullName}\n  ${failureMessages[0]}`);
	});
	for (const { file, message } of unhandledErrors)
		failures.push(`${file ? path.relative(root, file) : "vitest"}: unhandled error: ${message}`);
	const files = [...failedResults.map(({ name }) => name), ...unhandledErrors.map(({ file }) => file)];
	const failedFiles = [...new Set(files)].filter(Boolean).map((file) => path.relative(root, file));
	const hasErrorWithoutFile = files.includes(undefined);
	const durations = report.durations?.map(({ file, ms }) => ({ file: path.relative(root, file), ms }));
	return {
		passed: numPassedTests,
		skipped: numPendingTests,
		failures,
		failedFiles,
		hasErrorWithoutFile,
		durations,
	};
}

/**
 * Combines a run with the rerun of its failed files. The first failures stay in the summary either way.
 *
 * @param {Outcome} first
 * @param {Outcome} rerun
 * @returns {Outcome}
 */
export function afterRerun(first, rerun) {
	const hasPassed = rerun.failures.length === 0 && rerun.passed > 0;
	return hasPassed ? { ...first, failures: [], retried: first.failures } : first;
}

/**
 * Converts Playwright's JSON report.
 *
 * @param {any} report
 * @returns {Outcome}
 */
export function playwrightOutcome({ stats, suites }) {
	const specsOf = ({ specs = [], suites = [] }) => [...specs, ...suites.flatMap(specsOf)];
	const named = (status) =>
		specsOf({ suites })
			.filter(({ tests }) => tests.some((test) => test.status === status))
			.map(({ file, tests, title }) => {
				const error = tests.flatMap(({ results = [] }) => results).find((result) => result.error)?.error;
				return `e2e/${file} > ${title}${error ? `\n  ${error.stack ?? error.message}` : ""}`;
			});
	const durations = specsOf({ suites }).flatMap(({ file, tests }) =>
		tests
			.flatMap(({ results = [] }) => results)
			.map(({ duration }) => ({ file: `e2e/${file}`, ms: duration })),
	);
	const failedSpecs = specsOf({ suites }).filter(({ tests }) =>
		tests.some(({ status }) => status === "unexpected" || status === "flaky"),
	);
	return {
		durations,
		failedFiles: [...new Set(failedSpecs.map(({ file }) => `e2e/${file}`))],
		passed: stats.expected,
		skipped: stats.skipped,
		failures: named("unexpected"),
		retried: named("flaky"),
	};
}

/**
 * Converts the report of `bench/run.ts --gate`.
 *
 * @param {{ name: string, verdict: string, reason?: string }[]} verdicts
 * @returns {Outcome}
 */
export function benchmarkOutcome(verdicts) {
	const having = (wanted) => verdicts.filter(({ verdict }) => verdict === wanted);
	return {
		passed: having("passed").length,
		skipped: having("skipped").length,
		failures: having("failed").map(({ name, reason }) => `benchmark ${name}: ${reason}`),
	};
}

/**
 * Builds the summary of a run. Its last line is `N passed, N failed`, which counts no retried test as passed.
 *
 * @param {Outcome[]} outcomes
 * @returns {{ text: string, ok: boolean }}
 */
export function summarize(outcomes) {
	const sum = (key) => outcomes.reduce((total, outcome) => total + (outcome[key] ?? 0), 0);
	const all = (key) => outcomes.flatMap((outcome) => outcome[key] ?? []);
	const [passed, skipped, failures, retried] = [
		sum("passed"),
		sum("skipped"),
		all("failures"),
		all("retried"),
	];
	const sections = [];
	const slowest = slowestFiles(all("durations"));
	if (slowest.length > 0) sections.push(`Slowest files:\n${slowest.join("\n")}`);
	if (retried.length > 0)
		sections.push(`Failed, then passed on a retry (not counted as passed):\n${retried.join("\n")}`);
	if (failures.length > 0) sections.push(`Failed:\n${failures.join("\n")}`);
	sections.push(...new Set(all("notes")));
	sections.push(`${passed} passed, ${failures.length} failed${skipped > 0 ? `, ${skipped} skipped` : ""}`);
	return { text: sections.join("\n\n"), ok: failures.length === 0 && passed > 0 };
}

/** Returns a line of a table of durations. */
export function durationLine(name, ms) {
	return `${String(Math.round(ms / 1_000)).padStart(5)} s  ${name}`;
}

function slowestFiles(durations) {
	const totals = new Map();
	for (const { file, ms } of durations) totals.set(file, (totals.get(file) ?? 0) + ms);
	return [...totals]
		.sort(([, a], [, b]) => b - a)
		.slice(0, SLOWEST_FILES)
		.map(([file, ms]) => durationLine(file, ms));
}
