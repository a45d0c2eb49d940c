import { spawnSync } from "node:child_process";
import { existsSync, rmSync } from "node:fs";
import path from "node:path";
import { findPython, temporaryDataDirectory } from "@sensocto/testkit";
import { expect, it } from "vitest";
import { IsolatedProcess, isolationProblem } from "../harness/isolated-process.ts";
import { PYTHON } from "../harness/python-package.ts";

/** Path of the outlets' liblsl. Only the isolated program may load it. */
const LIBLSL = process.env.LIBLSL ?? "/opt/liblsl/lib/liblsl.so";

const python = PYTHON && findPython("pylsl");

function findProblem(): string | undefined {
	if (!existsSync(LIBLSL)) return "liblsl is not installed; set LIBLSL to its path";
	if (python === undefined) return "no python3 with the packages of .ci/requirements-extended.txt";
	const hasTimeNamespaces = spawnSync("unshare", ["--time", "--fork", "true"]).status === 0;
	return isolationProblem() ?? (hasTimeNamespaces ? undefined : "time namespaces are unavailable");
}

const problem = findProblem();

it.skipIf(problem !== undefined)(
	`sensocto-lsl stores streams and markers with corrected times, through restarts of a stream and the server${problem ? ` (skipped: ${problem})` : ""}`,
	async ({ onTestFinished }) => {
		const program = path.join(import.meta.dirname, "../harness/lsl-forwarding.ts");
		const directory = temporaryDataDirectory("sensocto-lsl-");
		const { process: run } = await IsolatedProcess.launch(process.execPath, [program, python!, directory], {
			LIBLSL,
		});
		onTestFinished(async () => {
			run.kill();
			await run.exited;
			rmSync(directory, { recursive: true, force: true });
		});
		expect((await run.exited).code, run.output).toBe(0);
	},
	300_000,
);
