import { DAY_MS, HOUR_MS } from "@sensocto/protocol";
import { LocalClock } from "../local-clock.ts";
import { statedZone, unixDigits } from "../time/date-spellings.ts";
import { timeReader } from "../time/read-stamps.ts";
import { unixMs } from "../time/read-time.ts";
import type { Recipe } from "./recipe.ts";

/** Number of different zones in one message. Each needs a formatter, which is slow to create. */
const MAX_ZONES = 16;

/** The inputs for the time of one row. */
export interface TimedRow {
	/** Returns the text of a field, or undefined if the row lacks it. */
	readonly text: (field: string) => string | undefined;
	readonly index: number;
	readonly count: number;
}

/**
 * Compiles the time of a message's rows. The function returns ms since 1970, or an uptime in ms if elapsed times have no
 * start. It returns NaN if a row does not fit, null for the arrival time, and undefined if the recipe leaves the time open.
 */
export function applyTime(
	time: NonNullable<Recipe["time"]>,
	arrived: number,
): (row: TimedRow) => number | null | undefined {
	const { fields, format, rate_hz, start, start_field, zone = "UTC", zone_field } = time;
	const readers = new Map<string, { time: ReadTime; start: ReadTime }>();
	const readersFor = (row: TimedRow) => {
		const own = (zone_field && row.text(zone_field)) || zone;
		if (!readers.has(own) && readers.size < MAX_ZONES)
			readers.set(own, { time: readerOf(time, own, arrived), start: readerOf({}, own, arrived) });
		return readers.get(own) ?? { time: INVALID, start: INVALID };
	};
	const startOf = (row: TimedRow): number | undefined =>
		start_field ? readersFor(row).start(row.text(start_field) ?? "") : start;
	if (fields?.length)
		return (row) =>
			readersFor(row).time(fields.map(row.text).join(" ")) + (format === "elapsed" ? (startOf(row) ?? 0) : 0);
	if (rate_hz === undefined) return () => (fields === undefined ? undefined : null);
	const stepMs = 1_000 / rate_hz;
	return (row) => (startOf(row) ?? arrived - (row.count - 1) * stepMs) + row.index * stepMs;
}

type ReadTime = (text: string) => number;

const INVALID: ReadTime = () => Number.NaN;

const toNumber = (text: string): number => (text.trim() === "" ? Number.NaN : Number(text));

const readUnix: ReadTime = (text) => unixMs(toNumber(text)) ?? Number.NaN;

function readerOf(
	{ format, unit }: NonNullable<Recipe["time"]>,
	zoneText: string,
	arrived: number,
): ReadTime {
	const zone = statedZone(zoneText) ?? zoneText;
	let clock: LocalClock;
	try {
		clock = new LocalClock(zone);
	} catch {
		return INVALID;
	}
	const unix = unit === undefined ? readUnix : timeReader({ format: "unix", unit }, zone, toNumber);
	const read = timeReader(
		{ format: format ?? "ymd", unit: format === "spreadsheet" ? "d" : unit },
		zone,
		toNumber,
	);
	switch (format) {
		case undefined:
			return (text) => (Number.isNaN(toNumber(text)) ? read(text) : unix(text));
		case "unix":
			return (text) => unix(unixDigits(text));
		case "clock": {
			// A time of day is its latest occurrence, allowing for a clock that is slightly ahead.
			const latest = clock.toWall(arrived) + HOUR_MS;
			return (text) => clock.toUtc(latest - ((latest - read(text)) % DAY_MS));
		}
		case "ymd":
		case "dmy":
		case "mdy": {
			const digits = timeReader({ format, rewrite: "digits" }, zone, toNumber);
			return (text) => read(text) || digits(text);
		}
		default:
			return read;
	}
}
