import { convertUnit, findAttributeType, HOUR_MS, isUnit, type JsonRecord, phrase } from "@sensocto/protocol";
import { mayBeVoltage, waveformOfFile } from "../columns/signal-types.ts";
import { typicalInterval } from "../recipe/beat-signals.ts";
import { filterIfMajority } from "../recipe/majority.ts";
import { isUnitText, splitName, unitInCell } from "../recipe/name-units.ts";
import { PERSONAL_LABEL, PLACE_TITLE, TIME_NAME } from "../recipe/names.ts";
import { passes } from "../recipe/row-fields.ts";
import { type StatedUnit, unitAmong, unitsIn } from "../recipe/stated-units.ts";
import { stepsOf } from "../recipe/time-cells.ts";
import { baseName } from "../recording/base-name.ts";
import type { Reading } from "../recording/recording.ts";
import { unreadable } from "../recording/unreadable.ts";
import { isLocal } from "../time/date-cells.ts";
import { stampReader } from "../time/read-stamps.ts";
import { readTime } from "../time/read-time.ts";
import { findBeatColumn, hasIntervalLists, listsBeats } from "./beat-rows.ts";
import { withoutUnit } from "./column-titles.ts";
import { longOf } from "./long-table.ts";
import { decimalSign, numberReader } from "./number-cells.ts";
import { findPersonColumn, noteSeparated } from "./person-column.ts";
import { isOffGlobe } from "./position-columns.ts";
import { findSeparatingTags, likelyTags } from "./series-tags.ts";
import { checkSignalColumns } from "./signal-limit.ts";
import { withSplitColumns } from "./split-columns.ts";
import { suggestRows } from "./suggest-rows.ts";
import { suggestTiming } from "./suggest-timing.ts";
import type { KnownLayout, TableLayout, TableSample, ValueColumn } from "./table-layout.ts";
import { chosenColumns, fieldName, recipeOfLayout } from "./table-recipe.ts";
import { findTimeColumn, findUntitledTime, type TimeColumn } from "./time-column.ts";
import { noteUnusedLines } from "./unused-lines.ts";

/**
 * Completes the user's recipe from the first lines of a table. The result is plain data.
 *
 * @throws SensoctoError `unreadable_file`, naming the missing or ambiguous information
 */
