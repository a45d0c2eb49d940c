import { readdirSync } from "node:fs";
import path from "node:path";
import { EXTENDED, PICTURES, SCREENSHOTS, SMOKE, SUITES } from "./test-suites.mjs";

const DIRECTORIES = ["apps", "bench", "e2e", "packages"];

/** The long files that every timed check runs: the model tests, which have found most faults, the devices' stories and the released data. */
const LONG_CORE = [
	"apps/server/src/storage/documents/peers/document-peers.long.test.ts",
	"apps/server/src/storage/history/removal/edits-model.long.test.ts",
	"apps/server/src/web/payloads/released-readings.long.test.ts",
	"apps/server/test/access/access-model.long.test.ts",
	"apps/server/test/access/cluster-access-model.long.test.ts",
	"apps/server/test/access/twin.long.test.ts",
	"apps/server/test/history/ledger-simulation.long.test.ts",
	"apps/server/test/sessions/practice-outbox.long.test.ts",
	"apps/server/test/upgrades/device-stories.long.test.ts",
	"apps/server/test/upgrades/manual-names.long.test.ts",
	"apps/server/test/upgrades/released.long.test.ts",
];

/** @type {(file: string) => boolean} */
export const isBrowserTest = (file) => /^e2e\/.*\.spec\.ts$/.test(file);

/** @type {(file: string) => string | undefined} */
const suiteOf = (file) => SUITES.find((suite) => file.endsWith(`.${suite}.test.ts`));

/**
 * Returns whether `npm test` runs the file.
 *
 * @param {string} file
 */
export function isQuick(file) {
	if (isBrowserTest(file)) return SMOKE.test(file);
	return file.endsWith(".test.ts") && suiteOf(file) === undefined;
}

/**
 * Returns whether `npm run test:long` runs the file.
 *
 * @param {string} file
 */
export function isLong(file) {
	if (isBrowserTest(file))
		return ![SMOKE, EXTENDED, PICTURES, SCREENSHOTS].some((pattern) => pattern.test(file));
	const suite = suiteOf(file);
	return suite !== undefined && suite !== "extended";
}

/**
 * Returns the test files that a timed check always runs, and those that it runs if there is time.
 *
 * @param {string} root
 * @returns {{ core: string[], others: string[] }}
 */
export function testFiles(root) {
	const files = DIRECTORIES.flatMap((directory) => filesIn(root, directory));
	const missing = LONG_CORE.filter((file) => !files.includes(file));
	if (missing.length > 0) throw new Error(`LONG_CORE lists files that do not exist: ${missing.join(", ")}`);
	return {
		core: [...files.filter(isQuick), ...LONG_CORE],
		others: files.filter((file) => isLong(file) && !LONG_CORE.includes(file)),
	};
}

/** @type {(root: string, directory: string) => string[]} */
function filesIn(root, directory) {
	return readdirSync(path.join(root, directory), { withFileTypes: true }).flatMap((entry) => {
		if (entry.name === "node_modules" || entry.name === "dist") return [];
		const file = `${directory}/${entry.name}`;
		return entry.isDirectory() ? filesIn(root, file) : [file];
	});
}
