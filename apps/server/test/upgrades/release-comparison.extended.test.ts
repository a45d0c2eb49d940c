import { CLI_PROGRAM, SERVER_PROGRAM } from "@sensocto/testkit";
import { beforeAll, describe, expect, it } from "vitest";
import { ACCEPTED_DIFFERENCES } from "../harness/comparison/accepted-differences.ts";
import { compareReleases } from "../harness/comparison/compare-releases.ts";
import { matches } from "../harness/comparison/differences.ts";
import { hasCommit, installRelease, PREVIOUS_RELEASE } from "../harness/previous-release.ts";

const PATTERNS = ACCEPTED_DIFFERENCES.flatMap(({ lines }) => lines);
const ALLOWED = [...PATTERNS, ...ACCEPTED_DIFFERENCES.flatMap(({ occasionalLines = [] }) => occasionalLines)];

describe.skipIf(!hasCommit(PREVIOUS_RELEASE))("a script of ordinary use", () => {
	let found: string[];

	beforeAll(async () => {
		const previous = await installRelease(PREVIOUS_RELEASE);
		found = await compareReleases(previous, { server: SERVER_PROGRAM, cli: CLI_PROGRAM });
	}, 1_500_000);

	it("gets the previous release's responses, except for new fields and the accepted differences", () => {
		expect(found.filter((line) => !ALLOWED.some((pattern) => matches(pattern, line)))).toEqual([]);
	});

	it("still shows every accepted difference", () => {
		expect(PATTERNS.filter((pattern) => !found.some((line) => matches(pattern, line)))).toEqual([]);
	});
});
