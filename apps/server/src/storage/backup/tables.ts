declare module "../../infrastructure/database/schema.ts" {
	interface Schema {
		restore_journal: RestoreJournalTable;
	}
}

/** The last deletion or change of permissions of each row. Triggers write it, and `LaterChanges` reads it. */
export interface RestoreJournalTable {
	/** The name of the row's table. */
	source: string;
	/** A random id, which is never used again. For a grant or an offer, it is that of the sensor's row; for a room file, its URL path. */
	subject_id: string;
	/** Empty unless the row's key includes a room. */
	room_id: string;
	is_deleted: boolean;
	at: Date;
}
