import { spawn } from "node:child_process";
import { readFileSync } from "node:fs";
import { constants } from "node:os";
import { fileURLToPath } from "node:url";
import { platformNode } from "./platform-node.mjs";

/**
 * Runs the `sensocto` command on the platform's Node and exits when it does.
 *
 * The Node flags in the server's package.json set the young generation to 16 MB. With 4 MB, garbage collection costs
 * four times as much; with 32 MB, idle connections use twice as much memory.
 *
 * @param {URL} script the command's entry point, either source or compiled
 */
export function launch(script, args, env = process.env) {
	const { config } = JSON.parse(readFileSync(new URL("../../package.json", script), "utf8"));
	launchNode([...config.nodeFlags, fileURLToPath(script), ...args], env);
}

/**
 * Runs the platform's Node, forwards termination signals to it, and exits when it does.
 *
 * @param {string[]} args
 * @param {NodeJS.ProcessEnv} [env]
 */
export function launchNode(args, env = process.env) {
	const command = spawn(platformNode(), args, { stdio: "inherit", env });
	const forwarded = ["SIGINT", "SIGTERM", "SIGHUP", "SIGBREAK"];
	for (const signal of forwarded) {
		process.on(signal, () => {
			// A Windows console signals the child directly, and `kill` would terminate it before it has shut down.
			if (process.platform !== "win32") command.kill(signal);
		});
	}
	// A service manager must see a crash, such as an out-of-memory kill, as a failure.
	command.on("exit", (code, signal) =>
		process.exit(code ?? (forwarded.includes(signal) ? 0 : 128 + constants.signals[signal])),
	);
}
