import { FILES_PATH, isFileAddress, isRecordingFile, RECORDING_EXTENSION } from "@sensocto/peer";
import { SensoctoError } from "@sensocto/protocol";
import { type AttachedRecording, attachedRecordingSchema } from "@sensocto/protocol/schemas";
import type { ListedRecording } from "@sensocto/room-doc";
import type { Clock, Scope, Worker } from "@sensocto/supervision";
import { uuidV7 } from "../../../infrastructure/database/uuid-v7.ts";
import { KeyedQueue } from "../../../infrastructure/keyed-queue.ts";
import type { Retries } from "../../../infrastructure/retries.ts";
import { mayReadAttached, mayRemoveAttached, roomMayHave } from "../../../policy/attached-recordings.ts";
import type { Identity } from "../../../policy/identity.ts";
import type { AuditLog, TicketKind } from "../../../storage/audit/audit-log.ts";
import type { Blob, BlobFiles } from "../../../storage/blobs/blob-files.ts";
import type { BlobStore } from "../../../storage/blobs/blob-store.ts";
import type { ListedRecordings, OwnRecordings } from "../../../storage/documents/recording-changes.ts";
import type { Ownership } from "../../sensor-index/ownership.ts";
import type { RoomStatePhase } from "../documents/room-state-phase.ts";
import type { Room } from "../room.ts";
import type { RoomRows } from "../room-rows.ts";
import type { RoomStore } from "../room-store.ts";
import type { AttachedRecordingRows, AttachedRow, NewAttachedRow } from "./attached-recording-rows.ts";
import type { FileCopies } from "./file-copies.ts";
import { withSensorNames } from "./recording-header.ts";
import type { RoomFiles } from "./room-files.ts";

/** Maximum number of attached recordings in a room. */
export const MAX_ATTACHED = 500;

/** The reader in the audit log for a ticket holder, which has no identity on this server. */
const PEER: Identity = { kind: "token", name: "of another server" };

/** Dependencies of {@link AttachedRecordings}. */
export interface AttachedRecordingsContext {
	readonly audit: Pick<AuditLog, "recordCopy">;
	readonly blobs: Pick<BlobStore, "erase" | "removeReference" | "store">;
	readonly clock: Pick<Clock, "now">;
	readonly copies: Pick<FileCopies, "listed">;
	readonly documents: Pick<RoomStatePhase, "ask">;
	readonly files: Pick<RoomFiles, "ensureLocal">;
	readonly ownership: Pick<Ownership, "resource">;
	readonly retries: Pick<Retries, "run">;
	readonly roomRows: Pick<RoomRows, "read">;
	readonly rows: AttachedRecordingRows;
	readonly store: Pick<RoomStore, "find">;
	/** The files on disk. */
	readonly stored: Pick<BlobFiles, "pathOf">;
}

/** An attached recording as a caller sees it, with its file's URL path. Only one of this server has a row. */
interface Found {
	readonly view: AttachedRecording;
	readonly source: string;
	readonly row: AttachedRow | undefined;
}

/**
 * The recordings that are attached to rooms. Each is a room file with an entry in the room's document.
 *
 * 1. Every read checks the grants, so a withdrawal applies before the file is deleted.
 * 2. A recording is deleted once the room's grants no longer cover it, or its samples are edited.
 * 3. The table decides which entries of this server the document has. The document decides which files of other
 *    servers this one keeps.
 */
export class AttachedRecordings implements Worker {
	readonly #context: AttachedRecordingsContext;
	/** Ids of the rooms that may have rows. The events of other rooms cost no query. */
	readonly #rooms = new Set<string>();
	readonly #queues = new KeyedQueue<string>();

	constructor(context: AttachedRecordingsContext) {
		this.#context = context;
	}

