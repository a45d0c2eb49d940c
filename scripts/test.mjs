import { randomInt } from "node:crypto";
import { rmSync } from "node:fs";
import { buildWeb, install } from "./prepare.mjs";
import { createTestDirectory } from "./test-directory.mjs";
import { summarize } from "./test-results.mjs";
import { backgroundGates, gates, playwright, staticChecks, vitest } from "./test-runners.mjs";

/**
 * The steps of `npm test` (quick) and `npm run test:long`, as lists of runners. Runners run in sequence, except for
 * those that do not depend on timing: these start first, and use the CPU time that the others leave idle.
 */
const SUITES = {
	quick: {
		check: [staticChecks],
		unit: [vitest("--project", "units", "--project", "servers")],
		browser: [playwright("smoke", 2)],
		bench: [vitest("--root", "bench")],
	},
	long: {
		unit: [vitest("--project", "long"), vitest("--project", "alone")],
		browser: [playwright("side by side", 3), playwright("alone", 1), playwright("calls", 1, true)],
		// The benchmarks whose results do not depend on the machine.
		bench: [
			gates("wire-ecg"),
			backgroundGates("novelty"),
			backgroundGates("signals", "controller", "predictor"),
		],
	},
};

const args = process.argv.slice(2);
const suites = args.includes("--all") ? ["quick", "long"] : [args.includes("--long") ? "long" : "quick"];
const chosen = args.filter((arg) => arg !== "--all" && arg !== "--long");
const usage = `Usage: npm test [-- [--long | --all] [${Object.keys(SUITES.quick).join(" | ")}]]`;
if (chosen.includes("--help")) {
	console.log(usage);
	process.exit();
}
if (chosen.some((name) => !suites.some((suite) => name in SUITES[suite]))) {
	console.error(usage);
	process.exit(64);
}

install();
buildWeb();

process.env.TEST_SEED ||= String(randomInt(2 ** 31));
console.log(`TEST_SEED=${process.env.TEST_SEED}`);

// Imported here, because the bundler is only available after `install`.
process.env.TEST_BUNDLE = await (await import("./bundle-for-tests.mjs")).bundleForTests();

const directory = createTestDirectory();
process.env.TMPDIR = directory;
process.once("exit", () => rmSync(directory, { recursive: true, force: true, maxRetries: 5 }));
// By default, Ctrl+C would end this process and leave the directory behind.
process.once("SIGINT", () => process.exit(130));

const runners = suites
	.flatMap((suite) => Object.entries(SUITES[suite]))
	.flatMap(([step, runners]) => (chosen.length === 0 || chosen.includes(step) ? runners : []));
const inBackground = [];
for (const runner of runners.filter(({ start }) => start))
	inBackground.push({ name: `waiting for ${runner.name}`, run: await runner.start() });

const outcomes = [];
const durations = [];
for (const runner of [...runners.filter(({ run }) => run), ...inBackground]) {
	const started = performance.now();
	outcomes.push(await runner.run());
	durations.push(
		`${String(Math.round((performance.now() - started) / 1_000)).padStart(5)} s  ${runner.name}`,
	);
}

const { ok, text } = summarize(outcomes);
console.log(
	`\n${durations.join("\n")}\n\nRepeat this run with TEST_SEED=${process.env.TEST_SEED}\n\n${text}`,
);
process.exitCode = ok ? 0 : 1;
