import type { ColumnType, Generated } from "kysely";
import type { Stamp, Stamped } from "../../infrastructure/database/schema.ts";
import type { LinkSharing, Sharing, Wearing } from "../../policy/grants.ts";
import type { StoredClock } from "./stored-clock.ts";
import type { RunEnds } from "./write/run-ends.ts";

declare module "../../infrastructure/database/schema.ts" {
	interface Schema {
		computed_sources: ComputedSourcesTable;
		connectors: ConnectorsTable;
		sensor_types: SensorTypesTable;
		sensors: SensorsTable;
		sensor_attributes: SensorAttributesTable;
		sensor_attribute_chunks: SensorAttributeChunksTable;
		sensor_attribute_data: SensorAttributeDataView;
		sensor_connections: SensorConnectionsTable;
		sensor_pauses: SensorPausesTable;
		server_runs: ServerRunsTable;
		ingest_sessions: IngestSessionsTable;
		history_writers: HistoryWritersTable;
		history_spills: HistorySpillsTable;
	}
}

/** Where a value comes from. */
export type Provenance = "real" | "simulated" | "replayed" | "derived";

export interface ConnectorsTable extends Stamped {
	id: string;
	external_id: string;
	name: string;
	/** How the connector is connected; `other` if the device reports an unknown type. */
	transport: Generated<"ble" | "wifi" | "web" | "native" | "iot" | "simulator" | "other">;
	/** The type as reported by the device. */
	connector_type: string | null;
	status: Generated<"online" | "offline" | "idle">;
	connected_at: Date | null;
	last_seen_at: Date | null;
}

export interface SensorTypesTable extends Stamped {
	id: string;
	name: string;
	title: string | null;
	allowed_attributes: Generated<string[]>;
	attributes: ColumnType<AttributeDefaults[], string | undefined, string>;
}

/** What a sensor type defines for one of its attributes. Null leaves a field open. */
export interface AttributeDefaults {
	readonly attribute_id: string;
	readonly display_name: string | null;
	readonly unit: string | null;
	/** The limits of the chart axis, in `unit`. */
	readonly min: number | null;
	readonly max: number | null;
}

export interface SensorsTable extends Stamped {
	/** Set in a cluster for a sensor that replays another; see `Ownership.replays`. */
	replay: ColumnType<unknown, never, string>;
	id: string;
	/** The id on the wire. */
	external_id: string;
	owner_id: string | null;
	connector_id: string | null;
	name: string;
	sensor_type: string;
	mac_address: string | null;
	/** The address that the device last reported. The owner may have corrected `mac_address` since. */
	reported_mac_address: string | null;
	configuration: ColumnType<unknown, string | undefined, string>;
	visibility: Generated<"private" | "room" | "public">;
	/** The grants to everyone. Null means one grant of all times. */
	public_sharing: ColumnType<Sharing | null, never, string | null>;
	link_sharing: ColumnType<LinkSharing | null, never, string | null>;
	wearers: ColumnType<Wearing[] | null, never, string | null>;
	/** Whether the sensor was ever withdrawn from a room. A trigger sets it. */
	was_withdrawn: ColumnType<boolean, never, never>;
	provenance: Provenance;
	/** Attribution text for replayed or third-party data. */
	source: string | null;
	status: Generated<"online" | "offline">;
	last_seen_at: Date | null;
	/** When the whole sensor was deleted. A deleted sensor is hidden from all users. */
	removed_at: Date | null;
	/** The owner's id, if the owner is a guest. */
	guest_id: string | null;
	/** Null if the device's clock has always been correct. */
	clock: ColumnType<StoredClock | null, never, never>;
	/** The accounts that have owned the sensor. A trigger maintains it. */
	former_owner_ids: Generated<string[]>;
}