	/** Deletes the recordings that have ended while the server was stopping. */
	start(scope: Scope): void {
		const { retries, rows, store } = this.#context;
		const load = async (): Promise<void> => {
			for (const row of await rows.read()) {
				this.#rooms.add(row.room_id);
				if (!isValid(row, store.find(row.room_id), this.#context)) this.check(row.room_id);
			}
		};
		scope.run(retries.run("load the attached recordings", load));
	}

	/** Follows the rows that another node has changed. */
	reload(roomIds: readonly string[]): void {
		for (const roomId of roomIds) this.#rooms.add(roomId);
	}

	/** Checks a room's recordings in the background, after a change that may have ended some. */
	check(roomId: string): void {
		if (this.#rooms.has(roomId)) this.follow(roomId);
	}

	/** Brings a room's files and its document into line in the background. */
	follow(roomId: string): void {
		void this.#context.retries.run(`update the recordings of room ${roomId}`, () => this.#update(roomId));
	}

	/** Returns the recordings that a caller may read, newest first. */
	async list(who: Identity, room: Room): Promise<AttachedRecording[]> {
		const views = (await this.#visible(who, room)).map(({ view }) => view);
		return views.sort((a, b) => b.from.localeCompare(a.from) || b.id.localeCompare(a.id));
	}

	/** Returns what a person has already attached of a recording. */
	async findOwn(
		who: Identity,
		room: Room,
		authorId: string,
		recordingId: string,
	): Promise<AttachedRecording | undefined> {
		const isOwn = ({ row }: Found): boolean =>
			row?.recording_id === recordingId && (row.uploader_id ?? row.author_id) === authorId;
		return (await this.#visible(who, room)).find(isOwn)?.view;
	}

	/** Adds a stored file. @throws SensoctoError `nothing_to_attach` if sharing has ended while the file was written */
	async add(who: Identity, room: Room, row: NewAttachedRow): Promise<AttachedRecording> {
		await this.#context.rows.insert(row);
		this.#rooms.add(room.id);
		await this.#context.retries.run(`update the recordings of room ${room.id}`, () => this.#update(room.id));
		const added = (await this.list(who, room)).find(({ id }) => id === row.id);
		if (added === undefined) throw new SensoctoError("nothing_to_attach");
		return added;
	}

	/**
	 * Returns a recording's file, which is then on this server, and logs the read.
	 *
	 * @param use `check` if the caller gets only the file's headers, which is no read. `ticket` if the file goes to the
	 * holder of the caller's file ticket.
	 * @throws SensoctoError `recording_not_attached`, `recording_unreachable`
	 */
	async open(
		who: Identity,
		room: Room,
		id: string,
		use: "read" | "check" | "ticket" = "read",
	): Promise<Blob & { readonly name: string }> {
		const { row, source, view } = await this.#find(who, room, id);
		const file = await this.#context.files.ensureLocal(room.id, source);
		if (file?.hash !== view.hash) throw new SensoctoError("recording_unreachable");
		if (use !== "check") this.#logRead(who, row, use === "ticket" ? "file" : undefined);
		return { hash: file.hash, size: file.size, name: view.name };
	}

	/** @throws SensoctoError `recording_not_attached`, `forbidden`, `looking_only` */
	async remove(who: Identity, room: Room, id: string): Promise<void> {
		const { row, source, view } = await this.#find(who, room, id);
		if (row === undefined) room.require("editing");
		if (!view.may_remove) throw new SensoctoError("forbidden");
		await this.#context.documents.ask(room.id, { kind: "remove files", sources: [source] });
		await this.#erase(room.id, source, view.hash);
		await this.#update(room.id);
	}

	/** Changes the names of the sensors in a person's recordings. A new file gets a new path, so that peers replace theirs. */
	async renameSensors(roomId: string, authorId: string, rename: (name: string) => string): Promise<void> {
		const { blobs, clock, files, rows, stored } = this.#context;
		await this.#queues.run(roomId, async () => {
			for (const row of await rows.read(roomId)) {
				const file = row.author_id === authorId ? await files.ensureLocal(roomId, row.source) : undefined;
				const content = file && (await withSensorNames(stored.pathOf(file.hash), rename));
				if (content === undefined) continue;
				const { hash } = await blobs.store(content);
				const source = `${prefixOf(roomId)}${uuidV7(clock.now())}${RECORDING_EXTENSION}`;
				await rows.replaceFile(row, source, hash);
				// The new file is unused if the recording was removed meanwhile.
				for (const unused of [row.hash, hash]) await blobs.erase(unused);
			}
		});
		await this.#update(roomId);
	}

	/** Whether a room still has a recording's file, so that this server may store it or send it to a ticket holder. */
	async has(roomId: string, address: string): Promise<boolean> {
		const room = this.#context.store.find(roomId);
		if (room === undefined) return false;
		if (!address.startsWith(prefixOf(roomId)))
			return (await this.#remote(roomId)).some(([, { source }]) => source === address);
		const row = await this.#rowOf(roomId, address);
		return row !== undefined && isValid(row, room, this.#context);
	}

	/** Logs that a ticket holder has fetched a recording. */
	async sent(roomId: string, address: string): Promise<void> {
		this.#logRead(PEER, await this.#rowOf(roomId, address), "room");
	}

	async #rowOf(roomId: string, address: string): Promise<AttachedRow | undefined> {
		return (await this.#context.rows.read(roomId)).find(({ source }) => source === address);
	}

	#logRead(who: Identity, row: AttachedRow | undefined, ticket?: TicketKind): void {
		const { audit, ownership } = this.#context;
		for (const { sensor_id } of row?.sensors ?? [])
			audit.recordCopy(who, ownership.resource(sensor_id), "export", { format: "ndjson", ticket });
	}

	async #find(who: Identity, room: Room, id: string): Promise<Found> {
		const found = (await this.#visible(who, room)).find(({ view }) => view.id === id);
		if (found === undefined) throw new SensoctoError("recording_not_attached", { id });
		return found;
	}

	async #visible(who: Identity, room: Room): Promise<Found[]> {
		const { ownership, rows } = this.#context;
		// The lobby and practice rooms have none, so their documents need not open.
		if (!room.offers("sharing") || !room.offers("files")) return [];
		const found: Found[] = [];
		const add = (id: string, { source, ...entry }: ListedRecording, row?: AttachedRow): void => {
			const isRemovable = row !== undefined || room.offers("editing");
			// Another server may have written anything.
			const { data: view } = attachedRecordingSchema.safeParse({
				...entry,
				id,
				from: new Date(entry.from).toJSON(),
				to: new Date(entry.to).toJSON(),
				is_remote: row === undefined,
				may_remove: isRemovable && mayRemoveAttached(who, room, row?.uploader_id ?? null),
			});
			if (view !== undefined) found.push({ view, source, row });
		};
		for (const row of await rows.read(room.id))
			if (!row.is_outdated && mayReadAttached(who, room, row.sensors, (id) => ownership.resource(id)))
				add(row.id, entryOf(row), row);
		for (const [id, entry] of await this.#remote(room.id)) add(id, entry);
		return found;
	}

	/** Returns the recordings that other servers have attached. */
	async #remote(roomId: string): Promise<[id: string, entry: ListedRecording][]> {
		return remoteOf(roomId, await this.#listed(roomId));
	}

	/** Returns undefined if the room has no document. */
	async #listed(roomId: string, own?: OwnRecordings): Promise<ListedRecordings | undefined> {
		const listed = await this.#context.documents.ask(roomId, {
			kind: "list recordings",
			...(own && { own }),
		});
		return listed as ListedRecordings | undefined;
	}

	#update(roomId: string): Promise<void> {
		return this.#queues.run(roomId, async () => {
			const { copies, roomRows, rows, store } = this.#context;
			const files = await rows.files(roomId);
			const stored = await rows.read(roomId);
			// The rooms in memory can lag behind another node, and a deletion cannot be undone.
			const [room] = await roomRows.read(roomId);
			const valid = stored.filter((row) => isValid(row, room, this.#context));
			// The samples go first, because the document may be unavailable.
			for (const row of stored) if (!valid.includes(row)) await this.#erase(roomId, row.source, row.hash);
			const recordings = Object.fromEntries(valid.map((row) => [row.id, entryOf(row)]));
			const own = { prefix: prefixOf(roomId), recordings };
			const listed = room && store.find(roomId) && (await this.#listed(roomId, own));
			const remote = remoteOf(roomId, listed).map(([, entry]) => entry);
			// A host of another server has removed the entries that are missing, unless this server could not write them.
			const isComplete = listed !== undefined && room?.offers("editing") === true;
			const kept = valid.filter(({ id }) => !isComplete || Object.hasOwn(listed, id));
			const sources = new Set([...kept, ...remote].map(({ source }) => source));
			for (const { hash, name } of files) if (!sources.has(name)) await this.#erase(roomId, name, hash);
			if (kept.length < valid.length) this.follow(roomId);
			const missing = remote.filter(({ source }) => files.every(({ name }) => name !== source));
			copies.listed(roomId, missing);
		});
	}

	/** Deletes a file from the disk immediately. Its row goes with the reference. */
	async #erase(roomId: string, name: string, hash: string): Promise<void> {
		await this.#context.blobs.removeReference({ roomId, name });
		await this.#context.blobs.erase(hash);
	}
}

/** Returns the start of the URL paths of the files that were added to a room on this server. */
export const prefixOf = (roomId: string): string => `${FILES_PATH}${roomId}/`;

/** @param room Undefined for a deleted room. */
const isValid = (
	row: AttachedRow,
	room: Room | undefined,
	{ ownership }: AttachedRecordingsContext,
): boolean =>
	room !== undefined && !row.is_outdated && roomMayHave(room, row.sensors, (id) => ownership.resource(id));

function entryOf({ author_name, from_at, hash, name, size, source, to_at }: AttachedRow): ListedRecording {
	return { source, name, author_name, from: from_at.getTime(), to: to_at.getTime(), hash, size };
}

function remoteOf(roomId: string, listed: ListedRecordings = {}): [id: string, entry: ListedRecording][] {
	const isRemote = (source: string): boolean =>
		isFileAddress(source) && isRecordingFile(source) && !source.startsWith(prefixOf(roomId));
	return Object.entries(listed)
		.filter(([, { source }]) => isRemote(source))
		.slice(0, MAX_ATTACHED);
}
