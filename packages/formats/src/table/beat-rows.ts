import { isBeatInterval, typicalInterval } from "../recipe/beat-signals.ts";
import { filterIfMajority } from "../recipe/majority.ts";
import { BEAT_NAME } from "../recipe/names.ts";
import { stepsOf } from "../recipe/time-cells.ts";
import { stampReader } from "../time/read-stamps.ts";
import type { Stamps } from "../time/timing.ts";
import type { TableSample, ValueColumn } from "./table-layout.ts";
import { findTimeColumn, type TimeColumn } from "./time-column.ts";

/** Headers of a column with the time or the sample number of each beat. */
const BEAT_TITLE = /beat|peak|qrs|^r[-_ ]?(?:wave|time)/i;

/** Several beat intervals in ms, as heart rate monitors report them once per second: `628,500`. */
export const INTERVAL_LIST = /^(?:[2-9]|[12]\d)\d\d(?:[,;| ]+(?:[2-9]|[12]\d)\d\d)+$/;

/** Returns whether a column has integer beat intervals, so that a comma between two of them is not a decimal comma. */
export function hasIntervalLists(name: string, cells: readonly string[]): boolean {
	const single = BEAT_NAME.test(name) ? cells.filter((cell) => !INTERVAL_LIST.test(cell)) : [];
	return single.length > 0 && single.every((cell) => /^\s*\d+\s*$/.test(cell));
}

/** Returns whether times in ms ascend like heartbeats. Evenly spaced times are a clock. */
function areBeats(times: readonly number[]): boolean {
	const steps = stepsOf(times);
	const isUneven = steps.some((step) => Math.abs(step - steps[0]!) > 1.5);
	return isUneven && !steps.some((step) => step < 0) && filterIfMajority(steps, isBeatInterval) !== undefined;
}

/** Returns whether most rows have PhysioNet's symbol for a normal beat. */
const isLabelled = ({ rows }: TableSample): boolean =>
	rows.filter((row) => row.includes("N")).length > rows.length / 2 && !rows.some((row) => row.includes("Y"));

/** Finds a column of beat positions, in s, ms or samples, in a table that has no time column. */
export function findBeatColumn(table: TableSample): TimeColumn | null {
	const { column, file, head, names, number, reading, units } = table;
	for (const [index, name] of names.entries()) {
		if (names.length > 1 && !BEAT_TITLE.test(name) && !isLabelled(table)) continue;
		const numbers = column(index).map((cell) => number(cell) ?? Number.NaN);
		const isCount = numbers.every(Number.isInteger) && !/\bm?s$|_m?s$/.test(units[index] ?? name);
		const rateHz = isCount ? (reading.options.rateHz ?? head.rateHz) : null;
		// Sample numbers resemble the milliseconds of a fast heart, so their rate must be specified.
		const mayBeSamples = /sample|ind/i.test(name) || typicalInterval(stepsOf(numbers)) < 550;
		if (isCount && rateHz === null && mayBeSamples && reading.options.timeUnit === undefined) continue;
		const titled = { ...table, names: names.map((_, at) => (at === index ? `time ${name}` : "")) };
		const time = findTimeColumn(titled);
		if (time === null) continue;
		const stamps: Stamps = rateHz === null ? time.stamps : { kind: "sample numbers", column: index, rateHz };
		if (!areBeats(table.rows.map(stampReader(stamps, number)))) continue;
		return rateHz === null ? time : { ...time, stamps, noteAssumptions: () => reading.givenRate(file, null) };
	}
	return null;
}

/** Returns whether a table has one row per heartbeat, but no column of intervals. */
export function listsBeats(
	table: TableSample,
	time: TimeColumn,
	stamps: Float64Array,
	columns: ValueColumn[],
) {
	const isTitled = [0, ...time.columns].some((index) => BEAT_TITLE.test(table.names[index]!));
	const isList = isTitled || isLabelled(table) || columns.length === 0;
	return isList && !columns.some(({ name }) => BEAT_NAME.test(name)) && areBeats([...stamps]);
}
