import { phrase } from "@sensocto/protocol";
import { filterIfMajority } from "../recipe/majority.ts";
import { TIME_NAME } from "../recipe/names.ts";
import type { Recipe } from "../recipe/recipe.ts";
import { namedFields } from "../recipe/row-fields.ts";
import { splitFields } from "../recording/recipe-fields.ts";
import type { Reading } from "../recording/recording.ts";
import { unreadable } from "../recording/unreadable.ts";
import {
	cellsOf,
	endsInQuotes,
	hasSummaryLabel,
	isComment,
	isValue,
	SEPARATORS,
	tidy,
	withoutQuoted,
} from "./cells.ts";
import { earlierRows, noteChangedWidth, skippedRows } from "./changed-width.ts";
import { alignTitles, hasRowNames, isNumbering, isTimeTitle, isUnitRow, titlesOf } from "./column-titles.ts";
import { isFact } from "./header-facts.ts";
import { headerBelowSettings, isLabelled } from "./listed-settings.ts";
import { commentedHeader, reportMissingHeader, wasReadWithout } from "./missing-header.ts";
import { isDecimalColumn } from "./number-cells.ts";
import { repeatedBy, startsWithRepeatedHeader, titleRowsOf } from "./repeated-header.ts";
import type { KnownLayout, TableLayout, TableSample } from "./table-layout.ts";
import { isPreambleLine, readPreamble } from "./table-preamble.ts";

/** Number of rows sampled to detect the layout. */
const SAMPLE_ROWS = 400;

/** Maximum number of columns; the same limit as in spreadsheets. */
const MAX_COLUMNS = 16_384;

/** Number of leading rows that may be metadata. */
const MAX_FACT_ROWS = 100;

/** Share of the lines that a separator must split alike. */
const MIN_SCORE = 0.5;

/** The position of a table in its file, its headers and its first rows. */
export interface TableRows
	extends Pick<TableLayout, "separator" | "headLines" | "lastLine" | "titleRows" | "valued">,
		Pick<TableSample, "head" | "names" | "units"> {
	readonly data: string[][];
}

/**
 * Finds the delimiter, the header and the first rows of a table, as far as the recipe does not specify them.
 *
 * @throws SensoctoError `unreadable_file` if there are no rows, or too many columns
 */
