// Writes and verifies one automatic backup. The server runs this program as a child process with a low priority, so that
// compression, hashing and encryption cannot delay live data. It reads the server's settings from the environment.
import { rename } from "node:fs/promises";
import { constants, setPriority } from "node:os";
import path from "node:path";
import { systemClock } from "@sensocto/supervision";
import { readConfig } from "../config.ts";
import { createPool } from "../infrastructure/database/create-pool.ts";
import { readAccess } from "../infrastructure/database/embedded/cluster-access.ts";
import { CLUSTER } from "../infrastructure/database/embedded/cluster-location.ts";
import { connection } from "../infrastructure/database/embedded/embedded-postgres.ts";
import { externalConnection } from "../infrastructure/database/external-connection.ts";
import { diskUsage, sizeText } from "../infrastructure/disk-usage.ts";
import { withTimeout } from "../infrastructure/or-aborted.ts";
import { syncDirectory } from "../infrastructure/sync-directory.ts";
import { BackupFile } from "../storage/backup/backup-file.ts";
import { reservedBytes, UNFINISHED } from "../storage/backup/backup-folder.ts";
import type { BackupOutcome } from "../storage/backup/backup-process.ts";
import { createBackup } from "../storage/backup/create-backup.ts";
import type { Installation } from "../storage/backup/installation.ts";
import { readPassphrase } from "../storage/backup/passphrase.ts";
import { openSharedStorage } from "../storage/blobs/shared/open-shared-storage.ts";

const SPACE_CHECK_MS = 100;
const PASSPHRASE_TIMEOUT_MS = 20_000;
/** Maintenance can rewrite a table during a backup, and a connection can time out on a busy machine. */
const ATTEMPTS = 3;

const config = readConfig(process.env);
const file = process.argv[2]!;
const unverified = `${file}${UNFINISHED}`;
const cancel = new AbortController();
const { signal } = cancel;

/** Cancels the backup before it fills the disk. */
async function checkSpace(): Promise<void> {
	const disk = await diskUsage(path.dirname(file));
	if (disk.free < reservedBytes(disk))
		throw new Error(
			`Not enough disk space in ${path.dirname(file)}: the backup would leave less than ${sizeText(reservedBytes(disk))} free.`,
		);
}

async function connect(): Promise<ReturnType<typeof createPool>> {
	// One connection holds the snapshot, and one checks for deleted files. The queries report a lost connection.
	if (config.databaseUrl) return createPool(await externalConnection(config.databaseUrl), 2, () => {});
	const { password, port } = readAccess(path.join(config.dataDir, CLUSTER));
	return createPool(connection(password, port), 2, () => {});
}

async function createWithRetries(installation: Installation, passphrase?: string): Promise<number> {
	for (let attempt = 1; ; attempt++) {
		try {
			return await createBackup(installation, unverified, passphrase);
		} catch (error) {
			if (signal.aborted || attempt === ATTEMPTS) throw error;
			installation.warn(`Retrying the backup: ${(error as Error).message}`);
		}
	}
}

async function backUp(): Promise<BackupOutcome> {
	const passphrase = await withTimeout(systemClock, PASSPHRASE_TIMEOUT_MS, () =>
		readPassphrase(config.settings.BACKUP_PASSPHRASE_FILE, console.error),
	).catch(({ message }: Error) => {
		throw new Error(`BACKUP_PASSPHRASE_FILE cannot be used: ${message}`);
	});
	const installation = {
		pool: await connect(),
		isEmbedded: !config.databaseUrl,
		dataDir: config.dataDir,
		sharedStorage: openSharedStorage(config, systemClock),
		configuredSecret: config.secretKeyBase,
		warn: (message: string) => console.error(message),
		signal,
	};
	const watch = setInterval(() => checkSpace().catch((error) => cancel.abort(error)), SPACE_CHECK_MS);
	const lostFiles = await createWithRetries(installation, passphrase);
	clearInterval(watch);
	await checkSpace();
	const backup = await BackupFile.verify(unverified, signal, passphrase);
	for await (const _ of backup.entries(signal));
	await rename(unverified, file);
	await syncDirectory(path.dirname(file));
	return { lostFiles };
}

try {
	setPriority(constants.priority.PRIORITY_BELOW_NORMAL);
} catch {
	// The server's own priority is lower already, or its sandbox forbids the call.
}
// The server was killed. The next backup removes the unfinished file. A normal exit would wait for a hung disk.
process.on("disconnect", () => process.kill(process.pid, "SIGKILL"));
const outcome = await backUp().catch(
	(error: Error): BackupOutcome => ({ error: (signal.aborted ? (signal.reason as Error) : error).message }),
);
process.send!(outcome, () => process.exit(0));
