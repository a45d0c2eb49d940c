import { spawnSync } from "node:child_process";
import { createHash } from "node:crypto";
import { isLong, isQuick } from "./test-files.mjs";

/** The number of commits that count as the current change. */
const RECENT_COMMITS = 50;

/** A commit with more source files is a rewording or a similar sweep, and does not show what a test covers. */
const MAX_SOURCES = 60;

/** One file in this many is a random choice, so that every file runs from time to time. */
const RANDOM_EVERY = 4;

/** @type {(file: string) => boolean} */
const isSource = (file) =>
	/^(apps|packages)\/[^/]+\/src\//.test(file) && !/\.test\.|testing\/|testkit|\.md$/.test(file);

/** @type {(file: string) => boolean} */
const isSystemTest = (file) => isLong(file) || (file.startsWith("apps/server/test/") && isQuick(file));

/**
 * Returns the files that each commit has changed, the newest commit first, or no commits if git or its history is missing.
 *
 * Every file has its latest name. A move does not count as a change.
 *
 * @param {string} root
 * @returns {string[][]}
 */
export function readHistory(root, revision = "HEAD") {
	const args = ["log", "--no-merges", "--find-renames", "--name-status", "--format=%x00", revision];
	const { status, stdout } = spawnSync("git", args, { cwd: root, encoding: "utf8", maxBuffer: 2 ** 28 });
	if (status !== 0) return [];
	const latestNames = new Map();
	const latest = (file) => latestNames.get(file) ?? file;
	const history = [];
	for (const commit of stdout.split("\0").slice(1)) {
		const changed = [];
		for (const line of commit.split("\n").filter(Boolean)) {
			const [, file, movedTo] = line.split("\t");
			if (movedTo === undefined) changed.push(latest(file));
			else latestNames.set(file, latest(movedTo));
		}
		history.push(changed);
	}
	return history;
}

/**
 * Sorts test files by how often they have changed together with the source files of the recent commits.
 *
 * Imports cannot show this relation, because each of these tests starts the whole server.
 *
 * @param {string[]} files
 * @param {string[][]} history
 * @returns {string[]}
 */
export function byRelevance(files, history) {
	const recent = new Set(history.slice(0, RECENT_COMMITS).flat());
	const testsBySource = new Map();
	for (const commit of history) {
		const sources = commit.filter(isSource);
		const tests = commit.filter(isSystemTest);
		if (sources.length > MAX_SOURCES || tests.length === 0) continue;
		for (const source of sources.filter((file) => recent.has(file)))
			testsBySource.set(source, [...(testsBySource.get(source) ?? []), tests]);
	}
	// A test that has itself changed has one vote. Each recent source file divides one more among its tests.
	const votes = new Map([...recent].map((file) => [file, 1]));
	const votesOf = (file) => votes.get(file) ?? 0;
	for (const commits of testsBySource.values())
		for (const tests of commits)
			for (const test of tests) votes.set(test, votesOf(test) + 1 / tests.length / commits.length);
	return files.toSorted((a, b) => votesOf(b) - votesOf(a));
}

/**
 * Sorts test files by their priority: first those that have failed, then the most relevant ones, mixed with a random sample.
 *
 * @param {string[]} files
 * @param {{ failed: string[], history: string[][], seed: string }} context
 * @returns {string[]}
 */
export function byPriority(files, { failed, history, seed }) {
	const lot = (file) => createHash("sha1").update(`${seed} ${file}`).digest("hex");
	const shuffled = files.toSorted((a, b) => lot(a).localeCompare(lot(b)));
	const relevant = byRelevance(shuffled, history);
	const sorted = new Set(shuffled.filter((file) => failed.includes(file)));
	while (sorted.size < files.length) {
		const candidates = (sorted.size + 1) % RANDOM_EVERY === 0 ? shuffled : relevant;
		sorted.add(candidates.find((file) => !sorted.has(file)));
	}
	return [...sorted];
}
