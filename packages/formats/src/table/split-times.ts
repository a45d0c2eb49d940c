import { filterIfMajority } from "../recipe/majority.ts";
import { PERSONAL_LABEL, TIME_COMPONENTS, TIME_NAME } from "../recipe/names.ts";
import { CLOCK } from "../time/date-cells.ts";
import { standardTime } from "../time/date-spellings.ts";
import { textReader } from "../time/read-stamps.ts";
import type { TimePart } from "../time/timing.ts";
import type { TableSample } from "./table-layout.ts";

const DATE_ONLY = /^(?:\d{4}[-/.]\d\d?[-/.]\d\d?|\d{1,2}[./-]\d{1,2}[./-]\d{2,4}|20\d{6})$/;

/** The columns that contain a time, and its text in a row. */
export interface TimeSource {
	readonly parts: readonly TimePart[];
	readonly columns: readonly number[];
	readonly text: (row: readonly string[]) => string;
}

/** Finds the times that are split over several columns. */
export function splitTimes(sample: TableSample): TimeSource[] {
	const { names, rows } = sample;
	const first = rows.slice(0, 20);
	const matching = (pattern: RegExp): number[] =>
		[...names.keys()].filter(
			(at) =>
				!PERSONAL_LABEL.test(names[at]!) &&
				filterIfMajority(
					first,
					(row) => pattern.test(row[at]?.trim() ?? "") || pattern.test(standardTime(row[at] ?? "")),
				),
		);
	const [dates, clocks] = [matching(DATE_ONLY).map(sourceOf), new Set(matching(CLOCK))];
	const { clock, date } = componentsOf(sample);
	if (date !== undefined) dates.push(date);
	// A column that is not next to the date can be a duration, so it needs a plain header and several rows per day.
	const titled = [...clocks].find((at) => /^(?:time|uhrzeit|zeit|hora|)$/i.test(names[at]!));
	const found = dates.flatMap((day): TimeSource[] => {
		const isRepeated = new Set(first.map(day.text)).size <= first.length / 2;
		const [before, after] = [day.columns[0]! - 1, day.columns[0]! + 1];
		const at = clocks.has(after)
			? after
			: clocks.has(before) && TIME_NAME.test(names[before] || "time")
				? before
				: isRepeated
					? titled
					: undefined;
		const time = at === undefined ? clock : sourceOf(at);
		if (time === undefined) return day === date ? [day] : [];
		return [joinedSource(...day.parts, ...time.parts)];
	});
	if (dates.length === 0 && clock !== undefined && clock.columns.length > 1) found.push(clock);
	// ROS writes seconds and nanoseconds.
	const nanos = names.findIndex(
		(name, at) => /(?<![a-z])n(?:ano)?secs?$/.test(name) && /secs?$/.test(names[at - 1] ?? ""),
	);
	return nanos === -1 ? found : [...found, joinedSource({ kind: "nanos", columns: [nanos - 1, nanos] })];
}

/** Returns the source of a time that consists of these parts. */
export const joinedSource = (...parts: TimePart[]): TimeSource => ({
	parts,
	columns: parts.flatMap(({ columns }) => columns),
	text: textReader(parts),
});

/** Returns the source of a time in one column. */
export const sourceOf = (index: number): TimeSource => joinedSource({ kind: "cell", columns: [index] });

/** Finds a date and a time of day with one column per component. Without headers, they must be the first six columns. */
function componentsOf({ column, names }: TableSample): { date?: TimeSource; clock?: TimeSource } {
	const fits = (at: number, min: number, max: number): boolean =>
		filterIfMajority(column(at), (cell) => Number(cell) >= min && Number(cell) <= max) !== undefined;
	const isUntitled =
		names.join("") === "" &&
		TIME_COMPONENTS.slice(0, 6).every(([, min, max], at) => fits(at, at ? min : 1_990, max));
	const indices = isUntitled
		? [0, 1, 2, 3, 4, 5]
		: TIME_COMPONENTS.map(([title, min, max]) =>
				names.findIndex((name, at) => title.test(name) && fits(at, min, max)),
			);
	// `mm` is also rainfall, and `min` a minimum.
	if (/^hh,mm$/i.test(names.slice(indices[3], indices[3]! + 2).join())) indices[4] = indices[3]! + 1;
	if (names.some((name) => /^max$/i.test(name)) && names[indices[4]!]?.length === 3) indices[4] = -1;
	const [days, times] = [indices.slice(0, 3), indices.slice(3, [...indices, -1].indexOf(-1, 3))];
	return {
		...(!days.includes(-1) && { date: joinedSource({ kind: "date", columns: days }) }),
		...(times.length > 0 && { clock: joinedSource({ kind: "clock", columns: times }) }),
	};
}
