import { rmSync } from "node:fs";
import path from "node:path";
import { CLI_PROGRAM, SERVER_PROGRAM } from "@sensocto/testkit";
import { beforeAll, describe, expect, it } from "vitest";
import { ACCEPTED_DIFFERENCES } from "./harness/comparison/accepted-differences.ts";
import { compareReleases } from "./harness/comparison/compare-releases.ts";
import { matches } from "./harness/comparison/differences.ts";
import { hasCommit, installRelease, PREVIOUS_RELEASE } from "./harness/previous-release.ts";
import { temporaryDirectory } from "./launch-server.ts";

const PATTERNS = ACCEPTED_DIFFERENCES.flatMap(({ lines }) => lines);
const ALLOWED = [...PATTERNS, ...ACCEPTED_DIFFERENCES.flatMap(({ occasionalLines = [] }) => occasionalLines)];

describe.skipIf(!hasCommit(PREVIOUS_RELEASE))("a script of ordinary use", () => {
	let found: string[];

	beforeAll(async () => {
		const directory = temporaryDirectory();
		try {
			const [, [server]] = await installRelease(PREVIOUS_RELEASE, directory);
			const previous = { server: server!, cli: path.join(directory, "apps/server/src/cli/sensocto.ts") };
			found = await compareReleases(previous, { server: SERVER_PROGRAM, cli: CLI_PROGRAM });
		} finally {
			rmSync(directory, { recursive: true, force: true });
		}
	}, 1_500_000);

	it("gets the previous release's responses, except for new fields and the accepted differences", () => {
		expect(found.filter((line) => !ALLOWED.some((pattern) => matches(pattern, line)))).toEqual([]);
	});

	it("still shows every accepted difference", () => {
		expect(PATTERNS.filter((pattern) => !found.some((line) => matches(pattern, line)))).toEqual([]);
	});
});
