import { spawnSync } from "node:child_process";
import { closeSync, openSync } from "node:fs";

/**
 * Covers a folder with a file system that never responds, like a network disk whose server is off. The calling process
 * must not access the folder until it has removed the cover.
 * @returns a function that removes the cover, or undefined without root and FUSE
 */
export function hangDisk(folder: string): (() => void) | undefined {
	let device: number;
	try {
		device = openSync("/dev/fuse", "r+");
	} catch {
		// The system has no FUSE, or this account may not use it.
		return undefined;
	}
	const options = "fd=3,rootmode=40000,user_id=0,group_id=0";
	const { status } = spawnSync("mount", ["-i", "-c", "-t", "fuse", "-o", options, "none", folder], {
		stdio: ["ignore", "ignore", "ignore", device],
	});
	let isCovered = true;
	const uncover = (): void => {
		if (!isCovered) return;
		isCovered = false;
		closeSync(device);
		if (status === 0) spawnSync("umount", ["-l", "-c", folder]);
	};
	if (status === 0) return uncover;
	uncover();
	return undefined;
}
