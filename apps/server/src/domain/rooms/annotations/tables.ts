import type { ColumnType, Generated } from "kysely";

declare module "../../../infrastructure/database/schema.ts" {
	interface Schema {
		room_annotations: RoomAnnotationsTable;
		annotation_sensors: AnnotationSensorsTable;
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
	/** For a note about a sensor in the lobby, the ids of the rooms that it reaches. If null, its author's present rooms decide. */
	shared_in: readonly string[] | null;
	/** Whether `annotation_sensors` lists the sensors that its author saw. False for an operator token, and if that is not known. */
	has_sensor_list: Generated<boolean>;
	/** The deletion of its sensor, while that can be undone. */
	removal_id: string | null;
}

/** A sensor that an annotation's author saw when writing, or whose owner has removed the annotation from its notes. */
export interface AnnotationSensorsTable {
	room_id: string;
	annotation_id: string;
	sensor_id: string;
	is_removed: Generated<boolean>;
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
