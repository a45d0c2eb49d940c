import { execFileSync } from "node:child_process";
import { accessSync, constants } from "node:fs";
import path from "node:path";
import { POSTGRES_MAJOR } from "./cluster-location.ts";
import { postgresEnvironment } from "./postgres-process.ts";
import { isReachable, type RunAs } from "./run-as.ts";

/** Folders in which system packages and the official installers put the binaries of this major version. */
const STANDARD_FOLDERS = [
	`/usr/lib/postgresql/${POSTGRES_MAJOR}/bin`, // Debian, Ubuntu
	`/usr/pgsql-${POSTGRES_MAJOR}/bin`, // Red Hat, official PostgreSQL packages
	`/usr/libexec/postgresql${POSTGRES_MAJOR}`, // Alpine
	`/opt/homebrew/opt/postgresql@${POSTGRES_MAJOR}/bin`,
	`/usr/local/opt/postgresql@${POSTGRES_MAJOR}/bin`, // Homebrew on Intel
	`/Applications/Postgres.app/Contents/Versions/${POSTGRES_MAJOR}/bin`,
	`/Library/PostgreSQL/${POSTGRES_MAJOR}/bin`, // EDB's installer for macOS
	...(process.env.ProgramFiles ? [`${process.env.ProgramFiles}\\PostgreSQL\\${POSTGRES_MAJOR}\\bin`] : []),
];

/** Search locations. Tests override them. */
export interface SearchPaths {
	readonly standardFolders?: readonly string[];
	/** In the format of the `PATH` variable. */
	readonly path?: string | undefined;
}

/**
 * Returns the folder of an installed PostgreSQL that has the embedded server's major version and that `account` can
 * run.
 *
 * The version check spawns a process, so it runs only for folders on `PATH`. The standard folders have the version in
 * their names.
 */
export function findInstalled(
	account: RunAs | undefined,
	{ path: searched = process.env.PATH, standardFolders = STANDARD_FOLDERS }: SearchPaths = {},
): string | undefined {
	const onPath = (searched ?? "").split(path.delimiter).filter((folder) => path.isAbsolute(folder));
	return (
		standardFolders.find((folder) => problemOf(folder, account) === undefined) ??
		onPath.find(
			(folder) => problemOf(folder, account) === undefined && majorOf(folder) === String(POSTGRES_MAJOR),
		)
	);
}

/** Validates the folder in POSTGRES_BIN. @throws Error that describes the problem */
export function requireInstalled(folder: string, account: RunAs | undefined): string {
	const major = problemOf(folder, account) ?? majorOf(folder);
	if (major === String(POSTGRES_MAJOR)) return folder;
	const found = /^\d+$/.test(major) ? `it has version ${major}` : major;
	throw new Error(
		`POSTGRES_BIN=${folder}: expected the folder of the PostgreSQL ${POSTGRES_MAJOR} binaries, but ${found}. ` +
			"Correct it, or unset it to use the system installation or the binaries from npm.",
	);
}

/** Checks that the binaries in a folder run, and have the embedded server's major version. @throws Error */
export function requireRunnable(folder: string, account: RunAs | undefined): void {
	const major = majorOf(folder, account);
	if (major !== String(POSTGRES_MAJOR))
		throw new Error(`The binaries in ${folder} are not a working PostgreSQL ${POSTGRES_MAJOR}: ${major}`);
}

/** Returns the path of an executable in a folder. */
export function programIn(folder: string, name: string): string {
	return path.join(folder, process.platform === "win32" ? `${name}.exe` : name);
}

/** Returns why the server cannot run from a folder, if it cannot. Client-only packages lack `initdb` and `postgres`. */
function problemOf(folder: string, account: RunAs | undefined): string | undefined {
	for (const name of ["postgres", "initdb"]) {
		try {
			accessSync(programIn(folder, name), constants.X_OK);
		} catch {
			return `it has no executable ${name}`;
		}
	}
	return isReachable(folder, account)
		? undefined
		: `the account with uid ${account?.uid}, which runs the database for root, cannot access it`;
}

/** Returns the major version of the binaries in a folder, or the reason why it is unknown. */
function majorOf(folder: string, account?: RunAs): string {
	try {
		const output = execFileSync(programIn(folder, "postgres"), ["--version"], {
			...account,
			encoding: "utf8",
			env: postgresEnvironment(),
			stdio: ["ignore", "pipe", "pipe"],
		});
		return output.match(/\(PostgreSQL\) (\d+)/)?.[1] ?? `postgres --version prints ${output.trim()}`;
	} catch (error) {
		return `postgres --version fails: ${(error as Error).message.trim()}`;
	}
}
