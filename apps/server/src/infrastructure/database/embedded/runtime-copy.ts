import {
	accessSync,
	chmodSync,
	constants,
	copyFileSync,
	existsSync,
	globSync,
	lstatSync,
	mkdirSync,
	readdirSync,
	readFileSync,
	rmSync,
	statfsSync,
	statSync,
	symlinkSync,
} from "node:fs";
import path from "node:path";
import { programIn } from "./installed-programs.ts";

// PostgreSQL loads libraries long after its start, and npm replaces them during an upgrade. The database therefore runs
// from a copy next to its data, with one folder for each version of the npm package.

const PREFIX = "pg-runtime-";
/** PostgreSQL may run under another account. */
const MODE = 0o755;
/** The copy must not take the space that the database needs. */
const MIN_FREE_MB = 512;

/**
 * Copies the binaries of an npm package into `root`, and returns the copy's `native` folder.
 *
 * Each call compares all files, so it also repairs a copy after a power cut or a move from another platform.
 * @throws Error if the copy cannot be written or executed
 */
export function copyRuntime(native: string, root: string): string {
	const manifest = readFileSync(path.join(native, "..", "package.json"), "utf8");
	const { version } = JSON.parse(manifest) as { version: string };
	const folder = path.join(root, PREFIX + version);
	const copy = path.join(folder, "native");
	const program = programIn(path.join(copy, "bin"), "postgres");
	// A copy of the data directory may have lost the modes of its files.
	if (!isExecutableByAll(program)) rmSync(folder, { recursive: true, force: true });
	if (!existsSync(folder)) requireSpace(root);
	makeFolder(folder);
	copyChanges(native, copy);
	linkLibraries(copy);
	accessSync(program, constants.X_OK);
	return copy;
}

/** Deletes each copy in `root` that does not contain the folder `used`. No database may be running from them. */
export function removeOtherRuntimes(root: string, used: string): void {
	for (const name of globSync(`${PREFIX}*`, { cwd: root })) {
		const folder = path.join(root, name);
		if (used.startsWith(folder + path.sep)) continue;
		try {
			rmSync(folder, { recursive: true, force: true });
		} catch {
			// A command that ran as root has created the copy. It only takes up space.
		}
	}
}

/** Creates the missing library links, because npm archives contain no symbolic links. */
export function linkLibraries(native: string): void {
	const list = path.join(native, "pg-symlinks.json");
	if (!existsSync(list)) return;
	const links = JSON.parse(readFileSync(list, "utf8")) as { source: string; target: string }[];
	for (const { source, target } of links) {
		const link = path.join(native, "..", target);
		if (!lstatSync(link, { throwIfNoEntry: false })) symlinkSync(path.basename(source), link);
	}
}

function isExecutableByAll(program: string): boolean {
	const stats = statSync(program, { throwIfNoEntry: false });
	return stats !== undefined && (process.platform === "win32" || (stats.mode & 0o001) !== 0);
}

function requireSpace(root: string): void {
	const { bavail, bsize } = statfsSync(root);
	if (bavail * bsize < MIN_FREE_MB * 1024 * 1024)
		throw new Error(`less than ${MIN_FREE_MB} MB are free in ${root}`);
}

function makeFolder(folder: string): void {
	if (existsSync(folder)) return;
	mkdirSync(folder);
	chmodSync(folder, MODE);
}

/** Copies the files that are missing or have another size. */
function copyChanges(from: string, to: string): void {
	makeFolder(to);
	for (const entry of readdirSync(from, { withFileTypes: true })) {
		const source = path.join(from, entry.name);
		const target = path.join(to, entry.name);
		if (entry.isDirectory()) copyChanges(source, target);
		if (!entry.isFile() || entry.name.endsWith(".a")) continue;
		if (statSync(target, { throwIfNoEntry: false })?.size === statSync(source).size) continue;
		rmSync(target, { force: true });
		copyFileSync(source, target, constants.COPYFILE_EXCL | constants.COPYFILE_FICLONE);
		chmodSync(target, MODE);
	}
}
