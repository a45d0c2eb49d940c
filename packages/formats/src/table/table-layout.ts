import type { Device, Reading } from "../recording.ts";
import type { TimeCells } from "./time-cells.ts";

/** A column of a table that holds values. */
export interface ValueColumn {
	readonly index: number;
	readonly name: string;
	readonly unit: string | null;
	/** Unknown while the column is empty. */
	readonly kind: "number" | "text" | "json" | "unknown";
	/** What a file of this platform says about it. */
	readonly origin?: ColumnOrigin;
}

/** What tables of this platform say about each column, so that it comes back as what it was. */
export interface ColumnOrigin {
	/** The column's title. */
	readonly column: string;
	readonly sensor_id: string;
	readonly sensor_name: string;
	readonly attribute_id: string;
	readonly attribute_type: string;
	readonly display_name?: string | null;
	/** Which number of each sample stands in it. */
	readonly field?: string;
	/** Whether its cells are numbers, or texts and JSON. */
	readonly kind: "number" | "json";
	readonly unit: string | null;
	readonly sampling_rate_hz: number | null;
	readonly provenance: string;
	readonly source?: string | null;
	/** Server time minus device time in ms. */
	readonly clock_offset_ms?: number | null;
}

/** What the lines before a table say about it. */
export interface TableHead {
	readonly separator: string | null;
	readonly rateHz: number | null;
	/** Date and time without a zone, as if they were UTC, in ms since 1970. */
	readonly startWallMs: number | null;
	/** Names of the columns, where the head has them in place of the table. */
	readonly names: readonly string[] | null;
	/** Unit of values that are a device's plain counts. */
	readonly unit: string | null;
	readonly device: string | null;
	readonly origins: readonly ColumnOrigin[];
}

/** The begin of a table, by which its columns are understood. */
export interface TableSample {
	readonly file: string;
	readonly head: TableHead;
	readonly names: readonly string[];
	readonly units: readonly (string | null)[];
	readonly rows: readonly (readonly string[])[];
	/** The cells of a column that are not empty. */
	readonly column: (index: number) => string[];
	readonly number: TableLayout["number"];
	readonly reading: Reading;
}

/** How a table is written and what its columns mean. */
export interface TableLayout {
	readonly separator: string;
	/** Reads a number as this table writes them: NaN for none, undefined for what is no number. */
	readonly number: (cell: string) => number | undefined;
	/** Lines before the first row of values. */
	readonly headLines: number;
	readonly time: { readonly columns: readonly number[]; readonly cells: TimeCells } | null;
	readonly columns: readonly ValueColumn[];
	/** Samples a second of a table without times. */
	readonly rateHz: number | null;
	/** Begin as its head states it, in ms since 1970. */
	readonly startMs: number | null;
	readonly device: Device | null;
	/** The column that says whose row it is, in the table of a study. */
	readonly person: number | null;
	/** Columns of a table that has a row for each value of any signal. */
	readonly long: {
		readonly signal: number;
		readonly value: number;
		readonly sensor: number | null;
		readonly unit: number | null;
	} | null;
	readonly origins: readonly ColumnOrigin[];
}
