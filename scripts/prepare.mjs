import { spawnSync } from "node:child_process";
import { existsSync, readFileSync } from "node:fs";
import path from "node:path";
import { fileURLToPath } from "node:url";
import { platformNode } from "../bin/platform-node.mjs";
import { isInstalled } from "./is-installed.mjs";
import { isWebBuildCurrent } from "./web-inputs.mjs";

/** The repository root. */
export const ROOT = path.resolve(path.dirname(fileURLToPath(import.meta.url)), "..");

/** Folder of Node's compile cache, which halves the startup time. */
export const COMPILE_CACHE = path.join(ROOT, "node_modules", ".cache", "sensocto");

const OLDEST_NODE = 20;

/**
 * Runs a program in the project's folder with its output shown, and exits this process if it fails.
 *
 * No shell is involved, so paths and arguments may contain spaces.
 *
 * @param {string} command
 * @param {string[]} args
 * @param {NodeJS.ProcessEnv} [env] additional environment variables
 */
export function run(command, args, env = {}) {
	const { status, error } = spawnSync(command, args, {
		cwd: ROOT,
		stdio: "inherit",
		env: { ...process.env, ...env },
	});
	if (error !== undefined) throw error;
	if (status !== 0) process.exit(status ?? 1);
}

/** Installs the dependencies unless the installed packages match the lock file. */
export function install() {
	const major = Number(process.versions.node.split(".")[0]);
	if (major < OLDEST_NODE) {
		console.error(
			`Sensocto needs Node ${OLDEST_NODE} or newer to install itself; this is ${process.version}.`,
		);
		process.exit(1);
	}
	const installed = path.join(ROOT, "node_modules", ".package-lock.json");
	const wanted = readFileSync(path.join(ROOT, "package-lock.json"), "utf8");
	if (!existsSync(installed) || !isInstalled(wanted, readFileSync(installed, "utf8"))) {
		console.log("Installing dependencies …");
		const npm = ["npm", "ci", "--no-audit", "--no-fund", "--loglevel=error"];
		// On Windows npm is a batch file, which only the command interpreter can run.
		const [command, ...args] = process.platform === "win32" ? ["cmd.exe", "/d", "/c", ...npm] : npm;
		run(command, args);
	}
	requirePlatformNode();
}

/** Exits with installation instructions, and without a stack trace, if no suitable Node is available. */
export function requirePlatformNode() {
	try {
		platformNode();
	} catch (error) {
		console.error(error.message);
		process.exit(1);
	}
}

/** Runs a script from `node_modules` on the platform's Node. */
export function runTool(script, args, env) {
	run(platformNode(), [path.join(ROOT, "node_modules", script), ...args], env);
}

/** Builds the web UI unless the existing build was made from the current sources. */
export function buildWeb() {
	if (isWebBuildCurrent(ROOT)) return;
	console.log("Building the web UI …");
	runTool("vite/bin/vite.js", ["build", "apps/web", "--logLevel", "warn"]);
}
