import { statfs } from "node:fs/promises";

/** Free space and size of a disk, in bytes. */
export interface DiskUsage {
	readonly free: number;
	readonly size: number;
}

/** Returns the usage of the disk that contains a folder. */
export async function diskUsage(folder: string): Promise<DiskUsage> {
	const { bavail, blocks, bsize } = await statfs(folder);
	return { free: bavail * bsize, size: blocks * bsize };
}

/** Formats a size for a message: "64 MB", "12 GB". */
export function sizeText(bytes: number): string {
	return bytes < 1e10 ? `${Math.floor(bytes / 1e6)} MB` : `${Math.floor(bytes / 1e9)} GB`;
}