export function suggestTable(
	sample: readonly string[],
	file: string,
	reading: Reading,
	known: KnownLayout,
): TableLayout {
	const isDescribed = known.headLines !== undefined;
	reading.table = { ...reading.table, lines: sample };
	const table = withSplitColumns(suggestRows(sample, file, reading, known), reading);
	const { data: unfiltered, head, names, units, ...rows } = table;
	const fields = names.map(fieldName);
	reading.table = { ...reading.table, fields };
	const chosen = chosenColumns(fields, file, reading);
	const filter =
		typeof chosen.filter === "number"
			? { column: chosen.filter, equals: reading.recipe.rows!.filter!.equals }
			: null;
	const matching = unfiltered.filter((row) => filter !== null && passes(filter, row[filter.column]));
	const data = matching.length > 0 ? matching : unfiltered;
	checkSignalColumns({ chosen, file, names, rows: data });
	const column = (index: number): string[] =>
		data.flatMap((row) => ((row[index] ?? "").trim() === "" ? [] : [row[index]!]));
	const intervalLists = [...names.keys()].filter((index) => hasIntervalLists(names[index]!, column(index)));
	// The commas in these lists must not determine the decimal separator.
	for (const index of intervalLists) for (const row of data) row[index] = row[index]?.match(/\d+/)?.[0] ?? "";
	const isOwn = head.origins.length > 0;
	const decimal = isOwn
		? "point"
		: (reading.options.decimal ?? known.decimal ?? decimalSign([...names.keys()].map(column), file, reading));
	const number = numberReader(decimal, file, reading);
	const context: TableSample = { chosen, column, file, head, names, number, reading, rows: data, units };
	const time = isDescribed && chosen.time === undefined ? null : findTime(context);
	const others = [...names.keys()].filter(
		(index) =>
			!time?.columns.includes(index) &&
			index !== chosen.zone &&
			index !== chosen.start &&
			head.names?.[index] !== null,
	);
	const duplicates = others.filter((index) => isDuplicateTime(context, index, time !== null));
	const indices = others.filter((index) => !duplicates.includes(index));
	const isOmitted = (index: number): boolean =>
		!isOwn &&
		(PERSONAL_LABEL.test(names[index]!) ||
			(time?.others.includes(index) === true && /^timestamp/i.test(names[index]!)));
	const neighbours = neighbourUnits(firstRecord(context));
	const all = indices.flatMap((index) => valueColumn(context, index, neighbours));
	// In a wide table written by Sensocto, "signal" and "value" are ordinary column names.
	const long = isDescribed || (isOwn && !names.includes("attribute_id")) ? null : longOf(context, all);
	const times = time && Float64Array.from(data, stampReader(time.stamps, number));
	// An export of InfluxDB lists its series, so its places separate them only where that is necessary.
	const isTagged = (index: number, name: string): boolean =>
		known.series?.tags.includes(index) === true && PLACE_TITLE.test(name);
	const named =
		chosen.sensor !== undefined
			? chosen.sensor
			: isOwn || isDescribed
				? null
				: findPersonColumn(
						context,
						all.filter(
							({ index, name }) => index !== long?.signal && !isOmitted(index) && !isTagged(index, name),
						),
						long === null ? times : null,
					);
	const series = known.series?.tags.every((at) => known.series?.header[at] === names[at])
		? known.series
		: undefined;
	const tags = [...new Set([...(series?.tags ?? []), ...likelyTags(context, all)])];
	const sensor = long?.sensor ?? named;
	// A recipe that describes the table without a sensor field keeps its signals together.
	const isTogether = sensor === null && (chosen.sensor ?? chosen.name ?? chosen.time) !== undefined;
	const separating =
		isOwn || isTogether || chosen.sensor === null || (series ?? long) === null
			? []
			: findSeparatingTags(
					series ?? { rows: data, tags: tags.filter((index) => index !== long?.value) },
					[long?.signal, sensor].filter((index) => typeof index === "number"),
				);
	for (const tag of separating) noteSeparated(context, names[tag]!);
	const person = sensor === null ? (separating[0] ?? null) : named;
	const sensorTags = separating.filter((tag) => tag !== person);
	const roles = [long?.sensor ?? person, long?.signal, long?.value, ...sensorTags];
	const columns = all.filter(({ index }) => !isOmitted(index));
	const used = long && [long.signal, long.value, long.sensor ?? person, long.unit, ...sensorTags];
	const omitted = all.filter(({ index }) => (used === null ? isOmitted(index) : !used.includes(index)));
	const otherTimes = duplicates.filter((index) => !isOwn && !hasSameTimes(context, index, times!));
	const listed = [...omitted.map(({ name }) => name), ...otherTimes.map((index) => names[index]!)].slice(
		0,
		20,
	);
	if (listed.length > 0)
		reading.note("left_out", phrase`${file}: these columns were not imported: ${listed.join(", ")}.`);
	const stamps = times?.filter(
		(stamp, row) => !Number.isNaN(stamp) && (person === null || data[row]![person] === data[0]![person]),
	);
	const isBeats = !!time && !!stamps && long === null && !isOwn && listsBeats(context, time, stamps, columns);
	if (isBeats) reading.note("layout_assumed", phrase`${file}: each row was assumed to be a heartbeat.`);
	const isSingle =
		long === null &&
		columns.filter((each) => each.kind === "number" && column(each.index).length > data.length / 2).length ===
			1;
	const untitled = columns.filter(({ index }) => names[index] === "");
	reading.table = {
		...reading.table,
		untitled: new Map(untitled.map(({ index, name }) => [name, fields[index]!])),
	};
	if (!isOwn && !isDescribed) checkLayout(context, long ? [] : columns, time !== null);
	const isSampled = long === null && !isBeats && columns.some(({ kind }) => kind === "number");
	const layout: TableLayout = {
		...rows,
		timing: suggestTiming(context, time, stamps ?? new Float64Array(0), isSampled),
		isElapsed: time?.isRelative === true && !time.isClock,
		decimal,
		filter,
		fields,
		columns,
		device: head.device === null ? null : { key: head.device, name: head.device },
		person,
		sensorTags,
		tags: isOwn || chosen.sensor === null ? [] : tags.filter((index) => !roles.includes(index)),
		localZone: time?.localZone ?? null,
		intervalLists,
		packet: isOwn || !stamps ? [] : packetColumns(context, columns, stamps),
		listsBeats: isBeats,
		long: long && { ...long, sensor: long.sensor ?? person },
		origins: head.origins,
	};
	if (!isOwn && !isDescribed) {
		const isUndated =
			(time?.isRelative ?? true) && (head.start ?? reading.options.startMs ?? chosen.start ?? null) === null;
		const isHeader = (line: string): boolean =>
			names.some(Boolean) && names.every((name) => line.includes(name));
		const above = sample.slice(0, layout.headLines).map((line) => (isHeader(line) ? "" : line));
		noteUnusedLines(above, isUndated, head.zone, file, reading);
	}
	reading.table = {
		...reading.table,
		isSingle,
		firstLine: layout.headLines + 1,
		recipe: recipeOfLayout(layout, known.separator === undefined ? layout.separator : undefined),
	};
	return layout;
}