export function suggestRows(
	sample: readonly string[],
	file: string,
	reading: Reading,
	known: KnownLayout,
	headerLine = reading.recipe.rows?.header_line ?? known.series?.headerLine,
): TableRows {
	const { delimiter, first_line: firstLine } = reading.recipe.rows ?? {};
	const isDescribed = known.headLines !== undefined;
	const topLine = headerLine || (headerLine === 0 ? firstLine : undefined);
	const headEnd =
		topLine !== undefined
			? topLine - 1
			: (known.headLines ?? sample.findIndex((line) => line.trim() !== "" && !isPreambleLine(line)));
	const above = headEnd === -1 ? sample : sample.slice(0, headEnd);
	const lines = sample.slice(above.length);
	const statedSeparator = known.separator ?? delimiter ?? readPreamble(above).separator;
	const separator =
		statedSeparator ??
		(isDecimalColumn(lines, file, reading) ? ";" : separatorOf(joinQuotedRows(lines, "\t;|,").body, known));
	const { body, starts } = joinQuotedRows(lines, separator);
	const split = (line: string): string[] => cellsOf(tidy(line, separator), separator);
	const rows = body.map(split);
	const facts = headerLine === undefined ? factRows(body, rows) : new Set<number>();
	const findFirst = (): number => {
		if (firstLine !== undefined) return starts.findIndex((start) => above.length + start + 1 >= firstLine);
		if (!isDescribed && headerLine === undefined) return firstDataRow(rows, facts);
		const firstWith = (test: (row: string[]) => boolean): number =>
			rows.findIndex((row, index) => (index > 0 || !headerLine) && test(row));
		const hasDigit = (row: string[]): boolean => row.some((cell) => /\d/.test(cell));
		const isSplit = Boolean(reading.recipe.rows?.split);
		const found = firstWith((row) => row.some(isValue) || (isSplit && hasDigit(row) && !isUnitRow(row)));
		// The user can extract numbers from text only after its columns are listed.
		return found === -1 && headerLine !== undefined ? firstWith(hasDigit) : found;
	};
	const typical = findFirst();
	const isOpen = !isDescribed && (headerLine ?? firstLine) === undefined;
	const earlier = isOpen && typical > 0 && !known.isMessage ? earlierRows(rows, typical) : undefined;
	const first = earlier?.first ?? typical;
	// If the rows have few plain numbers, only the fields in the recipe reveal the header.
	const named = isDescribed || headerLine !== undefined ? undefined : namedHeader(rows, reading.recipe);
	const withNamedHeader = (row: number): TableRows =>
		suggestRows(sample, file, reading, known, above.length + starts[row]! + 1);
	if (first === -1 && named !== undefined) return withNamedHeader(named.row);
	if (isOpen && startsWithRepeatedHeader(rows) && !wasReadWithout(rows[0]!, file, reading))
		return withNamedHeader(0);
	const later = isOpen && first !== -1 ? largerTable(rows, typical) : undefined;
	// With a given rate, rows need neither a date nor a number at their start.
	const maySkipSettings = isOpen && later === undefined && reading.options.rateHz === undefined;
	const belowSettings =
		maySkipSettings && (first === -1 || isLabelled(rows[first]!))
			? headerBelowSettings(body, Math.max(0, first), statedSeparator ? [separator] : SEPARATORS)
			: undefined;
	if (belowSettings !== undefined) {
		const line = above.length + starts[belowSettings]! + 1;
		reading.note("left_out", phrase`${file}: the lines above the header in line ${line} were not imported.`);
		return withNamedHeader(belowSettings);
	}
	if (first === -1)
		throw unreadable(
			file,
			phrase`no row of numbers`,
			phrase`A table needs a column of numbers, and either a time column or a sampling rate. If the numbers are among words, set the delimiter and the header line.`,
		);
	if (later !== undefined) {
		const line = above.length + starts[later.header]! + 1;
		const lastLine = later.next === undefined ? undefined : above.length + starts[later.next]!;
		reading.note(
			"layout_assumed",
			phrase`${file} has several tables. The one with its header in line ${line} was read.`,
		);
		return { ...suggestRows(sample.slice(0, lastLine), file, reading, known, line), lastLine };
	}
	const filled = rows
		.slice(first, typical + SAMPLE_ROWS)
		.filter((row) => row.some((cell) => cell.trim() !== "") && !isComment(row[0]!));
	// A word such as "total" or "min" marks a summary row only in a column of values. In a text column, it is a name or a
	// unit.
	const valued = filled[0]?.flatMap((cell, index) => (isValue(cell) ? [index] : [])) ?? [];
	const preceding = (isDescribed ? [] : rows.slice(0, first)).filter((_, index) => !facts.has(index));
	const leading = earlier?.header === undefined ? preceding : [earlier.header];
	const titleRows = titleRowsOf(firstLine === undefined ? leading : leading.slice(0, 1), valued);
	const data = filled.filter((row) => !hasSummaryLabel(row, valued) && !repeatedBy(row, titleRows));
	// A summary can have its labels in one row and their values in the next.
	const summary =
		facts.has(1) && !rows[0]!.some(isValue) ? rows[0]!.map((label, at) => `${label}: ${rows[1]![at]}`) : [];
	const head = {
		...readPreamble(isDescribed ? [] : [...above, ...body.slice(0, first), ...summary]),
		...known,
	};
	const dataWidth = Math.max(0, ...data.map((row) => row.length));
	const titledWidth = earlier === undefined ? dataWidth : rows[first]!.length;
	const detected = leading
		.filter((row) => !/^[-=+|\s,]*[-=]{3}[-=+|\s,]*$/.test(row.join().slice(0, 500)))
		// A recipe can skip the first rows.
		.filter((row) => firstLine === undefined || !row.some(isValue))
		.map((row) => (isNumbering(row) ? [] : alignTitles(row, dataWidth, separator)));
	const commented =
		isDescribed || head.names !== null
			? undefined
			: (commentedHeader(above, separator, dataWidth, file, reading) ??
				commentedHeader(above, separator, titledWidth, file, reading));
	if (commented !== undefined) detected.unshift(commented);
	const chosen = headerLine
		? [split(body[0]!.replace(/^[#%]\s*(?=\w)/, "")), ...rows.slice(1, first).filter(isUnitRow).slice(0, 1)]
		: [];
	const headers = headerLine === undefined ? detected : chosen;
	const lacksFirstTitle =
		headers.length === 1 &&
		headers[0]!.length === dataWidth - 1 &&
		hasRowNames(body.slice(first, first + SAMPLE_ROWS).filter(Boolean));
	const titles = lacksFirstTitle ? [["", ...headers[0]!]] : headers;
	// Rows may omit their trailing empty cells.
	const width = Math.max(dataWidth, 1 + (titles.at(-1)?.findLastIndex((cell) => cell.trim() !== "") ?? 0));

	if (width > MAX_COLUMNS)
		throw unreadable(
			file,
			phrase`more than ${MAX_COLUMNS} columns`,
			phrase`Save it with one line per sample.`,
		);
	const { names, units: stated } = titlesOf(titles, width, titledWidth, head, (name) =>
		Boolean(reading.columnOf(name) ?? reading.storedOf({ name, unit: null, rateHz: null })),
	);
	const units = stated.map((unit, index) => unit ?? known.unitOf?.(names[index]!) ?? null);
	if (named !== undefined && !names.includes(named.field)) return withNamedHeader(named.row);
	if (lacksFirstTitle) head.names = [null, ...names.slice(1)];
	const lineOf = (row: number): number => above.length + starts[first + row]! + 1;
	// The columns of a table that was generated from a log or from JSON have no header that the user could choose.
	const isGenerated = known.separator !== undefined && known.isSheet !== true;
	if (headerLine === undefined && !isDescribed && !isGenerated && names.every((name) => name === ""))
		reportMissingHeader(rows.slice(first, first + SAMPLE_ROWS), lineOf, file, reading);
	const skipped = isOpen ? skippedRows(rows, first, facts).map((row) => lineOf(row - first)) : [];
	if (skipped.length > 0)
		reading.note(
			"left_out",
			phrase`${file}: the values above line ${lineOf(0)} were skipped, starting in line ${skipped[0]!}. If they are samples, set the header line.`,
		);
	if (!isDescribed && !isGenerated && !known.isMessage)
		noteChangedWidth(data, names, (row) => lineOf(rows.indexOf(row) - first), file, reading);
	if (first > 0 && !headerLine && isNumbering(rows[0]!))
		reading.note("layout_assumed", phrase`${file}: the first row was assumed to number the columns.`);
	return { data, head, headLines: above.length + starts[first]!, names, separator, titleRows, units, valued };
}

/** Finds the first row that contains a field of the recipe. */
function namedHeader(rows: readonly string[][], recipe: Recipe): { row: number; field: string } | undefined {
	const fields = [...namedFields(recipe), ...splitFields(recipe.rows)];
	for (const [row, cells] of rows.slice(0, fields.length > 0 ? MAX_FACT_ROWS : 0).entries()) {
		const field = fields.find((each) => cells.includes(each));
		if (field !== undefined) return { row, field };
	}
	return undefined;
}

/** Finds a later table that has most of the rows. Returns the indices of its header and of the next table's. */
function largerTable(
	rows: readonly (readonly string[])[],
	first: number,
): { header: number; next: number | undefined } | undefined {
	const isBlank = (row: readonly string[]): boolean => row.every((cell) => cell.trim() === "");
	const isHeader = (row: readonly string[]): boolean =>
		row.filter(Boolean).length > 1 && row.some(isTimeTitle) && !row.some(isValue);
	const headers = [...rows.keys()].filter(
		(at) => at > first && isBlank(rows[at - 1]!) && isHeader(rows[at]!),
	);
	const header = headers.find((at, k) => (headers[k + 1] ?? rows.length) - at >= rows.length / 2);
	if (header === undefined) return undefined;
	const repeatsHeader = (row: readonly string[]): boolean => row.join() === rows[header]!.join();
	if (rows.slice(0, first).some(repeatsHeader)) return undefined;
	return { header, next: headers.find((at) => at > header && !repeatsHeader(rows[at]!)) };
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

/** Returns the separator that splits the most lines into the same number of cells. */
function separatorOf(lines: readonly string[], { isMessage }: KnownLayout): string {
	const sampled = lines
		.filter((line, index) => line.trim() !== "" && !(index < MAX_FACT_ROWS && isFact(line)))
		.slice(0, SAMPLE_ROWS);
	let best = { score: MIN_SCORE, separator: "," };
	for (const separator of SEPARATORS) {
		// Dates and times contain spaces, so any other separator that fits takes precedence.
		if (separator === " " && best.score > 0.8 && best.separator !== ",") break;
		if (
			separator === " " &&
			best.score > 0.8 &&
			!isMessage &&
			filterIfMajority(sampled, hasSpacesOnlyInDates)
		)
			break;
		const counts = sampled.map((line) => cellsOf(tidy(line, separator), separator).length);
		const last = counts.slice(-10);
		const overall = mode(counts);
		const commonest = overall > 1 ? overall : mode(last);
		if (commonest < 2) continue;
		// If the rows contain a comma but the header does not, it is a decimal comma.
		const isDecimal =
			separator === "," && commonest === 2 && counts[0] === 1 && /^[^,;\t]*[a-z]/i.test(sampled[0]!);
		const words = separator === " " && sampled.slice(-10).some(hasLooseWords);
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
	const hasNoFit = best.score === MIN_SCORE && !isMessage;
	return hasNoFit && filterIfMajority(sampled, isSpacedValues) ? " " : best.separator;
}

const hasSpacesOnlyInDates = (line: string): boolean =>
	!/\s/.test(line.trim().replace(/\d \d\d?:\d\d| [AP]M\b/g, ""));

function isSpacedValues(line: string): boolean {
	const cells = line.trim().split(/\s+/);
	return cells.length > 1 && cells.every(isValue);
}

/** Returns whether a line has words that are not cells. R quotes its texts, except for its logical values. */
const hasLooseWords = (line: string): boolean =>
	/[a-z]{3}/i.test(
		line.startsWith('"') ? withoutQuoted(line).replace(/ (?:TRUE|FALSE|NaN|-?Inf)\b/g, "") : line,
	);

function mode(counts: readonly number[]): number {
	const times = Map.groupBy(counts, (count) => count);
	let commonest = 0;
	let maxCount = 0;
	for (const [count, { length }] of times) if (length > maxCount) [commonest, maxCount] = [count, length];
	return commonest;
}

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
