import type { Generated } from "kysely";
import type { Stamp } from "../../infrastructure/database/schema.ts";

declare module "../../infrastructure/database/schema.ts" {
	interface Schema {
		blobs: BlobsTable;
		blob_refs: BlobRefsTable;
		/** One row. `previous_id` is the owner that the shared storage had when a backup was restored to it. */
		store_identity: { id: string; generation: number; previous_id: string | null };
	}
}

/** Files stored by their content, see `blob-store.ts`. */
export interface BlobsTable {
	/** BLAKE3 as 64 hexadecimal digits. */
	hash: string;
	size: number;
	/** When the last reference was removed; null while the file is referenced. */
	unreferenced_at: Date | null;
	/** Whether the history has unregistered the file. A trigger sets it. */
	was_day_file: Generated<boolean>;
	created_at: Stamp;
}

/** A reference to a file. */
export interface BlobRefsTable {
	room_id: string;
	/** Unique within the room. */
	name: string;
	hash: string;
	created_at: Stamp;
	/** Id of the user or guest who uploaded the file here. */
	uploader_id: string | null;
}
