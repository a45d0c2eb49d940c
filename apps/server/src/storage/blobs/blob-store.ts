import { DAY_MS, SensoctoError } from "@sensocto/protocol";
import type { Clock } from "@sensocto/supervision";
import { type RawBuilder, sql } from "kysely";
import type { DatabaseRef } from "../../infrastructure/database/database.ts";
import type { Blob, BlobFiles } from "./blob-files.ts";
import type { SharedFiles } from "./shared/shared-files.ts";
import type { MarkedStore } from "./shared/shared-storage.ts";
import { bindStore, NOT_ADOPTED } from "./store-binding.ts";

/** Time that an unreferenced file is kept, in ms. */
const GRACE_MS = DAY_MS;
/** Number of files per database query. */
const BATCH = 1_000;
/** `unreferenced_at` of a row that only remains until its file is deleted from shared storage. */
const DISCARDED = new Date(0);

const IS_REFERENCED = sql<boolean>`(exists (select from blob_refs where blob_refs.hash = blobs.hash)
	or exists (select from history_files where history_files.hash = blobs.hash))`;

/** Dependencies of {@link BlobStore}. */
export interface BlobStoreOptions {
	readonly clock: Clock;
	readonly log: { debug(fields: object, message: string): void };
	readonly database: DatabaseRef;
	readonly files: BlobFiles;
	readonly shared?: SharedFiles | undefined;
	/** `DATA_DIR` as a store. Without it, no store is checked against the database. */
	readonly local?: MarkedStore;
	/** Called after a file was erased, so that other nodes can delete their copies. */
	readonly onErased?: (hash: string) => void;
}

/** A room's reference to a file. The name is unique within the room. */
export interface BlobReference {
	readonly roomId: string;
	readonly name: string;
	/** Id of the user or guest who uploaded the file. */
	readonly uploaderId?: string | undefined;
}

/**
 * Deduplicated storage for large files.
 *
 * 1. A referenced file is never deleted. Any other file is deleted 24 h after it was last referenced, unless it is
 *    erased earlier.
 * 2. The database lists the files of all servers. The disk determines which of them this server has.
 * 3. With shared storage, a file is uploaded before its row is written, and deleted while its row is locked. An upload
 *    checks the storage again after writing the row, when any concurrent deletion has finished.
 */
export class BlobStore {
	readonly #options: BlobStoreOptions;
	/** Files that are on disk but may not have a row yet, with one entry per running upload. */
	readonly #storing = new Set<Blob>();
	/** Running deletions of local copies. */
	readonly #dropping = new Set<Promise<void>>();

	constructor(options: BlobStoreOptions) {
		this.#options = options;
	}

