import { spawn } from "node:child_process";
import { chmodSync, globSync, mkdtempSync, readFileSync, rmSync, statSync } from "node:fs";
import os from "node:os";
import path from "node:path";
import { parseArgs } from "node:util";
import { type Fault, insertFaults } from "./insert-faults.ts";
import { Journal } from "./journal.ts";

// Mutation testing: enables small faults in an area's code, one at a time. The score is the percentage of faults that
// the area's tests detect. Faults are inserted when Vitest loads a module, so no source file is changed.

const ROOT = path.resolve(import.meta.dirname, "../..");

/** Minimum percentage of faults that the tests must detect. */
const MIN_SCORE = 80;

/** A test process counts as stuck when the journal has not changed for this long, in ms. */
const STUCK_MS = 300_000;

/** The source folder of each area, and any tests outside that folder that cover it. */
const AREAS: Readonly<Record<string, { readonly code: string; readonly tests?: readonly string[] }>> = {
	protocol: { code: "packages/protocol/src" },
	supervision: { code: "packages/supervision/src" },
	client: { code: "packages/client/src" },
	delivery: {
		code: "apps/server/src/domain/delivery",
		tests: ["apps/server/test/delivery-properties.long.test.ts"],
	},
	history: { code: "apps/server/src/storage/history" },
	policy: { code: "apps/server/src/policy" },
	cluster: { code: "apps/server/src/infrastructure/cluster" },
	payloads: {
		code: "apps/server/src/web/payloads",
		tests: ["apps/server/src/web/mqtt/publication.test.ts"],
	},
};

/** Files that are not mutated. */
const EXCLUDED_FILES = /\.(test|bench)\.ts$|\/(testing|conformance)\/|\/index\.ts$/;

/** Property tests run once per fault, so they are limited to a few iterations. */
const FEW_ROUNDS = { PROPERTY_RUNS: "40", SUPERVISOR_RUNS: "20", DELIVERY_RUNS: "5" };

const { positionals, values } = parseArgs({
	allowPositionals: true,
	options: { share: { type: "string", default: "1" }, seed: { type: "string", default: "1" } },
});
const areas = positionals.length === 0 ? Object.keys(AREAS) : positionals;
const share = Number(values.share);
if (areas.some((area) => AREAS[area] === undefined) || !(share > 0 && share <= 1)) {
	console.error(`Usage: npm run mutate -- [${Object.keys(AREAS).join(" | ")}]… [--share 0.2] [--seed N]`);
	process.exit(64);
}

/** Returns whether a fault is in the random sample for the given seed. */
function isChosen({ id }: Fault): boolean {
	const scattered = Math.imul(Math.imul(id, 0x9e3779b1) ^ Number(values.seed), 0x85ebca6b) >>> 0;
	return (scattered ^ (scattered >>> 15)) >>> 0 < share * 2 ** 32;
}

/** Runs the tests with all remaining faults. Resolves when Vitest exits or is killed for being stuck. */
async function runTests(env: Record<string, string>, journal: string): Promise<void> {
	const args = ["run", "--config", path.join(import.meta.dirname, "vitest.config.ts")];
	const child = spawn(process.execPath, [path.join(ROOT, "node_modules/vitest/vitest.mjs"), ...args], {
		cwd: ROOT,
		stdio: ["ignore", "ignore", "inherit"],
		env: { ...process.env, ...FEW_ROUNDS, ...env },
		detached: true,
	});
	os.setPriority(child.pid!, 15);
	// Windows has no process groups to signal; there, the workers exit with their parent's job object.
	const kill = () => process.kill(process.platform === "win32" ? child.pid! : -child.pid!, "SIGKILL");
	process.prependOnceListener("exit", kill);
	const watch = setInterval(() => {
		const modifiedAt = statSync(journal, { throwIfNoEntry: false })?.mtimeMs ?? Date.now();
		if (Date.now() - modifiedAt < STUCK_MS) return;
		const { noticed, tried } = new Journal(journal);
		if (tried !== undefined && !noticed.has(tried)) new Journal(journal).abort("noticed", tried);
		kill();
	}, 5_000);
	await new Promise((resolve) => child.once("exit", resolve));
	process.off("exit", kill);
	clearInterval(watch);
}

/** Stops databases that tests left running because of a fault. */
function stopDatabases(folder: string): void {
	for (const file of globSync("*/**/postmaster.pid", { cwd: folder })) {
		try {
			process.kill(Number.parseInt(readFileSync(path.join(folder, file), "utf8"), 10), "SIGQUIT");
		} catch {
			// The database has already exited.
		}
	}
}

async function measure(area: string): Promise<boolean> {
	const { code, tests = [] } = AREAS[area]!;
	const faults: Fault[] = [];
	const files: [string, number][] = [];
	for (const found of globSync(`${code}/**/*.ts`, { cwd: ROOT }).sort()) {
		const file = found.replaceAll("\\", "/");
		if (EXCLUDED_FILES.test(file)) continue;
		const firstId = faults.length + 1;
		files.push([file, firstId]);
		faults.push(...insertFaults(readFileSync(path.join(ROOT, file), "utf8"), file, firstId).faults);
	}
	const chosen = faults.filter(isChosen);
	const folder = mkdtempSync(path.join(os.tmpdir(), "sensocto-mutate-"));
	chmodSync(folder, 0o755); // PostgreSQL runs as another account when this runs as root.
	// This also runs if the user interrupts the run.
	process.once("exit", () => {
		stopDatabases(folder);
		rmSync(folder, { recursive: true, force: true, maxRetries: 10 });
	});
	const file = path.join(folder, "journal");
	const env = {
		FAULT_FILES: JSON.stringify(files),
		FAULT_IDS: JSON.stringify(chosen.map(({ id }) => id)),
		FAULT_LAST: String(faults.length),
		FAULT_TESTS: JSON.stringify([`${code}/**/*.test.ts`, ...tests]),
		FAULT_JOURNAL: file,
		TMPDIR: folder,
		TEMP: folder, // Windows ignores TMPDIR.
	};
	let journal = new Journal(file);
	for (let before = -1; before !== journal.aborts; journal = new Journal(file)) {
		before = journal.aborts;
		await runTests(env, file);
		stopDatabases(folder);
	}
	const { broken, noticed, reached } = journal;
	const tried = chosen.filter(({ id, isConstant }) => reached.has(id) || !isConstant);
	const missed = tried.filter(({ id }) => !noticed.has(id));
	for (const { change, file, id, line } of missed)
		console.log(`${file}:${line} ${reached.has(id) ? "" : "(not covered) "}${change}`);
	for (const test of broken) console.log(`Skipped because it fails without any fault: ${test}`);
	const score = (100 * (tried.length - missed.length)) / tried.length;
	console.log(
		`${area}: ${tried.length - missed.length} of ${tried.length} detected, ${score.toFixed(1)} %\n`,
	);
	return score >= MIN_SCORE;
}

for (const signal of ["SIGINT", "SIGTERM"]) process.once(signal, () => process.exit(1));
let allPassed = true;
for (const area of areas) allPassed = (await measure(area)) && allPassed;
process.exit(allPassed ? 0 : 1);
