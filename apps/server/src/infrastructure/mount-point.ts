import path from "node:path";
import type { DiskProcess } from "./disk-process.ts";
import { unlessMissing } from "./unless-missing.ts";

/**
 * Returns the outermost folder of an absolute path that is on the same disk as the path. Unlike a device number, it is
 * the same after a reboot. The path need not exist.
 */
export async function mountPointOf(disk: DiskProcess, file: string): Promise<string> {
	let mountPoint = file;
	let device: number | undefined;
	for (let folder = file; ; folder = path.dirname(folder)) {
		const stats = await unlessMissing(disk.call("stat", folder));
		device ??= stats?.dev;
		if (stats?.dev !== device) return mountPoint;
		mountPoint = folder;
		if (folder === path.dirname(folder)) return mountPoint;
	}
}

/**
 * Returns whether the disk that was mounted at `known` is gone, so that files would be written to the disk beneath it.
 * @param found the current mount point of the same path
 * @param ownFolder the folder that stores `known`. If it is on that disk, the operator has moved all data.
 */
export function isUnmounted(known: string, found: string, ownFolder: string): boolean {
	return !isWithin(found, known) && !isWithin(ownFolder, known);
}

function isWithin(file: string, folder: string): boolean {
	return path.join(path.resolve(file), path.sep).startsWith(path.join(folder, path.sep));
}
