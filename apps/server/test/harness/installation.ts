import { cpSync, readFileSync, rmSync, symlinkSync, writeFileSync } from "node:fs";
import path from "node:path";
import { launchProcess } from "@sensocto/testkit";
import { installedNative } from "../../src/infrastructure/database/embedded/embedded-binaries.ts";
import { copyRuntime } from "../../src/infrastructure/database/embedded/runtime-copy.ts";
import { serverSettings, TestServer, temporaryDirectory } from "../launch-server.ts";

const ROOT = path.join(import.meta.dirname, "../../../..");

/** A copy of the server's source with a `.env`, which a test can change while the server runs. */
export class Installation {
	readonly #folder = temporaryDirectory();
	readonly #originals = new Map<string, string>();
	readonly #env = serverSettings({
		DATA_DIR: path.join(this.#folder, "data"),
		NODE_COMPILE_CACHE: process.env.NODE_COMPILE_CACHE ?? path.join(this.#folder, "cache"),
		AUTH_MODE: "open",
	});

	constructor(settings: Readonly<Record<string, string>> = {}) {
		const filter = (file: string) => !file.endsWith(".test.ts");
		for (const name of ["apps/server/src", "apps/server/package.json"])
			cpSync(path.join(ROOT, name), path.join(this.#folder, name), { recursive: true, filter });
		symlinkSync(path.join(ROOT, "node_modules"), path.join(this.#folder, "node_modules"), "junction");
		this.configure(settings);
	}

	/** The process ID of the embedded database. */
	get databasePid(): number {
		return Number.parseInt(readFileSync(path.join(this.#env.DATA_DIR!, "pg18/postmaster.pid"), "utf8"), 10);
	}

	/** Replaces `.env`. */
	configure(settings: Readonly<Record<string, string>>): void {
		const lines = Object.entries(settings).map(([name, value]) => `${name}=${value}\n`);
		writeFileSync(path.join(this.#folder, ".env"), lines.join(""));
	}

	/** Replaces a file below `apps/server/src` with an edited copy of the original. */
	edit(file: string, change: (original: string) => string): void {
		const target = path.join(this.#folder, "apps/server/src", file);
		const original = this.#originals.get(file) ?? readFileSync(target, "utf8");
		this.#originals.set(file, original);
		writeFileSync(target, change(original));
	}

	/** Deletes a file below `apps/server/src`. {@link edit} restores it. */
	delete(file: string): void {
		this.edit(file, (code) => code);
		rmSync(path.join(this.#folder, "apps/server/src", file));
	}

	/** Installs code whose HTTP responses have the header `x-build`. */
	install(build: string): void {
		this.edit("web/http/http-server.ts", (code) =>
			code.replace(
				'reply.header("x-request-id"',
				`reply.header("x-build", "${build}").header("x-request-id"`,
			),
		);
	}

	/** Installs further PostgreSQL binaries, and returns their folder. */
	installPostgres(): string {
		return path.join(copyRuntime(installedNative(), this.#folder), "bin");
	}

	async start(): Promise<TestServer> {
		const server = await this.#launch("start");
		return TestServer.ready(server, this.#env).catch(async (error: unknown) => {
			await server.stop();
			throw error;
		});
	}

	async reload(): Promise<{ code: number | null; output: string }> {
		const command = await this.#launch("reload");
		return { code: (await command.exited).code, output: command.output };
	}

	remove(): void {
		rmSync(this.#folder, { recursive: true, force: true });
	}

	#launch(command: string) {
		const program = path.join(this.#folder, "apps/server/src/cli/sensocto.ts");
		return launchProcess(process.execPath, [program, command], { cwd: this.#folder, env: this.#env });
	}
}
