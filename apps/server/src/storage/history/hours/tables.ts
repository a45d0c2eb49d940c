import type { Generated } from "kysely";

declare module "../../../infrastructure/database/schema.ts" {
	interface Schema {
		history_hours: HistoryHoursTable;
		partition_rewrites: PartitionRewritesTable;
		replaced_samples: ReplacedSamplesTable;
		sensor_attribute_rollups: SensorAttributeRollupsTable;
	}
}

/** A partition that waits for `SpaceReclaimer`. */
export interface PartitionRewritesTable {
	name: string;
	due_at: Date;
	/** The transaction of the last request. Older snapshots can still read the deleted rows. */
	requested_by: Generated<string>;
}

/** How many samples of an hour later writes have replaced with other values. */
export interface ReplacedSamplesTable {
	series_id: number;
	hour: Date;
	samples: number;
}

/** Status of one hour of a series. */
export interface HistoryHoursTable {
	series_id: number;
	hour: Date;
	/** Whether samples have arrived since the hour was last merged and summarised. */
	dirty: Generated<boolean>;
	/** Duration of the hour's longest chunk, in ms. It may be 0 for chunks of up to `HISTORY.chunkSpanMs`. */
	span_ms: Generated<number>;
	/** The available summaries, by window length in seconds. */
	levels: Generated<number[]>;
	/** When the samples expired, leaving only the summaries. */
	expired_at: Date | null;
}

/** Summaries of one hour of a series in windows of `level` seconds; times are ms since `t0`. */
export interface SensorAttributeRollupsTable {
	series_id: number;
	level: 1 | 60 | 3600;
	t0: Date;
	/** Numbers per sample; the arrays from `count` to `last` have as many entries per window. */
	stride: number;
	at: number[];
	/** Samples. */
	n: number[];
	first_ms: number[];
	last_ms: number[];
	/** Samples whose component is a number. */
	count: number[];
	lo_ms: number[];
	hi_ms: number[];
	lo: number[];
	hi: number[];
	mean: number[];
	first: number[];
	last: number[];
	gap_from: number[];
	gap_to: number[];
}
