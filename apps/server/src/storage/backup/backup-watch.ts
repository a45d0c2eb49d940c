import { existsSync } from "node:fs";
import { readFile, rename, writeFile } from "node:fs/promises";
import path from "node:path";
import { isDeepStrictEqual } from "node:util";
import type { StoredBackup } from "@sensocto/protocol/schemas";
import { coalesce } from "../../infrastructure/coalesce.ts";
import { isUnmounted } from "../../infrastructure/mount-point.ts";
import type { Retries } from "../../infrastructure/retries.ts";
import type { Config } from "../../part.ts";
import { BackupFolder } from "./backup-folder.ts";

/** The file in `DATA_DIR`. It is not in the database, because each node has its own folder, and `doctor` reads it. */
const FILE = "last-backup.json";

/** The last known state of the backup folder. */
interface BackupRecord {
	readonly folder: string;
	readonly prefix: string;
	readonly mountPoint: string;
	readonly last: StoredBackup | null;
	readonly missing: StoredBackup | null;
}

/** The result of {@link inspectBackups}. */
export interface FolderState {
	/** Newest first. Empty if the folder is unavailable. */
	readonly backups: StoredBackup[];
	/** The newest backup, which is also known while the folder is unavailable. */
	readonly last: StoredBackup | null;
	/** A backup that disappeared while it was the newest. */
	readonly missing: StoredBackup | null;
	/** The reason why the folder is unavailable. */
	readonly problem: string | null;
	/** The record to store. Undefined if the stored one is current. */
	readonly record?: BackupRecord | undefined;
}

/**
 * Lists the backup folder, and compares it with its last known state. Changes nothing, and never rejects.
 * @param dismissed the name of a missing backup that is no longer reported
 */
export async function inspectBackups(
	config: Config,
	now: () => number,
	dismissed?: string,
): Promise<FolderState> {
	let known: BackupRecord | undefined;
	try {
		const folder = await BackupFolder.of(config, now);
		// Read the record first, because another worker may add a backup and record it in the meantime.
		known = await readRecord(config.dataDir, folder);
		const backups = await folder.list();
		const mountPoint = await folder.mountPoint();
		if (known !== undefined) requireMounted(known, { backups, mountPoint }, config.dataDir);
		const last = backups[0] ?? null;
		const lost = known === undefined ? null : missingBackup(known, backups);
		const missing = lost?.name === dismissed ? null : lost;
		const record = { folder: folder.directory, prefix: folder.prefix, mountPoint, last, missing };
		const isUnused = known === undefined && last === null && config.settings.BACKUP_DIR === undefined;
		const isCurrent = isUnused || isDeepStrictEqual(record, known);
		return { backups, last, missing, problem: null, record: isCurrent ? undefined : record };
	} catch (error) {
		const { last = null, missing = null } = known ?? {};
		return { backups: [], last, missing, problem: (error as Error).message };
	}
}

/** Returns whether the server has a backup or a backup disk to watch. */
export function hasBackupRecord({ dataDir }: Config): boolean {
	return existsSync(path.join(dataDir, FILE));
}

/** Remembers the server's last backup across restarts, and notices if that backup or its disk disappears. */
export class BackupWatch {
	/** The result of the last {@link refresh}. */
	state: FolderState = { backups: [], last: null, missing: null, problem: null };
	/** The name of a missing backup that an admin has replaced. */
	dismissed: string | undefined;
	/** Inspects the folder again. Never rejects. */
	readonly refresh: () => Promise<FolderState>;

	constructor(
		config: Config,
		now: () => number,
		log: { warn(fields: object, message: string): void },
		retries: Pick<Retries, "run">,
	) {
		this.refresh = coalesce(async () => {
			const state = await inspectBackups(config, now, this.dismissed);
			const { missing, problem, record } = state;
			if (problem !== null && problem !== this.state.problem)
				log.warn({ problem }, "the backup folder is unavailable");
			if (missing !== null && missing.name !== this.state.missing?.name)
				log.warn({ name: missing.name }, "the last backup has disappeared");
			if (record !== undefined)
				await retries.run("record the last backup", () => writeRecord(config.dataDir, record));
			this.state = state;
			return state;
		});
	}
}

/** Prevents backups from moving to the disk that contains the empty mount point. */
function requireMounted(
	known: BackupRecord,
	found: { readonly backups: readonly StoredBackup[]; readonly mountPoint: string },
	dataDir: string,
): void {
	if (!isUnmounted(known.mountPoint, found.mountPoint, dataDir)) return;
	// The operator has moved the backups to another disk.
	if (found.backups.some(({ name }) => name === known.last?.name)) return;
	throw new Error(
		`No disk is mounted at ${known.mountPoint}. If the backups no longer belong on that disk, change BACKUP_DIR or delete ${path.join(dataDir, FILE)}.`,
	);
}

function missingBackup(
	{ last, missing }: BackupRecord,
	backups: readonly StoredBackup[],
): StoredBackup | null {
	if (last !== null && !backups.some(({ at }) => at >= last.at)) return last;
	return backups.some(({ name }) => name === missing?.name) ? null : missing;
}

async function readRecord(dataDir: string, folder: BackupFolder): Promise<BackupRecord | undefined> {
	let record: BackupRecord;
	try {
		record = JSON.parse(await readFile(path.join(dataDir, FILE), "utf8"));
	} catch {
		// The file is missing or damaged. The folder's content replaces it.
		return undefined;
	}
	if (record.folder !== folder.directory) return undefined;
	// After a restore, the installation may have a new ID, and no backup yet.
	return record.prefix === folder.prefix ? record : { ...record, last: null, missing: null };
}

async function writeRecord(dataDir: string, record: BackupRecord): Promise<void> {
	const file = path.join(dataDir, FILE);
	await writeFile(`${file}.${process.pid}`, JSON.stringify(record), { flush: true, mode: 0o600 });
	await rename(`${file}.${process.pid}`, file);
}
