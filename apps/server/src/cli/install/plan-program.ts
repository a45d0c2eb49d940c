import { createHash } from "node:crypto";
import {
	cpSync,
	existsSync,
	globSync,
	mkdirSync,
	readFileSync,
	renameSync,
	rmSync,
	statSync,
	symlinkSync,
} from "node:fs";
import path from "node:path";
import { HOME, type Plan } from "./plan.ts";

const ENTRY = "dist/apps/server/src/cli/sensocto.js";
const SOURCE_ENTRY = "apps/server/src/cli/sensocto.ts";

/** The fields of `package.json` that the copy needs. */
interface Manifest {
	readonly name: string;
	readonly version: string;
	readonly bin?: Readonly<Record<string, string>>;
	readonly files?: readonly string[];
	readonly dependencies?: object;
	readonly optionalDependencies?: object;
	readonly peerDependencies?: object;
	readonly peerDependenciesMeta?: Readonly<Record<string, { readonly optional?: boolean }>>;
}

/**
 * Plans to copy this program and its installed dependencies to the service's folder. Returns whether it changes.
 *
 * A copy needs neither a registry nor npm in root's `PATH`, and has exactly the versions that the operator installed.
 */
export function planProgram(plan: Plan): boolean {
	const { machine, source } = plan;
	const modules = machine.at(`${HOME}/node_modules`);
	const target = path.join(modules, "sensocto");
	requireBuild(source);
	const { version } = manifestOf(source);
	const installed = existsSync(path.join(target, ENTRY)) ? manifestOf(target).version : undefined;
	if (installed !== undefined && fingerprintOf(target) === fingerprintOf(source)) return false;
	if (installed !== undefined && installed.localeCompare(version, "en", { numeric: true }) > 0)
		throw new Error(
			`${HOME} has version ${installed}, which is newer than ${version}. Run that version's command, or see "Return to an earlier version" in docs/deployment.md.`,
		);
	const description =
		installed === undefined
			? `Copy Sensocto ${version} to ${HOME}`
			: `Stop the server, and replace Sensocto ${installed} in ${HOME} with this build of ${version}`;
	plan.add(description, () => {
		const unfinished = `${modules}.unfinished`;
		rmSync(unfinished, { recursive: true, force: true });
		copyProgram(source, unfinished);
		// The service's account must be able to read the program, and must not be able to change it.
		machine.run("chmod", "-R", "a+rX,go-w", unfinished);
		if (installed !== undefined) machine.attempt("systemctl", "stop", "sensocto");
		rmSync(modules, { recursive: true, force: true });
		renameSync(unfinished, modules);
	});
	return true;
}

/** The service runs the compiled files, which a checkout may lack or have from earlier sources. */
function requireBuild(source: string): void {
	const modifiedAt = (file: string) =>
		statSync(path.join(source, file), { throwIfNoEntry: false })?.mtimeMs ?? 0;
	const builtAt = modifiedAt(ENTRY);
	// Only a checkout has sources. A package has some READMEs in their folders, which npm unpacks in any order.
	const isCheckout = existsSync(path.join(source, SOURCE_ENTRY));
	const sources = isCheckout ? globSync("{apps,packages}/*/src/**/*.*", { cwd: source }) : [];
	if (builtAt === 0 || sources.some((file) => modifiedAt(file) > builtAt))
		throw new Error(`${source} has no current build. Run \`npm ci\` there, and then this command again.`);
}

function fingerprintOf(program: string): string {
	const hash = createHash("sha256");
	for (const file of globSync(["package.json", "{bin,dist}/**/*.*"], { cwd: program }).sort()) {
		const full = path.join(program, file);
		if (statSync(full).isFile()) hash.update(file).update(readFileSync(full));
	}
	return hash.digest("hex");
}

/** Fills a `node_modules` folder as npm would. */
function copyProgram(source: string, modules: string): void {
	const target = path.join(modules, "sensocto");
	const { files = [] } = manifestOf(source);
	const excluded = files.filter((name) => name.startsWith("!")).map((name) => name.slice(1));
	const filter = (file: string) =>
		!excluded.some((glob) => path.matchesGlob(path.relative(source, file), glob));
	for (const name of globSync(["package.json", "LICENSE", ...files], { cwd: source }))
		cpSync(path.join(source, name), path.join(target, name), { filter, recursive: true });
	linkCommand(modules, "sensocto", path.join(target, "bin/sensocto.mjs"));

	for (const folder of dependenciesOf(source)) {
		// npm puts a dependency inside the package or beside it. Each keeps its place, and so finds the same versions.
		const copy = folder.startsWith(`${source}/`)
			? path.join(target, path.relative(source, folder))
			: path.join(modules, folder.replace(/^.*?\/node_modules\//, ""));
		const nested = path.join(folder, "node_modules");
		cpSync(folder, copy, { filter: (file) => file !== nested, recursive: true, verbatimSymlinks: true });
		const node = manifestOf(folder).bin?.node;
		if (node !== undefined) linkCommand(modules, "node", path.join(copy, node));
	}
}

function linkCommand(modules: string, name: string, program: string): void {
	const commands = path.join(modules, ".bin");
	mkdirSync(commands, { recursive: true });
	rmSync(path.join(commands, name), { force: true });
	symlinkSync(path.relative(commands, program), path.join(commands, name));
}

/** Returns the folders of the packages that a package needs at run time, directly or indirectly. */
function dependenciesOf(root: string): string[] {
	const found = new Set([root]);
	for (const folder of found) {
		const { dependencies = {}, optionalDependencies = {}, ...manifest } = manifestOf(folder);
		const peers = Object.keys(manifest.peerDependencies ?? {}).filter(
			(name) => !manifest.peerDependenciesMeta?.[name]?.optional,
		);
		for (const name of [...Object.keys({ ...dependencies, ...optionalDependencies }), ...peers]) {
			const dependency = findPackage(name, folder);
			if (dependency !== undefined) found.add(dependency);
			else if (name in dependencies && !(name in optionalDependencies))
				throw new Error(`${manifest.name} needs the package ${name}. Install Sensocto again with npm.`);
		}
	}
	return [...found].slice(1);
}

function findPackage(name: string, from: string): string | undefined {
	const folder = path.join(from, "node_modules", name);
	if (existsSync(path.join(folder, "package.json"))) return folder;
	return from === path.dirname(from) ? undefined : findPackage(name, path.dirname(from));
}

function manifestOf(folder: string): Manifest {
	return JSON.parse(readFileSync(path.join(folder, "package.json"), "utf8")) as Manifest;
}