	get #kysely() {
		return this.#options.database.get().kysely;
	}

	/** Binds the stores to the database; see {@link bindStore}. @returns whether files may be deleted from them */
	async bind(): Promise<boolean> {
		const { database, local, shared } = this.#options;
		const isOwn = async (store: MarkedStore) => !local || bindStore(database.get().kysely, store);
		return ![local && (await isOwn(local)), await shared?.use(isOwn)].includes(false);
	}

	/**
	 * Stores a file. It must be referenced within 24 h.
	 *
	 * @param expected The content hash, if known.
	 * @throws Error if the hash differs or `body` throws; SensoctoError `file_storage_unavailable`
	 */
	async store(body: AsyncIterable<Uint8Array>, expected?: string): Promise<Blob> {
		const { files, log, shared } = this.#options;
		// During an outage or with another database's store, fail before receiving the content.
		await this.bind();
		if (shared?.problem !== undefined) await shared.check();
		const blob = await files.write(body, expected);
		try {
			this.#storing.add(blob);
			await this.#register(blob).finally(() => this.#storing.delete(blob));
		} catch (error) {
			// A failed upload may still have reached shared storage, so schedule its deletion. If that fails too, garbage
			// collection finds the file through its local copy.
			if (shared !== undefined) await this.#discard(blob).catch(() => {});
			throw error;
		}
		log.debug({ event: "sensocto.iroh.blob.store", ...blob }, "stored a file");
		return blob;
	}

	/** Returns whether a running call of {@link store} needs the local copy of a file. */
	isStoring(hash: string): boolean {
		return [...this.#storing].some((blob) => blob.hash === hash);
	}

	/** Uploads a local file unless shared storage has it. @returns whether it was uploaded */
	async share(blob: Blob): Promise<boolean> {
		const { files, shared } = this.#options;
		if (shared === undefined || (await shared.has(blob)) || !(await files.has(blob.hash))) return false;
		await shared.upload(blob);
		// The file may have been erased during the upload.
		await this.#discard(blob);
		return true;
	}

	/** Returns the sizes, by hash, of those files that are stored and not erased. */
	async live(hashes: readonly string[]): Promise<Map<string, number>> {
		const sizes = new Map<string, number>();
		for (let from = 0; from < hashes.length; from += BATCH) {
			const rows = await this.#kysely
				.selectFrom("blobs")
				.select(["hash", "size"])
				.where("hash", "in", hashes.slice(from, from + BATCH))
				.where(sql<boolean>`(unreferenced_at is distinct from ${DISCARDED} or ${IS_REFERENCED})`)
				.execute();
			for (const { hash, size } of rows) sizes.set(hash, size);
		}
		return sizes;
	}

	/** Returns the metadata of a stored file, whichever server has it. */
	async find(hash: string): Promise<Blob | undefined> {
		return this.#kysely
			.selectFrom("blobs")
			.select(["hash", "size"])
			.where("hash", "=", hash)
			.executeTakeFirst();
	}

	/** Adds a reference to a file, replacing one with the same name. @throws Error if the file is not stored */
	async addReference(hash: string, { name, roomId: room_id, uploaderId }: BlobReference): Promise<void> {
		const { kysely } = this.#options.database.get();
		const { numUpdatedRows } = await kysely
			.updateTable("blobs")
			.set({ unreferenced_at: null })
			.where("hash", "=", hash)
			.where("unreferenced_at", "is distinct from", DISCARDED)
			.executeTakeFirst();
		if (numUpdatedRows === 0n) throw new Error(`expected a stored file, got ${hash}`);
		await kysely
			.insertInto("blob_refs")
			.values({ room_id, name, hash, uploader_id: uploaderId ?? null })
			.onConflict((conflict) => conflict.columns(["room_id", "name"]).doUpdateSet({ hash }))
			.execute();
	}

	async removeReference({ name, roomId }: BlobReference): Promise<void> {
		await this.#kysely
			.deleteFrom("blob_refs")
			.where("room_id", "=", roomId)
			.where("name", "=", name)
			.execute();
	}

	/**
	 * Deletes a file now, without the grace period, unless something still refers to it. If shared storage is unavailable,
	 * garbage collection deletes that copy later.
	 *
	 * @returns whether the file was deleted
	 */
	async erase(hash: string): Promise<boolean> {
		const { database, log, onErased } = this.#options;
		const { rows } = await sql`update blobs set unreferenced_at = ${DISCARDED}
			where hash = ${hash} and not ${IS_REFERENCED} returning hash`.execute(database.get().kysely);
		if (rows.length === 0) return false;
		const deletion = this.bind().then((isOwn) => (isOwn ? this.#delete(hash, DISCARDED) : undefined));
		await deletion.catch((error: unknown) => {
			if (!(error instanceof SensoctoError && error.code === "file_storage_unavailable")) throw error;
			log.debug({ hash }, "postponed deleting an erased file from shared storage");
		});
		onErased?.(hash);
		await this.dropLocal(hash);
		return true;
	}

	/** Erases the day files that the history no longer uses, because they may contain deleted samples. */
	async eraseUnusedDayFiles(): Promise<void> {
		const files = await this.#kysely
			.selectFrom("blobs")
			.select("hash")
			.where(sql<boolean>`was_day_file and not ${IS_REFERENCED}`)
			.execute();
		for (const { hash } of files) await this.erase(hash);
	}

	/** Deletes this node's copy of a file, unless the file is stored or being stored. @returns whether it was deleted */
	async dropLocal(hash: string): Promise<boolean> {
		let isDropped = false;
		const drop = async (): Promise<void> => {
			if ((await this.live([hash])).has(hash) || this.isStoring(hash)) return;
			await this.#options.files.remove(hash);
			isDropped = true;
		};
		const dropping = drop();
		this.#dropping.add(dropping);
		await dropping.finally(() => this.#dropping.delete(dropping));
		return isDropped;
	}

	/** Returns the files that are referenced under a name, with the referencing rooms. */
	async named(name: string): Promise<(Blob & { readonly roomId: string })[]> {
		const rows = await this.#kysely
			.selectFrom("blob_refs")
			.innerJoin("blobs", "blobs.hash", "blob_refs.hash")
			.select(["room_id", "blobs.hash", "size"])
			.where("name", "=", name)
			.execute();
		return rows.map(({ hash, room_id, size }) => ({ roomId: room_id, hash, size }));
	}

	/** Returns the total size of a room's files, in bytes. */
	async sizeOf(roomId: string): Promise<number> {
		const { bytes } = await this.#kysely
			.selectFrom("blob_refs")
			.innerJoin("blobs", "blobs.hash", "blob_refs.hash")
			.select(({ fn }) => fn.sum<string | null>("size").as("bytes"))
			.where("room_id", "=", roomId)
			.executeTakeFirstOrThrow();
		return Number(bytes ?? 0);
	}

	/** Returns the rooms' references to a file. */
	referencesTo(hash: string): Promise<BlobReference[]> {
		return this.#kysely
			.selectFrom("blob_refs")
			.select(["room_id as roomId", "name"])
			.where("hash", "=", hash)
			.execute();
	}

	/** Deletes files that have been unreferenced for 24 h. @returns the number deleted from this server's disk */
	async collectGarbage(): Promise<number> {
		const { clock, database, files, log, shared } = this.#options;
		const { kysely } = database.get();
		const now = clock.now();
		if (!(await this.bind())) throw new Error(NOT_ADOPTED);

		// References are also deleted by cascade with their room, so the referenced state is recomputed here.
		await kysely
			.updateTable("blobs")
			.set({
				unreferenced_at: sql`case when ${IS_REFERENCED} then null else ${new Date(now)}::timestamptz end`,
			})
			.where(sql<boolean>`(unreferenced_at is null) = not ${IS_REFERENCED}`)
			.execute();
		const end = new Date(now - GRACE_MS);
		if (shared === undefined) await sql`delete from blobs where ${isExpired(end)}`.execute(kysely);
		else {
			const { rows } = await sql<Pick<Blob, "hash">>`select hash from blobs where ${isExpired(end)}`.execute(
				kysely,
			);
			for (const { hash } of rows) await this.#delete(hash, end);
		}
		const old: Blob[] = [];
		for await (const { at, ...blob } of files.list()) if (at <= end.getTime()) old.push(blob);
		const live = await this.live(old.map(({ hash }) => hash));
		let removed = 0;
		for (const blob of old) {
			if (live.has(blob.hash)) continue;
			// After a crash between uploading a file and inserting its row, only the local copy shows that shared storage may
			// have the file.
			if (await (shared === undefined ? this.dropLocal(blob.hash) : this.#discard(blob))) removed++;
			if (shared !== undefined) await this.#delete(blob.hash, DISCARDED);
		}
		log.debug({ event: "sensocto.iroh.blob.gc", removed }, "collected unreferenced files");
		return removed;
	}

	async #register(blob: Blob): Promise<void> {
		const { clock, database, files, local, shared } = this.#options;
		await shared?.upload(blob);
		const unreferenced_at = new Date(clock.now());
		await database
			.get()
			.kysely.insertInto("blobs")
			.values({ ...blob, unreferenced_at })
			.onConflict((conflict) => conflict.column("hash").doUpdateSet({ unreferenced_at }))
			.execute();
		await sql`update store_identity set generation = generation + 1`.execute(database.get().kysely);
		if (local) await bindStore(database.get().kysely, local);
		// Wait for deletions that started before the row was written, because they may be deleting this same file.
		await Promise.allSettled(this.#dropping);
		if (shared === undefined) {
			if (!(await files.has(blob.hash))) throw new SensoctoError("unavailable");
		} else if (!(await shared.has(blob))) await shared.upload(blob);
	}

	/** If a file has no row, schedules its deletion from shared storage. @returns whether the local copy was deleted */
	async #discard({ hash, size }: Blob): Promise<boolean> {
		await this.#kysely
			.insertInto("blobs")
			.values({ hash, size, unreferenced_at: DISCARDED })
			.onConflict((conflict) => conflict.column("hash").doNothing())
			.execute();
		return await this.dropLocal(hash);
	}

	/** Deletes a file's row and shared copy if it has been unreferenced since `end`. The row remains if the storage fails. */
	async #delete(hash: string, end: Date): Promise<void> {
		const { database, shared } = this.#options;
		await database
			.get()
			.kysely.transaction()
			.execute(async (transaction) => {
				const { rows } =
					await sql`delete from blobs where hash = ${hash} and ${isExpired(end)} returning hash`.execute(
						transaction,
					);
				if (rows.length > 0) await shared?.remove(hash);
			});
	}
}

const isExpired = (end: Date): RawBuilder<boolean> => sql`unreferenced_at <= ${end} and not ${IS_REFERENCED}`;
