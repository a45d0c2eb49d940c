import { phrase, SensoctoError } from "@sensocto/protocol";
import type { Selectable } from "kysely";
import type { DatabaseRef } from "../../infrastructure/database/database.ts";
import type { AdminResources } from "../../resource.ts";
import type { BlobStore } from "../../storage/blobs/blob-store.ts";
import type { BlobRefsTable } from "../../storage/blobs/tables.ts";
import type { DocumentRegistry } from "../../storage/documents/document-registry.ts";

/** Dependencies of {@link FileErasure}. */
export interface FileErasureContext {
	readonly blobs: Pick<BlobStore, "erase" | "removeReference">;
	readonly database: DatabaseRef;
	readonly documents: Pick<DocumentRegistry, "call">;
}

/** Deletes uploaded room files from the disk immediately, together with their playlist entries. */
export class FileErasure {
	readonly #context: FileErasureContext;

	constructor(context: FileErasureContext) {
		this.#context = context;
	}

	/** Deletes the matching files. Returns the ids of the rooms that had them. */
	async erase(
		match: Partial<Pick<Selectable<BlobRefsTable>, "hash" | "name" | "room_id" | "uploader_id">>,
	): Promise<string[]> {
		const { blobs, database, documents } = this.#context;
		const { kysely } = database.get();
		const files = await kysely
			.selectFrom("blob_refs")
			.select(["room_id", "name", "hash"])
			.where((is) => is.and(match))
			.execute();
		const byRoom = Map.groupBy(files, ({ room_id }) => room_id);
		for (const [roomId, own] of byRoom) {
			await documents.call(roomId, { kind: "remove files", sources: own.map(({ name }) => name) });
			for (const { hash, name } of own) {
				await blobs.removeReference({ roomId, name });
				await blobs.erase(hash);
			}
		}
		return [...byRoom.keys()];
	}

	/** Admin tables in which deleting a row deletes the file. */
	get resources(): AdminResources {
		return {
			blobs: {
				title: "Stored files",
				about: "An uploaded file, stored under the hash of its content",
				label: "hash",
				canRemove: true,
				remove: async ({ hash }) => {
					const roomIds = await this.erase({ hash });
					if (roomIds.length === 0 && !(await this.#context.blobs.erase(hash)))
						throw new SensoctoError("conflict", {
							received: phrase`this file contains sensor history; delete the samples instead`,
						});
				},
			},
			blob_refs: {
				title: "Room files",
				about: "A file that was uploaded to a room",
				label: "name",
				canRemove: true,
				remove: async ({ name, room_id }) => void (await this.erase({ name, room_id })),
			},
		};
	}
}
