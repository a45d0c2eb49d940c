import { type JsonRecord, LIMITS, readNumberText, readState, readTimestamp } from "@sensocto/protocol";
import { isTimeName, roleOf } from "../recipe/names.ts";
import type { Recipe } from "../recipe/recipe.ts";
import { Reading } from "../recording/recording.ts";
import { isUnreadable } from "../recording/unreadable.ts";
import { isComment, tidy } from "../table/cells.ts";
import { isTimeTitle, isUnitRow, numbering, splitTitle } from "../table/column-titles.ts";
import { findRecordTimes } from "../table/record-times.ts";
import { repeatedBy } from "../table/repeated-header.ts";
import { suggestRows } from "../table/suggest-rows.ts";
import { isLog, LogRecords } from "../table/text-log.ts";

const NUMBER = /^-?\d+(\.\d+)?([eE][-+]?\d+)?$/;

/** Characters that occur in markup, logs and other protocols, but not in column names. */
const NOT_A_NAME = /[<>{}=|$]|:\s|:\d/;

/** The first line that specifies the separator for Excel. A spreadsheet may pad it. */
const SEPARATOR_HINT = /^"?sep=([,;|\t])"?[,;\t]*\r?\n(?!"?sep=)/i;

/** Number of rows below the first that can be the real header. */
const MAX_TITLE_ROWS = 20;

/** The rows of a table. */
export interface Table {
	/** One object per row. Empty cells are omitted. */
	readonly rows: readonly JsonRecord[];
	/** Number of the first row that has more cells than the header, if any. */
	readonly longRow: number | undefined;
	/** Number of the first line of a log that has no readable values, if any. */
	readonly skippedLine?: number;
}

/** Number of lines, and of their characters, from which a layout is suggested. */
const SAMPLE = { lines: 200, length: 65_536 };

interface Column {
	readonly name: string;
	readonly unit?: string | null | undefined;
}

/**
 * Parses a table. Returns undefined for other text.
 *
 * A plain table is CSV (RFC 4180, or separated by semicolons or tabs) with the header in its first line that does not start
 * with `#`, or below a title. Any other layout that a file can have, including a log, is read if its rows have dates.
 */
export function readTable(text: string, rows: Recipe["rows"] = {}): Table | undefined {
	const hint = SEPARATOR_HINT.exec(text);
	if (hint !== null) return readTable(text.slice(hint[0].length), { delimiter: hint[1], ...rows });
	const plain = plainTable(text, rows);
	const first = Object.values(plain?.rows[0] ?? {}).map(String);
	const hasUnitRow = isUnitRow(first) && !first.some(isValue);
	if (plain !== undefined && !hasUnitRow && !plain.hasTitle) return plain;
	const table = suggestedTable(text, rows.delimiter);
	return table !== undefined && findRecordTimes(table.rows) !== undefined ? table : plain;
}

/** Reads a text with the layout that the import would suggest. */
function suggestedTable(text: string, delimiter: string | undefined): Table | undefined {
	const lines = text.split(/\r\n?|\n/);
	const sample = text.slice(0, SAMPLE.length).split(/\r\n?|\n/, SAMPLE.lines);
	if (delimiter === undefined && isLog(sample)) return logRecords(lines);
	try {
		const reading = new Reading(0, { recipe: { version: 1, rows: { delimiter } } });
		const { headLines, names, separator, titleRows, units } = suggestRows(sample, "", reading, {
			isMessage: true,
		});
		// Nobody would see that rows were left out, so a text with several tables stays unrecognised.
		if (reading.notes.some(({ reason }) => reason === "layout_assumed")) return undefined;
		const body = lines.slice(headLines).filter((line) => !isComment(line));
		// A time's unit is part of its notation.
		const columns = names.map((name, at) => ({ name, unit: isTimeName(name) ? null : units[at] }));
		const rows = readCells(body.map((line) => tidy(line, separator)).join("\n"), separator);
		return tableOf(
			columns,
			rows.filter((row) => !repeatedBy(row, titleRows)),
		);
	} catch (error) {
		if (isUnreadable(error)) return undefined;
		throw error;
	}
}

function logRecords(lines: readonly string[]): Table {
	const log = new LogRecords();
	const rows = [...log.read(lines), log.last].map((record) => {
		const columns = [...record.keys()].map((label) => splitTitle(label));
		return recordOf(columns, [...record.values()]);
	});
	return { rows, longRow: undefined, ...(log.skipped.count > 0 && { skippedLine: log.skipped.first }) };
}

/** Returns undefined unless the text has a header, a first row that fits it, and a number, time, switch or field to split. */
function plainTable(
	text: string,
	{ delimiter, split }: NonNullable<Recipe["rows"]>,
): (Table & { hasTitle?: true }) | undefined {
	const lines = text.replace(/^#.*(\r?\n|$)/gm, "").trimStart();
	const head = lines.slice(0, lines.search(/\r?\n|$/));
	// A single column has no separator, so that `21,5` stays one cell.
	const separator = delimiter ?? [";", "\t", ","].find((sign) => head.includes(sign)) ?? ";";
	const all = readCells(lines, separator);
	const header = split ? 0 : headerIndex(all);
	const [names = [], ...rows] = all.slice(header);
	if (
		rows.length === 0 ||
		isLong(rows[0]!, names) ||
		(names.length > 1 && rows.every(({ length }) => length === 1))
	)
		return undefined;
	if (names.some((name) => NUMBER.test(name) || NOT_A_NAME.test(name) || name.length > LIMITS.nameLength))
		return undefined;
	if (!split && !rows.some((cells) => cells.some(isValue))) return undefined;
	const numbered = numbering();
	const columns = names.map((title) => {
		const { name, unit } = splitTitle(title, "message");
		return { name: numbered(name), unit };
	});
	const isHeader = (cells: readonly string[]): boolean => names.every((name, at) => cells[at] === name);
	const data = rows.filter((cells) => !isHeader(cells));
	return { ...tableOf(columns, data), ...(header > 0 && { hasTitle: true }) };
}

/** Returns the index of the header. Rows above it are titles, which a spreadsheet pads with separators. */
function headerIndex(rows: readonly string[][]): number {
	const filled = (row: readonly string[]): number => row.filter(Boolean).length;
	let header = 0;
	for (let index = 1; index < Math.min(rows.length, MAX_TITLE_ROWS); index++) {
		const [row, above] = [rows[index]!, rows[header]!];
		if (isValue(row[0]!) || row.some((cell, at) => isValue(cell) && isTimeTitle(above[at] ?? ""))) break;
		if (row.some(isValue) || isUnitRow(row) || row.join() === above.join()) continue;
		const isPadded = row.length === above.length && filled(row) >= 2 * filled(above);
		if (isPadded || row.some(isTimeTitle)) header = index;
	}
	return header;
}

const isLong = (cells: readonly string[], header: readonly unknown[]): boolean =>
	cells.slice(header.length).some((cell) => cell !== "");

function tableOf(stated: readonly Column[], rows: readonly string[][]): Table {
	const columns = stated.map(withoutDegrees);
	return {
		rows: rows.map((cells) => recordOf(columns, cells)),
		longRow: rows.findIndex((cells) => isLong(cells, columns)) + 1 || undefined,
	};
}

/** Only plain numbers form a position, and these are in degrees. */
function withoutDegrees(column: Column): Column {
	const role = roleOf(column.name, 0);
	const isInDegrees = /^(?:°|deg(?:rees?)?)(?:[ _]?(?:n|north|e|east))?$/i.test(column.unit ?? "");
	return isInDegrees && (role === "latitude" || role === "longitude") ? { name: column.name } : column;
}

function recordOf(columns: readonly Column[], cells: readonly string[]): JsonRecord {
	const entries: [string, unknown][] = [];
	for (const [k, { name, unit }] of columns.entries()) {
		const cell = cells[k];
		if (cell === undefined) break;
		if (cell === "" || name === "") continue;
		const value = NUMBER.test(cell) ? Number(cell) : cell;
		entries.push([name, unit ? { value, unit } : value]);
	}
	return Object.fromEntries(entries);
}

function isValue(cell: string): boolean {
	if (cell === "") return false;
	return (
		readNumberText(cell) !== "words" || (readTimestamp(cell) ?? readState([false, true], cell)) !== undefined
	);
}

/** Returns the cells of all non-empty lines. Quoted cells may contain separators, line breaks and doubled quotes. */
function readCells(text: string, separator: string): string[][] {
	const rows: string[][] = [];
	const sign = `\\u${separator.charCodeAt(0).toString(16).padStart(4, "0")}`;
	const cell = new RegExp(
		`(?:"([^"]*(?:""[^"]*){0,10000})"|([^${sign}\\r\\n]*))(${sign}|\\r?\\n|\\r|$)`,
		"y",
	);
	let row: string[] = [];
	while (cell.lastIndex < text.length) {
		const [, quoted, plain = "", end] = cell.exec(text)!;
		row.push(quoted === undefined ? plain.trim() : quoted.replaceAll('""', '"'));
		if (end === separator) continue;
		if (row.some((each) => each !== "")) rows.push(row);
		row = [];
	}
	if (row.length > 0) rows.push(row);
	return rows;
}
