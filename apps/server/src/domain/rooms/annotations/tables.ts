import type { ColumnType, Generated } from "kysely";

declare module "../../../infrastructure/database/schema.ts" {
	interface Schema {
		room_annotations: RoomAnnotationsTable;
		removed_annotations: RemovedAnnotationsTable;
		room_marked_sensors: RoomMarkedSensorsTable;
	}
}

/** Annotations in rooms. */
export interface RoomAnnotationsTable {
	id: string;
	room_id: string;
	author_id: string;
	author_name: string;
	sensor_id: string | null;
	type: "marker" | "note" | "highlight";
	at: Date;
	data: ColumnType<unknown, string, string>;
	created_at: Date;
	audience: Generated<"room" | "hosts" | "author">;
	/** For a note about a sensor in the lobby, the ids of the rooms that it reaches. Version 1.6 does not set it. */
	shared_in: readonly string[] | null;
	/** Whether the author wrote it without seeing its sensor or, if it has none, the room's sensors. */
	is_by_outsider: Generated<boolean>;
	/** The deletion of its sensor, while that can be undone. */
	removal_id: string | null;
}

/** The id of a deleted shared annotation. */
export interface RemovedAnnotationsTable {
	room_id: string;
	id: string;
}

/** Times of the first and last annotation made in a room while a sensor was in it. */
export interface RoomMarkedSensorsTable {
	room_id: string;
	sensor_id: string;
	first_at: Date;
	last_at: Date;
}
