import { defineConfig } from "@playwright/test";
import { ALONE, EXTENDED, PICTURES, SCREENSHOTS, SMOKE } from "../scripts/test-suites.mjs";
import { CHROMIUM_ARGS, chromiumPath } from "./fixtures/chromium.ts";
import { FRAMES_PER_SECOND } from "./fixtures/limit-frame-rate.ts";
import type { Options } from "./fixtures/test.ts";

/** Tests of calls, which `scripts/network-lab.mjs` runs in a network of their own. */
const CALLS = /e2e[\\/]calls[\\/].*\.spec/;
const CALL_TIMEOUTS = { timeout: 900_000, expect: { timeout: 90_000 } };

/** The tests that run alone keep the browser's frame rate. */
const FEW_FRAMES = { framesPerSecond: FRAMES_PER_SECOND };

/** Tests in a real browser against the real server. */
export default defineConfig<Options>({
	testDir: ".",
	outputDir: "../test-results",
	globalSetup: "./global-setup.ts",
	workers: 1,
	projects: [
		{ name: "extended", testMatch: EXTENDED, testIgnore: CALLS, use: FEW_FRAMES },
		{ name: "smoke", testMatch: SMOKE, use: FEW_FRAMES },
		{ name: "long", testIgnore: [SMOKE, EXTENDED, ALONE, CALLS, PICTURES, SCREENSHOTS], use: FEW_FRAMES },
		{ name: "alone", testMatch: ALONE },
		{ name: "calls", testMatch: CALLS, testIgnore: EXTENDED, ...CALL_TIMEOUTS },
		{ name: "extended-calls", testDir: "calls", testMatch: EXTENDED, ...CALL_TIMEOUTS },
		// Fonts differ between machines, so baselines are not committed.
		{ name: "pictures", testMatch: PICTURES, snapshotPathTemplate: "../.pictures/{arg}{ext}" },
		{ name: "screenshots", testMatch: SCREENSHOTS },
	],
	fullyParallel: false,
	forbidOnly: process.env.CI !== undefined,
	// The summary of `npm test` lists every retried test and does not count it as passed.
	retries: process.env.CI === undefined ? 0 : 1,
	// Generous timeouts, so that a busy machine does not fail tests.
	timeout: 120_000,
	expect: { timeout: 30_000 },
	reporter: process.env.PLAYWRIGHT_JSON_OUTPUT_NAME ? [["list"], ["json"]] : [["list"]],
	use: {
		viewport: { width: 1440, height: 900 },
		locale: "en-GB",
		timezoneId: "UTC",
		trace: "off",
		// Shorter than the test's timeout, whose error does not name a pending action on a second page.
		actionTimeout: 90_000,
		launchOptions: { executablePath: chromiumPath(), args: [...CHROMIUM_ARGS] },
	},
});
