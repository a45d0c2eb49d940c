import type { SpilledRecord } from "../spill/spill-store.ts";
import type { RunEnds } from "./run-ends.ts";
import type { SensorHandle } from "./sensor-handle.ts";
import type { SeriesHandle } from "./series-handle.ts";

/** A chunk encoded for COPY. */
export interface SealedRow {
	readonly series: SeriesHandle;
	readonly t0: number;
	readonly samples: number;
	/** Time from `t0` to the last sample in ms, rounded up. */
	readonly spanMs: number;
	readonly bytes: Buffer;
	/** Whether the row belongs to a waveform. Such rows are dropped first. */
	readonly waveform: boolean;
	/** One-based position in the order in which the shard sealed (encoded) its rows. */
	ordinal: number;
	/** Whether the journal has any of its samples. They may be acknowledged, so the row is never dropped. */
	isJournaled?: boolean;
}

/** A request to be notified when all samples appended before it are durable. */
export interface Barrier {
	/** Without a sensor, the barrier only marks a position in the queue. */
	readonly sensor?: SensorHandle;
	readonly session?: string;
	readonly seq?: number;
	readonly runEnds?: RunEnds | undefined;
	readonly done: (error?: Error) => void;
	/** Whether it can wait for the next regular flush. */
	readonly mayLinger?: boolean;
	/** Ordinal of the last row before the barrier. Set when the next flush is built. */
	upTo?: number;
}

/** A sensor went online or offline, or its devices were asked to pause or resume. The time is server time. */
export interface PresenceEvent {
	readonly sensor: SensorHandle;
	readonly what: "online" | "offline" | "paused" | "resumed";
	readonly atMs: number;
}

/** The content of one transaction. It is immutable, because a retry must write exactly the same data. */
export interface Flush {
	/** One-based sequence number within this writer's shard. */
	readonly id: number;
	readonly rows: readonly SealedRow[];
	readonly barriers: readonly Barrier[];
	readonly presence: readonly PresenceEvent[];
	/** Set if the rows come from a spill file. The flush then has no barriers or presence events, and `id` is unused. */
	readonly spilled?: SpilledRecord;
}
