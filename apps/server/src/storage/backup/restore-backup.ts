import { randomUUID } from "node:crypto";
import { readFile, rm } from "node:fs/promises";
import path from "node:path";
import { MIGRATIONS } from "../../infrastructure/database/all-migrations.ts";
import { kyselyOn } from "../../infrastructure/database/kysely-on.ts";
import { describeRequirement } from "../../infrastructure/database/migrate.ts";
import { unlessMissing } from "../../infrastructure/unless-missing.ts";
import { bindStore, countUnknown, localStore, NOT_ADOPTED, TAKEOVER } from "../blobs/store-binding.ts";
import { storeBackupDelay } from "./backup-delay.ts";
import type { Manifest } from "./backup-entry.ts";
import type { BackupFile } from "./backup-file.ts";
import { DatabaseRestore } from "./database-restore.ts";
import type { Installation } from "./installation.ts";
import { LaterChanges } from "./later-changes.ts";
import { RestoredBlobs } from "./restored-blobs.ts";
import { secretFingerprint } from "./secret-fingerprint.ts";
import { readStateFiles, StagedState } from "./state-files.ts";

/** Options of {@link restoreBackup}. */
export interface RestoreOptions {
	/** Whether the restore may replace the current data. */
	readonly replace?: boolean | undefined;
	/** With `replace`: whether to drop tables and other objects in the schema that this version does not know. */
	readonly dropUnknown?: boolean | undefined;
	/** With `replace`: whether to undo the withdrawals, erasures and revocations since the backup too. */
	readonly exact?: boolean | undefined;
	/** The store marker of a damaged database that this one replaces. The installation then keeps its identity. */
	readonly marker?: string | undefined;
}

/** Result of {@link restoreBackup}. */
export interface RestoreResult {
	/** The migrations that the backup lacked. */
	readonly migrations: string[];
	/** Time from which withdrawals, erasures and revocations were repeated, in ISO 8601. Undefined if none were. */
	readonly repeatedSince: string | undefined;
}

/** Returns a backup's manifest. @throws Error that names the required version if this one cannot restore the backup */
export async function readManifest(backup: BackupFile): Promise<Manifest> {
	for await (const { header } of backup.entries()) {
		if (header.kind !== "manifest") continue;
		const unknown = header.migrations.filter(({ name }) => !Object.hasOwn(MIGRATIONS, name));
		if (unknown.length > 0) throw new Error(`The backup ${describeRequirement(unknown)}`);
		return header;
	}
	throw new Error("The backup has no manifest.");
}

/**
 * Restores a backup, and migrates it to this version.
 *
 * Nothing is overwritten until the whole backup is loaded. Then the state files are renamed and the transaction commits.
 * If the process or the connection fails between these two steps, no server starts until a restore has succeeded.
 */
