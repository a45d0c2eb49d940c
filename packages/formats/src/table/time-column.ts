import { DAY_MS, phrase } from "@sensocto/protocol";
import { BEAT_NAME, typicalInterval } from "../heart/beat-signals.ts";
import { clockOf, LocalClock } from "../local-clock.ts";
import { paceOf } from "../signal-types.ts";
import { needsOption } from "../unreadable.ts";
import { filterIfMajority } from "./cells.ts";
import { CLOCK } from "./date-cells.ts";
import { PERSONAL_LABEL } from "./header-facts.ts";
import { sourceOf, splitTimes, type TimeSource } from "./split-times.ts";
import type { RowClock, TableSample } from "./table-layout.ts";
import { stepsOf, TIME_NAME, type TimeCells, type TimeProblem, timeCellsOf } from "./time-cells.ts";

/** Preference among time columns, lowest first: absolute times, local times, relative times. */
const RANKS = { exact: 0, local: 4, relative: 8 } as const;

/** Headers of the time at which a record was saved or ended. They rank last among times of their kind. */
const SECONDARY_TIME = /creat|modif|updat|upload|^end/i;

/**
 * If a device's clock differs from the table's date column by more than this many ms, it is realigned with that column.
 */
const MAX_CLOCK_GAP_MS = 90_000;

/** The timestamps of a table. */
export interface TimeColumn {
	/** Indices of the columns that provide the time. */
	readonly columns: readonly number[];
	/** Indices of other columns that contain times. */
	readonly others: readonly number[];
	readonly read: RowClock;
	/** Whether the times count from the start of the recording. */
	readonly isRelative: boolean;
	/** Whether the times are written as hours, minutes and seconds, so that they may be times of day. */
	readonly isClock: boolean;
	/** Whether the times have no unit and increase by one, so that they may be sample numbers. */
	readonly isCounter: boolean;
	readonly noteAssumptions: () => void;
}

interface Candidate extends TimeSource {
	readonly cells: TimeCells;
	readonly texts: readonly string[];
	/** Whether only the first row of each packet has a time. */
	readonly isPerPacket: boolean;
	readonly rank: number;
}

/**
 * Finds the column or columns that contain each row's time. Returns null if there are none. The result is stateful and
 * can be used for only one pass over the rows.
 *
 * @throws SensoctoError `unreadable_file` if the dates are ambiguous
 */
export function findTimeColumn(sample: TableSample): TimeColumn | null {
	const all = candidatesOf(sample);
	const [best, next] = all;
	if (best === undefined) return null;
	const varies = ({ texts }: Candidate): boolean => texts.some((text) => text !== texts[0]);
	const ascends = ({ texts }: Candidate): boolean =>
		!texts.some((text, index) => index > 0 && sample.number(text)! < sample.number(texts[index - 1]!)!);
	const hasClock = ({ cells, texts }: Candidate): boolean =>
		cells.kind !== "relative" && texts[0]!.includes(":");
	const timeOf = (read: RowClock, ...used: Candidate[]): TimeColumn => {
		const [{ cells, texts }] = used as [Candidate];
		const ones = texts.filter((text, index) => Number(text) - Number(texts[index - 1]) === 1);
		return {
			read,
			columns: used.flatMap(({ columns }) => columns),
			others: all.filter((each) => !used.includes(each)).flatMap(({ columns }) => columns),
			isRelative: cells.kind === "relative",
			isClock: texts[0]!.includes(":"),
			isCounter:
				cells.kind === "relative" &&
				cells.assumed === "unit" &&
				cells.unit === "s" &&
				ones.length >= 0.9 * (texts.length - 1),
			noteAssumptions: () => {
				for (const each of used) noteAssumptions(each.cells, sample);
				if (used.length === 1 && next?.rank === best.rank && next.texts.join() !== texts.join())
					sample.reading.note(
						"layout_assumed",
						phrase`${sample.file} has several time columns. Column ${best.columns[0]! + 1} was used.`,
					);
			},
		};
	};
	// A device's own clock gives the most precise spacing, but only a column with date and time shows when the samples
	// were recorded.
	const calendar = all.find(hasClock) ?? all.find(({ cells }) => cells.isEarly === false);
	const firstOf = ({ cells, texts }: Candidate): number => cells.read(texts[0]!);
	const isOff =
		best.cells.isEarly === true &&
		calendar !== undefined &&
		Math.abs(firstOf(best) - firstOf(calendar)) > DAY_MS;
	if (calendar !== undefined && (isOff || best.cells.assumed === "epoch 2000"))
		return timeOf(aligned(best, calendar), calendar, {
			...best,
			cells: { kind: "exact", read: best.cells.read },
		});
	const finer = varies(best)
		? undefined
		: all.find((each) => varies(each) && each.cells.kind === "relative" && ascends(each));
	if (finer === undefined || best.cells.kind === "relative") return timeOf(readerOf(best), best);
	if (hasClock(best)) return timeOf(aligned(finer, best), best, finer);
	if (best.cells.kind === "exact") return timeOf(readerOf(best), best);
	// A column with a constant date gives the day of a time-of-day or elapsed-time column.
	return timeOf(sum(best, finer), best, finer);
}

