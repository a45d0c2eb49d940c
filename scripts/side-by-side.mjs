import { spawn } from "node:child_process";
import path from "node:path";
import { platformNode } from "../bin/platform-node.mjs";
import { ROOT } from "./prepare.mjs";

/** Maximum number of concurrent jobs. Each job uses a full core. */
const CONCURRENCY = 2;

/**
 * Runs scripts on the platform's Node, two at a time, and prints the output of each when it exits.
 *
 * @param jobs {{ script: string, args?: string[] }[]}
 * @returns {Promise<number[]>} the exit status of each job
 */
export async function sideBySide(jobs) {
	const statuses = [];
	const rest = jobs.entries();
	const work = async () => {
		for (const [index, job] of rest) statuses[index] = await runJob(job);
	};
	await Promise.all(Array.from({ length: CONCURRENCY }, work));
	return statuses;
}

function runJob({ script, args = [] }) {
	return new Promise((done, failed) => {
		const output = [];
		const child = spawn(platformNode(), [path.join(ROOT, script), ...args], { cwd: ROOT });
		for (const stream of [child.stdout, child.stderr]) stream.on("data", (part) => output.push(part));
		child.on("error", failed);
		child.on("close", (status) => {
			process.stdout.write(Buffer.concat(output));
			done(status ?? 1);
		});
	});
}
