import { open, readFile } from "node:fs/promises";
import path from "node:path";
import type pg from "pg";
import { unlessMissing } from "../../infrastructure/unless-missing.ts";
import { version } from "../../infrastructure/version.ts";
import { BlobFiles, ContentMismatch, verified } from "../blobs/blob-files.ts";
import type { BackupEntry } from "./backup-entry.ts";
import { writeBackupFile } from "./backup-file.ts";
import { DatabaseSnapshot } from "./database-snapshot.ts";
import type { Installation } from "./installation.ts";
import { secretFingerprint } from "./secret-fingerprint.ts";
import { readStateFiles, unfinishedRestore } from "./state-files.ts";

/**
 * Writes a backup of an installation, whose servers may be running. Changes nothing in the installation.
 * @param passphrase encrypts the backup, which then also contains `SECRET_KEY_BASE`
 * @returns the number of stored files that are missing or damaged; each is reported to `warn`
 */
export async function createBackup(
	installation: Installation,
	file: string,
	passphrase?: string,
): Promise<number> {
	const { configuredSecret, dataDir, pool, signal, warn } = installation;
	const problem = unfinishedRestore(dataDir);
	if (problem !== undefined) throw new Error(problem);
	const secret = configuredSecret ?? (await unlessMissing(readFile(path.join(dataDir, "secret"), "utf8")));
	if (secret === undefined)
		warn(`SECRET_KEY_BASE is not set, and ${dataDir} has no secret. Are these the server's settings?`);
	let lostFiles = 0;
	const onLost = (message: string): void => {
		lostFiles++;
		warn(message);
	};
	async function* entries(client: pg.ClientBase): AsyncGenerator<BackupEntry> {
		// Read the state files before taking the snapshot, so that data moving from a spill file or journal to the database
		// is in at least one of the two. The server recognises data that is in both.
		const addsSecret = passphrase !== undefined && configuredSecret !== undefined;
		for await (const entry of readStateFiles(dataDir)) {
			const isSecret = entry.header.kind === "state" && entry.header.path === "secret";
			if (!(addsSecret && isSecret)) yield entry;
		}
		if (addsSecret)
			yield { header: { kind: "state", path: "secret" }, content: [Buffer.from(configuredSecret)] };
		const snapshot = await DatabaseSnapshot.take(client);
		const about = {
			version: version(),
			createdAt: new Date().toISOString(),
			secret: secret === undefined ? null : secretFingerprint(secret),
		};
		yield { header: { kind: "manifest", ...about, ...(await snapshot.describe()) }, content: [] };
		// Copy the stored files before the tables, because the snapshot does not prevent files from being deleted.
		for await (const hash of snapshot.blobs()) yield* storedFile(installation, hash, onLost);
		yield* snapshot.tables();
	}
	const client = await pool.connect();
	try {
		await writeBackupFile(file, entries(client), signal, passphrase);
	} finally {
		// Closing the connection ends the transaction, also in the middle of a COPY.
		client.release(true);
	}
	return lostFiles;
}

async function* storedFile(
	{ dataDir, pool, sharedStorage, warn }: Installation,
	hash: string,
	onLost: (message: string) => void,
): AsyncGenerator<BackupEntry> {
	const local = await unlessMissing(open(new BlobFiles(path.join(dataDir, "blobs")).pathOf(hash)));
	const stream = local?.createReadStream() ?? (await sharedStorage?.get(hash));
	if (stream === undefined) {
		const { rowCount } = await pool.query("select from blobs where hash = $1", [hash]);
		if (rowCount !== 0) return onLost(`The stored file ${hash} is missing.`);
		warn(`The stored file ${hash} was deleted during the backup and is not included.`);
		yield { header: { kind: "deleted-blob", hash }, content: [] };
		return;
	}
	// The stream can fail before it is read. The reader still receives the error.
	stream.on("error", () => {});
	async function* content(chunks: AsyncIterable<Uint8Array>): AsyncGenerator<Uint8Array> {
		try {
			yield* verified(chunks, hash);
		} catch (error) {
			if (!(error instanceof ContentMismatch)) throw error;
			onLost(`The stored file ${hash} is damaged.`);
		}
	}
	try {
		yield { header: { kind: "blob", hash }, content: content(stream) };
	} finally {
		stream.destroy();
	}
}
