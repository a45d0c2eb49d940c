import { execFile, spawnSync } from "node:child_process";
import { cpSync, mkdirSync, readdirSync, readFileSync, symlinkSync } from "node:fs";
import path from "node:path";
import { promisify } from "node:util";

const ROOT = path.join(import.meta.dirname, "../../../..");

// While a test's event loop is blocked, `fetch` does not notice that a server closes an idle connection.
const run = promisify(execFile);

/** The commit of the latest release. */
export const PREVIOUS_RELEASE = "9881cf1c";

/** Whether the repository has a commit. A shallow clone or a source archive may not. */
export function hasCommit(commit: string): boolean {
	return spawnSync("git", ["cat-file", "-e", `${commit}^{commit}`], { cwd: ROOT }).status === 0;
}

/** Installs the server of a commit into an empty directory, and returns the command that starts it. */
export async function installRelease(commit: string, directory: string): Promise<[string, string[]]> {
	const archive = path.join(directory, "source.tar");
	await run("git", ["archive", "--output", archive, commit], { cwd: ROOT });
	await run("tar", ["-xf", archive], { cwd: directory });
	if (lockedPackages(directory).isSubsetOf(lockedPackages(ROOT))) linkPackages(directory);
	else await run("npm", ["ci", "--omit=dev", "--ignore-scripts"], { cwd: directory });
	return [process.execPath, [path.join(directory, "apps/server/src/main.ts")]];
}

function lockedPackages(directory: string): Set<string> {
	const { packages } = JSON.parse(readFileSync(path.join(directory, "package-lock.json"), "utf8"));
	const names = Object.keys(packages).filter((name) => name.includes("node_modules/") && !packages[name].dev);
	return new Set(names.map((name) => `${name}@${packages[name].version}`));
}

/** Reuses the installed packages. The links to the workspaces are relative, so their copies point into the release. */
function linkPackages(directory: string): void {
	mkdirSync(path.join(directory, "node_modules"));
	for (const name of readdirSync(path.join(ROOT, "node_modules"))) {
		const from = path.join(ROOT, "node_modules", name);
		const to = path.join(directory, "node_modules", name);
		if (name === "@sensocto") cpSync(from, to, { recursive: true, verbatimSymlinks: true });
		else symlinkSync(from, to);
	}
}
