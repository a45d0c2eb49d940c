import {
	chmodSync,
	lchownSync,
	lstatSync,
	mkdirSync,
	readdirSync,
	readFileSync,
	rmSync,
	writeFileSync,
} from "node:fs";
import path from "node:path";
import { isOwnFile } from "../../own-files.ts";
import type { RunAs } from "./run-as.ts";

/** The folders that PostgreSQL needs but that are usually empty. It rejects unknown files in some of them. */
const EMPTY_FOLDERS: readonly string[] = [
	"pg_commit_ts",
	"pg_dynshmem",
	"pg_logical/mappings",
	"pg_logical/snapshots",
	"pg_notify",
	"pg_replslot",
	"pg_serial",
	"pg_snapshots",
	"pg_stat",
	"pg_stat_tmp",
	"pg_tblspc",
	"pg_twophase",
	"pg_wal/archive_status",
	"pg_wal/summaries",
];

/** Lists the files that were empty when the cluster stopped. Each empty table has one. */
const EMPTY_FILES = "sensocto-empty-files";

/**
 * Restores what memory sticks, archives and cloud drives drop from a stopped cluster: empty folders, empty files, modes
 * and owners. It never changes the content of a database file.
 */
export function repairCluster(cluster: string, account: RunAs | undefined): void {
	repairAccess(cluster, account);
	for (const name of EMPTY_FOLDERS) {
		const folder = path.join(cluster, name);
		const created = mkdirSync(folder, { recursive: true, mode: 0o700 });
		if (created !== undefined) repairAccess(created, account);
		for (const entry of readdirSync(folder))
			if (!isOwnFile(entry)) rmSync(path.join(folder, entry), { recursive: true });
	}
	const list = path.join(cluster, EMPTY_FILES);
	if (!exists(list)) return;
	// The last line is empty, or was cut off by a full disk.
	for (const name of readFileSync(list, "utf8").split("\n").slice(0, -1)) {
		const file = path.join(cluster, name);
		if (exists(file)) continue;
		writeFileSync(file, "", { mode: 0o600 });
		repairAccess(file, account);
	}
	rmSync(list);
}

/** Records the empty files of a cluster that has just stopped, so that {@link repairCluster} can tell them from lost ones. */
export function recordEmptyFiles(cluster: string): void {
	try {
		const empty = readdirSync(cluster, { recursive: true, encoding: "utf8" }).filter(
			(name) =>
				/^(base[/\\]\d+|global)[/\\]\d+(_\w+)?$/.test(name) && lstatSync(path.join(cluster, name)).size === 0,
		);
		const lines = empty.map((name) => `${name.replaceAll(path.sep, "/")}\n`);
		writeFileSync(path.join(cluster, EMPTY_FILES), lines.join(""), { mode: 0o600 });
	} catch {
		// The disk is full, or the folder has been removed. Only a copy without empty files would need the list.
	}
}

const exists = (file: string): boolean => lstatSync(file, { throwIfNoEntry: false }) !== undefined;

/** Gives a file or folder, with its content, to PostgreSQL's account alone. Windows has no modes. */
function repairAccess(file: string, account: RunAs | undefined): void {
	if (process.platform === "win32") return;
	const stats = lstatSync(file);
	if (stats.isSymbolicLink()) return;
	const mode = stats.isDirectory() ? 0o700 : 0o600;
	try {
		if (account && stats.uid !== account.uid) lchownSync(file, account.uid, account.gid);
		if ((stats.mode & 0o707) !== mode) chmodSync(file, mode);
		if (stats.isDirectory())
			for (const name of readdirSync(file)) repairAccess(path.join(file, name), account);
	} catch {
		// The file belongs to another user, or the file system has no modes. PostgreSQL reports it if it needs the file.
	}
}
