import { execFile } from "node:child_process";
import { randomBytes } from "node:crypto";
import { existsSync, mkdtempSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { promisify } from "node:util";
import { Unavailable } from "./benchmark.ts";
import { freePort, respondsOk, SubjectProcess } from "./subject-process.ts";

/** Timeout for the server to create its database and become ready, in ms. */
const READY_MS = 90_000;

type Launch = ConstructorParameters<typeof SubjectProcess>[0];

interface StartOptions {
	/** A folder that `stop` has kept. The server runs on a copy of it. */
	readonly seed?: string;
	/** The route that shows when the server has started. The default also waits until the machine is not overloaded. */
	readonly readyPath?: string;
}

/** Returns the Node flags that the server runs with. */
export function serverFlags(root: string): string[] {
	const { config } = JSON.parse(readFileSync(join(root, "apps", "server", "package.json"), "utf8")) as {
		config: { nodeFlags: string[] };
	};
	return config.nodeFlags;
}

/** A Sensocto server for a benchmark. By default it has an empty data folder and the simulator is disabled. */
export class SensoctoServer {
	readonly port: number;
	readonly #launch: Launch;
	readonly #data: string;
	readonly #readyPath: string;
	#process: SubjectProcess;

	private constructor(port: number, launch: Launch, data: string, readyPath: string) {
		this.port = port;
		this.#launch = launch;
		this.#process = new SubjectProcess(launch);
		this.#data = data;
		this.#readyPath = readyPath;
	}

	/** Starts a server and waits until it is ready. Throws `Unavailable` if it does not become ready. */
	static async start(
		root: string,
		env: Readonly<Record<string, string>> = {},
		{ readyPath = "/health/ready", seed }: StartOptions = {},
	): Promise<SensoctoServer> {
		const main = join(root, "apps", "server", "src", "main.ts");
		if (!existsSync(main)) throw new Unavailable("apps/server/src/main.ts does not exist");
		const port = await freePort();
		const data = mkdtempSync(join(tmpdir(), "sensocto-bench-"));
		// Unlike `fs.cp`, this keeps the owner of the database's files.
		if (seed !== undefined) await promisify(execFile)("cp", ["-a", `${seed}/.`, data]);
		const launch: Launch = {
			command: process.execPath,
			args: [...serverFlags(root), main],
			cwd: root,
			env: {
				// A production server listens on all addresses by default, and this one admits everyone.
				HOST: "127.0.0.1",
				PORT: String(port),
				DATA_DIR: data,
				AUTH_MODE: "open",
				SIMULATOR_ENABLED: "false",
				BACKUP_ENABLED: "false",
				LOG_LEVEL: "warn",
				NODE_ENV: "production",
				SECRET_KEY_BASE: randomBytes(48).toString("base64"),
				...env,
			},
		};
		const server = new SensoctoServer(port, launch, data, readyPath);
		try {
			await server.#ready();
		} catch (error) {
			await server.stop();
			throw error;
		}
		return server;
	}

	get pid(): number {
		return this.#process.pid;
	}

	/** The data folder. */
	get dataDir(): string {
		return this.#data;
	}

	/** Runs `sensocto reload`. */
	reload(): Promise<void> {
		return this.command(["reload"]);
	}

	/** Runs `sensocto` with the server's settings, of which `changed` replaces some. */
	async command(args: readonly string[], changed: Readonly<Record<string, string>> = {}): Promise<void> {
		const options = { cwd: this.#launch.cwd, env: { ...this.#launch.env, ...changed } };
		await promisify(execFile)(process.execPath, ["apps/server/src/cli/sensocto.ts", ...args], options);
	}

	/** Stops the server, and starts it again with the same port and data. */
	async restart(): Promise<void> {
		await this.#process.stop();
		this.#process = new SubjectProcess(this.#launch);
		await this.#ready();
	}

	/** Stops the server, and deletes its data folder or moves it to `keptAs`. */
	async stop(keptAs?: string): Promise<void> {
		await this.#process.stop();
		if (keptAs !== undefined) await promisify(execFile)("mv", [this.#data, keptAs]);
		rmSync(this.#data, { recursive: true, force: true });
	}

	async #ready(): Promise<void> {
		await this.#process.until(() => respondsOk(`http://127.0.0.1:${this.port}${this.#readyPath}`), READY_MS);
	}
}
