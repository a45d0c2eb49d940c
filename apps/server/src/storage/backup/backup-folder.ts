import path from "node:path";
import type { Readable } from "node:stream";
import { DAY_MS, HOUR_MS } from "@sensocto/protocol";
import type { StoredBackup } from "@sensocto/protocol/schemas";
import { DiskProcess } from "../../infrastructure/disk-process.ts";
import { type DiskUsage, sizeText, usageOf } from "../../infrastructure/disk-usage.ts";
import { mountPointOf } from "../../infrastructure/mount-point.ts";
import { unlessMissing } from "../../infrastructure/unless-missing.ts";
import type { Config } from "../../part.ts";
import { localStore } from "../blobs/store-binding.ts";
import { backupDirectory } from "./backup-settings.ts";
import { AGE_SIGNATURE } from "./encryption.ts";

/** Ending of a backup that is not complete and verified yet. */
export const UNFINISHED = ".partial";
const TIME = /^(\d{4}-\d\d-\d\dT\d\d)(\d\d)(\d\d)Z(\.before-[\d.]+)?\.backup$/;
/** The next backup is expected to be this much larger than the last one. */
const GROWTH = 1.2;
/** Minimum retention of the backup that makes the rollback of an upgrade possible, in days. */
const ROLLBACK_DAYS = 30;
/** A disk in standby needs some seconds to spin up. */
const TIMEOUT_MS = 20_000;

const disk = new DiskProcess(TIMEOUT_MS);

const isForRollback = ({ name }: StoredBackup): boolean => name.includes(".before-");

/** Reads whether a file is encrypted, because the passphrase may have been set or removed since it was written. */
async function encryptionOf(file: string): Promise<Pick<StoredBackup, "encrypted">> {
	try {
		const start = await disk.call("read", file, 0, AGE_SIGNATURE.length);
		return { encrypted: start.toString("latin1") === AGE_SIGNATURE };
	} catch (error) {
		if ((error as NodeJS.ErrnoException).code === "ETIMEDOUT") throw error;
		// A file that this account may not read is still listed and rotated.
		return {};
	}
}

/** Returns the space that backups leave free for the database and other programs, in bytes. */
export function reservedBytes({ size }: DiskUsage): number {
	return Math.min(2e9, Math.max(128e6, size / 10));
}

/**
 * The automatic backups of one installation.
 *
 * 1. File names contain the installation's id. Other files in the folder are never listed or deleted, so a new, empty
 *    server cannot rotate away the backups of its predecessor.
 * 2. The newest backup is never deleted.
 * 3. A backup that is dated in the future counts as the oldest. Otherwise one wrong clock would stop all later backups.
 * 4. No backup of the last 24 hours is deleted, so a backup on request never replaces the one from before a mistake.
 * 5. Only a {@link DiskProcess} accesses the folder.
 */
export class BackupFolder {
	readonly directory: string;
	/** The start of the file names. */
	readonly prefix: string;
	readonly #now: () => number;

	constructor(directory: string, installationId: string, now: () => number) {
		this.directory = directory;
		// The start of a UUID may be a timestamp.
		this.prefix = `sensocto-${installationId.slice(-8)}-`;
		this.#now = now;
	}

	/** Returns the folder of the installation in `DATA_DIR`. */
	static async of(config: Config, now: () => number): Promise<BackupFolder> {
		const [id = ""] = (await localStore(config.dataDir).marker())?.split(" ") ?? [];
		return new BackupFolder(backupDirectory(config), id, now);
	}

	/**
	 * Returns the path for a backup that starts now.
	 * @param upgrade the version whose upgrade gate waits for this backup
	 */
	newFile(upgrade?: string): string {
		const time = new Date(this.#now()).toISOString().slice(0, 19).replaceAll(":", "");
		const label = upgrade === undefined ? "" : `.before-${upgrade}`;
		return path.join(this.directory, `${this.prefix}${time}Z${label}.backup`);
	}

	/** Returns the content of a listed backup. */
	read({ name }: StoredBackup): Readable {
		return disk.read(path.join(this.directory, name));
	}

	mountPoint(): Promise<string> {
		return mountPointOf(disk, this.directory);
	}

	/** Returns the backups, newest first. */
	async list(): Promise<StoredBackup[]> {
		const backups: StoredBackup[] = [];
		for (const name of await this.#names()) {
			const [, hour, minute, second] = TIME.exec(name.slice(this.prefix.length)) ?? [];
			const at = Date.parse(`${hour}:${minute}:${second}Z`);
			const file = path.join(this.directory, name);
			const stats = await unlessMissing(disk.call("stat", file));
			if (hour !== undefined && !Number.isNaN(at) && stats?.isFile)
				backups.push({ name, at, bytes: stats.size, ...(await encryptionOf(file)) });
		}
		const isFuture = ({ at }: StoredBackup): number => Number(at > this.#now() + HOUR_MS);
		return backups.sort((a, b) => isFuture(a) - isFuture(b) || b.at - a.at);
	}

	/**
	 * Creates the folder, removes the remains of killed backups, and deletes old backups if that makes room for a new one.
	 * @returns the names of the deleted backups
	 * @throws Error if the disk has too little space
	 */
	async prepare(): Promise<string[]> {
		await disk.call("mkdir", this.directory, { recursive: true, mode: 0o700 });
		await this.removeUnfinished();
		const [newest, ...others] = await this.list();
		const usage = usageOf(await disk.call("statfs", this.directory));
		const needed = reservedBytes(usage) + GROWTH * (newest?.bytes ?? 0);
		// Deletion starts at the end of this list.
		const older = others
			.filter((backup) => this.#ageMs(backup) >= DAY_MS)
			.sort((a, b) => Number(isForRollback(b)) - Number(isForRollback(a)));
		const expendable: string[] = [];
		for (let free = usage.free; free < needed;) {
			const oldest = older.pop();
			if (oldest === undefined)
				throw new Error(
					`Not enough disk space in ${this.directory}: ${sizeText(usage.free)} are free, and ${sizeText(needed)} are needed.`,
				);
			expendable.push(oldest.name);
			free += oldest.bytes;
		}
		for (const name of expendable) await this.#remove(name);
		return expendable;
	}

	/** Removes the files of cancelled or killed backups. */
	async removeUnfinished(): Promise<void> {
		for (const name of await this.#names()) if (name.endsWith(UNFINISHED)) await this.#remove(name);
	}

	/** Deletes the backups that are `keep` days old, except the newest one of each of the last `keep` days that have one. */
	async rotate(keep: number): Promise<void> {
		const days = new Set<number>();
		for (const backup of await this.list()) {
			const day = Math.floor(backup.at / DAY_MS);
			const isNewestOfKeptDay = !days.has(day) && days.size < keep;
			days.add(day);
			const minDays = isForRollback(backup) ? Math.max(keep, ROLLBACK_DAYS) : keep;
			if (!isNewestOfKeptDay && this.#ageMs(backup) >= minDays * DAY_MS) await this.#remove(backup.name);
		}
	}

	#ageMs({ at }: StoredBackup): number {
		return Math.abs(this.#now() - at);
	}

	async #names(): Promise<string[]> {
		const names = (await unlessMissing(disk.call("readdir", this.directory))) ?? [];
		return names.filter((name) => name.startsWith(this.prefix));
	}

	#remove(name: string): Promise<void> {
		return disk.call("rm", path.join(this.directory, name), { force: true });
	}
}
