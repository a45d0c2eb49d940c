import { execFileSync } from "node:child_process";
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { describe, expect, it, onTestFinished, vi } from "vitest";
import { testFiles } from "../../../../scripts/test-files.mjs";
import { byPriority, readHistory } from "../../../../scripts/test-priority.mjs";
import {
	readDurations,
	readFailures,
	recordDurations,
	recordedSeconds,
	recordFailures,
} from "../../../../scripts/test-records.mjs";
import { playwrightOutcome } from "../../../../scripts/test-results.mjs";
import { timedCheck } from "../../../../scripts/timed-check.mjs";

const { core, others } = testFiles(path.join(import.meta.dirname, "../../../.."));

function newDirectory() {
	const directory = mkdtempSync(path.join(tmpdir(), "timed-check-"));
	onTestFinished(() => rmSync(directory, { recursive: true }));
	return directory;
}

describe("a timed check of the project's files", () => {
	const durations = {
		"quick unit": 600,
		...Object.fromEntries(others.map((file, n) => [file, 1 + (n % 40)])),
	};
	const coreSeconds = recordedSeconds(core, durations);
	const deadline = coreSeconds + recordedSeconds(others, durations) / 2;

	/** Runs the check on a machine that needs `slowness` times the recorded durations. */
	function simulate(slowness: (seconds: number) => number, failed: string[] = []) {
		let seconds = 0;
		const ran: string[] = [];
		const notes: string[] = [];
		const queue = byPriority(others, { failed, history: [], seed: "1" });
		const secondsLeft = () => deadline - seconds;
		for (const { files, run } of timedCheck({
			core,
			others: queue,
			failed,
			background: [],
			durations,
			secondsLeft,
		})) {
			if (files === undefined) notes.push(...run().notes);
			else seconds += slowness(seconds) * recordedSeconds(files, durations);
			ran.push(...(files ?? []));
		}
		return { seconds, ran, notes };
	}

	it("gives a slower machine fewer files, and every machine the whole core", () => {
		const runs = [0.1, 0.8, 1, 1.5, 100].map((slowness) => simulate(() => slowness).ran);
		for (const ran of runs) expect(core.filter((file) => !ran.includes(file))).toEqual([]);
		const counts = runs.map((ran) => ran.length - core.length);
		expect(counts[0]).toBe(others.length);
		for (let i = 1; i < counts.length; i++) expect(counts[i]).toBeLessThan(counts[i - 1]);
		expect(counts.at(-1)).toBe(0);
	});

	it.each([0.8, 1, 1.5])("ends just before its deadline at %s times the recorded durations", (slowness) => {
		const { seconds } = simulate(() => slowness);
		expect(seconds / deadline).toBeGreaterThan(0.98);
		expect(seconds / deadline).toBeLessThan(1.001);
	});

	it("takes fewer files if the machine slows down after the core", () => {
		const slowed = simulate((seconds) => (seconds < coreSeconds ? 1 : 1.3));
		expect(slowed.ran.length).toBeLessThan(simulate(() => 1).ran.length);
	});

	it("reports how many files it has left out", () => {
		const { ran, notes } = simulate(() => 1);
		const leftOut = others.filter((file) => !ran.includes(file));
		expect(notes).toEqual([expect.stringContaining(`Left out ${leftOut.length} of the ${others.length} `)]);
	});

	it("runs the files that have failed, even if the core has used up the time", () => {
		const { ran } = simulate(() => 1.5);
		const failed = others.filter((file) => !ran.includes(file)).slice(-5);
		for (const slowness of [1.5, 100])
			expect(simulate(() => slowness, failed).ran).toEqual(expect.arrayContaining(failed));
	});

	it("keeps its deadline if every file has failed", () => {
		expect(simulate(() => 1, others).seconds / deadline).toBeLessThan(1.001);
	});
});

