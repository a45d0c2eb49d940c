import { existsSync } from "node:fs";
import { createRequire } from "node:module";
import path from "node:path";
import { type LaunchOptions, launchProcess } from "@sensocto/testkit";
import { describe, expect, onTestFinished } from "vitest";

/** The directory that `.ci/programs/install` fills. */
const DIRECTORY = process.env.TEST_PROGRAMS ?? "/opt/sensocto-programs";

/** Returns the path of an installed file, such as `node_modules/node-red/red.js`. */
export const installedPath = (file: string): string => path.join(DIRECTORY, file);

/** Loads an installed npm package. */
export const requireInstalled = createRequire(installedPath("package.json"));

/** Defines tests that need an installed file. Without it they are skipped, and their title gives the reason. */
export function describeWith(file: string, title: string, tests: () => void): void {
	if (existsSync(file)) describe(title, { timeout: 180_000 }, tests);
	else describe.skip(`${title} (skipped: ${file} is missing; run .ci/programs/install)`, tests);
}

/** Runs a program to its end, and returns its output. Fails the test unless the program exits with `code`. */
export async function outputOf(
	program: string,
	args: string[],
	{ code = 0, ...options }: LaunchOptions & { readonly code?: number } = {},
): Promise<string> {
	const child = await launchProcess(program, args, options);
	onTestFinished(async () => void (await child.stop()));
	expect((await child.exited).code, child.output.slice(-8_000)).toBe(code);
	return child.output;
}
