import type { TimeUnit } from "../recording/recording.ts";

/** How a time is written. */
export interface TimeNotation {
	readonly format: "ymd" | "dmy" | "mdy" | "clock" | "unix" | "unix2000" | "elapsed" | "spreadsheet";
	/** The unit of a numeric time, or of the last component of a time without a date (minutes for `12:34`). */
	readonly unit?: TimeUnit | undefined;
	/** Set if each cell must be rewritten first: from a known spelling, or from its groups of digits. */
	readonly rewrite?: "spelling" | "digits";
	/** Places times of day: from a local midnight on, or in the last day before an instant. Both are in ms since 1970. */
	readonly day?: { readonly midnightMs: number } | { readonly endsMs: number };
}

/** A notation with optional parts. Without a format, a number is a Unix time, and a text is a date that starts with the year. */
export type OpenNotation = { readonly [Key in keyof TimeNotation]?: TimeNotation[Key] | undefined };

/** A part of a time's text: one cell, the components of a date or a time of day, or seconds and nanoseconds. */
export interface TimePart {
	readonly kind: "cell" | "date" | "clock" | "nanos";
	readonly columns: readonly number[];
}

/** How a file states the zone of its times. */
export interface StatedZone {
	readonly file: string;
	/** The name for the rows that have none of their own. */
	readonly name?: string | undefined;
	/** Whether an abbreviation follows the times. */
	readonly hasSuffix?: boolean;
	/** Whether the user has chosen a zone, which then replaces an unclear name. */
	readonly hasChoice?: boolean;
}

/** A time in each row of a table. */
export interface TimeField {
	/** The parts are joined by spaces. */
	readonly parts: readonly TimePart[];
	readonly notation: OpenNotation;
	/** Whether only the first row of each packet has a time. */
	readonly isPerPacket: boolean;
	readonly zone: string;
	/** Index of the column whose cells override the zone. */
	readonly zoneColumn: number | null;
	/** Set if the zone comes from a file, and not from a recipe. A name that is unclear then rejects the file. */
	readonly stated?: StatedZone | undefined;
	/** Index of the column with the date from which an elapsed time counts. */
	readonly startColumn?: number | undefined;
	/** The instant that resolves a first time in the repeated hour of autumn, in ms. */
	readonly nearMs?: number | undefined;
}

/** The timestamps of a table. */
export type Stamps =
	| { readonly kind: "field"; readonly field: TimeField }
	/** A device's clock, shifted to match a calendar column at the start and after a clock reset. */
	| { readonly kind: "aligned"; readonly device: TimeField; readonly calendar: TimeField }
	/** A date plus a time of day, or the first row's date plus an elapsed time. */
	| {
			readonly kind: "sum";
			readonly date: TimeField;
			readonly time: TimeField;
			readonly firstDayMs: number | null;
	  }
	| { readonly kind: "sample numbers"; readonly column: number; readonly rateHz: number };

/** Even spacing for rows whose timestamps show only when they arrived. */
export interface Grid {
	readonly stepMs: number;
	/** A longer interval between two timestamps is a gap. */
	readonly pauseMs: number;
}

/** The source of each row's time. `startMs` is added to it. `rateHz` is set for an evenly sampled table. */
export type Timing = { readonly startMs: number; readonly rateHz: number | null } & (
	| { readonly kind: "rate"; readonly rateHz: number }
	| { readonly kind: "stamps"; readonly stamps: Stamps; readonly grid?: Grid }
	/** Each row is at the end of its beat interval. */
	| { readonly kind: "intervals"; readonly column: number; readonly unitMs: number }
);

/** Parses a cell. Returns NaN for a missing value, and undefined if the cell is not a number. */
export type ReadNumber = (cell: string) => number | undefined;

/** Returns the time of a row in ms, or NaN if it has none. Must be called in row order. */
export type RowClock = (cells: readonly string[]) => number;
