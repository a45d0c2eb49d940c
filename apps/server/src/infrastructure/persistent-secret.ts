import { randomBytes } from "node:crypto";
import { chmodSync, linkSync, mkdirSync, readFileSync, renameSync, rmSync, writeFileSync } from "node:fs";
import path from "node:path";

/**
 * Returns a secret that is generated once and stored in a file that only this account can read.
 *
 * If several servers start together, all use the secret of the first.
 *
 * @param isGood whether the file's content is still usable. An empty file, as left by a power cut, never is.
 */
export function persistentSecret(
	file: string,
	make: () => string,
	isGood = (_text: string): boolean => true,
): string {
	const existing = read(file);
	if (existing !== "" && isGood(existing)) {
		restrict(file);
		return existing;
	}
	mkdirSync(path.dirname(file), { recursive: true });
	// Write to a temporary file first, so that the file appears atomically.
	const unfinished = `${file}.${randomBytes(8).toString("hex")}`;
	writeFileSync(unfinished, make(), { mode: 0o600, flag: "wx", flush: true });
	try {
		linkSync(unfinished, file);
	} catch {
		// The file already exists, or the file system does not support hard links.
		const other = read(file);
		if (other === "" || !isGood(other)) renameSync(unfinished, file);
	}
	rmSync(unfinished, { force: true });
	return read(file);
}

/** Makes a file private again. A copy through a memory stick or a cloud drive is readable by everyone. */
function restrict(file: string): void {
	try {
		chmodSync(file, 0o600);
	} catch {
		// The file is read-only or belongs to another account. It is usable nevertheless.
	}
}

/** Returns an empty string if the file does not exist. */
function read(file: string): string {
	try {
		return readFileSync(file, "utf8");
	} catch (error) {
		if ((error as NodeJS.ErrnoException).code === "ENOENT") return "";
		throw error;
	}
}
