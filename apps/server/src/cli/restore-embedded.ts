import { existsSync } from "node:fs";
import path from "node:path";
import { systemClock } from "@sensocto/supervision";
import pg from "pg";
import { isConnectionLost } from "../infrastructure/database/connection-lost.ts";
import { CLUSTER } from "../infrastructure/database/embedded/cluster-location.ts";
import { setClusterAside } from "../infrastructure/database/embedded/set-cluster-aside.ts";
import { isServerRunning } from "../multi-process/control-socket.ts";
import type { RestoreOptions } from "../storage/backup/restore-backup.ts";
import { markRestore } from "../storage/backup/state-files.ts";
import { localStore } from "../storage/blobs/store-binding.ts";

/** SQLSTATEs that a sound database also reports: invalid rows, dependent objects, lack of resources, and locks. */
const NO_DAMAGE = /^(22|23|2B|40|53|55P03)/;

/** Opens the database and restores a backup. It calls `onOpen` in between, and returns the exit code. */
export type RestoreAttempt = (options: RestoreOptions, onOpen: () => void) => Promise<number>;

/**
 * Restores into the embedded database. If that is damaged, sets it aside and restores into a new one.
 *
 * Any failure to open the database counts as damage. If the cause lies elsewhere, the second attempt fails too, and the
 * database is moved back.
 */
export async function restoreEmbedded(
	dataDir: string,
	options: RestoreOptions,
	attempt: RestoreAttempt,
	signal: AbortSignal,
): Promise<number> {
	const existed = existsSync(path.join(dataDir, CLUSTER));
	let isOpen = false;
	try {
		return await attempt(options, () => {
			isOpen = true;
		});
	} catch (error) {
		if (signal.aborted || (isOpen && !isDamage(error))) throw error;
		const { message } = error as Error;
		if (await isServerRunning(dataDir))
			throw new Error(`Sensocto is running on ${dataDir}. Stop it first. ${message}`, { cause: error });
		if (options.replace) return await restoreIntoNew(dataDir, options, attempt, error as Error);
		if (!existed) throw error;
		throw new Error(`${message}\nTo move this database aside and build a new one, add --replace.`, {
			cause: error,
		});
	}
}

async function restoreIntoNew(
	dataDir: string,
	options: RestoreOptions,
	attempt: RestoreAttempt,
	damage: Error,
): Promise<number> {
	const unmark = await markRestore(dataDir);
	const aside = await setClusterAside(dataDir, systemClock).catch(async (error: unknown) => {
		await unmark();
		throw error;
	});
	try {
		if (aside === undefined) throw damage;
		console.error(`Warning: The database cannot be used, so the restore builds a new one. ${damage.message}`);
		const marker = aside.wasOwn ? await localStore(dataDir).marker() : undefined;
		const status = await attempt({ ...options, marker }, () => {});
		console.log(`The damaged database is now in ${aside.folder}. Delete it when you no longer need it.`);
		return status;
	} catch (error) {
		await aside?.undo();
		await unmark();
		throw error;
	}
}

function isDamage(error: unknown): boolean {
	if (error instanceof pg.DatabaseError) return !NO_DAMAGE.test(error.code ?? "");
	return isConnectionLost(error) || (error instanceof Error && isDamage(error.cause));
}