/** Reads an ascending first column as elapsed times if it has no header, a time unit, or even fractional steps. */
export function findUntitledTime(sample: TableSample): TimeColumn | null {
	const { column, file, head, names, number, reading, units } = sample;
	if (names.length < 2 || (reading.options.rateHz ?? head.rateHz) || BEAT_NAME.test(names[0]!)) return null;
	const hasUnit = /(?:^|_)(?:[muµn]?s|sec(?:onds?)?)$/.test(units[0] ?? names[0]!);
	const steps = stepsOf(column(0).map((cell) => number(cell) ?? Number.NaN));
	const typical = typicalInterval(steps);
	if (steps.length < 10 || steps.some((step) => step < 0) || !filterIfMajority(steps, Boolean)) return null;
	const hasFractions = column(0)[1]!.includes(".") || !steps.every(Number.isInteger);
	const isEven = filterIfMajority(steps, (step) => Math.abs(step - typical) <= typical / 4) !== undefined;
	const isTime = hasUnit || reading.options.timeUnit !== undefined;
	const isAxis =
		(names[0] === "" && (hasFractions || names[1] === "")) || /^(?:x[-_ ]?axis|column)$/i.test(names[0]!);
	if (!isTime && !isAxis && !(hasFractions && isEven && units[0] === null)) return null;
	if (names[0]) reading.note("layout_assumed", phrase`${file}: "${names[0]}" was assumed to be the time.`);
	if (isTime || hasFractions || (isEven && typical > 1))
		return findTimeColumn({
			...sample,
			names: names.map((name, at) => (at === 0 || name === `${names[0]} 2` ? `time ${name}` : name)),
		});
	// Integers can be sample numbers, ms or µs. The import dialog offers the time unit after this note.
	reading.note("time_unit_assumed", phrase`${file}: the first column may contain times.`);
	const remedy = phrase`If they are times, specify the time unit. Otherwise, specify the sampling rate.`;
	throw needsOption("rate", file, phrase`ascending integers without a unit in its first column`, remedy);
}

/** Parses a date from a table's header. Returns undefined if it is missing, ambiguous or not a date. */
export function dateOf(text: string | null, { file, reading }: TableSample): number | undefined {
	if (text === null) return undefined;
	const { options } = reading;
	const clock = new LocalClock(options.zone ?? "UTC");
	const cells = timeCellsOf([text], { name: "time", clock, unit: null, options, number: Number });
	if (cells === undefined || "ambiguous" in cells || cells.kind === "relative") return undefined;
	noteAssumptions(cells, { file, reading });
	return cells.read(text) || undefined;
}