export async function restoreBackup(
	installation: Installation,
	backup: BackupFile,
	{ dropUnknown, exact, marker, replace }: RestoreOptions = {},
): Promise<RestoreResult> {
	const { dataDir, pool, sharedStorage, signal, warn } = installation;
	const manifest = await readManifest(backup);
	const client = await pool.connect();
	let staged: StagedState | undefined;
	let blobs: RestoredBlobs | undefined;
	try {
		const database = await DatabaseRestore.begin(client);
		await requireAvailable(installation, database, replace);
		const [kysely, local] = [kyselyOn(client), localStore(dataDir)];
		const { rowCount } = await client.query("select where to_regclass('store_identity') is not null");
		const replaced = rowCount
			? (await client.query("select * from store_identity")).rows[0]
			: identityIn(marker);
		const later = database.hasInstallation && !exact ? await LaterChanges.read(client, warn) : undefined;
		staged = await StagedState.create(dataDir);
		blobs = new RestoredBlobs(installation, staged.folder);
		for (const name of await database.prepare(manifest))
			warn(`The table ${name} does not belong to Sensocto and is not restored.`);
		for await (const { content, header } of backup.entries(signal)) {
			if (header.kind === "state") await staged.add(header.path, content);
			else if (header.kind === "blob") await blobs.add(header.hash, content);
			else if (header.kind === "table") await database.load(header, content);
		}
		const { migrations, unknown } = await database.complete();
		if (unknown.length > 0 && !dropUnknown)
			throw new Error(
				`The database has objects of a newer version or another application: ${unknown.join(", ")}. To delete them, add --drop-unknown.`,
			);
		if (!replace && (await countUnknown(kysely, await local.list())) > 0)
			throw new Error(`${dataDir} has stored files that the backup lacks. To delete them, add --replace.`);
		const { createdAt } = manifest;
		await later?.apply({ createdAt, obtain: ({ hash }) => blobs!.obtain(hash) }).catch((cause: Error) => {
			throw new Error(
				`Failed to repeat the changes since the backup: ${cause.message}. To restore without them, add --exact.`,
				{ cause },
			);
		});
		// The identity is the target's, not the backup's: the original may still be in use, and then keeps its stores.
		const [id, generation] = [replaced?.id ?? randomUUID(), Number(replaced?.generation ?? 0) + TAKEOVER];
		const owner = (await sharedStorage?.marker())?.split(" ")[0] ?? id;
		const previous_id = owner === id ? null : owner;
		await kysely.updateTable("store_identity").set({ id, generation, previous_id }).execute();
		if (previous_id !== null) warn(NOT_ADOPTED);
		// A daily backup is taken while one is due. The restored server would report that as overdue.
		await storeBackupDelay(kysely, null);
		await checkSecret(installation, manifest, staged.folder);
		signal?.throwIfAborted();
		await staged.install();
		await bindStore(kysely, local, true);
		// A commit that reports an error may still have succeeded, so the files must stay.
		blobs = undefined;
		await client.query("commit");
		await staged.finish();
		return {
			migrations,
			repeatedSince: later && (later.recordedSince > createdAt ? later.recordedSince : createdAt),
		};
	} catch (error) {
		await blobs?.undo().catch(({ message }: Error) => warn(`Some added files were not removed: ${message}`));
		throw error;
	} finally {
		// Closing the connection rolls back an open transaction, also in the middle of a COPY.
		client.release(true);
		await staged?.discard();
	}
}

function identityIn(marker = ""): { id: string; generation: string } | undefined {
	const [, id, generation] = /^([0-9a-f-]{36}) (\d+)$/.exec(marker) ?? [];
	return id === undefined || generation === undefined ? undefined : { id, generation };
}

async function requireAvailable(
	{ dataDir, isEmbedded, sharedStorage }: Installation,
	database: DatabaseRestore,
	replace = false,
): Promise<void> {
	const user = await database.user(isEmbedded);
	if (user !== undefined)
		throw new Error(
			`Sensocto (${user}) is using the database. Stop it first. After a crash, wait 10 s for its lease to expire.`,
		);
	if (!replace) {
		const advice = "already has Sensocto data. To overwrite it, add --replace.";
		if (database.hasInstallation) throw new Error(`The database ${advice}`);
		for await (const _ of readStateFiles(dataDir)) throw new Error(`${dataDir} ${advice}`);
	}
	await sharedStorage?.check().catch((cause: Error) => {
		throw new Error(`The file storage ${sharedStorage.location} is unavailable: ${cause.message}`, { cause });
	});
}

async function checkSecret(
	{ configuredSecret, dataDir, warn }: Installation,
	{ secret: expected }: Manifest,
	stagingFolder: string,
): Promise<void> {
	if (expected === null) return;
	const file = path.join(stagingFolder, "secret");
	const restored = await unlessMissing(readFile(file, "utf8"));
	const isOriginal = (secret: string | undefined): boolean =>
		secret !== undefined && secretFingerprint(secret, expected.salt).digest === expected.digest;
	// Later backups would contain the file, also unencrypted ones.
	if (restored === configuredSecret) await rm(file, { force: true });
	if (isOriginal(configuredSecret ?? restored)) return;
	let problem = "SECRET_KEY_BASE differs from the secret of the original server.";
	if (configuredSecret === undefined)
		problem =
			"The original server had SECRET_KEY_BASE set, which is not in the backup. Set it before you start the server.";
	else if (isOriginal(restored))
		problem += ` Set it to the content of ${path.join(dataDir, "secret")}, and delete that file.`;
	warn(`${problem} With another secret, all users are signed out and two-factor codes stop working.`);
}
