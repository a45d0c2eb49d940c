import type { Generated } from "kysely";
import type { Stamp } from "../../../infrastructure/database/schema.ts";

declare module "../../../infrastructure/database/schema.ts" {
	interface Schema {
		removals: RemovalsTable;
		removed_series: RemovedSeriesTable;
		sample_edits: SampleEditsTable;
	}
}

/** Deleted samples, which can be restored until `purge_at`. */
export interface RemovalsTable {
	id: string;
	/** The id on the wire. */
	sensor_id: string;
	/** Null for all attributes. */
	attribute_id: string | null;
	from_at: Date;
	to_at: Date;
	actor_id: string | null;
	/** Shared by the removals of one deletion that has several. */
	deletion_id: string | null;
	purge_at: Date;
	created_at: Stamp;
}

export interface RemovedSeriesTable {
	removal_id: string;
	series_id: number;
	/** The series id under which the deleted samples are stored until they are restored or purged. */
	kept_as: number;
}

/** The edits of each sensor's stored samples. */
export interface SampleEditsTable {
	/** For a deletion or a marking, also the id of its removal. */
	id: string;
	/** The order of the edits. It comes from the sequence of the chunks' `seq`; see `edit-layers.ts`. */
	number: Generated<number>;
	/** The id on the wire. */
	sensor_id: string;
	kind: "delete" | "mark" | "shift" | "rescale";
	/** Null for all attributes. */
	attribute_id: string | null;
	/** The times of the samples when the edit was made. For a shift, these are the times before it. */
	from_at: Date;
	to_at: Date;
	/** Null for a deletion, which does not count its samples. */
	samples: number | null;
	by_ms: number | null;
	factor: number | null;
	value_offset: number | null;
	/** If false, the samples have no layer, and only their times identify them. */
	is_layered: Generated<boolean>;
	/** Whether a shift has also reduced the clock offset that is stored with its samples. */
	corrects_clock: Generated<boolean>;
	/** The end of the offered conversion that a rescaling has applied. Null for a repair. */
	offer_to_at: Date | null;
	/** The recordings whose clock offsets a shift has moved. */
	recording_ids: Generated<string[]>;
	/** The hidden series with a rescaling's original values, until `undo_until`. */
	kept_as: number | null;
	/** Null if an undo has no time limit. */
	undo_until: Date | null;
	undone_at: Date | null;
	created_at: Date;
}
