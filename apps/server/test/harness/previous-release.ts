import { execFile, spawnSync } from "node:child_process";
import { chmodSync, existsSync, lstatSync, mkdirSync, mkdtempSync, renameSync, rmSync } from "node:fs";
import { userInfo } from "node:os";
import path from "node:path";
import { promisify } from "node:util";

const ROOT = path.join(import.meta.dirname, "../../../..");

/** Not under `TMPDIR`, which each test run replaces, nor under the home directory, which the database's account may not read. */
const CACHE = `/tmp/sensocto-releases-${userInfo().uid}`;

// While a test's event loop is blocked, `fetch` does not notice that a server closes an idle connection.
const run = promisify(execFile);

/** The commit of the latest release. */
export const PREVIOUS_RELEASE = "043d9ec7";

/** A release's source with its own production dependencies. */
export interface InstalledRelease {
	/** All tests share it. A test that changes the installation must work on a copy. */
	readonly directory: string;
	/** The program of the server. */
	readonly server: string;
	/** The program of the command line tool. */
	readonly cli: string;
	/** The command that starts the server. */
	readonly command: [string, string[]];
}

/** Whether the repository has a commit. A shallow clone or a source archive may not. */
export function hasCommit(commit: string): boolean {
	return spawnSync("git", ["cat-file", "-e", `${commit}^{commit}`], { cwd: ROOT }).status === 0;
}

/** Installs a commit, unless an earlier test or run on this machine has done so. */
export async function installRelease(commit: string): Promise<InstalledRelease> {
	mkdirSync(CACHE, { recursive: true, mode: 0o755 });
	if (lstatSync(CACHE).uid !== userInfo().uid)
		throw new Error(`${CACHE} belongs to another user, so the tests do not run its code. Delete it.`);
	const directory = path.join(CACHE, commit);
	if (!existsSync(directory)) await installAtomically(commit, directory);
	const server = path.join(directory, "apps/server/src/main.ts");
	const cli = path.join(directory, "apps/server/src/cli/sensocto.ts");
	return { directory, server, cli, command: [process.execPath, [server]] };
}

async function installAtomically(commit: string, directory: string): Promise<void> {
	const partial = mkdtempSync(`${directory}.partial-`);
	const archive = path.join(partial, "source.tar");
	try {
		chmodSync(partial, 0o755);
		await run("git", ["archive", "--output", archive, commit], { cwd: ROOT });
		await run("tar", ["-xf", archive], { cwd: partial });
		rmSync(archive);
		await run("npm", ["ci", "--omit=dev", "--ignore-scripts", "--prefer-offline"], { cwd: partial });
		renameSync(partial, directory);
	} catch (error) {
		// Another test file may have finished first.
		if (!existsSync(directory)) throw error;
	} finally {
		rmSync(partial, { recursive: true, force: true });
	}
}
