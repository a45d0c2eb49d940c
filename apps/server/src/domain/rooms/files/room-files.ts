import { FILE_ADDRESS, FILES_PATH, isRecordingFile, readFileKind } from "@sensocto/peer";
import { BoundedMap, SensoctoError } from "@sensocto/protocol";
import type { Clock, Scope, Worker } from "@sensocto/supervision";
import type { Logger } from "pino";
import type { DatabaseRef } from "../../../infrastructure/database/database.ts";
import { UUID, uuidV7 } from "../../../infrastructure/database/uuid-v7.ts";
import { type Retries, SLOW_BACKOFF } from "../../../infrastructure/retries.ts";
import { SingleFlight } from "../../../infrastructure/single-flight.ts";
import type { Blob } from "../../../storage/blobs/blob-files.ts";
import type { BlobStore } from "../../../storage/blobs/blob-store.ts";
import type { Space } from "../../quotas/space-pools.ts";
import type { FileExchange, Requester } from "./file-exchange.ts";
import { LegacyFiles } from "./legacy-files.ts";

/** Maximum number of cached lookups, which are used while the database is down. */
const MAX_CACHED = 1_000;

const HASH = /^[\da-f]{64}$/;

/** Decides about the files of attached recordings; see `AttachedRecordings`. */
export interface RecordingFiles {
	has(roomId: string, address: string): Promise<boolean>;
	sent(roomId: string, address: string): Promise<void>;
	follow(roomId: string): void;
}

/** Dependencies of {@link RoomFiles}. */
export interface RoomFilesContext {
	readonly clock: Clock;
	readonly database: DatabaseRef;
	readonly log: Logger;
	readonly retries: Pick<Retries, "run">;
	readonly blobs: Pick<
		BlobStore,
		"addReference" | "named" | "referencesTo" | "removeReference" | "sizeOf" | "store"
	>;
	/** Fetches a stored file to this server. Returns false if no server has it. */
	readonly obtain: (blob: Blob) => Promise<boolean>;
	readonly exchange: Pick<FileExchange, "fetch" | "start">;
	/** Without it, no recording is fetched or sent. */
	readonly recordings?: () => RecordingFiles;
	/** Maximum total size of one room's files, in bytes. */
	readonly limit: number;
	/** Folder in which earlier versions stored room files. */
	readonly earlierFolder: string;
	/** Returns the ids of all rooms, including deleted ones that can be restored. */
	readonly rooms: () => Promise<ReadonlySet<string>>;
}

/**
 * Manages the media files and 3D scenes that are uploaded to rooms.
 *
 * 1. A file has the same URL path on all servers that share the room.
 * 2. A room references a file until the last playlist item that uses it is removed.
 * 3. Recently played files remain available while the database is down.
 */
export class RoomFiles implements Worker {
	readonly #context: RoomFilesContext;
	readonly #earlier: LegacyFiles;
	/** Recent lookups by URL path, with the room that has the file. */
	readonly #cache = new BoundedMap<string, Blob & { readonly roomId: string }>(MAX_CACHED);
	readonly #fetching = new SingleFlight<string, Blob | undefined>();

