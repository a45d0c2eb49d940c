import { execFile } from "node:child_process";
import {
	cpSync,
	existsSync,
	mkdirSync,
	mkdtempSync,
	readdirSync,
	renameSync,
	rmSync,
	symlinkSync,
} from "node:fs";
import path from "node:path";
import { promisify } from "node:util";

const CHECKOUT = path.join(import.meta.dirname, "../..");
const MODULES = path.join(CHECKOUT, "node_modules");
const CACHE = path.join(MODULES, ".cache/sensocto");

const run = promisify(execFile);

/** Runs npm in a folder. It leaves the network lab, which has no route to the registry. */
function npm(cwd: string, ...args: string[]) {
	const options = ["--prefer-offline", "--no-audit", "--no-fund", "--loglevel=error"];
	return run("nsenter", [`--net=${process.env.NETWORK_LAB_OUTSIDE}`, "npm", ...args, ...options], { cwd });
}

/** Builds and packs a checkout into a folder, and returns the file's path. */
export async function pack(folder: string, checkout = CHECKOUT): Promise<string> {
	const { stdout } = await npm(checkout, "pack", "--pack-destination", folder);
	return path.join(folder, stdout.trim().split("\n").at(-1)!);
}

/** Installs a packed file in a folder, and returns that folder. */
export async function installPacked(file: string, folder: string, ...options: string[]): Promise<string> {
	mkdirSync(folder, { recursive: true });
	await npm(folder, "install", "--prefix", folder, ...options, file);
	return folder;
}

/** Installs the packed file of a commit, unless an earlier run has done so. Returns the folder. */
export async function installCommit(commit: string, scratch: string): Promise<string> {
	const folder = path.join(CACHE, `installed-${commit}`);
	if (existsSync(folder)) return folder;
	const source = mkdtempSync(path.join(scratch, "source-"));
	await run("git", ["archive", "--output", path.join(source, "source.tar"), commit], { cwd: CHECKOUT });
	await run("tar", ["-xf", "source.tar"], { cwd: source });
	linkBuildTools(source);
	const unfinished = `${folder}.unfinished`;
	rmSync(unfinished, { recursive: true, force: true });
	renameSync(await installPacked(await pack(source, source), unfinished), folder);
	return folder;
}

/** Saves an `npm ci`. The links to the workspaces are relative, so their copies point into the other checkout. */
function linkBuildTools(checkout: string): void {
	mkdirSync(path.join(checkout, "node_modules"));
	for (const name of readdirSync(MODULES).filter((each) => !each.startsWith("."))) {
		const [from, to] = [path.join(MODULES, name), path.join(checkout, "node_modules", name)];
		if (name === "@sensocto") cpSync(from, to, { recursive: true, verbatimSymlinks: true });
		else symlinkSync(from, to);
	}
}
