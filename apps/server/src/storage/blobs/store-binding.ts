import { glob } from "node:fs/promises";
import path from "node:path";
import { LOBBY_ROOM_ID } from "@sensocto/protocol";
import { type Kysely, sql } from "kysely";
import type { Schema } from "../../infrastructure/database/schema.ts";
import { isOwnFile } from "../../infrastructure/own-files.ts";
import { readStateFiles } from "../backup/state-files.ts";
import { BlobFiles } from "./blob-files.ts";
import type { MarkedStore } from "./shared/shared-storage.ts";

// A store's marker names its database's id and generation. Each stored file raises the generation, so an older snapshot
// of the database is behind the marker. docs/file-storage.md lists the cases.

/** Raises the generation above that of any marker, including those of the other nodes. */
export const TAKEOVER = 2 ** 32;

/** Reported while a database may use a store, but must not delete from it. */
export const NOT_ADOPTED =
	"No stored files are deleted, because another database may need them. If none does, run sensocto adopt-files.";

/** A file store does not belong to the database. */
export class StoreMismatchError extends Error {}

/** Returns `DATA_DIR` as a store. Its marker also covers the journals, spill files and queues. */
export function localStore(dataDir: string): MarkedStore {
	const files = new BlobFiles(path.join(dataDir, "blobs"));
	const list = async (): Promise<string[]> => {
		const names: string[] = [];
		// `blobs*` would not follow a symbolic link. The lobby's id is the same in every database.
		for await (const file of glob(["blobs/??/*", "blobs-*/??/*", "room-files/*"], { cwd: dataDir }))
			if (isOwnFile(path.basename(file))) names.push(path.basename(file).replace(LOBBY_ROOM_ID, ""));
		for await (const { header } of readStateFiles(dataDir))
			if ("path" in header && !/^(secret|iroh|share|room-files)/.test(header.path)) return [...names, ""];
		return names;
	};
	return { location: dataDir, isLocal: true, list, marker: (text) => files.marker(text) };
}

/** Counts the files that the database does not know. An unnamed file is known to any database that is in use. */
export async function countUnknown(kysely: Kysely<Schema>, names: readonly string[]): Promise<number> {
	const { rows } = await sql`select from unnest(${names}::text[]) as file
		where not exists (select from blobs where hash = file) and file not in (select id::text from rooms)
			and not (file = '' and exists (select from sensors union all select from blobs))`.execute(kysely);
	return rows.length;
}

/**
 * Checks that a store belongs to the database, and updates its marker.
 * @param isForced whether to take the store over in any case
 * @returns false if the database may use the store, but must not delete from it
 * @throws StoreMismatchError
 */
export async function bindStore(db: Kysely<Schema>, store: MarkedStore, isForced = false): Promise<boolean> {
	// Read the marker first, because other nodes may raise both generations in the meantime.
	const [id, generation] = (await store.marker())?.split(" ") ?? [];
	const own = await db.selectFrom("store_identity").selectAll().executeTakeFirstOrThrow();
	const mismatch = (problem: string): Error =>
		new StoreMismatchError(
			`The files in ${store.location} ${problem}. No file was deleted. Check DATABASE_URL, DATA_DIR and FILE_STORAGE_URL. To move to another database, return to the earlier settings and use sensocto backup and restore (docs/backup.md). If this database is the right one, run sensocto adopt-files.`,
		);
	const mark = (): Promise<unknown> => store.marker(`${own.id} ${own.generation}`);
	if (id === own.id && Number(generation) <= own.generation) {
		// The next check retries a failed write. A full disk must not prevent the deletions that would free it.
		if (Number(generation) < own.generation) await mark().catch(() => {});
		return true;
	}
	if (!isForced) {
		const isForeign = id !== undefined && id !== own.previous_id;
		const whose = id === own.id ? "are newer than this copy of the database" : "belong to another database";
		// Another installation may still use shared storage, even if it is empty or has only known files.
		if (!store.isLocal && isForeign) throw mismatch(whose);
		if (!store.isLocal && id !== undefined) return false;
		const names = await store.list();
		if (names.length > 0 && isForeign) throw mismatch(whose);
		const unknown = await countUnknown(db, names);
		if (unknown >= (names.filter(Boolean).length || 1)) throw mismatch("are unknown to this database");
		if (unknown > 0) return false;
	}
	await mark();
	return true;
}
