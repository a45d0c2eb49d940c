import { DAY_MS, phrase } from "@sensocto/protocol";
import { paceOf } from "../columns/signal-types.ts";
import { typicalInterval } from "../recipe/beat-signals.ts";
import { filterIfMajority } from "../recipe/majority.ts";
import { BEAT_NAME, PERSONAL_LABEL, TIME_NAME } from "../recipe/names.ts";
import {
	chosenTimeCells,
	stepsOf,
	type TimeCells,
	type TimeProblem,
	timeCellsOf,
} from "../recipe/time-cells.ts";
import { needsOption } from "../recording/unreadable.ts";
import { CLOCK } from "../time/date-cells.ts";
import { clockOf } from "../time/local-clock.ts";
import { stampReader, timeReader } from "../time/read-stamps.ts";
import type { Stamps, TimeField } from "../time/timing.ts";
import { joinedSource, sourceOf, splitTimes, type TimeSource } from "./split-times.ts";
import type { TableSample } from "./table-layout.ts";
import { fieldName } from "./table-recipe.ts";
import { tableZone, zoneNameOf } from "./table-zone.ts";

/** Preference among time columns, lowest first: absolute times, local times, relative times. */
const RANKS = { exact: 0, local: 4, relative: 8 } as const;

/** Headers of the time at which a record was saved or ended. They rank last among times of their kind. */
const SECONDARY_TIME = /creat|modif|updat|upload|^end/i;

/** Fewer rows may well have been measured at one time. */
const MIN_CONSTANT_ROWS = 3;

/** The timestamps of a table. */
export interface TimeColumn {
	/** Indices of the columns that provide the time. */
	readonly columns: readonly number[];
	/** Indices of other columns that contain times. */
	readonly others: readonly number[];
	readonly stamps: Stamps;
	/** Whether the times count from the start of the recording. */
	readonly isRelative: boolean;
	/** Whether the times are written as hours, minutes and seconds, so that they may be times of day. */
	readonly isClock: boolean;
	/** Whether the times have no unit and increase by one, so that they may be sample numbers. */
	readonly isCounter: boolean;
	/** Whether the times are numbers whose unit is a guess. */
	readonly hasGuessedUnit: boolean;
	/** The zone of dates that do not state their own. */
	readonly localZone?: string | undefined;
	readonly noteAssumptions: () => void;
}

interface Candidate extends TimeSource {
	readonly cells: TimeCells;
	readonly texts: readonly string[];
	readonly field: TimeField;
	readonly rank: number;
}

/**
 * Finds the column or columns that contain each row's time. Returns null if there are none.
 *
 * @throws SensoctoError `unreadable_file` if the dates are ambiguous
 */
