import type { Generated } from "kysely";

declare module "../../infrastructure/database/schema.ts" {
	interface Schema {
		erasures: ErasuresTable;
	}
}

/** Unfinished erasures. Triggers add a row in the transaction that deletes a user or a guest. */
export interface ErasuresTable {
	id: Generated<string>;
	/** Erase all data of a person, the lobby files of a guest who has left, the change history of room documents, or an annotation or room file that a restore has brought back. */
	kind: "person" | "lobby files" | "document history" | "annotation" | "room file";
	/** The ids that one person has had, room ids, or a room's id with its annotation's id or its file's URL path. */
	subject_ids: string[];
	/** The sensors of a deleted account, which no longer have an owner. */
	sensor_row_ids: Generated<string[]>;
	/** Time of the second and last pass. Null until the first pass has succeeded. */
	repeat_at: Date | null;
}
