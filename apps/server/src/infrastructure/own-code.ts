import { createHash } from "node:crypto";
import {
	existsSync,
	mkdtempSync,
	readdirSync,
	readFileSync,
	realpathSync,
	statSync,
	writeFileSync,
} from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { pathToFileURL } from "node:url";

// An upgrade replaces the program's files while it runs, and the reload that follows may fail. A thread or a helper
// process that starts afterwards must still run the code of this process, because the two share messages and a schema.

/** The checkout, or the package's `dist`. Both have the same layout. */
const ROOT = path.join(import.meta.dirname, "../../../..");

/** Source code by the URL of its module. */
type Sources = Readonly<Record<string, string>>;

interface Module {
	readonly stamp: string | undefined;
	/** Bytes take less memory than a string. */
	readonly source: Buffer;
}

/** The modules as they were when the process started, by path. Dependencies are not included. */
const modules = new Map<string, Module>();
let areImportsPinned = false;

/** Copies the program's modules into memory. Call it once, when the process starts. */
export function rememberOwnCode(): void {
	for (const folder of sourceFolders()) {
		for (const entry of readdirSync(folder, { recursive: true, withFileTypes: true })) {
			if (!/(?<!\.test|\.d)\.[jt]s$/.test(entry.name)) continue;
			const file = path.join(entry.parentPath, entry.name);
			modules.set(file, { stamp: stampOf(file), source: readFileSync(file) });
		}
	}
}

/**
 * Returns the Node options with which one new thread or process loads the remembered code. Returns undefined if the
 * files still contain that code.
 */
export function ownCodeOptions(): string[] | undefined {
	if (!hasOwnCodeChanged()) return undefined;
	const file = path.join(mkdtempSync(path.join(tmpdir(), "sensocto-code-")), "sources.json");
	writeFileSync(file, JSON.stringify(sources()));
	const preload = `(${serveSources})((${takeSources})(${JSON.stringify(file)}))`;
	return [`--import=data:text/javascript,${encodeURIComponent(preload)}`];
}

/** Makes this thread's later imports load the remembered code. Call it before importing one of our modules lazily. */
export function pinOwnImports(): void {
	if (areImportsPinned || !hasOwnCodeChanged()) return;
	areImportsPinned = true;
	serveSources(sources());
}

/** Returns a hash of the remembered code. Processes that run the same build have the same one. */
export function ownCodeHash(): string {
	const hash = createHash("sha256");
	for (const file of [...modules.keys()].sort()) hash.update(modules.get(file)!.source);
	return hash.digest("base64url");
}

/** Returns whether the files no longer contain the remembered code. */
export function hasOwnCodeChanged(): boolean {
	return [...modules].some(([file, { stamp }]) => stampOf(file) !== stamp);
}

function sourceFolders(): string[] {
	const packages = path.join(ROOT, "packages");
	const names = existsSync(packages) ? readdirSync(packages) : [];
	const folders = [
		path.join(ROOT, "apps/server/src"),
		...names.map((name) => path.join(packages, name, "src")),
	];
	return folders.filter((folder) => existsSync(folder)).map((folder) => realpathSync(folder));
}

/** Archives preserve the modification time, but no program can set the change time. */
function stampOf(file: string): string | undefined {
	const stats = statSync(file, { throwIfNoEntry: false });
	return stats && `${stats.ino} ${stats.size} ${stats.mtimeMs} ${stats.ctimeMs}`;
}

function sources(): Sources {
	const entries = [...modules].map(([file, { source }]) => [pathToFileURL(file).href, source.toString()]);
	return Object.fromEntries(entries);
}

// The two functions below are passed to other threads and processes as text, so they may use only globals.

/** Reads the file of {@link ownCodeOptions}, and deletes its folder. */
function takeSources(file: string): Sources {
	const fs = process.getBuiltinModule("node:fs");
	const text = fs.readFileSync(file, "utf8");
	fs.rmSync(process.getBuiltinModule("node:path").dirname(file), { recursive: true });
	return JSON.parse(text);
}

/** Makes imports use these sources, even if their files have been deleted. */
function serveSources(byUrl: Sources): void {
	process.getBuiltinModule("node:module").registerHooks({
		resolve(specifier, context, nextResolve) {
			const isPath = specifier.startsWith(".") || specifier.startsWith("file:");
			const url = isPath ? URL.parse(specifier, context.parentURL)?.href : undefined;
			if (url === undefined || byUrl[url] === undefined) return nextResolve(specifier, context);
			return { url, shortCircuit: true };
		},
		load(url, context, nextLoad) {
			const source = byUrl[url];
			if (source === undefined) return nextLoad(url, context);
			return { source, format: url.endsWith(".ts") ? "module-typescript" : "module", shortCircuit: true };
		},
	});
}
