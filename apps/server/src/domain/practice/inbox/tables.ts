declare module "../../../infrastructure/database/schema.ts" {
	interface Schema {
		received_practice: ReceivedPracticeTable;
	}
}

/** The receipt of a practice that a device has sent. */
export interface ReceivedPracticeTable {
	/** The id of the session, which may have been deleted since. */
	id: string;
	room_id: string;
}
