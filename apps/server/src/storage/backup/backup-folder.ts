import { mkdir, readdir, rm, stat } from "node:fs/promises";
import path from "node:path";
import { DAY_MS, HOUR_MS } from "@sensocto/protocol";
import type { StoredBackup } from "@sensocto/protocol/schemas";
import { type DiskUsage, diskUsage, sizeText } from "../../infrastructure/disk-usage.ts";
import { unlessMissing } from "../../infrastructure/unless-missing.ts";
import type { Config } from "../../part.ts";
import { localStore } from "../blobs/store-binding.ts";
import { backupDirectory } from "./backup-settings.ts";

/** Ending of a backup that is not complete and verified yet. */
export const UNFINISHED = ".partial";
const TIME = /^(\d{4}-\d\d-\d\dT\d\d)(\d\d)(\d\d)Z\.backup$/;
/** The next backup is expected to be this much larger than the last one. */
const GROWTH = 1.2;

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
 */
export class BackupFolder {
	readonly directory: string;
	readonly #prefix: string;
	readonly #now: () => number;

	constructor(directory: string, installationId: string, now: () => number) {
		this.directory = directory;
		// The start of a UUID may be a timestamp.
		this.#prefix = `sensocto-${installationId.slice(-8)}-`;
		this.#now = now;
	}

	/** Returns the folder of the installation in `DATA_DIR`. */
	static async of(config: Config, now: () => number): Promise<BackupFolder> {
		const [id = ""] = (await localStore(config.dataDir).marker())?.split(" ") ?? [];
		return new BackupFolder(backupDirectory(config), id, now);
	}

	/** Returns the path for a backup that starts now. */
	newFile(): string {
		const time = new Date(this.#now()).toISOString().slice(0, 19).replaceAll(":", "");
		return path.join(this.directory, `${this.#prefix}${time}Z.backup`);
	}

	/** Returns the backups, newest first. */
	async list(): Promise<StoredBackup[]> {
		const backups: StoredBackup[] = [];
		for (const name of await this.#names()) {
			const [, hour, minute, second] = TIME.exec(name.slice(this.#prefix.length)) ?? [];
			const at = Date.parse(`${hour}:${minute}:${second}Z`);
			const stats = await unlessMissing(stat(path.join(this.directory, name)));
			if (hour !== undefined && !Number.isNaN(at) && stats?.isFile())
				backups.push({ name, at, bytes: stats.size });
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
		await mkdir(this.directory, { recursive: true, mode: 0o700 });
		await this.removeUnfinished();
		const [newest, ...older] = await this.list();
		const disk = await diskUsage(this.directory);
		const needed = reservedBytes(disk) + GROWTH * (newest?.bytes ?? 0);
		const expendable: string[] = [];
		for (let free = disk.free; free < needed; ) {
			const oldest = older.pop();
			if (oldest === undefined)
				throw new Error(
					`Not enough disk space in ${this.directory}: ${sizeText(disk.free)} are free, and ${sizeText(needed)} are needed.`,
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

	/** Keeps the newest backup of each of the last `keep` days that have one, and deletes the others. */
	async rotate(keep: number): Promise<void> {
		const days = new Set<number>();
		for (const { at, name } of await this.list()) {
			const day = Math.floor(at / DAY_MS);
			if (days.has(day) || days.size >= keep) await this.#remove(name);
			else days.add(day);
		}
	}

	async #names(): Promise<string[]> {
		const names = (await unlessMissing(readdir(this.directory))) ?? [];
		return names.filter((name) => name.startsWith(this.#prefix));
	}

	#remove(name: string): Promise<void> {
		return rm(path.join(this.directory, name), { force: true });
	}
}
