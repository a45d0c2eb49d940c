import { once } from "node:events";
import { existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { tmpdir } from "node:os";
import path from "node:path";
import { launchProcess } from "@sensocto/testkit";
import { afterAll, describe, expect, it, onTestFinished } from "vitest";

const ROOT = path.join(import.meta.dirname, "../../../..");
const cwd = mkdtempSync(path.join(tmpdir(), "sensocto-cli-"));
afterAll(() => rmSync(cwd, { recursive: true, force: true }));

async function run(
	args: readonly string[],
	env: Record<string, string> = {},
): Promise<{ code: number | null; output: string }> {
	const cli = path.join(import.meta.dirname, "sensocto.ts");
	const child = await launchProcess(process.execPath, [cli, ...args], { cwd, env });
	const { code } = await child.exited;
	return { code, output: child.output };
}

describe("the sensocto command", () => {
	it("prints the version of the root package", async () => {
		const { version } = JSON.parse(readFileSync(path.join(ROOT, "package.json"), "utf8"));
		expect(await run(["--version"])).toEqual({ code: 0, output: `${version}\n` });
	});

	it("lists --version in the help", async () => {
		expect((await run(["--help"])).output).toContain("sensocto --version");
	});

	it.each(["admin ann@example.org --reset-password", "token revoke 1", "backup file"])(
		"creates no database for `%s` if DATA_DIR has none",
		async (command) => {
			const DATA_DIR = path.join(cwd, "renamed");
			const { code, output } = await run(command.split(" "), { DATA_DIR, DATABASE_URL: "" });
			expect(output).toContain(`${DATA_DIR} has no database.`);
			expect([code, existsSync(DATA_DIR)]).toEqual([1, false]);
		},
	);

	it("names --token if an import is not authorised", async () => {
		const server = createServer((request, response) =>
			request.resume().on("end", () => response.writeHead(401).end("{}")),
		).listen(0, "127.0.0.1");
		onTestFinished(() => void server.close());
		await once(server, "listening");
		const url = `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
		const result = await run(["import", import.meta.filename, "--url", url]);
		expect(result).toEqual({ code: 1, output: expect.stringContaining("pass it with --token") });
	});

	it("warns at start about misspelled settings in the environment and in .env, at any log level", async () => {
		writeFileSync(path.join(cwd, ".env"), "DATADIR=elsewhere\n");
		// The unknown flag ends the command before it starts a server.
		const { output } = await run(["start", "--unknown"], { PUBLC_URL: "x", LOG_LEVEL: "silent" });
		expect(output).toContain("Warning: PUBLC_URL is not a setting and is ignored. Did you mean PUBLIC_URL?");
		expect(output).toContain("Warning: DATADIR is not a setting and is ignored. Did you mean DATA_DIR?");
	});
});
