import { existsSync, type StatsFs } from "node:fs";
import { statfs } from "node:fs/promises";
import path from "node:path";
import { CLUSTER } from "./database/embedded/cluster-location.ts";

/** Free space and size of a disk, in bytes. */
export interface DiskUsage {
	readonly free: number;
	readonly size: number;
}

/** Returns the usage of the disk that contains a folder. */
export async function diskUsage(folder: string): Promise<DiskUsage> {
	return usageOf(await statfs(folder));
}

/** Converts the result of `statfs`. */
export function usageOf({ bavail, blocks, bsize }: StatsFs): DiskUsage {
	return { free: bavail * bsize, size: blocks * bsize };
}

/** Returns the usage of the data directory's disk, or of the embedded database's if that has less space. */
export async function dataDiskUsage(dataDir: string): Promise<DiskUsage> {
	let folder = dataDir;
	while (!existsSync(folder) && folder !== path.dirname(folder)) folder = path.dirname(folder);
	const disks = await Promise.all([folder, path.join(dataDir, CLUSTER)].filter(existsSync).map(diskUsage));
	return disks.reduce((fullest, disk) => (disk.free < fullest.free ? disk : fullest));
}

/** Formats a size for a message: "64 MB", "12 GB". */
export function sizeText(bytes: number): string {
	return bytes < 1e10 ? `${Math.floor(bytes / 1e6)} MB` : `${Math.floor(bytes / 1e9)} GB`;
}