export function findTimeColumn(sample: TableSample): TimeColumn | null {
	const all =
		sample.chosen.time === undefined
			? withoutConstants(suggestedCandidates(sample), sample)
			: chosenCandidates(sample, sample.chosen.time);
	const [best, next] = all;
	if (best === undefined) return null;
	const ascends = ({ texts }: Candidate): boolean =>
		!texts.some((text, index) => index > 0 && sample.number(text)! < sample.number(texts[index - 1]!)!);
	const hasClock = ({ cells, texts }: Candidate): boolean =>
		cells.kind !== "relative" && texts[0]!.includes(":");
	const timeOf = (stamps: Stamps, ...used: Candidate[]): TimeColumn => {
		const [{ cells, field, texts }] = used as [Candidate];
		const ones = texts.filter((text, index) => Number(text) - Number(texts[index - 1]) === 1);
		const columns = used.flatMap((each) => each.columns);
		const isLocal = stamps.kind === "field" && cells.kind === "local" && field.zoneColumn === null;
		return {
			stamps,
			columns,
			localZone: isLocal && field.zone !== "UTC" ? field.zone : undefined,
			others: all.filter((each) => !used.includes(each)).flatMap(({ columns }) => columns),
			isRelative: cells.kind === "relative" && field.startColumn === undefined,
			isClock: texts[0]!.includes(":"),
			hasGuessedUnit:
				stamps.kind === "field" && cells.isGuess === true && sample.reading.options.timeUnit === undefined,
			isCounter:
				cells.kind === "relative" &&
				cells.assumed === "unit" &&
				cells.unit === "s" &&
				ones.length >= 0.9 * (texts.length - 1),
			noteAssumptions: () => {
				for (const { cells, field } of used)
					noteAssumptions(
						cells,
						sample,
						field.zone !== "UTC" || (field.zoneColumn ?? field.stated) !== undefined,
					);
				const isGuess = sample.chosen.time === undefined && !isDateAndTime(sample, all);
				if (columns.length > 1 && isGuess) noteCombined(sample, columns);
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
	const firstOf = ({ cells, field, texts }: Candidate): number =>
		timeReader(cells, field.zone, sample.number)(texts[0]!);
	const isOff =
		best.cells.isEarly === true &&
		calendar !== undefined &&
		Math.abs(firstOf(best) - firstOf(calendar)) > DAY_MS;
	if (calendar !== undefined && (isOff || best.cells.assumed === "epoch 2000"))
		return timeOf(aligned(best, calendar), calendar, {
			...best,
			cells: { ...best.cells, assumed: undefined },
		});
	const finer = varies(best)
		? undefined
		: all.find((each) => varies(each) && each.cells.kind === "relative" && ascends(each));
	if (finer === undefined || best.cells.kind === "relative")
		return timeOf({ kind: "field", field: best.field }, best);
	const isExact = best.cells.kind === "exact";
	if (hasClock(best) || (isExact && !sample.head.isMessage)) return timeOf(aligned(finer, best), best, finer);
	if (isExact) return timeOf({ kind: "field", field: best.field }, best);
	// A column with a constant date gives the day of a time-of-day or elapsed-time column.
	const firstDayMs = CLOCK.test(finer.texts[0]!.trim()) ? null : firstOf(best);
	return timeOf({ kind: "sum", date: best.field, time: finer.field, firstDayMs }, best, finer);
}

const varies = ({ texts }: Candidate): boolean => texts.some((text) => text !== texts[0]);

/** Removes the constant columns if another one varies, except for a date in the past that can date elapsed times. */
function withoutConstants(all: Candidate[], { head, number, reading }: TableSample): Candidate[] {
	const varying = all.find(varies);
	if (head.isMessage || varying === undefined || varying.texts.length < MIN_CONSTANT_ROWS) return all;
	const isStart = ({ cells, field, texts }: Candidate): boolean =>
		varying.cells.kind === "relative" &&
		cells.kind !== "relative" &&
		(cells.kind === "local" || timeReader(cells, field.zone, number)(texts[0]!) < reading.nowMs + DAY_MS);
	const first = all.indexOf(varying);
	return all.filter((each, at) => at >= first || isStart(each));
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
	// Integers can be sample numbers, ms or µs.
	reading.note("time_unit_assumed", phrase`${file}: the first column may contain times.`);
	const remedy = phrase`If they are times, specify the time unit. Otherwise, specify the sampling rate.`;
	throw needsOption("rate", file, phrase`ascending integers without a unit in its first column`, remedy);
}

/**
 * Parses a date from a table's header. Returns undefined if it is missing or not a date.
 *
 * @param columns the time columns, whose headers can state the date's zone
 * @throws SensoctoError if the date is ambiguous
 */
export function dateOf(
	text: string | null,
	sample: TableSample,
	columns: readonly number[] = [],
): number | undefined {
	if (text === null) return undefined;
	const { file, reading } = sample;
	const { options } = reading;
	const cells = timeCellsOf([text], { name: "time", unit: null, options, number: Number });
	if (cells !== undefined && "ambiguous" in cells) throw needsDateOrder(file, cells);
	if (cells === undefined || cells.kind === "relative") return undefined;
	const name = options.zone === undefined && cells.kind === "local" ? zoneNameOf(sample, columns) : undefined;
	noteAssumptions(cells, sample, name !== undefined);
	const field = {
		parts: sourceOf(0).parts,
		notation: cells,
		isPerPacket: false,
		zone: options.zone ?? "UTC",
		zoneColumn: null,
	};
	return (
		stampReader({ kind: "field", field: { ...field, stated: { file, name } } }, Number)([text]) || undefined
	);
}

/** Returns the columns and groups of columns that could contain a time. */
function allSources(sample: TableSample): TimeSource[] {
	const { names } = sample;
	const joined = splitTimes(sample);
	const parts = new Set(
		joined.flatMap(({ columns }) => columns.slice(0, columns.length > 2 ? undefined : 1)),
	);
	const single = [...names.keys()].filter((at) => !parts.has(at) && !PERSONAL_LABEL.test(names[at]!));
	return [...single.map(sourceOf), ...joined];
}

/** Returns the times in any column. A format that the user has chosen applies only to the most suitable one. */
function suggestedCandidates(sample: TableSample): Candidate[] {
	const { format } = sample.chosen;
	const sources = allSources(sample);
	const detected = candidatesOf(sample, sources);
	if (format === undefined) return detected;
	const target =
		detected.find(({ cells }) => cells.format === format) ??
		detected[0] ??
		sources.find(({ columns }) => TIME_NAME.test(sample.names[columns[0]!]!));
	return target
		? [...candidatesOf(sample, [target], format), ...detected.filter((each) => each !== target)]
		: [];
}

/** Returns the times in the columns that the user has chosen. They are the parts of one time, or two clocks. */
function chosenCandidates(sample: TableSample, columns: readonly number[]): Candidate[] {
	if (columns.length === 0) return [];
	const within = allSources(sample).filter((source) => source.columns.every((at) => columns.includes(at)));
	const whole = within.find((source) => source.columns.length === columns.length);
	const joined = whole ?? joinedSource(...columns.flatMap((at) => sourceOf(at).parts));
	const names = sample.names.map((name, at) =>
		columns.includes(at) && !TIME_NAME.test(name) ? `time ${name}` : name,
	);
	const found = candidatesOf({ ...sample, names }, [joined], sample.chosen.format);
	return found.length > 0 ? found : candidatesOf({ ...sample, names }, within);
}

/** Returns the sources that contain times, the most suitable first. */
function candidatesOf(
	sample: TableSample,
	sources: readonly TimeSource[],
	format?: TimeCells["format"],
): Candidate[] {
	const { chosen, file, names, number, reading, units } = sample;
	const dateOrder = chosen.format === "mdy" ? "month" : "day";
	const options =
		chosen.format === undefined ? reading.options : ({ ...reading.options, dateOrder } as const);
	const found: Candidate[] = [];
	let problem: TimeProblem | undefined;
	const values = names.map((name, at) => ({ name, value: number(sample.rows.at(-1)?.[at] ?? "") }));
	const pace = paceOf(
		values.filter(({ name, value }) => value !== undefined && !TIME_NAME.test(name)),
		file,
	);
	const [firstRow = [], secondRow = []] = sample.rows;
	for (const source of sources) {
		const [index = 0, second] = source.columns;
		const name = second === undefined ? names[index]! : "time";
		const texts = sample.rows.map(source.text).filter((text) => text.trim() !== "");
		if (texts.length === 0) continue;
		const context = {
			name,
			pace,
			unit: units[index]!,
			options,
			number: (cell: string) => number(cell) ?? Number.NaN,
		};
		const cells =
			format === undefined ? timeCellsOf(texts, context) : chosenTimeCells(format, texts, context);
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
		const field = {
			parts: source.parts,
			notation: cells,
			isPerPacket,
			...tableZone(sample, source.columns, cells.kind === "local", texts[0]!),
			startColumn: format === "elapsed" ? (chosen.start ?? undefined) : undefined,
		};
		found.push({ ...source, cells, texts, field, rank: hasHours ? rank - 0.5 : rank });
	}
	if (problem !== undefined && found.every(({ cells }) => cells.kind === "relative"))
		throw needsDateOrder(file, problem);
	return found.sort((a, b) => a.rank - b.rank || a.columns[0]! - b.columns[0]!);
}

const needsDateOrder = (file: string, { ambiguous }: TimeProblem): Error =>
	needsOption(
		"date_order",
		file,
		phrase`the ambiguous date ${ambiguous}`,
		phrase`Specify whether the day or the month comes first.`,
	);

const aligned = (device: Candidate, calendar: Candidate): Stamps => ({
	kind: "aligned",
	device: device.field,
	calendar: calendar.field,
});

/** Returns whether a table's only times are one date and one time of day, with headers that say so. */
function isDateAndTime({ names }: TableSample, all: readonly Candidate[]): boolean {
	const columns = [...new Set(all.flatMap((each) => each.columns))];
	return (
		all[0]!.parts.length === 2 && columns.length === 2 && columns.every((at) => TIME_NAME.test(names[at]!))
	);
}

function noteCombined({ file, names, reading }: TableSample, columns: readonly number[]): void {
	const list = columns.map((at) => fieldName(names[at]!, at)).join(", ");
	reading.note("layout_assumed", phrase`${file}: the times were combined from these columns: ${list}.`);
}

function noteAssumptions(
	{ assumed, kind, unit }: TimeCells,
	{ file, reading }: Pick<TableSample, "file" | "reading">,
	hasZone = false,
): void {
	if (kind === "local" && !hasZone) clockOf(file, reading);
	if (assumed === "unit")
		reading.note(
			"time_unit_assumed",
			phrase`${file} does not specify a time unit, so "${unit!}" was assumed.`,
		);
	if (assumed === "year last")
		reading.note(
			"date_order_assumed",
			phrase`${file} has ambiguous dates. The year was assumed to come last.`,
		);
	if (assumed === "year first")
		reading.note(
			"date_order_assumed",
			phrase`${file} has ambiguous dates. The year was assumed to come first.`,
		);
	if (assumed === "epoch 2000")
		reading.note(
			"layout_assumed",
			phrase`${file}: the timestamps were assumed to count from the year 2000, as on Polar devices.`,
		);
}
