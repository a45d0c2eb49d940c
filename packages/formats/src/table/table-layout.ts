import type { ClockName } from "@sensocto/protocol";
import type { FieldRole } from "../recipe/row-fields.ts";
import type { Device, Reading, ReadOptions } from "../recording/recording.ts";
import type { ReadNumber, TimeNotation, Timing } from "../time/timing.ts";
import type { TitleRow } from "./repeated-header.ts";

/** A table column that contains values. */
export interface ValueColumn {
	readonly index: number;
	readonly name: string;
	readonly unit: string | null;
	/** Unknown while the column is empty. */
	readonly kind: "number" | "text" | "json" | "unknown";
	/** Index of the column that states each row's unit. */
	readonly unitIndex?: number;
	/** Set if most of the first numbers are too large for the latitude or longitude that the header names. */
	readonly isOffGlobe?: true;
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
	/** The states of a field whose cells are indexes into this list, or null if they are plain numbers. */
	readonly states?: readonly (string | boolean)[] | null;
	/** Whether the cells contain numbers, or text and JSON. */
	readonly kind: "number" | "json";
	readonly unit: string | null;
	readonly sampling_rate_hz: number | null;
	readonly provenance: string;
	readonly source?: string | null;
	readonly clock?: ClockName;
	/** Server time minus the file's time in ms. */
	readonly clock_offset_ms?: number | null;
	/** The instant from which an elapsed time counts. */
	readonly origin_utc?: string;
	/** The expression in `x` whose results the column contains. */
	readonly filter?: string;
}

/** Metadata from the lines above a table. */
export interface TablePreamble {
	readonly separator: string | null;
	readonly rateHz: number | null;
	/** The start date and time, as text. */
	readonly start: string | null;
	/** The name of the time zone. */
	readonly zone: string | undefined;
	/** Offset of the first row from `start`, in ms. */
	readonly offsetMs: number;
	/** Column names, if they are given in the preamble instead of a header row. Null marks a column to ignore. */
	readonly names: readonly (string | null)[] | null;
	/** Default unit, set if the values are a device's raw counts. */
	readonly unit: string | null;
	readonly device: string | null;
	readonly origins: readonly ColumnOrigin[];
}

/** The series of a database's export. */
export interface TaggedSeries {
	readonly headerLine: number;
	readonly header: readonly string[];
	/** Indices of the columns that together identify a series. */
	readonly tags: readonly number[];
	/** The first row of each series. */
	readonly rows: readonly (readonly string[])[];
}

/** The parts of a table's layout that are known from its format or from a sidecar file. */
export interface KnownLayout extends Partial<TablePreamble> {
	/** Number of lines before the first data row. If it is set, the table has neither a header row nor timestamps. */
	readonly headLines?: number;
	readonly units?: readonly (string | null)[];
	/** Returns the unit of the column with this header, if the header states none. */
	readonly unitOf?: (name: string) => string | null;
	/** Whether the table is a sheet of a workbook. */
	readonly isSheet?: boolean;
	/** Whether the table is a device's message, whose released rules are frozen. */
	readonly isMessage?: boolean;
	readonly series?: TaggedSeries | undefined;
	/** The headers of a log. The list grows when a later line has a new label. */
	readonly labels?: readonly string[];
	/** Streams the lines as cells, if the table is generated. Its text is then not parsed again. */
	readonly rows?: () => AsyncIterable<string[][]>;
	readonly decimal?: NonNullable<ReadOptions["decimal"]>;
}

/** A line of a table: its text, or its cells. */
export type Line = string | string[];

/** Indices of the columns that the user's recipe names. Null means none, and undefined leaves the choice open. */
export interface ChosenColumns extends Readonly<Partial<Record<FieldRole, number | null | undefined>>> {
	readonly time?: readonly number[] | undefined;
	readonly format?: TimeNotation["format"] | undefined;
}

/** The first rows of a table, used to detect the meaning of its columns. */
export interface TableSample {
	readonly file: string;
	readonly chosen: ChosenColumns;
	readonly head: TablePreamble & Pick<KnownLayout, "isMessage">;
	readonly names: readonly string[];
	readonly units: readonly (string | null)[];
	readonly rows: readonly (readonly string[])[];
	/** Returns the non-empty cells of a column. */
	readonly column: (index: number) => string[];
	readonly number: ReadNumber;
	readonly reading: Reading;
}

/** An additional column with one value of the text that a recipe splits. */
export interface SplitColumn {
	readonly index: number;
	readonly label: string;
	/** The index and the name of the column with the text. */
	readonly source: number;
	readonly field: string;
}

/** A complete recipe for one table, with column indices instead of names. */
export interface TableLayout {
	readonly separator: string;
	/** Undefined if the first rows have only integers. */
	readonly decimal: ReadOptions["decimal"];
	readonly timing: Timing;
	/** Only rows with this text in this column are read. */
	readonly filter: { readonly column: number; readonly equals: string } | null;
	/** Number of lines before the first data row. */
	readonly headLines: number;
	/** The rows of names and units, which are skipped where they occur again. */
	readonly titleRows: readonly TitleRow[];
	/** Number of the last line, if another table follows. */
	readonly lastLine?: number | undefined;
	/** Whether the times are numbers that count from the start of a recording. */
	readonly isElapsed: boolean;
	/** The name of each column in a recipe. */
	readonly fields: readonly string[];
	readonly columns: readonly ValueColumn[];
	readonly splits: readonly SplitColumn[];
	readonly device: Device | null;
	/** Index of the column that identifies the participant, in study data. */
	readonly person: number | null;
	/** Further columns whose values are part of the name of a row's sensor. */
	readonly sensorTags: readonly number[];
	/** Indices of the columns that should be constant within a signal. */
	readonly tags: readonly number[];
	/** The zone of the timestamps, if they are local dates. */
	readonly localZone: string | null;
	/** Indices of the columns whose cells can list several beat intervals. */
	readonly intervalLists: readonly number[];
	/** Indices of the columns that together contain a packet of consecutive samples. */
	readonly packet: readonly number[];
	/** Whether each row is a heartbeat whose interval must be computed. */
	readonly listsBeats: boolean;
	/** Indices of the columns in which a word such as "total" marks a summary row. */
	readonly valued: readonly number[];
	/** Column indices of a long-format table (one row per value). */
	readonly long: {
		readonly signal: number;
		readonly value: number;
		readonly sensor: number | null;
		readonly unit: number | null;
	} | null;
	readonly origins: readonly ColumnOrigin[];
}
