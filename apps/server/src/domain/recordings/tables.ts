import type { TimedPhase } from "@sensocto/protocol";
import type { MovedTarget } from "@sensocto/protocol/schemas";
import type { ColumnType, Generated, Selectable } from "kysely";
import type { Stamped } from "../../infrastructure/database/schema.ts";

declare module "../../infrastructure/database/schema.ts" {
	interface Schema {
		recordings: RecordingsTable;
	}
}

export interface RecordingsTable extends Stamped {
	id: string;
	/** Null for practice, which belongs to the person of its room. The nil UUID once a session's host or room is gone. */
	owner_id: string | null;
	name: string;
	/** The sensors' ids as used in the protocol and the API. */
	sensors: ColumnType<string[], string, string>;
	from_at: Date;
	/** Null while the recording is running. */
	to_at: Date | null;
	/** Server time minus device time in ms while the recording ran or when it was created, by sensor id. */
	clock_offsets: ColumnType<Record<string, number>, string | undefined, string>;
	/** The room whose sensors a plain recording gains while it runs. */
	followed_room_id: string | null;
	/** Null unless the recording is a session, whose room may no longer exist. The columns below apply only to sessions. */
	room_id: string | null;
	phases: ColumnType<StoredPhase[], string | undefined, string>;
	/** Number of phases whose start has been annotated. */
	announced_phases: Generated<number>;
	/** Number of starts and ends of pauses that have been applied to the pacer. */
	announced_pauses: Generated<number>;
	/** Names of the people who are asking for a pause, by id. Cleared when the session ends. */
	pauses: ColumnType<Record<string, string>, never, string>;
	/** The last target that a host has set for each person, by id. Cleared when the session ends. */
	targets: ColumnType<Record<string, MovedTarget>, never, string>;
}

type Columns = Selectable<RecordingsTable>;

/** The kind of a recording is not stored. It follows from which of `owner_id` and `room_id` is null. */
export type RecordingRow = PlainRow | SessionRow;

/** A user's own recording, without a room. */
type PlainRow = Columns & { kind: "plain"; owner_id: string; room_id: null };

/** A recording in a room: a session that a host has started, or practice. */
export type SessionRow =
	| (Columns & { kind: "hosted"; owner_id: string; room_id: string })
	| (Columns & { kind: "practice"; owner_id: null; room_id: string });

/** A phase of a session. */
export interface StoredPhase extends TimedPhase {
	/** Also the id of the phase's annotation, so that a repeated write does not add a second one. */
	readonly id: string;
}
