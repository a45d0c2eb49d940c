import { type ChildProcess, spawn } from "node:child_process";
import { randomBytes } from "node:crypto";
import { once } from "node:events";
import { mkdirSync, writeFileSync } from "node:fs";
import path from "node:path";
import type { Scope, Worker } from "@sensocto/supervision";
import { NatsMissingError } from "../start/start-errors.ts";

const INSTALL =
	"WEB_CONCURRENCY above 1 needs the program nats-server on PATH. Install it (`apt install nats-server` or `brew install nats-server`), set NATS_URL, or remove WEB_CONCURRENCY.";

/** A NATS server for the workers of one machine, on the loopback interface and with a random token. */
export class LocalNats implements Worker {
	readonly #file: string;
	readonly #token = randomBytes(24).toString("hex");
	/** A restart uses the same port, because the workers reconnect to it. -1 asks NATS for a free one. */
	#port = -1;
	#process: ChildProcess | undefined;

	constructor(dataDir: string) {
		this.#file = path.join(dataDir, "nats.conf");
	}

	get url(): string {
		return `nats://${this.#token}@127.0.0.1:${this.#port}`;
	}

	get pid(): number | undefined {
		return this.#process?.pid;
	}

	/** @throws NatsMissingError, or Error with the program's output */
	async start(scope: Scope): Promise<void> {
		mkdirSync(path.dirname(this.#file), { recursive: true });
		// Pass the token in a file, because other users can read a process's command line.
		const settings = `host: 127.0.0.1\nport: ${this.#port}\nauthorization { token: "${this.#token}" }\n`;
		writeFileSync(this.#file, settings, { mode: 0o600 });
		// Start NATS detached, so that Ctrl-C does not stop it before the workers.
		const child = spawn("nats-server", ["-c", this.#file], {
			stdio: ["ignore", "ignore", "pipe"],
			detached: true,
			windowsHide: true,
		});
		this.#process = child;
		scope.defer(() => child.kill());
		await new Promise<void>((resolve, reject) => {
			let output = "";
			child.stderr.on("data", (chunk: Buffer) => {
				output = (output + chunk).slice(-4_000);
				this.#port = Number(/client connections on [\d.]+:(\d+)/.exec(output)?.[1] ?? this.#port);
				if (output.includes("Server is ready")) resolve();
			});
			child.once("error", (error: NodeJS.ErrnoException) =>
				reject(error.code === "ENOENT" ? new NatsMissingError(INSTALL) : error),
			);
			child.once("exit", () => reject(new Error(`nats-server exited: ${output}`)));
		});
		scope.run(
			once(child, "exit").then(() => scope.signal.aborted || scope.fail(new Error("nats-server exited"))),
		);
	}
}