export interface SensorAttributesTable extends Stamped {
	id: string;
	sensor_id: string;
	attribute_id: string;
	/** Identifies the attribute's samples, with 4 bytes per chunk row instead of 16. */
	series_id: Generated<number>;
	attribute_type: string;
	unit: string | null;
	sampling_rate_hz: number | null;
	display_name: string | null;
	min_value: number | null;
	max_value: number | null;
	value_kind: "float4" | "float8" | "jsonb";
	/** Numbers per sample. */
	stride: number;
	delivery: Generated<"every" | "latest" | "event">;
	provenance: Provenance;
	/** The `attribute_id` of a derived attribute's source. If the writer states none, a trigger takes it from the ID. */
	derived_from: string | null;
	/** The device has withdrawn the attribute, so lists omit it. */
	is_withdrawn: Generated<boolean>;
	/** Whether its percentages may have been sent as fractions, which its next number will show. */
	may_be_fraction: Generated<boolean>;
}

/** Samples of one series; exactly one of `v`, `w`, `j` is set. */
export interface SensorAttributeChunksTable {
	series_id: number;
	/** Zero-based indexes of the minimum and maximum. Null for vectors, JSON, repeated timestamps or only NaN. */
	lo: number | null;
	hi: number | null;
	/** Time of the chunk's first sample. */
	t0: Date;
	/** Write order. Of two samples with the same time, the one written later applies. Negative after an edit; see `edit-layers.ts`. */
	seq: Generated<number>;
	/** True if its samples replace any others at their times, even edited ones. Otherwise null. */
	has_points: true | null;
	/** Milliseconds since `t0`, one per sample, never descending. */
	dt: number[];
	v: number[] | null;
	w: number[] | null;
	j: unknown[] | null;
	/** Server time at which the last of the samples arrived. */
	arrived_at: Date | null;
	/** Estimate of server time minus device time at that moment, in ms. */
	offset_ms: number | null;
	/** Offset of each sample from its `dt`, in 1/1024 ms; null if all times are whole milliseconds. */
	dt_fraction: number[] | null;
	/** Correction that the server added to the device's times, in ms; null if none. */
	clock_set_ms: number | null;
	/** Number of samples if the row is packed. The other columns of packed rows are described in `packing/packed-row.ts`. */
	samples: number | null;
	dt_start: number | null;
	dt_step: number | null;
	dt_codes: string | null;
	value_base: number | null;
	value_step: number | null;
	value_divisor: number | null;
	value_bits: number | null;
	value_codes: string | null;
}

/** View: one row per sample. */
export interface SensorAttributeDataView {
	sensor_id: string;
	attribute_id: string;
	series_id: number;
	ts: Date;
	seq: number;
	value: number | null;
	payload: unknown;
	/** Arrival time of the chunk that contains the sample. */
	arrived_at: Date | null;
	offset_ms: number | null;
	clock_set_ms: number | null;
}

export interface SensorConnectionsTable {
	id: string;
	sensor_id: string;
	connected_at: Date;
	disconnected_at: Date | null;
	created_at: Stamp;
	updated_at: Stamp;
}

/** Time ranges in which a sensor's devices were asked to stop sending. */
export interface SensorPausesTable {
	id: string;
	sensor_id: string;
	paused_at: Date;
	/** Null while the pause continues. */
	resumed_at: Date | null;
	created_at: Stamp;
	updated_at: Stamp;
}

/** Server uptime, from the start to the last heartbeat; see `server-runs.ts`. */
export interface ServerRunsTable {
	id: string;
	started_at: Date;
	alive_at: Date;
}

export interface IngestSessionsTable extends Stamped {
	sensor_id: string;
	session: string;
	last_seq: number;
	run_ends: Generated<RunEnds>;
}

/** One row per writer and shard; see `apply-flush.ts`. */
export interface HistoryWritersTable {
	writer_id: string;
	shard: number;
	flush_id: number;
	updated_at: Stamp;
}

/** How many records of each spill file have been applied; see `claim-flush.ts`. */
export interface HistorySpillsTable {
	segment_id: string;
	/** Number of the segment's next record. */
	position: number;
	updated_at: Stamp;
}

/** The sensors from which a computed sensor's values come. A row applies until the computed sensor's next row. */
export interface ComputedSourcesTable {
	/** The computed sensor's id as used in the protocol and the API. */
	sensor_id: string;
	/** Server time in ms. */
	from_ms: number;
	/** A purged sensor is replaced by an empty id, which no user can read. */
	source_ids: string[];
}
