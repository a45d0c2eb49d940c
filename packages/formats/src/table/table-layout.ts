import type { Device, Reading, ReadOptions } from "../recording.ts";

/** A table column that contains values. */
export interface ValueColumn {
	readonly index: number;
	readonly name: string;
	readonly unit: string | null;
	/** Unknown while the column is empty. */
	readonly kind: "number" | "text" | "json" | "unknown";
	/** The column's metadata, in files written by Sensocto. */
	readonly origin?: ColumnOrigin;
}

/** Metadata that Sensocto writes for each column, so that an import can restore the signal. */
export interface ColumnOrigin {
	/** The column header. */
	readonly column: string;
	readonly sensor_id: string;
	readonly sensor_name: string;
	readonly attribute_id: string;
	readonly attribute_type: string;
	readonly display_name?: string | null;
	/** The field of each sample that the column contains. */
	readonly field?: string;
	/** Whether the cells contain numbers, or text and JSON. */
	readonly kind: "number" | "json";
	readonly unit: string | null;
	readonly sampling_rate_hz: number | null;
	readonly provenance: string;
	readonly source?: string | null;
	/** Server time minus device time in ms. */
	readonly clock_offset_ms?: number | null;
}

/** Metadata from the lines above a table. */
export interface TablePreamble {
	readonly separator: string | null;
	readonly rateHz: number | null;
	/** The start date and time, as text. */
	readonly start: string | null;
	/** Offset of the first row from `start`, in ms. */
	readonly offsetMs: number;
	/** Column names, if they are given in the preamble instead of a header row. Null marks a column to ignore. */
	readonly names: readonly (string | null)[] | null;
	/** Default unit, set if the values are a device's raw counts. */
	readonly unit: string | null;
	readonly device: string | null;
	readonly origins: readonly ColumnOrigin[];
}

/** The parts of a table's layout that are known from its format or from a sidecar file. */
export interface KnownLayout extends Partial<TablePreamble> {
	/** Number of lines before the first data row. If it is set, the table has neither a header row nor timestamps. */
	readonly headLines?: number;
	readonly units?: readonly (string | null)[];
	readonly decimal?: NonNullable<ReadOptions["decimal"]>;
}

/** Returns the time of a row in ms, or NaN if it has none. Must be called in row order. */
export type RowClock = (cells: readonly string[]) => number;

/** The source of a table's times. */
export interface TableTiming {
	/** Rate of an evenly sampled table. */
	readonly rateHz: number | null;
	/** Creates the clock for the rows of one participant. Its times are in ms since 1970. */
	readonly newClock: () => RowClock;
}

/** The first rows of a table, used to detect the meaning of its columns. */
export interface TableSample {
	readonly file: string;
	readonly head: TablePreamble;
	readonly names: readonly string[];
	readonly units: readonly (string | null)[];
	readonly rows: readonly (readonly string[])[];
	/** Returns the non-empty cells of a column. */
	readonly column: (index: number) => string[];
	readonly number: TableLayout["number"];
	readonly reading: Reading;
}

/** A table's format and the meaning of its columns. */
export interface TableLayout extends TableTiming {
	readonly separator: string;
	/** Parses a number in this table's format. Returns NaN for a missing value, and undefined for a non-numeric cell. */
	readonly number: (cell: string) => number | undefined;
	/** Number of lines before the first data row. */
	readonly headLines: number;
	/** Whether the times are numbers that count from the start of a recording. */
	readonly isElapsed: boolean;
	/** Number of columns. */
	readonly width: number;
	readonly columns: readonly ValueColumn[];
	readonly device: Device | null;
	/** Index of the column that identifies the participant, in study data. */
	readonly person: number | null;
	/** Indices of the columns whose cells can list several beat intervals. */
	readonly intervalLists: readonly number[];
	/** Indices of the columns that together contain a packet of consecutive samples. */
	readonly packet: readonly number[];
	/** Whether each row is a heartbeat whose interval must be computed. */
	readonly listsBeats: boolean;
	/** Returns whether a row contains totals or other statistics of the rows above it. */
	readonly isSummary: (cells: readonly string[]) => boolean;
	/** Column indices of a long-format table (one row per value). */
	readonly long: {
		readonly signal: number;
		readonly value: number;
		readonly sensor: number | null;
		readonly unit: number | null;
	} | null;
	readonly origins: readonly ColumnOrigin[];
}
