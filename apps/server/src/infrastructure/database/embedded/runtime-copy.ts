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
	readlinkSync,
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

/** Creates the library links. An npm archive has none, and a copy may have files or other targets in their place. */
export function linkLibraries(native: string): void {
	const list = path.join(native, "pg-symlinks.json");
	if (!existsSync(list)) return;
	const links = JSON.parse(readFileSync(list, "utf8")) as { source: string; target: string }[];
	for (const { source, target } of links) {
		const link = path.join(native, "..", target);
		const name = path.basename(source);
		const stats = lstatSync(link, { throwIfNoEntry: false });
		if (stats?.isSymbolicLink() && readlinkSync(link) === name) continue;
		// A read-only installation may have the library itself there.
		if (stats?.isFile() && hasSameContent(link, path.join(path.dirname(link), name))) continue;
		rmSync(link, { force: true });
		symlinkSync(name, link);
	}
}

function requireSpace(root: string): void {
	const { bavail, bsize } = statfsSync(root);
	if (bavail * bsize < MIN_FREE_MB * 1024 * 1024)
		throw new Error(`less than ${MIN_FREE_MB} MB are free in ${root}`);
}

function makeFolder(folder: string): void {
	mkdirSync(folder, { recursive: true });
	repairMode(folder);
}

function repairMode(file: string): void {
	if (process.platform !== "win32" && (statSync(file).mode & MODE) !== MODE) chmodSync(file, MODE);
}

function hasSameContent(file: string, original: string): boolean {
	return existsSync(file) && readFileSync(file).equals(readFileSync(original));
}

/** Copies the files that are missing or differ. */
function copyChanges(from: string, to: string): void {
	makeFolder(to);
	for (const entry of readdirSync(from, { withFileTypes: true })) {
		const source = path.join(from, entry.name);
		const target = path.join(to, entry.name);
		if (entry.isDirectory()) copyChanges(source, target);
		if (!entry.isFile() || entry.name.endsWith(".a")) continue;
		if (!hasSameContent(target, source)) {
			rmSync(target, { force: true });
			copyFileSync(source, target, constants.COPYFILE_EXCL | constants.COPYFILE_FICLONE);
			chmodSync(target, MODE);
		}
		repairMode(target);
	}
}
