import { statSync } from "node:fs";
import path from "node:path";

/** Commands to look for on `PATH`, in order of preference. The headless shell needs half the CPU time. */
const COMMANDS = [
	"chromium-headless-shell",
	"chrome-headless-shell",
	"chromium",
	"chromium-browser",
	"google-chrome",
	"google-chrome-stable",
	"microsoft-edge",
];

const MACOS_APPLICATIONS = ["Chromium", "Google Chrome", "Microsoft Edge"];

const WINDOWS_PROGRAMS = [
	"Chromium/Application/chrome.exe",
	"Google/Chrome/Application/chrome.exe",
	"Microsoft/Edge/Application/msedge.exe",
];

/**
 * Returns the path of a Chromium-based browser, or `undefined` if none is installed.
 *
 * The variable `CHROMIUM` takes precedence, then `PATH`, then the platform's default install locations.
 *
 * @param {import("./find-chromium.d.mts").Machine} [machine] replaces the current machine in tests
 * @returns {string | undefined}
 */
export function findChromium({ env = process.env, exists = isFile, platform = process.platform } = {}) {
	if (env.CHROMIUM) return env.CHROMIUM;
	const { delimiter, join } = platform === "win32" ? path.win32 : path.posix;
	/** @type {(folders: (string | undefined)[], files: string[]) => string[]} */
	const within = (folders, files) =>
		files.flatMap((file) => folders.filter(Boolean).map((folder) => join(folder, file)));
	const onPath = (env.PATH ?? "").split(delimiter);
	if (platform === "win32") {
		const programs = COMMANDS.map((name) => `${name}.exe`);
		const roots = [env.LOCALAPPDATA, env.ProgramFiles, env["ProgramFiles(x86)"]];
		return [...within(onPath, programs), ...within(roots, WINDOWS_PROGRAMS)].find(exists);
	}
	const bundles = MACOS_APPLICATIONS.map((name) => `Applications/${name}.app/Contents/MacOS/${name}`);
	const installed = platform === "darwin" ? within(["/", env.HOME], bundles) : [];
	return [...within([...onPath, "/usr/bin"], COMMANDS), ...installed].find(exists);
}

/** @type {Partial<Record<NodeJS.Platform, string>>} */
const INSTALL_COMMANDS = {
	darwin: "brew install --cask google-chrome",
	win32: "winget install Google.Chrome",
};

/**
 * Returns the notice that the browser tests did not run, with the command that installs a browser.
 *
 * @param {NodeJS.Platform} [platform]
 * @returns {string}
 */
export function withoutChromium(platform = process.platform) {
	const command = INSTALL_COMMANDS[platform] ?? "sudo apt-get install chromium";
	return `The browser tests did not run, because Chromium was not found. Set CHROMIUM to its path, or install it:\n  ${command}`;
}

/** @param {string} file */
function isFile(file) {
	try {
		return statSync(file).isFile();
	} catch {
		return false; // `PATH` may contain missing or unreadable directories.
	}
}