	constructor(context: RoomFilesContext) {
		this.#context = context;
		this.#earlier = new LegacyFiles({
			folder: context.earlierFolder,
			log: context.log,
			rooms: context.rooms,
			store: (roomId, file, body) => this.#store(roomId, `${FILES_PATH}${roomId}/${file}`, body),
		});
	}

	start(scope: Scope): void {
		const { exchange, retries } = this.#context;
		exchange.start(scope, (roomId, address, requester) => this.#forPeer(roomId, address, requester));
		const options = { backoff: SLOW_BACKOFF, signal: scope.signal };
		void retries.run("move room files into the blob store", () => this.#earlier.moveAll(), options);
	}

	/**
	 * Stores an upload atomically.
	 *
	 * @returns the file's URL path and content hash
	 * @throws SensoctoError `file_kind` if the file type is not supported
	 */
	async add(
		roomId: string,
		name: string,
		content: AsyncIterable<Uint8Array>,
		uploaderId?: string,
	): Promise<{ readonly url: string; readonly hash: string }> {
		const read = readFileKind(name);
		if (read === undefined) throw new SensoctoError("file_kind", { name });
		const { blobs, clock } = this.#context;
		const url = `${FILES_PATH}${roomId}/${uuidV7(clock.now())}.${read.ending}`;
		const { hash } = await blobs.store(content);
		await blobs.addReference(hash, { roomId, name: url, uploaderId });
		return { url, hash };
	}

	/** Returns the space in which an upload to a room must be reserved. */
	spaceOf(roomId: string): Space {
		const limit = `${Math.round(this.#context.limit / 1e6)} MB`;
		return {
			key: `room ${roomId}`,
			free: () => this.#spaceIn(roomId),
			refusal: () => new SensoctoError("files_full", { limit }),
		};
	}

	/** Releases a file after its last playlist item was removed locally. `SavedStates` handles remote removals. */
	async drop(roomId: string, address: string): Promise<void> {
		const { blobs, log } = this.#context;
		if (!address.startsWith(FILES_PATH)) return;
		await blobs.removeReference({ roomId, name: address }).catch((error: Error) => {
			log.warn(
				{ err: error, room: roomId },
				"failed to release a room file; it is released when the playlist is stored",
			);
		});
	}

	/**
	 * Finds an upload by its URL path, and fetches it from another server if necessary.
	 *
	 * @param maySee Whether the caller may see a room.
	 * @returns undefined if no room that the caller may see has the file
	 */
	async find(address: string, maySee: (roomId: string) => boolean): Promise<Blob | undefined> {
		if (isRecordingFile(address)) return undefined;
		try {
			for (const roomId of await this.#roomsWith(address)) {
				const file = maySee(roomId) ? await this.ensureLocal(roomId, address) : undefined;
				if (file === undefined) continue;
				this.#cache.set(address, { ...file, roomId });
				return file;
			}
			return undefined;
		} catch (error) {
			const known = this.#cache.get(address);
			if (known === undefined || !maySee(known.roomId)) throw error;
			if (error instanceof SensoctoError && error.code === "file_storage_unavailable") throw error;
			// The database is unavailable. The file may have been evicted since it was last served.
			if (!(await this.#context.obtain(known))) throw error;
			return known;
		}
	}

	/**
	 * Ensures that a room's file is on this server, fetching it if necessary.
	 *
	 * @param forPeer The server that requested the file, and therefore does not have it.
	 * @returns undefined if no reachable server has the file
	 */
	async ensureLocal(roomId: string, address: string, forPeer?: string): Promise<Blob | undefined> {
		const { blobs, obtain, recordings } = this.#context;
		if (isRecordingFile(address) && !(await recordings?.().has(roomId, address))) return undefined;
		const find = async () => (await blobs.named(address)).find((file) => file.roomId === roomId);
		let known = await find();
		if (known === undefined) {
			const [, own, file] = FILE_ADDRESS.exec(address) ?? [];
			if (own === roomId && file !== undefined && (await this.#earlier.move(roomId, file)))
				known = await find();
		}
		if (known !== undefined && (await obtain(known))) return known;
		// The key includes the requester, so that two servers that request a file from each other cannot deadlock.
		const key = `${roomId} ${address} ${forPeer}`;
		// A file that was lost from the disk still counts towards the room's quota, so pass its size to avoid counting it
		// twice.
		return await this.#fetching.run(key, () => this.#fetch(roomId, address, known?.size ?? 0, forPeer));
	}

	/**
	 * Returns a room's file for another server.
	 *
	 * @param requested The file's URL path or content hash.
	 * @throws Error if it is a recording that the server may not get
	 */
	async #forPeer(
		roomId: string,
		requested: string,
		{ peer, readsRecordings }: Requester,
	): Promise<Blob | undefined> {
		const { blobs, recordings } = this.#context;
		const address = HASH.test(requested)
			? (await blobs.referencesTo(requested)).find((each) => each.roomId === roomId)?.name
			: requested;
		if (address === undefined) return undefined;
		if (isRecordingFile(address) && !readsRecordings)
			throw new Error("this server admits no guests, so a recording needs a ticket that a member has issued");
		const file = await this.ensureLocal(roomId, address, peer);
		if (file !== undefined && isRecordingFile(address)) await recordings?.().sent(roomId, address);
		return file;
	}

	/** Returns the rooms that may have a file: those that reference or list it, and the room of the upload. */
	async #roomsWith(address: string): Promise<Set<string>> {
		const { blobs, database } = this.#context;
		const [, own] = FILE_ADDRESS.exec(address) ?? [];
		const named = await blobs.named(address);
		const playing = await database
			.get()
			.kysely.selectFrom("playlist_items")
			.select("room_id")
			.where("source", "=", address)
			.execute();
		return new Set([
			...named.map(({ roomId }) => roomId),
			...playing.map(({ room_id }) => room_id),
			...(own !== undefined && UUID.test(own) ? [own] : []),
		]);
	}

	/** @param held Bytes of the room's quota that the file already occupies. */
	async #fetch(
		roomId: string,
		address: string,
		held: number,
		forPeer: string | undefined,
	): Promise<Blob | undefined> {
		const { exchange } = this.#context;
		const keep = (content: AsyncIterable<Buffer>, hash: string) =>
			this.#store(roomId, address, content, hash);
		return await exchange.fetch(roomId, address, held + (await this.#spaceIn(roomId)), keep, forPeer);
	}

	async #store(
		roomId: string,
		address: string,
		body: AsyncIterable<Uint8Array>,
		expected?: string,
	): Promise<Blob> {
		const { blobs } = this.#context;
		const file = await blobs.store(body, expected);
		await blobs.addReference(file.hash, { roomId, name: address });
		// The recording may have been removed during the transfer.
		if (isRecordingFile(address)) this.#context.recordings?.().follow(roomId);
		return file;
	}

	async #spaceIn(roomId: string): Promise<number> {
		return this.#context.limit - (await this.#context.blobs.sizeOf(roomId));
	}
}
