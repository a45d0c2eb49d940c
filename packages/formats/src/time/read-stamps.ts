import { DAY_MS, HOUR_MS } from "@sensocto/protocol";
import type { TimeUnit } from "../recording/recording.ts";
import { clockReader, type ReadTime, yearFirstReader, yearLastReader } from "./date-cells.ts";
import { dateOfDigits, fullYear, standardTime, unixDigits } from "./date-spellings.ts";
import { DAY_ZERO_MS, isZone, LocalClock } from "./local-clock.ts";
import { unixMs } from "./read-time.ts";
import { statedZone } from "./stated-zone.ts";
import type {
	OpenNotation,
	ReadNumber,
	RowClock,
	Stamps,
	StatedZone,
	TimeField,
	TimeNotation,
	TimePart,
} from "./timing.ts";
import { ambiguityOf, isZoneName, unclearZone, zoneNameInTime, zoneOfName } from "./zone-names.ts";

/** Length of each time unit in ns. */
export const UNIT_NS: Readonly<Record<TimeUnit, number>> = {
	ns: 1,
	us: 1e3,
	ms: 1e6,
	s: 1e9,
	min: 6e10,
	h: 3.6e12,
	d: 8.64e13,
};

/** A number counts as a Unix timestamp if, in some unit, it is at or after this time (about 1980). In ms since 1970. */
export const MIN_EPOCH_MS = 3.15e11;

/** Polar devices count nanoseconds from this time. In ms. */
const EPOCH_2000_MS = Date.UTC(2000, 0, 1);

/** A device's clock that differs from the calendar column by more than this many ms is realigned with it. */
const MAX_CLOCK_GAP_MS = 90_000;

/** Maximum number of different zones in a table. */
const MAX_ZONES = 1_000;

type RowText = (row: readonly string[]) => string;

/** Compiles the timestamps of a table or a message. The result is stateful, and is valid for one pass over the rows. */
export function stampReader(stamps: Stamps, number: ReadNumber, maxZones = MAX_ZONES): RowClock {
	switch (stamps.kind) {
		case "field":
			return fieldReader(stamps.field, number, maxZones);
		case "aligned":
			return aligned(fieldReader(stamps.device, number), fieldReader(stamps.calendar, number));
		case "sample numbers":
			return (cells) => ((number(cells[stamps.column] ?? "") ?? Number.NaN) * 1_000) / stamps.rateHz;
		case "sum": {
			const { firstDayMs } = stamps;
			const date = fieldReader(stamps.date, number);
			const time = fieldReader(stamps.time, number);
			if (firstDayMs !== null) return (cells) => firstDayMs + time(cells);
			return (cells) => date(cells) + (time(cells) % DAY_MS);
		}
	}
}

function aligned(device: RowClock, calendar: RowClock): RowClock {
	let offsetMs = Number.NaN;
	return (cells) => {
		const own = device(cells);
		const actual = calendar(cells);
		if (Number.isNaN(own) || Number.isNaN(actual)) return actual;
		if (!(Math.abs(own + offsetMs - actual) < MAX_CLOCK_GAP_MS)) offsetMs = actual - own;
		return own + offsetMs;
	};
}

function fieldReader(field: TimeField, number: ReadNumber, maxZones = MAX_ZONES): RowClock {
	const { isPerPacket, nearMs, notation, parts, startColumn, stated, zone, zoneColumn } = field;
	if (startColumn !== undefined) {
		const elapsed = { ...field, startColumn: undefined };
		const start = { ...elapsed, notation: {}, parts: [{ kind: "cell", columns: [startColumn] } as const] };
		const [startOf, elapsedOf] = [start, elapsed].map((each) => fieldReader(each, number, maxZones));
		return (cells) => startOf!(cells) + elapsedOf!(cells);
	}
	const text = textReader(parts);
	const read = timeReader(notation, zone, number, nearMs);
	const zoned = new Map<string, ReadTime | undefined>();
	const inChosenField = (name: string): ReadTime | undefined => {
		const own = statedZone(name) ?? name;
		return isZone(own) ? timeReader(notation, own, number) : undefined;
	};
	const inStated = (name: string, { file, hasChoice }: StatedZone): ReadTime | undefined => {
		const own = zoneOfName(name);
		const unclear: ReadTime = (cell) => {
			const time = read(cell);
			if (hasChoice || Number.isNaN(time)) return time;
			throw unclearZone(name, file);
		};
		// Any other text among known zones is a damaged row.
		if (own === undefined) return isZoneName(name) || zoned.size === 0 || hasChoice ? unclear : undefined;
		const [readOwn, isAmbiguous] = [timeReader(notation, own, number), ambiguityOf(name)];
		return (cell) => {
			const time = readOwn(cell);
			return isAmbiguous(time) ? unclear(cell) : time;
		};
	};
	let last = "";
	return (cells) => {
		last = text(cells) || (isPerPacket ? last : "");
		const name =
			(stated?.hasSuffix && zoneNameInTime(last)) ||
			(zoneColumn !== null && cells[zoneColumn]?.trim()) ||
			stated?.name;
		if (!name) return read(last);
		if (!zoned.has(name) && zoned.size < maxZones)
			zoned.set(name, stated === undefined ? inChosenField(name) : inStated(name, stated));
		return zoned.get(name)?.(last) ?? Number.NaN;
	};
}

