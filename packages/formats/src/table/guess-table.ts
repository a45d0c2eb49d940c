import { findAttributeType, phrase, readNumberText } from "@sensocto/protocol";
import { baseName } from "../base-name.ts";
import { typicalInterval } from "../heart/beat-signals.ts";
import type { Reading } from "../recording.ts";
import { mayBeVoltage, noteChannel, waveformOfFile } from "../signal-types.ts";
import { unreadable } from "../unreadable.ts";
import { findBeatColumn, hasIntervalLists, listsBeats } from "./beat-rows.ts";
import { cellsOf, endsInQuotes, filterIfMajority, isComment, SEPARATORS } from "./cells.ts";
import { alignTitles, isNumbering, isTimeTitle, titlesOf, withoutUnit } from "./column-titles.ts";
import { isFact, PERSONAL_LABEL } from "./header-facts.ts";
import { longOf } from "./long-table.ts";
import { isCellUnit, isDecimalColumn, numberReader } from "./number-cells.ts";
import { findPersonColumn } from "./person-column.ts";
import { timingOf } from "./row-clock.ts";
import type { KnownLayout, TableLayout, TableSample, ValueColumn } from "./table-layout.ts";
import { isPreambleLine, readPreamble } from "./table-preamble.ts";
import { stepsOf, TIME_NAME } from "./time-cells.ts";
import { findTimeColumn, findUntitledTime } from "./time-column.ts";

/** Number of rows sampled to detect the layout. */
const SAMPLE_ROWS = 400;

/** Maximum number of columns; the same limit as in spreadsheets. */
const MAX_COLUMNS = 16_384;

/** Number of leading rows that may be metadata. */
const MAX_FACT_ROWS = 100;

/** Label of a summary row below a table. */
const SUMMARY =
	/^\s*(?:(?:grand |sub)?totals?|sum|mean|median|average|avg|min|max|summe|gesamt|mittelwert|durchschnitt)\b/i;
const TOTAL = /^\s*(?:(?:grand |sub)?totals?|sum|summe|gesamt|mean|average|mittelwert):?\s*$/i;

/**
 * Detects a table's format and the meaning of its columns from its first lines.
 *
 * @throws SensoctoError `unreadable_file`, naming the missing or ambiguous information
 */
