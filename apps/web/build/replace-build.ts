import { mkdirSync, readdirSync, renameSync, rmSync } from "node:fs";
import path from "node:path";

/** The folder within `dist` to which a build is written, because a running server keeps serving `dist` meanwhile. */
export const STAGING = ".next";

const PAGE = "index.html";

/** Replaces the files in `dist` with the staged ones. At every moment, the page and all of its files exist. */
export function replaceBuild(dist: string): void {
	const staging = path.join(dist, STAGING);
	const files = filesIn(staging);
	for (const name of [...files.filter((each) => each !== PAGE), PAGE]) {
		mkdirSync(path.dirname(path.join(dist, name)), { recursive: true });
		renameSync(path.join(staging, name), path.join(dist, name));
	}
	rmSync(staging, { recursive: true });
	for (const name of filesIn(dist)) if (!files.includes(name)) rmSync(path.join(dist, name));
}

function filesIn(folder: string): string[] {
	return readdirSync(folder, { recursive: true, withFileTypes: true })
		.filter((entry) => entry.isFile())
		.map(({ name, parentPath }) => path.relative(folder, path.join(parentPath, name)));
}
