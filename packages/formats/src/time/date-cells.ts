import { fullYear } from "./date-spellings.ts";
import type { LocalClock } from "./local-clock.ts";

/** Parses a cell as a time in ms. Returns NaN if it is not a time. */
export type ReadTime = (cell: string) => number;

/** `2024-05-13T10:00:00Z`, `2024/5/13 10:00 PM`, `20240513100000`; the ninth group is the zone. */
export const YEAR_FIRST =
	/^(\d{4})(?=-\d\d-\d\d|[/.]\d\d?[/.]|-\d\d?-\d\d?\s|\d{4})[-/.]?(\d\d?)[-/.]?(\d\d?)(?:(?:[T_\s]*|-(?=\d\d:\d\d:|\d{6}))(\d{1,2}):?(\d\d)(?::?(\d\d)(?:[.,:](\d{1,9}))?)?)?(?:\s*([AP]M))?\s*(Z|UTC|GMT|[+-]\d\d(?::?\d\d)?)?$/i;

/** `13.05.2024 10:00`, `5/13/24 10:00 PM`; the ninth group is AM or PM, and the tenth is the zone. */
export const YEAR_LAST =
	/^(\d{1,2})([./-])(\d{1,2})\2(\d{4}|\d\d)(?:,?[T\s/_]+(\d{1,2}):(\d\d)(?::(\d\d)(?:[.,:](\d{1,9}))?)?\s*([AP]M)? ?(Z|[+-]\d\d(?::?\d\d)?)?)?$/i;

/** `10:00`, `10:00:00.250`, `59:30.5`, `10:00 PM`. */
export const CLOCK = /^(\d{1,3}):(\d\d)(?::(\d\d))?(?:[.,](\d{1,9}))?\s*([AP]M)?$/i;

/** Captures the text before and after the minutes and seconds of a time. */
const AROUND_MINUTES = /^([^:]*:)[0-5]\d:[0-5]\d(?:[.,]\d{1,9})?(?![\d.,])(.*)$/;

/** A parsed time. It returns the time, in ms, at which its clock shows `laterMs` more. */
type ParsedTime = (laterMs: number) => number;

const NO_TIME: ParsedTime = () => Number.NaN;

/** Returns a parser for {@link YEAR_FIRST}. */
export function yearFirstReader(clock: LocalClock): ReadTime {
	return byHour((cell) => {
		const parts = YEAR_FIRST.exec(cell);
		if (parts === null) return NO_TIME;
		const wall = dayMs(Number(parts[1]), Number(parts[2]), Number(parts[3])) + clockMs(parts.slice(4), 24);
		return toUtc(wall, parts[9], clock);
	});
}

function toUtc(wall: number, zone: string | undefined, clock: LocalClock): ParsedTime {
	if (zone === undefined) return (laterMs) => clock.toUtc(wall + laterMs);
	const [, sign, hours = 0, minutes = 0] = /^([+-])(\d\d):?(\d\d)?$/.exec(zone) ?? [];
	const utc = wall - (sign === "-" ? -1 : 1) * (Number(hours) * 60 + Number(minutes)) * 60_000;
	return (laterMs) => utc + laterMs;
}

/** Returns a parser for {@link YEAR_LAST}. `order` is the component that comes first. */
export function yearLastReader(clock: LocalClock, order: "day" | "month"): ReadTime {
	return byHour((cell) => {
		const parts = YEAR_LAST.exec(cell);
		if (parts === null) return NO_TIME;
		const [day, month] = order === "day" ? [parts[1], parts[3]] : [parts[3], parts[1]];
		const dateMs = dayMs(fullYear(Number(parts[4])), Number(month), Number(day));
		return toUtc(dateMs + clockMs(parts.slice(5), 24), parts[10], clock);
	});
}

/**
 * Returns a parser for {@link CLOCK} that keeps counting up when the clock wraps around.
 *
 * @param isMinutes whether `12:34` means minutes and seconds
 */
