import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { launchProcess } from "@sensocto/testkit";
import { afterAll, describe, expect, it } from "vitest";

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

	it("warns at start about misspelled settings in the environment and in .env, at any log level", async () => {
		writeFileSync(path.join(cwd, ".env"), "DATADIR=elsewhere\n");
		// The unknown flag ends the command before it starts a server.
		const { output } = await run(["start", "--unknown"], { PUBLC_URL: "x", LOG_LEVEL: "silent" });
		expect(output).toContain("Warning: PUBLC_URL is not a setting and is ignored. Did you mean PUBLIC_URL?");
		expect(output).toContain("Warning: DATADIR is not a setting and is ignored. Did you mean DATA_DIR?");
	});
});
