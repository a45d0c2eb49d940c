import path from "node:path";
import { findProgram } from "@sensocto/testkit";
import { expect, it } from "vitest";
import { LACKS_NATS } from "../harness/cluster-rig.ts";
import { IsolatedProcess, isolationProblem } from "../harness/isolated-process.ts";

const missing = ["haproxy", "ip", "nsenter", "tc"].find((program) => findProgram(program) === undefined);
const problem = LACKS_NATS
	? "nats-server is not installed"
	: missing
		? `${missing} is not installed`
		: isolationProblem();

it.skipIf(problem !== undefined)(
	`three nodes behind HAProxy lose nothing acknowledged through every fault and a rolling replacement${problem ? ` (skipped: ${problem})` : ""}`,
	async ({ onTestFinished }) => {
		const program = path.join(import.meta.dirname, "../harness/cluster-faults.ts");
		const { process: run } = await IsolatedProcess.launch(process.execPath, [program], {
			PATH: process.env.PATH!,
		});
		onTestFinished(() => void run.kill());
		const { code } = await run.exited;
		expect(code, run.output).toBe(0);
		expect(run.output.match(/^survived: /gm)).toHaveLength(10);
	},
	480_000,
);
