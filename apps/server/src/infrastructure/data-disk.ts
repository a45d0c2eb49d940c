import { readFile, realpath, rename, writeFile } from "node:fs/promises";
import path from "node:path";
import { isDeepStrictEqual } from "node:util";
import { type Phrase, phrase } from "@sensocto/protocol";
import { DiskProcess } from "./disk-process.ts";
import { isUnmounted, mountPointOf } from "./mount-point.ts";
import { unlessMissing } from "./unless-missing.ts";

const TIMEOUT_MS = 20_000;

const disk = new DiskProcess(TIMEOUT_MS);

/** The settings that locate the data, and the record of its disk. */
interface Location {
	readonly dataDir: string;
	readonly settings: { readonly DATA_DISK_FILE?: string | undefined };
}

/** The content of `DATA_DISK_FILE`. */
interface DiskRecord {
	readonly dataDir: string;
	readonly mountPoint: string;
}

/** The cause and the remedy of a missing data disk. */
export interface MissingDisk {
	readonly message: Phrase;
	readonly advice: Phrase;
}

/**
 * Checks that the disk which held `DATA_DIR` at the last start is mounted. Changes nothing.
 *
 * The folder's content does not count. An operator may have emptied it on purpose, and an outdated copy of the data
 * often remains beneath the mount point.
 */
export async function missingDataDisk({ dataDir, settings }: Location): Promise<MissingDisk | undefined> {
	const file = settings.DATA_DISK_FILE;
	if (file === undefined) return undefined;
	const known = await readRecord(file);
	if (known?.dataDir !== dataDir) return undefined;
	const found = await mountPointOf(disk, known.mountPoint);
	if (!isUnmounted(known.mountPoint, found, path.dirname(file))) return undefined;
	return {
		message: phrase`No disk is mounted at ${known.mountPoint}, so the data in ${dataDir} is missing.`,
		advice: phrase`Mount the disk. If the data no longer belongs on it, delete ${file}.`,
	};
}

/** Records the disk that holds `DATA_DIR`, if `DATA_DISK_FILE` is set. */
export async function recordDataDisk({ dataDir, settings }: Location): Promise<void> {
	const file = settings.DATA_DISK_FILE;
	if (file === undefined) return;
	const folder = (await unlessMissing(realpath(dataDir))) ?? dataDir;
	const record: DiskRecord = { dataDir, mountPoint: await mountPointOf(disk, folder) };
	if (isDeepStrictEqual(record, await readRecord(file))) return;
	await writeFile(`${file}.unfinished`, JSON.stringify(record), { flush: true });
	await rename(`${file}.unfinished`, file);
}

async function readRecord(file: string): Promise<DiskRecord | undefined> {
	try {
		return JSON.parse(await readFile(file, "utf8"));
	} catch {
		// The file is missing or damaged. The next start replaces it, or logs why it cannot.
		return undefined;
	}
}
