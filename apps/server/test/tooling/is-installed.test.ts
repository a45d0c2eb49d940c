import { execFileSync } from "node:child_process";
import { cpSync, mkdirSync, rmSync, writeFileSync } from "node:fs";
import path from "node:path";
import { temporaryDataDirectory } from "@sensocto/testkit";
import { describe, expect, it } from "vitest";

type IsInstalled = (
	wanted: string,
	installed: string,
	machine?: { platform: string; arch: string },
) => boolean;

const { isInstalled } = (await import(
	new URL("../../../../scripts/is-installed.mjs", import.meta.url).href
)) as { isInstalled: IsInstalled };

const record = (packages: object): string => JSON.stringify({ packages });
const HERE = { platform: "linux", arch: "x64" };

describe("isInstalled", () => {
	it("compares versions, regardless of file times", () => {
		const installed = record({ "node_modules/ws": { version: "8.1.0" } });
		const wanted = (version: string) => record({ "": {}, "node_modules/ws": { version } });
		expect(isInstalled(wanted("8.1.0"), installed, HERE)).toBe(true);
		expect(isInstalled(wanted("8.2.0"), installed, HERE)).toBe(false);
		expect(isInstalled(wanted("8.1.0"), record({}), HERE)).toBe(false);
	});

	it("requires a workspace, but not its version", () => {
		const workspace = (version: string) => record({ "apps/server": { version } });
		expect(isInstalled(workspace("1.1.0"), workspace("1.0.0"), HERE)).toBe(true);
		expect(isInstalled(workspace("1.1.0"), record({}), HERE)).toBe(false);
	});

	it("requires optional packages for this platform only", () => {
		const optional = (os: string, more = {}) =>
			record({ "node_modules/node": { version: "24.0.0", optional: true, os, cpu: ["x64"], ...more } });
		expect(isInstalled(optional("linux"), record({}), HERE)).toBe(false);
		expect(isInstalled(optional("darwin"), record({}), HERE)).toBe(true);
		expect(isInstalled(optional("linux", { libc: ["musl"] }), record({}), HERE)).toBe(true);
	});
});

it("runs the command from source in a checkout, and compiled otherwise", () => {
	const folder = temporaryDataDirectory("sensocto-command-");
	const put = (root: string, script: string, says: string) => {
		mkdirSync(path.join(folder, root, "src/cli"), { recursive: true });
		writeFileSync(path.join(folder, root, "package.json"), JSON.stringify({ config: { nodeFlags: [] } }));
		writeFileSync(path.join(folder, root, "src/cli", script), `process.stdout.write("${says}")`);
	};
	const run = () =>
		execFileSync(process.execPath, [path.join(folder, "bin/sensocto.mjs")], { encoding: "utf8" });
	cpSync(path.join(import.meta.dirname, "../../../../bin"), path.join(folder, "bin"), {
		recursive: true,
	});
	put("apps/server", "sensocto.ts", "source");
	put("dist/apps/server", "sensocto.js", "compiled");
	expect(run()).toBe("source");
	rmSync(path.join(folder, "apps"), { recursive: true });
	expect(run()).toBe("compiled");
	rmSync(folder, { recursive: true });
});