/** Returns a function that extracts the text of a time from a row. */
export function textReader(parts: readonly TimePart[]): RowText {
	return parts.map(partReader).reduce((head, tail) => (row) => `${head(row).trim()} ${tail(row).trim()}`);
}

function partReader({ columns, kind }: TimePart): RowText {
	const [first = 0, second = 0, third = 0] = columns;
	switch (kind) {
		case "cell":
			return (row) => row[first] ?? "";
		case "nanos":
			return (row) => `${row[first]}.${row[second]?.trim().padStart(9, "0")}`;
		case "date":
			return (row) => `${fullYear(Number(row[first]))}/${row[second]?.trim()}/${row[third]?.trim()}`;
		case "clock":
			return (row) => {
				const [hours, minutes = 0, seconds = 0, ms = 0] = columns.map((at) =>
					Number.parseFloat(row[at] ?? ""),
				);
				return `${hours}:${minutes}:${(seconds + ms / 1_000).toFixed(6)}`;
			};
	}
}

/**
 * Compiles a notation. The parser returns ms since 1970 or since the start, and must be called in row order.
 *
 * @throws SensoctoError `invalid_zone`
 */
export function timeReader(
	{ day, format, rewrite, unit }: OpenNotation,
	zone: string,
	number: ReadNumber,
	nearMs?: number,
): ReadTime {
	const clock = new LocalClock(zone, nearMs);
	const inMs = toMs(format === "spreadsheet" ? "d" : (unit ?? "s"));
	const count: ReadTime = (cell) => inMs(number(cell) ?? Number.NaN);
	switch (format) {
		case undefined: {
			const unix = timeReader({ format: "unix", unit }, zone, number);
			const date = timeReader({ format: "ymd" }, zone, number, nearMs);
			return (cell) => unix(cell) || (Number.isNaN(Number(cell)) ? date(cell) : Number.NaN);
		}
		case "elapsed":
			return count;
		case "unix": {
			const byMagnitude: ReadTime = (cell) => unixMs(number(cell) ?? Number.NaN) ?? Number.NaN;
			const read = unit === undefined ? byMagnitude : epochReader(count, 0);
			return rewrite === "digits" ? (cell) => read(unixDigits(cell)) : read;
		}
		case "unix2000":
			return epochReader(count, EPOCH_2000_MS);
		case "spreadsheet":
			// Spreadsheets round to about a microsecond.
			return (cell) => clock.toUtc(Math.round((DAY_ZERO_MS + count(cell)) * 100) / 100);
		case "clock":
			return onDay(withSpellings(clockReader(unit === "s"), rewrite), day, clock);
		default: {
			const yearFirst = yearFirstReader(clock);
			if (rewrite === "digits") return (cell) => yearFirst(dateOfDigits(cell, format));
			if (format === "ymd") return withSpellings(yearFirst, rewrite);
			return withSpellings(yearLastReader(clock, format === "dmy" ? "day" : "month"), rewrite);
		}
	}
}

/** Converts times of day to instants, if their day is known. */
function onDay(read: ReadTime, day: TimeNotation["day"], clock: LocalClock): ReadTime {
	if (day === undefined) return read;
	if ("midnightMs" in day) return (cell) => clock.toUtc(day.midnightMs + read(cell));
	// The device's clock may be slightly ahead.
	const latest = clock.toWall(day.endsMs) + HOUR_MS;
	return (cell) => clock.toUtc(latest - ((latest - read(cell)) % DAY_MS));
}

/** Rejects implausible times: an unset clock gives a date near 1970, and two merged rows one far in the future. */
function epochReader(count: ReadTime, epochMs: number): ReadTime {
	return (cell) => {
		const time = count(cell);
		return time > MIN_EPOCH_MS / 10 && time < MIN_EPOCH_MS * 100 ? epochMs + time : Number.NaN;
	};
}

/** Rewriting is slow, so it is the second attempt if most cells do not need it. */
function withSpellings(read: ReadTime, rewrite: TimeNotation["rewrite"]): ReadTime {
	return (cell) => {
		const time = rewrite === undefined ? read(cell) : Number.NaN;
		return Number.isNaN(time) ? read(standardTime(cell)) : time;
	};
}

/** Returns a converter to ms. It multiplies or divides only by integers, which keeps integer results exact. */
export function toMs(unit: TimeUnit): (count: number) => number {
	const ns = UNIT_NS[unit];
	return ns < 1e6 ? (count) => count / (1e6 / ns) : (count) => count * (ns / 1e6);
}
