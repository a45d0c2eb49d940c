import { type JsonRecord, LIMITS, readNumberText, readState, readTimestamp } from "@sensocto/protocol";

/** A column name followed by its unit, such as `Temperature [°F]`. */
const WITH_UNIT = /^(.*\S)\s*\[([^\]]+)\]$/;

const NUMBER = /^-?\d+(\.\d+)?([eE][-+]?\d+)?$/;

/** Characters that occur in markup, logs and other protocols, but not in column names. */
const NOT_A_NAME = /[<>{}=|$]|:\s|:\d/;

/** The rows of a table. */
export interface Table {
	/** One object per row. Empty cells are omitted. */
	readonly rows: readonly JsonRecord[];
	/** Number of the first row that has more cells than the header, if any. */
	readonly longRow: number | undefined;
}

/**
 * Parses CSV (RFC 4180, or separated by semicolons or tabs). Lines that start with `#` are comments. The first other line
 * is the header.
 *
 * Returns undefined unless the text has a header, a first row that fits it, and a number, time or switch in some cell.
 */
export function readTable(text: string, delimiter?: string): Table | undefined {
	const lines = text.replace(/^#.*(\r?\n|$)/gm, "").trimStart();
	const head = lines.slice(0, lines.search(/\r?\n|$/));
	// A single column has no separator, so that `21,5` stays one cell.
	const separator = delimiter ?? [";", "\t", ","].find((sign) => head.includes(sign)) ?? ";";
	const [names = [], ...rows] = readCells(lines, separator);
	const isLong = (cells: readonly string[]): boolean => cells.slice(names.length).some((cell) => cell !== "");
	if (rows.length === 0 || isLong(rows[0]!) || (names.length > 1 && rows.every(({ length }) => length === 1)))
		return undefined;
	if (names.some((name) => NUMBER.test(name) || NOT_A_NAME.test(name) || name.length > LIMITS.nameLength))
		return undefined;
	if (!rows.some((cells) => cells.some(isValue))) return undefined;
	const columns = names.map((name) => {
		const [, plain = name, unit] = WITH_UNIT.exec(name) ?? [];
		return { name: plain, unit };
	});
	const records = rows.map((cells) => {
		const entries: [string, unknown][] = [];
		for (const [k, { name, unit }] of columns.entries()) {
			const cell = cells[k];
			if (cell === undefined) break;
			if (cell === "" || name === "") continue;
			const value = NUMBER.test(cell) ? Number(cell) : cell;
			entries.push([name, unit === undefined ? value : { value, unit }]);
		}
		return Object.fromEntries(entries);
	});
	return { rows: records, longRow: rows.findIndex(isLong) + 1 || undefined };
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