describe("the priority of files", () => {
	const files = Array.from({ length: 40 }, (_, n) => `apps/server/test/${n}.long.test.ts`);
	const order = (history: string[][], seed = "1") => byPriority(files, { failed: [], history, seed });

	it("starts with the test that has changed together with a recent source file, even after both have moved", () => {
		const root = newDirectory();
		const git = (...args: string[]) =>
			execFileSync("git", ["-c", "user.name=Test", "-c", "user.email=test@example.org", ...args], {
				cwd: root,
				stdio: "pipe",
			});
		const commit = (...changed: string[]) => {
			for (const file of changed) {
				mkdirSync(path.dirname(path.join(root, file)), { recursive: true });
				writeFileSync(path.join(root, file), `${file}\n`, { flag: "a" });
			}
			git("add", ".");
			git("commit", "--no-gpg-sign", "--message=Change");
		};
		git("init");
		commit("apps/server/src/old.ts", "apps/server/test/old.test.ts");
		git("mv", "apps/server/src/old.ts", "apps/server/src/new.ts");
		git("mv", "apps/server/test/old.test.ts", files[7]);
		commit();
		commit("apps/server/src/new.ts");

		const [newest, move, oldest] = readHistory(root);
		expect(move).toEqual([]);
		const history = [newest, ...Array(100).fill(["README.md"]), oldest];
		for (const seed of ["1", "2", "3"]) expect(order(history, seed)[0]).toBe(files[7]);
	});

	it("mixes a random sample into the related files", () => {
		const related = files.slice(0, 12);
		const unrelated = (seed: string) =>
			order([related], seed)
				.slice(0, 12)
				.filter((file) => !related.includes(file));
		const samples = Array.from({ length: 100 }, (_, seed) => unrelated(String(seed)));
		expect(Math.max(...samples.map(({ length }) => length))).toBe(3);
		expect(new Set(samples.flat()).size).toBe(files.length - related.length);
	});

	it("is random without a git history", () => {
		const history = readHistory(newDirectory());
		expect(history).toEqual([]);
		expect(order(history).toSorted()).toEqual(files.toSorted());
		expect(order(history, "1")).toEqual(order(history, "1"));
		expect(order(history, "1")).not.toEqual(order(history, "2"));
	});
});

describe("the records of test runs", () => {
	const browserRun = (statuses: Record<string, string>) => {
		const specs = Object.entries(statuses).map(([file, status]) => ({
			file,
			tests: [{ status, results: [{ duration: 1_000 }] }],
		}));
		return playwrightOutcome({ stats: {}, suites: [{ specs }] });
	};

	it("list a failed file until it has passed", () => {
		const file = path.join(newDirectory(), "cache", "failures.txt");
		recordFailures(
			browserRun({ "a.spec.ts": "unexpected", "b.spec.ts": "flaky", "c.spec.ts": "expected" }),
			file,
		);
		expect(readFailures(file)).toEqual(["e2e/a.spec.ts", "e2e/b.spec.ts"]);
		recordFailures(browserRun({ "b.spec.ts": "expected" }), file);
		expect(readFailures(file)).toEqual(["e2e/a.spec.ts"]);
	});

	it("do not end a run if the list cannot be written", () => {
		const directory = path.join(newDirectory(), "cache");
		writeFileSync(directory, "");
		const error = vi.spyOn(console, "error").mockImplementation(() => {});
		onTestFinished(() => error.mockRestore());
		recordFailures(browserRun({ "a.spec.ts": "unexpected" }), path.join(directory, "failures.txt"));
		expect(error).toHaveBeenCalledWith(expect.stringContaining(directory));
	});

	it("divide a runner's time among its files, and combine the parts of a full run", () => {
		const file = path.join(newDirectory(), "seconds.json");
		const part = (seconds: number, weights: Record<string, number>, failedFiles: string[] = []) => ({
			ms: 1_000 * seconds,
			durations: Object.entries(weights).map(([file, ms]) => ({ file, ms })),
			failedFiles,
		});
		const existing = ["a.long.test.ts", "b.long.test.ts", "c.test.ts", "d.test.ts", "e2e/e.spec.ts"];
		const first = part(100, { "a.long.test.ts": 50, "b.long.test.ts": 30, "gone.long.test.ts": 20 });
		recordDurations([first], [...existing, "gone.long.test.ts"], file);
		const second = part(40, { "b.long.test.ts": 2, "c.test.ts": 1, "d.test.ts": 1 }, ["b.long.test.ts"]);
		recordDurations([second], existing, file);
		expect(readDurations(file)).toEqual({ "a.long.test.ts": 50, "b.long.test.ts": 30, "quick unit": 20 });
	});
});
