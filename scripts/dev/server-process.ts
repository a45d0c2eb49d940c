import { type ChildProcess, fork } from "node:child_process";
import { once } from "node:events";
import { createInterface } from "node:readline";
import manifest from "../../apps/server/package.json" with { type: "json" };

const COMMAND = new URL("../../apps/server/src/cli/sensocto.ts", import.meta.url);
const PRELOAD = new URL("./stop-on-disconnect.ts", import.meta.url);

/** Runs the server with the demo scenario as a child process, at most one at a time. */
export class ServerProcess {
	readonly #env: NodeJS.ProcessEnv;
	readonly #onLine: (line: string) => void;
	#child: ChildProcess | undefined;
	#isStartPending = false;

	/** @param onLine receives each line of the server's standard output */
	constructor(env: NodeJS.ProcessEnv, onLine: (line: string) => void) {
		this.#env = env;
		this.#onLine = onLine;
	}

	/** Starts the server, after the running one has shut down. */
	restart(): void {
		this.#isStartPending = true;
		if (this.#child === undefined) this.#start();
		else if (this.#child.connected) this.#child.disconnect();
	}

	/** Shuts the server down and cancels a pending restart. */
	async stop(): Promise<void> {
		this.#isStartPending = false;
		if (this.#child === undefined) return;
		if (this.#child.connected) this.#child.disconnect();
		await once(this.#child, "exit");
	}

	#start(): void {
		this.#isStartPending = false;
		const child = fork(COMMAND, ["start", "--demo"], {
			env: this.#env,
			execArgv: [...manifest.config.nodeFlags, "--import", PRELOAD.href],
			stdio: ["ignore", "pipe", "inherit", "ipc"],
		});
		this.#child = child;
		createInterface(child.stdout!).on("line", this.#onLine);
		child.once("exit", (code, signal) => {
			this.#child = undefined;
			if (this.#isStartPending) this.#start();
			else if (code !== 0 && signal !== "SIGINT")
				console.error(`The server exited (${signal ?? `code ${code}`}). Save a server file to restart it.`);
		});
	}
}
