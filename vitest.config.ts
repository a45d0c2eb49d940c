import { availableParallelism } from "node:os";
import { defaultExclude, defineConfig } from "vitest/config";

const NEXT_TO_CODE = ["packages/*/src", "apps/*/src", "bench"];
const SERVER_TESTS = ["apps/server/test"];
const DATABASE_TEMPLATE = "packages/testkit/src/database-template.ts";

/**
 * A file named `NAME.SUITE.test.ts` belongs to the project `SUITE`. `npm test` runs the files that name no suite.
 *
 * - `long`: kill loops, outages, fuzzing, load and other slow files, for `npm run test:long`
 * - `alone`: long tests that need the machine to themselves
 * - `extended`: the slowest tests, for `npm run test:extended`
 */
const SUITES = ["long", "alone", "extended"];

const filesIn = (directories: string[], suffix = ""): string[] =>
	directories.map((directory) => `${directory}/**/*${suffix}.test.ts`);

const NOT_QUICK = [...defaultExclude, ...SUITES.map((suite) => `**/*.${suite}.test.ts`)];

export default defineConfig({
	test: {
		// Vitest starts the projects in alphabetical order, so the quick files fill the cores while the last long ones finish.
		projects: [
			// Hundreds of quick files: a process for each would take longer than they do.
			{
				extends: true,
				test: { name: "units", include: filesIn(NEXT_TO_CODE), exclude: NOT_QUICK, isolate: false },
			},
			{
				extends: true,
				test: {
					name: "servers",
					include: filesIn(SERVER_TESTS),
					exclude: NOT_QUICK,
					globalSetup: DATABASE_TEMPLATE,
				},
			},
			...SUITES.map((name) => ({
				extends: true as const,
				test: {
					name,
					include: filesIn([...NEXT_TO_CODE, ...SERVER_TESTS], `.${name}`),
					globalSetup: DATABASE_TEMPLATE,
				},
			})),
		],
		globalSetup: "packages/testkit/src/run-seed.ts",
		setupFiles: "packages/testkit/src/seed-fast-check.ts",
		// Many tests wait for processes of their own: as many workers as cores would leave a fifth of a small machine idle.
		maxWorkers: Math.ceil(1.5 * availableParallelism()),
		// Only failures reach these: a busy machine is slow, not wrong.
		testTimeout: 90_000,
		hookTimeout: 120_000,
		expect: { poll: { timeout: 20_000 } },
	},
});
