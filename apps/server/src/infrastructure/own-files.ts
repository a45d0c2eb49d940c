import { readdir } from "node:fs/promises";
import { unlessMissing } from "./unless-missing.ts";

/** The server's own file names have no spaces or brackets, and do not start with a dot. */
const OWN_NAME = /^\w[\w.-]*$/;
const FOREIGN_NAME = /^(desktop\.ini|(eh)?thumbs\.db)$|[.-]conflict-/i;

/**
 * Returns false for the files that file managers and synchronisation tools leave in a folder, such as `.DS_Store`,
 * `Thumbs.db`, `@eaDir` and `a (conflicted copy).spill`.
 */
export function isOwnFile(name: string): boolean {
	return OWN_NAME.test(name) && !FOREIGN_NAME.test(name);
}

/** Returns the sorted names of the server's files in a folder of `DATA_DIR`. A missing folder is empty. */
export async function listOwnFiles(folder: string): Promise<string[]> {
	return ((await unlessMissing(readdir(folder))) ?? []).filter(isOwnFile).sort();
}
