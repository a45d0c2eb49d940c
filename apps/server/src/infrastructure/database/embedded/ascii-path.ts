import { spawnSync } from "node:child_process";
import { createHash } from "node:crypto";
import {
	existsSync,
	mkdirSync,
	mkdtempSync,
	readdirSync,
	readFileSync,
	statSync,
	symlinkSync,
	writeFileSync,
} from "node:fs";
import { homedir } from "node:os";
import path from "node:path";

const isAscii = (text: string): boolean => /^[ -~]+$/.test(text);

/**
 * Returns a path to an existing folder that PostgreSQL can use. On other systems than Windows, that is the path itself.
 *
 * On Windows, PostgreSQL reads paths in the system's code page. It cannot open a path with other characters, and
 * `initdb` puts its own path into UTF-8 statements, where every non-ASCII character is invalid.
 *
 * @throws Error with advice if the folder has no ASCII alias
 */
function asciiFolder(folder: string): string {
	if (process.platform !== "win32" || isAscii(folder)) return folder;
	const alias = shortName(folder) ?? junctionTo(folder);
	if (alias !== undefined) return alias;
	throw new Error(
		`PostgreSQL for Windows cannot use ${folder}, because the path is not ASCII. ` +
			"Move Sensocto and DATA_DIR to a folder such as C:\\Sensocto, or set DATABASE_URL.",
	);
}

/** Like {@link asciiFolder}, for an entry with an ASCII name. Only its parent folder must exist. */
export function asciiPath(file: string): string {
	return path.join(asciiFolder(path.dirname(file)), path.basename(file));
}

/** Returns the folder's 8.3 path, unless its volume has no short names. Node has no API for it. */
function shortName(folder: string): string | undefined {
	// It asks for an entry of the folder, because Wine does not shorten the last name of a path.
	const entry = readdirSync(folder).find((name) => /^[\w.-]+$/.test(name));
	if (entry === undefined) return undefined;
	// The folder is the working directory, so that the interpreter treats none of its characters as syntax.
	const { stdout } = spawnSync(
		process.env.ComSpec ?? "cmd.exe",
		["/d", "/c", `for %I in (${entry}) do @echo %~fsI`],
		{
			cwd: folder,
			encoding: "latin1",
			stdio: ["ignore", "pipe", "ignore"],
			windowsHide: true,
			windowsVerbatimArguments: true,
		},
	);
	// There is no output if a policy forbids the interpreter. In a network share, it prints another folder.
	const short = path.dirname(stdout?.trim() ?? "");
	return isAscii(short) && isSameFolder(short, folder) ? short : undefined;
}

function isSameFolder(alias: string, folder: string): boolean {
	const [first, second] = [alias, folder].map((each) =>
		statSync(each, { bigint: true, throwIfNoEntry: false }),
	);
	return first !== undefined && first.dev === second?.dev && first.ino === second.ino;
}

/** Returns a junction that leads to the folder. Creating one needs no administrator rights. */
function junctionTo(folder: string): string | undefined {
	try {
		const junction = path.join(
			junctionsFolder(),
			createHash("sha256").update(folder).digest("hex").slice(0, 12),
		);
		if (!existsSync(junction)) symlinkSync(folder, junction, "junction");
		return isAscii(junction) && existsSync(junction) ? junction : undefined;
	} catch {
		return undefined; // The caller's message covers every cause.
	}
}

/**
 * Returns this user's folder for junctions. It is in ProgramData, because the user's profile may have a non-ASCII name
 * itself. Its name is random, so that another user cannot create it first.
 */
function junctionsFolder(): string {
	const { LOCALAPPDATA = path.join(homedir(), "AppData", "Local"), ProgramData = "C:\\ProgramData" } =
		process.env;
	const record = path.join(LOCALAPPDATA, "Sensocto-junctions", "folder.txt");
	const known = existsSync(record) ? readFileSync(record, "utf8") : undefined;
	if (known !== undefined && existsSync(known)) return known;
	const created = mkdtempSync(path.join(ProgramData, "Sensocto-"));
	mkdirSync(path.dirname(record), { recursive: true });
	writeFileSync(record, created);
	return created;
}