/** @throws SensoctoError `unreadable_file` if the columns that the user has chosen contain no times */
function findTime(sample: TableSample): TimeColumn | null {
	const { chosen, file } = sample;
	const time = findTimeColumn(sample);
	if (chosen.time === undefined) return time ?? findBeatColumn(sample) ?? findUntitledTime(sample);
	if (time !== null || chosen.time.length === 0) return time;
	throw unreadable(file, phrase`times in an unknown format`, phrase`Choose the time format in the recipe.`);
}

/** Finds numbered columns that cannot be the channels of an ECG or a pulse wave, because the rows are too far apart. */
function packetColumns({ file, names }: TableSample, columns: ValueColumn[], stamps: Float64Array): number[] {
	const numbered = columns.filter(
		({ index, kind }) =>
			kind === "number" && /^(?:(?:s|sample|val|value|ecg|ppg)[-_ ]?\d+)?$/i.test(names[index]!),
	);
	const isSlow = typicalInterval(stepsOf([...stamps])) > 50 && new Set(stamps).size > 0.9 * stamps.length;
	const isPacket = numbered.length >= 16 && isSlow && /ecg|ppg/.test(waveformOfFile(file) ?? "");
	return isPacket ? numbered.map(({ index }) => index) : [];
}

/** Rejects or reports the signs of a layout that was not understood. */
function checkLayout(sample: TableSample, columns: readonly ValueColumn[], hasTime: boolean): void {
	const { column, file, names, reading, rows } = sample;
	if (!hasTime && !names[1] && names.length >= Math.max(20, 4 * rows.length))
		throw unreadable(file, phrase`one row per signal`, phrase`Save it with one line per sample.`);
	const hasNumber = (cell: string): boolean => /^[^[{]{0,40}(?<![\w:/.-])-?\d[\d.]*(?![\d:/.-])/.test(cell);
	const isCorrected = (name: string): boolean => {
		const { factor, offset, skip, type } = reading.columnOf(name) ?? {};
		return reading.isSplit(name) || skip === true || (type ?? factor ?? offset) !== undefined;
	};
	const texts = columns.filter(
		({ index, kind, name }) =>
			kind === "text" && !isCorrected(name) && filterIfMajority(column(index), hasNumber),
	);
	const list = texts
		.slice(0, 20)
		.map(({ name }) => name)
		.join(", ");
	if (list)
		reading.note(
			"layout_assumed",
			phrase`${file}: the numbers in these columns were stored as text: ${list}.`,
		);
}

/** Returns whether a column duplicates the time column. Tables often give the time both as text and as a number. */
function isDuplicateTime({ column, names }: TableSample, index: number, hasTime: boolean): boolean {
	if (!hasTime) return false;
	if (/^time_(utc|ms)$/.test(names[index]!)) return true;
	const cells = column(index);
	return (
		cells.length > 0 &&
		TIME_NAME.test(names[index]!) &&
		cells.every((cell) => /^\s*\d{4}-\d\d-\d\d[T ]\d/.test(cell))
	);
}

/** Returns whether a column has the rows' times. A date without a zone may show them in any zone. */
function hasSameTimes({ rows }: TableSample, index: number, times: Float64Array): boolean {
	return rows.every((row, at) => {
		const cell = (row[index] ?? "").trim();
		const distanceMs = Math.abs((readTime(cell) ?? Number.NaN) - times[at]!);
		if (cell === "" || distanceMs < 1_000) return true;
		return isLocal(cell) && distanceMs <= 14 * HOUR_MS && (distanceMs + 1_000) % (HOUR_MS / 2) < 2_000;
	});
}

/** Returns the units that columns state for others. A single letter under a plain `unit` may name a ward instead. */
function neighbourUnits(record: JsonRecord): StatedUnit[] {
	const stated = unitsIn(record);
	const isPlain = (text: string): boolean =>
		stated.some(([subject, unit]) => subject === "" && unit === text);
	return stated.filter(([, unit]) => isUnitText(unit) || (isUnit(unit) && !isPlain(unit)));
}

/** Returns whether all texts equal the first, or are units that can be converted to it. */
const areConvertible = ([first, ...others]: readonly (string | undefined)[]): boolean =>
	others.every((each) => each === first || (each && first && convertUnit(1, each, first) !== undefined));

/** Returns the first row as a record, without the texts that change in later rows, unless they are units of one quantity. */
function firstRecord({ column, names, number }: TableSample): JsonRecord {
	const entries = names.flatMap((name, index) => {
		const [first = "", ...others] = column(index);
		const value = number(first) ?? (areConvertible([first, ...others]) ? first.trim() : undefined);
		return value === undefined ? [] : [[name, value]];
	});
	return Object.fromEntries(entries);
}

function valueColumn(
	{ column, file, head, names, number, units }: TableSample,
	index: number,
	neighbours: readonly StatedUnit[],
): ValueColumn[] {
	const cells = column(index);
	const title = names[index]!;
	if (cells.length === 0 && title === "") return [];
	// Without a header, a constant word can name the number after it.
	const [word = "", other] = new Set(title === "" ? column(index - 1) : []);
	const label = other === undefined && findAttributeType(word.trim()) && word.trim();
	const origin = head.origins.find((each) => withoutUnit(each.column) === title);
	const numbers = filterIfMajority(cells, (cell) => number(cell) !== undefined);
	const cellUnits = numbers?.filter((cell) => !Number.isNaN(number(cell))).map(unitInCell) ?? [];
	const withUnit = cellUnits.filter((each) => each !== undefined);
	const inCells = new Set(withUnit.length > cellUnits.length / 2 ? withUnit : []);
	const stated = head.unit === "counts" || mayBeVoltage(title) ? head.unit : null;
	// Cells in other units are converted to the first one.
	const shared = areConvertible([...inCells]) ? [...inCells][0] : undefined;
	const mayUseNeighbour = numbers && title !== "" && neighbours.length > 0 && !splitName(title).unit;
	const beside = mayUseNeighbour ? unitAmong(neighbours, title, title) : undefined;
	const unit = origin === undefined ? (units[index] ?? shared ?? stated ?? beside ?? null) : origin.unit;
	const statesUnit = (name: string, at: number): boolean =>
		column(at)[0]?.trim() === beside &&
		unitAmong(unitsIn({ [title]: 0, [name]: beside }), title, title) === beside;
	const unitIndex = beside !== undefined && unit === beside ? names.findIndex(statesUnit) : -1;
	return [
		{
			index,
			name: title || label || stem(file, index, names.filter(Boolean).length + 1),
			unit,
			...(unitIndex !== -1 && { unitIndex }),
			kind: origin?.kind ?? (cells.length === 0 ? "unknown" : numbers ? "number" : "text"),
			...(origin !== undefined && { origin }),
			...(isOffGlobe(title, numbers ?? [], number) && { isOffGlobe: true }),
		},
	];
}

function stem(file: string, index: number, columns: number): string {
	const name = baseName(file);
	return columns > 1 || index > 0 ? `${name} ${index + 1}` : name;
}