export function clockReader(isMinutes: boolean): ReadTime {
	const read = byHour((cell) => {
		const parts = CLOCK.exec(cell);
		if (parts === null) return NO_TIME;
		const [, first, second, third, fraction] = parts;
		const time =
			isMinutes && third === undefined
				? Number(first) * 60_000 + clockMs(["0", "0", second, fraction])
				: clockMs(parts.slice(1));
		return (laterMs) => time + laterMs;
	});
	const periodMs = isMinutes ? 3_600_000 : 86_400_000;
	let last = 0;
	let wraps = 0;
	return (cell) => {
		const time = read(cell);
		if (time < last - periodMs / 2) wraps++;
		if (!Number.isNaN(time)) last = time;
		return wraps * periodMs + time;
	};
}

/** Returns the start of a day, or NaN for an invalid date. `Date` would roll 30 February over into March. */
function dayMs(year: number, month: number, day: number): number {
	const ms = Date.UTC(year, month - 1, day);
	return year >= 1_000 && new Date(ms).getUTCMonth() === month - 1 ? ms : Number.NaN;
}

function clockMs(
	[hour = "0", minute = "0", second = "0", fraction = "0", half]: readonly (string | undefined)[],
	maxHours = Number.POSITIVE_INFINITY,
): number {
	const hours = half === undefined ? Number(hour) : (Number(hour) % 12) + (/p/i.test(half) ? 12 : 0);
	if (hours > maxHours || Number(minute) > 59 || Number(second) > 60) return Number.NaN;
	return ((hours * 60 + Number(minute)) * 60 + Number(second)) * 1_000 + Number(`0.${fraction}e3`);
}

/** Caches the parsed hour. Most rows share it with the previous row, so only their minutes and seconds need parsing. */
function byHour(parse: (cell: string) => ParsedTime): ReadTime {
	let head = "";
	let tail = "";
	let hour = NO_TIME;
	let minutes = Number.NaN;
	let minuteMs = Number.NaN;
	const withinHour = (cell: string): number => {
		const at = head.length;
		// Minutes have the same digits as whole seconds.
		const own = cell.charCodeAt(at + 2) === 58 ? secondsMs(cell, at, at + 2) / 1_000 : Number.NaN;
		const seconds = secondsMs(cell, at + 3, cell.length - tail.length);
		if (Number.isNaN(own + seconds)) return Number.NaN;
		if (own !== minutes) minuteMs = hour(own * 60_000);
		minutes = own;
		return minuteMs + seconds;
	};
	return (cell) => {
		if (cell.slice(0, head.length) === head && cell.endsWith(tail)) {
			const time = withinHour(cell);
			if (!Number.isNaN(time)) return time;
		}
		const parts = AROUND_MINUTES.exec(cell);
		if (parts === null) return parse(cell.trim())(0);
		[, head = "", tail = ""] = parts;
		hour = parse(`${head}00:00${tail}`.trim());
		minutes = Number.NaN;
		return withinHour(cell);
	};
}

/** Parses seconds such as `07` or `07.250` from a range of a string, in ms. Returns NaN for anything else. */
function secondsMs(text: string, from: number, to: number): number {
	let digits = 0;
	let divisor = 1;
	for (let at = from; at < to; at++) {
		const code = text.charCodeAt(at);
		if (at === from + 2) {
			if (code === 46 || code === 44) continue;
			return Number.NaN;
		}
		if (code < 48 || code > 57) return Number.NaN;
		digits = digits * 10 + (code - 48);
		if (at > from + 2) divisor *= 10;
	}
	const ms = (digits * 1_000) / divisor;
	return to - from >= 2 && ms < 60_000 ? ms : Number.NaN;
}

const WITHOUT_ZONE = /^\d{4}[-/]\d\d[-/]\d\d[T ][\d:.]+$/;

/** Whether a value is a date and time without a zone. */
export const isLocal = (value: unknown): value is string =>
	typeof value === "string" && WITHOUT_ZONE.test(value);
