import { existsSync } from "node:fs";
import { Stryker } from "@stryker-mutator/core";

// Mutation testing of one source directory, with the tests in that directory.

/** Minimum percentage of mutants that the tests must detect. */
const MIN_SCORE = 80;

const [source, ...otherTests] = process.argv.slice(2);
if (source === undefined || !existsSync(source)) {
	console.error("Usage: npm run mutate -- DIRECTORY [TEST_FILE...]");
	process.exit(64);
}

// Property tests run once per mutant, so they are limited to a few iterations.
Object.assign(process.env, { PROPERTY_RUNS: "40", C1_RUNS: "20", DELIVERY_RUNS: "5" });

await new Stryker({
	testRunner: "vitest",
	mutate: [`${source}/**/*.ts`, "!**/*.{test,bench}.ts", "!**/{testing,conformance}/**"],
	testFiles: [`${source}/**/*.test.ts`, ...otherTests],
	tempDirName: "test-results/stryker",
	ignorePatterns: ["/.data", "dist"],
	// A mutant in a module's constants would need a run of all tests.
	ignoreStatic: true,
	reporters: ["progress", "clear-text"],
	clearTextReporter: { reportTests: false, logTests: false },
	thresholds: { break: MIN_SCORE },
}).runMutationTest();
