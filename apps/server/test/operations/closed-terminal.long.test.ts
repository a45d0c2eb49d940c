import { existsSync, readFileSync, rmSync } from "node:fs";
import path from "node:path";
import { findProgram, freePort, type LaunchedProcess, launchProcess, waitUntil } from "@sensocto/testkit";
import { afterEach, describe, expect, it } from "vitest";
import { childOf } from "../harness/isolated-process.ts";
import { SERVER_COMMAND, serverSettings, temporaryDirectory } from "../launch-server.ts";

/** Timeout of a step on a busy machine, in ms. */
const STEP_MS = 90_000;

/** `script` runs a program in a terminal, which closes when `script` exits. */
const terminal = process.platform === "linux" ? findProgram("script") : undefined;

describe.skipIf(terminal === undefined)("closing the terminal", () => {
	let dataDir: string;
	let holder: LaunchedProcess;

	afterEach(() => {
		holder.kill("SIGKILL");
		rmSync(dataDir, { recursive: true, force: true });
	});

	it.each(["text", "json"])("stops the server like Ctrl-C, with log format %s", async (format) => {
		dataDir = temporaryDirectory();
		const port = String(await freePort());
		const [program, [main]] = SERVER_COMMAND;
		holder = await launchProcess(terminal!, ["-qfc", `exec '${program}' '${main}'`, "/dev/null"], {
			env: serverSettings({ DATA_DIR: dataDir, PORT: port, LOG_FORMAT: format, LOG_LEVEL: "info" }),
		});
		await holder.waitForOutput(/ready at/, STEP_MS);
		const server = await childOf(holder.pid);
		holder.kill("SIGKILL");
		await waitUntil(() => hasEnded(server), { timeoutMs: STEP_MS, what: "the end of the server" });
		expect(readFileSync(path.join(dataDir, "postgres.log"), "utf8")).toMatch(
			/database system is shut down\n$/,
		);
		expect(existsSync(path.join(dataDir, "pg18", "postmaster.pid"))).toBe(false);
	});
});

/** An orphaned process remains a zombie until it is reaped. */
function hasEnded(pid: number): boolean {
	const file = `/proc/${pid}/stat`;
	return !existsSync(file) || / Z /.test(readFileSync(file, "utf8"));
}
