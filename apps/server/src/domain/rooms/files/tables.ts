import type { ColumnType } from "kysely";
import type { Stamp } from "../../../infrastructure/database/schema.ts";
import type { AttachedPeriods } from "../../../policy/attached-recordings.ts";

declare module "../../../infrastructure/database/schema.ts" {
	interface Schema {
		attached_recordings: AttachedRecordingsTable;
	}
}

/** The samples of one sensor in an attached recording. */
export interface AttachedSensor extends AttachedPeriods {
	/** The device times in ms on which the file depends. */
	readonly from_ms: number;
	readonly to_ms: number;
	/** The number of the sensor's last edit before the file was written, or 0. */
	readonly last_edit: number;
	/** The server time of its last undo before then, in ms, or 0. */
	readonly last_undo_ms: number;
}

/** The recordings that were attached on this server. Those of other servers are only in the rooms' documents. */
export interface AttachedRecordingsTable {
	id: string;
	room_id: string;
	/** The name of the file in `blob_refs`, which is its URL path. */
	source: string;
	/** The recording may be deleted later. */
	recording_id: string;
	name: string;
	/** Id of the user or guest. In open mode it is that of the local user, while the file has no uploader. */
	author_id: string;
	author_name: string;
	from_at: Date;
	to_at: Date;
	sensors: ColumnType<AttachedSensor[], string, never>;
	created_at: Stamp;
}