export function guessTable(
	sample: readonly string[],
	file: string,
	reading: Reading,
	known: KnownLayout,
): TableLayout {
	const isDescribed = known.headLines !== undefined;
	const headEnd = known.headLines ?? sample.findIndex((line) => line.trim() !== "" && !isPreambleLine(line));
	const above = headEnd === -1 ? sample : sample.slice(0, headEnd);
	const lines = sample.slice(above.length);
	const separator =
		known.separator ??
		readPreamble(above).separator ??
		(isDecimalColumn(lines, file, reading) ? ";" : separatorOf(joinQuotedRows(lines, "\t;|,").body));
	const { body, starts } = joinQuotedRows(lines, separator);
	const split = (line: string): string[] => cellsOf(tidy(line, separator), separator);
	const rows = body.map(split);
	const facts = factRows(body, rows);
	const first = isDescribed ? rows.findIndex((row) => row.some(isValue)) : firstDataRow(rows, facts);
	if (first === -1)
		throw unreadable(
			file,
			phrase`no row of numbers`,
			phrase`A table needs a column of numbers, and either a time column or a sampling rate.`,
		);
	const filled = rows
		.slice(first, first + SAMPLE_ROWS)
		.filter((row) => row.some((cell) => cell.trim() !== "") && !isComment(row[0]!));
	// A word such as "total" or "min" marks a summary row only in a column of values. In a text column, it is a name or a
	// unit.
	const valued = filled[0]?.map(isValue) ?? [];
	const hasSummaryLabel = (row: readonly string[]): boolean =>
		row.some((cell, index) => valued[index] && SUMMARY.test(cell));
	const data = filled.filter((row) => !hasSummaryLabel(row));
	// A summary can have its labels in one row and their values in the next.
	const summary =
		facts.has(1) && !rows[0]!.some(isValue) ? rows[0]!.map((label, at) => `${label}: ${rows[1]![at]}`) : [];
	const head = {
		...readPreamble(isDescribed ? [] : [...above, ...body.slice(0, first), ...summary]),
		...known,
	};
	const dataWidth = Math.max(0, ...data.map((row) => row.length));
	const titleRows = (isDescribed ? [] : rows.slice(0, first))
		.filter(
			(row, index) => !facts.has(index) && !/^[-=+|\s,]*[-=]{3}[-=+|\s,]*$/.test(row.join().slice(0, 500)),
		)
		.map((row) => (isNumbering(row) ? [] : alignTitles(row, dataWidth, separator)));
	// NumPy writes the header row as a comment.
	const commented = split(above.at(-1)?.replace(/^[#%]\s*/, "") ?? "");
	const isHeader =
		commented.length === dataWidth && commented.every((cell) => /^\s*\p{L}[^:=]*$/u.test(cell));
	if (isHeader && dataWidth > 1 && !isDescribed && head.names === null) titleRows.unshift(commented);
	// Rows may omit their trailing empty cells.
	const width = Math.max(dataWidth, 1 + (titleRows.at(-1)?.findLastIndex((cell) => cell.trim() !== "") ?? 0));

	if (width > MAX_COLUMNS)
		throw unreadable(
			file,
			phrase`more than ${MAX_COLUMNS} columns`,
			phrase`Save it with one line per sample.`,
		);
	const { names, units } = titlesOf(titleRows, width, dataWidth, head);
	if (first > 0 && isNumbering(rows[0]!))
		reading.note("layout_assumed", phrase`${file}: the first row was assumed to number the columns.`);
	const column = (index: number): string[] =>
		data.flatMap((row) => ((row[index] ?? "").trim() === "" ? [] : [row[index]!]));
	const intervalLists = [...names.keys()].filter((index) => hasIntervalLists(names[index]!, column(index)));
	// The commas in these lists must not determine the decimal separator.
	for (const index of intervalLists) for (const row of data) row[index] = row[index]?.match(/\d+/)?.[0] ?? "";
	const number = numberReader(
		data.flat(),
		file,
		head.origins.length > 0 ? "point" : (reading.options.decimal ?? known.decimal),
		reading,
	);
	const context: TableSample = { column, file, head, names, number, reading, rows: data, units };
	for (const name of names) noteChannel(name, reading);
	const findTime = () => findTimeColumn(context) ?? findBeatColumn(context) ?? findUntitledTime(context);
	const time = isDescribed ? null : findTime();
	const isOwn = head.origins.length > 0;
	const indices = Array.from({ length: width }, (_, index) => index).filter(
		(index) =>
			!time?.columns.includes(index) &&
			head.names?.[index] !== null &&
			!isDuplicateTime(context, index, time !== null),
	);
	const isOmitted = (index: number): boolean =>
		!isOwn &&
		(PERSONAL_LABEL.test(names[index]!) ||
			(time?.others.includes(index) === true && /^timestamp/i.test(names[index]!)));
	const all = indices.flatMap((index) => valueColumn(context, index));
	// In a wide table written by Sensocto, "signal" and "value" are ordinary column names.
	const long = isDescribed || (isOwn && !names.includes("attribute_id")) ? null : longOf(context, all);
	const probe = time && findTime();
	const times = probe && Float64Array.from(data, probe.read);
	const person =
		isOwn || isDescribed
			? null
			: findPersonColumn(
					context,
					all.filter(({ index }) => index !== long?.signal && !isOmitted(index)),
					long === null ? times : null,
				);
	const columns = all.filter(({ index }) => !isOmitted(index));
	const used = long && [long.signal, long.value, long.sensor ?? person, long.unit];
	const omitted = all.filter(({ index }) => (used === null ? isOmitted(index) : !used.includes(index)));
	const listed = omitted.slice(0, 20).map(({ name }) => name);
	if (listed.length > 0)
		reading.note("left_out", phrase`${file}: these columns were not imported: ${listed.join(", ")}.`);
	const stamps = times?.filter(
		(stamp, row) => !Number.isNaN(stamp) && (person === null || data[row]![person] === data[0]![person]),
	);
	const isBeats = !!time && !!stamps && long === null && !isOwn && listsBeats(context, time, stamps, columns);
	if (isBeats) reading.note("layout_assumed", phrase`${file}: each row was assumed to be a heartbeat.`);
	reading.isSingle =
		long === null &&
		columns.filter((each) => each.kind === "number" && column(each.index).length > data.length / 2).length ===
			1;
	if (!isOwn && !isDescribed) checkLayout(context, long ? [] : columns, time !== null);
	const isSampled = long === null && !isBeats && columns.some(({ kind }) => kind === "number");
	return {
		...timingOf(context, time, stamps ?? new Float64Array(0), isSampled),
		isElapsed: time?.isRelative === true && !time.isClock,
		separator,
		number,
		headLines: above.length + starts[first]!,
		width,
		columns,
		device: head.device === null ? null : { key: head.device, name: head.device },
		person,
		intervalLists,
		packet: isOwn || !stamps ? [] : packetColumns(context, columns, stamps),
		listsBeats: isBeats,
		isSummary: (row) => hasSummaryLabel(row) || (time === null && long === null && TOTAL.test(row[0]!)),
		long: long && { ...long, sensor: long.sensor ?? person },
		origins: head.origins,
	};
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
	const texts = columns.filter(
		({ index, kind }) => kind === "text" && filterIfMajority(column(index), hasNumber),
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

/** Joins rows that contain quoted line breaks. Returns the rows and the line on which each starts. */
function joinQuotedRows(lines: readonly string[], separators: string): { body: string[]; starts: number[] } {
	const found = { body: [] as string[], starts: [] as number[] };
	let open: string[] = [];
	for (const [index, line] of lines.entries()) {
		if (open.length === 0) found.starts.push(index);
		open.push(line);
		if (endsInQuotes(line, separators, open.length > 1)) continue;
		found.body.push(open.join("\n"));
		open = [];
	}
	found.body.push(...open);
	return found;
}

/** Collapses runs of whitespace in a space-separated table, and removes single quotes that mark cells as text. */
export function tidy(line: string, separator: string): string {
	if (line.charCodeAt(0) === 39)
		return line.replace(/(?<=^|,)'([^',]*)'(?=,|$)/g, "$1").replace(/^'(?=\d)/, "");
	return separator === " " ? line.trim().replace(/\s+/g, " ") : line;
}

/** Returns the separator that splits the most lines into the same number of cells. */
function separatorOf(lines: readonly string[]): string {
	const sampled = lines
		.filter((line, index) => line.trim() !== "" && !(index < MAX_FACT_ROWS && isFact(line)))
		.slice(0, SAMPLE_ROWS);
	let best = { score: 0.5, separator: "," };
	for (const separator of SEPARATORS) {
		// Dates and times contain spaces, so any other separator that fits takes precedence.
		if (separator === " " && best.score > 0.8 && best.separator !== ",") break;
		const counts = sampled.map((line) => cellsOf(tidy(line, separator), separator).length);
		const last = counts.slice(-10);
		const overall = mode(counts);
		const commonest = overall > 1 ? overall : mode(last);
		if (commonest < 2) continue;
		// If the rows contain a comma but the header does not, it is a decimal comma.
		const isDecimal =
			separator === "," && commonest === 2 && counts[0] === 1 && /^[^,;\t]*[a-z]/i.test(sampled[0]!);
		const words = separator === " " && sampled.slice(-10).some((line) => /[a-z]{3}/i.test(line));
		const share = (test: (count: number) => boolean): number => counts.filter(test).length / counts.length;
		// Rows that omit their trailing cells have different lengths.
		const score = Math.max(
			share((count) => count === commonest),
			separator === " " ? 0 : 0.9 * share((count) => count > 1),
			// A short table can have more lines of metadata than rows.
			last.length === 10 && last.every((count) => count === commonest) && separator !== " " ? 0.7 : 0,
		);
		if (score > best.score + 0.05 && !isDecimal && !words) best = { score, separator };
	}
	return best.separator;
}

function mode(counts: readonly number[]): number {
	const times = Map.groupBy(counts, (count) => count);
	let commonest = 0;
	let maxCount = 0;
	for (const [count, { length }] of times) if (length > maxCount) [commonest, maxCount] = [count, length];
	return commonest;
}

const isValue = (cell: string): boolean =>
	typeof readNumberText(cell.replace(/(?<=\d),(?=\d)/, ".")) === "object" ||
	/^\s*\d[\d.:/\-TZ+ ]*\d/.test(cell);

/** Returns the typical number of cells of the rows with values, and whether their first cell is a value. */
function shapeOf(rows: readonly (readonly string[])[]): { width: number; startsWithValue: boolean } {
	const data = rows.filter((row) => row.some(isValue));
	const last = data.slice(-Math.ceil(data.length / 2));
	return {
		width: mode(data.map((row) => row.length)),
		startsWithValue: filterIfMajority(last, (row) => isValue(row[0]!)) !== undefined,
	};
}

/** Returns the indices of the metadata rows above the table. They have a label in a column that otherwise has values. */
function factRows(lines: readonly string[], rows: readonly (readonly string[])[]): Set<number> {
	const isPair = (index: number): boolean =>
		rows[index]!.filter((cell) => !/^\s*(?:k?Hz)?$/i.test(cell)).length <= 2;
	const facts = new Set(
		lines.slice(0, MAX_FACT_ROWS).flatMap((line, index) => (isPair(index) && isFact(line) ? [index] : [])),
	);
	// A summary can precede the samples as a small table of its own, with a different header.
	const titles = rows
		.slice(0, Math.min(MAX_FACT_ROWS, rows.length / 2))
		.map((row) => (row.length > 1 && !row.some(isValue) ? row.join() : ""));
	const header = titles.findLastIndex(
		(title, index) => title !== "" && rows[index]!.some(isTimeTitle) && titles.indexOf(title) === index,
	);
	if (header > 1 && titles[header - 1] === "" && titles[0] !== "" && !isValue(rows[1]![0]!))
		return new Set(rows.slice(0, header).keys());
	if (facts.size === 0) return facts;
	const { startsWithValue, width } = shapeOf(rows.filter((_, index) => !facts.has(index)));
	return startsWithValue || width > 2 ? facts : new Set();
}

/** Returns the index of the first data row, or -1. */
function firstDataRow(rows: readonly (readonly string[])[], facts: ReadonlySet<number>): number {
	const { startsWithValue, width } = shapeOf(rows.filter((_, index) => !facts.has(index)));
	// Column headers can be numbers, such as channels or wavelengths.
	const isHeader = (row: readonly string[], index: number): boolean =>
		!row.some(isValue) ||
		(index === 0 && isNumbering(row) && (row[0] === "" || !/^[01]$|^0\.0/.test(rows[1]?.[0] ?? "0"))) ||
		(!isValue(row[0]!) &&
			row.some((cell, at) => TIME_NAME.test(cell) && isValue(rows[index + 1]?.[at] ?? "")));
	const typical = rows.findIndex((row, index) => {
		if (facts.has(index) || isComment(row[0]!) || isHeader(row, index)) return false;
		if (startsWithValue && row[0]!.trim() !== "" && !isValue(row[0]!)) return false;
		const filled = row.filter((cell) => cell.trim() !== "");
		const values = filled.filter(isValue).length;
		return (
			values > 0 &&
			row.length >= Math.min(width, 2) &&
			values >= Math.min(filled.length / 4, 2) &&
			(row.length === width || width < 2)
		);
	});
	// Shorter rows and rows with an invalid time are data too if they are below the header.
	const header = rows.findLastIndex((row, index) => {
		const isWide = row.filter((cell) => cell.trim() !== "").length > width / 2 && !/^#/.test(row[0]!);
		return index < typical && (facts.has(index) || (isWide && isHeader(row, index)));
	});
	if (header === -1 || facts.has(header)) return typical;
	return rows.findIndex(
		(row, index) => index > header && !isComment(row[0]!) && (row.some(isValue) || /^#/.test(row[0]!)),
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

function valueColumn(
	{ column, file, head, names, number, units }: TableSample,
	index: number,
): ValueColumn[] {
	const cells = column(index);
	const title = names[index]!;
	if (cells.length === 0 && title === "") return [];
	// Without a header, a constant word can name the number after it.
	const [word = "", other] = new Set(title === "" ? column(index - 1) : []);
	const label = other === undefined && findAttributeType(word.trim()) && word.trim();
	const origin = head.origins.find((each) => withoutUnit(each.column) === title);
	const numbers = filterIfMajority(cells, (cell) => number(cell) !== undefined);
	const inCells = new Set(numbers?.map(unitIn));
	const stated = head.unit === "counts" || mayBeVoltage(title) ? head.unit : null;
	const shared = inCells.size === 1 ? [...inCells][0] : undefined;
	return [
		{
			index,
			name: title || label || stem(file, index, names.filter(Boolean).length + 1),
			unit: origin === undefined ? (units[index] ?? shared ?? stated) : origin.unit,
			kind: origin?.kind ?? (cells.length === 0 ? "unknown" : numbers ? "number" : "text"),
			...(origin !== undefined && { origin }),
		},
	];
}

function unitIn(cell: string): string | undefined {
	const read = readNumberText(cell, isCellUnit);
	return typeof read === "object" ? read.unit : undefined;
}

function stem(file: string, index: number, columns: number): string {
	const name = baseName(file);
	return columns > 1 || index > 0 ? `${name} ${index + 1}` : name;
}
