import { describe, expect, it } from "vitest";
import { withoutChromium } from "../../../../scripts/find-chromium.mjs";
import {
	afterRerun,
	playwrightOutcome,
	summarize,
	vitestOutcome,
} from "../../../../scripts/test-results.mjs";

const spec = (title: string, status: string, results: object[] = []) => ({
	file: "a.spec.ts",
	title,
	tests: [{ status, results }],
});

describe("the summary of a test run", () => {
	it("lists a retried browser test and does not count it as passed", () => {
		const suites = [{ specs: [spec("steady", "expected")], suites: [{ specs: [spec("shaky", "flaky")] }] }];
		const { ok, text } = summarize([playwrightOutcome({ stats: { expected: 1, skipped: 0 }, suites })]);
		expect(text).toMatch(/on a retry.*\ne2e\/a.spec.ts > shaky\n\n1 passed, 0 failed$/);
		expect(ok).toBe(true);
	});

	it("ends with the command that installs a missing browser, once", () => {
		const skipped = { skipped: 1, notes: [withoutChromium("linux")] };
		expect(summarize([skipped, { passed: 2 }, skipped]).text).toMatch(
			/^The browser tests did not run.*\n {2}sudo apt-get install chromium\n\n2 passed, 0 failed, 2 skipped$/,
		);
	});

	it("fails for a failed browser test and for a file that could not be loaded", () => {
		const suites = [
			{ specs: [spec("broken", "unexpected", [{ duration: 30_000, error: { message: "timed out" } }])] },
		];
		const testResults = [
			{ status: "failed", name: "/p/b.test.ts", message: "no module", assertionResults: [] },
		];
		const { ok, text } = summarize([
			playwrightOutcome({ stats: { expected: 0, skipped: 1 }, suites }),
			vitestOutcome({ numPassedTests: 3, numPendingTests: 0, testResults }, "/p"),
		]);
		expect(text).toBe(
			"Slowest files:\n   30 s  e2e/a.spec.ts\n\nFailed:\ne2e/a.spec.ts > broken\n  timed out\nb.test.ts: no module\n\n3 passed, 2 failed, 1 skipped",
		);
		expect(ok).toBe(false);
	});

	it("keeps a failure unless the rerun of its file passes, and then still lists it", () => {
		const first = { passed: 3, failures: ["a.test.ts > shaky"] };
		const after = (rerun: object) => summarize([afterRerun(first, { failures: [], ...rerun })]);
		expect(after({ passed: 2 }).text).toMatch(/on a retry.*\na.test.ts > shaky\n\n3 passed, 0 failed$/);
		expect(after({ passed: 1, failures: ["a.test.ts > another"] }).ok).toBe(false);
		expect(after({ passed: 0 }).ok).toBe(false);
	});

	it("lists an unhandled error, and reruns files only if the error's file is known", () => {
		const testResults = [{ status: "failed", name: "/p/a.test.ts", message: "x", assertionResults: [] }];
		const withError = (file?: string) =>
			vitestOutcome({ testResults, unhandledErrors: [{ file, message: "socket closed" }] }, "/p");
		expect(withError("/p/b.test.ts")).toMatchObject({
			failures: ["a.test.ts: x", "b.test.ts: unhandled error: socket closed"],
			failedFiles: ["a.test.ts", "b.test.ts"],
			hasErrorWithoutFile: false,
		});
		expect(withError()).toMatchObject({
			failures: ["a.test.ts: x", "vitest: unhandled error: socket closed"],
			failedFiles: ["a.test.ts"],
			hasErrorWithoutFile: true,
		});
	});

	it("lists the 20 slowest files of all runners before the last line", () => {
		const durations = Array.from({ length: 25 }, (_, n) => ({ file: `/p/${n}.test.ts`, ms: n * 1_000 }));
		const retried = spec("shaky", "expected", [{ duration: 10_000 }, { duration: 4_000 }]);
		const suites = [
			{ specs: [retried], suites: [{ specs: [spec("steady", "expected", [{ duration: 9_400 }])] }] },
		];
		const { text } = summarize([
			vitestOutcome({ numPassedTests: 25, testResults: [], durations }, "/p"),
			playwrightOutcome({ stats: { expected: 2 }, suites }),
		]);
		const lines = text.split("\n");
		expect(lines.slice(0, 4)).toEqual([
			"Slowest files:",
			"   24 s  24.test.ts",
			"   23 s  e2e/a.spec.ts",
			"   23 s  23.test.ts",
		]);
		expect(lines.slice(20)).toEqual(["    6 s  6.test.ts", "", "27 passed, 0 failed"]);
	});

	it("fails if no test ran", () => {
		expect(summarize([{ skipped: 1 }]).ok).toBe(false);
	});
});