/** Returns the columns that contain times, the most suitable first. */
function candidatesOf(sample: TableSample): Candidate[] {
	const { file, names, number, reading, units } = sample;
	const found: Candidate[] = [];
	let problem: TimeProblem | undefined;
	const values = names.map((name, at) => ({ name, value: number(sample.rows.at(-1)?.[at] ?? "") }));
	const pace = paceOf(
		values.filter(({ name, value }) => value !== undefined && !TIME_NAME.test(name)),
		file,
	);
	const joined = splitTimes(sample);
	const parts = new Set(
		joined.flatMap(({ columns }) => columns.slice(0, columns.length > 2 ? undefined : 1)),
	);
	const single = [...names.keys()].filter((at) => !parts.has(at) && !PERSONAL_LABEL.test(names[at]!));
	const [firstRow = [], secondRow = []] = sample.rows;
	for (const source of [...single.map(sourceOf), ...joined]) {
		const [index = 0, second] = source.columns;
		const name = second === undefined ? names[index]! : "time";
		const texts = sample.rows.map(source.text).filter((text) => text.trim() !== "");
		const cells = timeCellsOf(texts, {
			name,
			pace,
			clock: new LocalClock(reading.options.zone ?? "UTC"),
			unit: units[index]!,
			options: reading.options,
			number: (cell) => number(cell) ?? Number.NaN,
		});
		if (cells === undefined) continue;
		if ("ambiguous" in cells) {
			problem = cells;
			continue;
		}
		// Break ties by the column name, then prefer milliseconds, because dates often omit fractions of a second.
		const preference =
			(TIME_NAME.test(name) ? 0 : 2) + (cells.unit === "ms" && !/offset|delta|diff/i.test(name) ? 0 : 1);
		// Columns such as `year` and `hour` often repeat a part of a complete timestamp.
		const isPartial =
			cells.kind === "local" && source.columns.some((at) => /^(?:y|jahr|hour)/i.test(names[at]!));
		const rank = RANKS[cells.kind] + (SECONDARY_TIME.test(name) ? 3.5 : isPartial ? 3.25 : preference);
		// Spreadsheets shorten a time of day with fractions to minutes and seconds.
		const hasHours =
			/:.*:/.test(texts[0]!) && cells.kind === "relative" && new Set(texts).size === texts.length;
		const isPerPacket =
			texts.length < sample.rows.length / 2 &&
			!!firstRow[index] &&
			firstRow.every((cell, at) => at === index || !cell === !secondRow[at]);
		found.push({ ...source, cells, texts, isPerPacket, rank: hasHours ? rank - 0.5 : rank });
	}
	if (problem !== undefined && found.every(({ cells }) => cells.kind === "relative"))
		throw needsOption(
			"date_order",
			file,
			phrase`the ambiguous date ${problem.ambiguous}`,
			phrase`Specify whether the day or the month comes first.`,
		);
	return found.sort((a, b) => a.rank - b.rank || a.columns[0]! - b.columns[0]!);
}

function readerOf({ cells: { read }, isPerPacket, text }: Candidate): RowClock {
	let last = "";
	return (cells) => {
		last = text(cells) || (isPerPacket ? last : "");
		return read(last);
	};
}

/** Returns the times of a device's clock, shifted to match a calendar column at the start and after a clock reset. */
function aligned(device: Candidate, calendar: Candidate): RowClock {
	const [readDevice, readCalendar] = [readerOf(device), readerOf(calendar)];
	let offsetMs = Number.NaN;
	return (cells) => {
		const [own, actual] = [readDevice(cells), readCalendar(cells)];
		if (Number.isNaN(own) || Number.isNaN(actual)) return actual;
		if (!(Math.abs(own + offsetMs - actual) < MAX_CLOCK_GAP_MS)) offsetMs = actual - own;
		return own + offsetMs;
	};
}

/** Returns each row's date plus its time of day, or the first row's date plus each row's elapsed time. */
function sum(date: Candidate, relative: Candidate): RowClock {
	const [readDate, read] = [readerOf(date), readerOf(relative)];
	if (CLOCK.test(relative.texts[0]!.trim())) return (cells) => readDate(cells) + (read(cells) % DAY_MS);
	const dayMs = date.cells.read(date.texts[0]!);
	return (cells) => dayMs + read(cells);
}

function noteAssumptions(
	{ assumed, kind, unit }: TimeCells,
	{ file, reading }: Pick<TableSample, "file" | "reading">,
): void {
	if (kind === "local") clockOf(file, reading);
	if (assumed === "unit")
		reading.note(
			"time_unit_assumed",
			phrase`${file} does not specify a time unit, so "${unit!}" was assumed.`,
		);
	if (assumed === "month first")
		reading.note(
			"date_order_assumed",
			phrase`${file} has ambiguous dates. The month was assumed to come first.`,
		);
	if (assumed === "epoch 2000")
		reading.note(
			"layout_assumed",
			phrase`${file}: the timestamps were assumed to count from the year 2000, as on Polar devices.`,
		);
}
