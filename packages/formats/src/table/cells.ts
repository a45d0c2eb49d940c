import { readNumberText } from "@sensocto/protocol";

/** The separators of cells, in order of preference. */
export const SEPARATORS = ["\t", ";", "|", ",", " "] as const;

/**
 * Splits a line into cells. Quoted cells may contain separators and doubled quotes. The caller must already have joined
 * lines that break inside quotes.
 */
export function cellsOf(line: string, separator: string): string[] {
	const cells: string[] = [];
	let at = 0;
	for (;;) {
		if (at < line.length && line.charCodeAt(at) === 34) {
			let cell = "";
			let from = at + 1;
			let to = line.indexOf('"', from);
			while (to !== -1 && line.charCodeAt(to + 1) === 34) {
				cell += line.slice(from, to + 1);
				from = to + 2;
				to = line.indexOf('"', from);
			}
			cell += line.slice(from, to === -1 ? line.length : to);
			cells.push(cell);
			at = to === -1 ? -1 : line.indexOf(separator, to);
		} else {
			const end = line.indexOf(separator, at);
			cells.push(line.slice(at, end === -1 ? line.length : end));
			at = end;
		}
		if (at === -1) return cells;
		at += separator.length;
	}
}

/**
 * Returns whether a quoted cell continues on the next line. Only a quote at the start of a cell opens a quoted cell, so
 * `5" pipe` is plain text.
 *
 * @param separators characters that each end a cell
 * @param wasOpen whether the line starts inside a quoted cell
 */
export function endsInQuotes(line: string, separators: string, wasOpen: boolean): boolean {
	if (!wasOpen && isComment(line)) return false;
	let isOpen = wasOpen;
	for (let at = line.indexOf('"'); at !== -1; at = line.indexOf('"', at + 1)) {
		if (!isOpen) isOpen = at === 0 || separators.includes(line[at - 1]!);
		else if (line[at + 1] === '"') at++;
		else isOpen = false;
	}
	return isOpen;
}

/** Removes the quoted cells from a line. */
export const withoutQuoted = (line: string): string => line.replace(/"[^"]*"/g, "");

/** Returns whether a line is a comment. Spreadsheet errors such as `#DIV/0!` and `#N/A` start with the same sign. */
export const isComment = (line: string): boolean =>
	line.charCodeAt(0) === 35 && !/^#(?:[A-Z][A-Z/0]*[!?]|N\/A|NV\b|#+[,;\t])/.test(line);

/** Returns whether a cell is a number, a date or a time. */
export const isValue = (cell: string): boolean =>
	typeof readNumberText(cell.replace(/(?<=\d),(?=\d)/, ".")) === "object" ||
	/^\s*\d[\d.:/\-TZ+ ]*\d/.test(cell);

/** Encodes a row of a generated tab-separated table. */
export function rowText(cells: readonly string[]): string {
	return `${cells.map((cell) => (/["\t\r\n]/.test(cell) ? `"${cell.replaceAll('"', '""')}"` : cell)).join("\t")}\n`;
}

/** Leading characters that spreadsheets interpret as a formula or an external command (CSV injection). */
const FORMULA_START = /^[=+\-@\t\r]/;
const PLAIN_NUMBER = /^[+-]?(?:\d+\.?\d*|\.\d+)(?:e[+-]?\d+)?$/i;

/**
 * Positions inside a text where a formula would start if a spreadsheet splits on semicolons or tabs and therefore
 * ignores the quotes.
 */
const INNER_FORMULA_START = /[;\t\r\n](?=[ "]*[=+\-@'])/g;

/** Encodes text as a CSV cell. Prefixes anything that a spreadsheet would run as a formula with an apostrophe. */
export function cellOf(text: string): string {
	const needsEscape = (FORMULA_START.test(text) && !PLAIN_NUMBER.test(text)) || text.startsWith("'");
	const safe = `${needsEscape ? "'" : ""}${text.replace(INNER_FORMULA_START, "$&'")}`;
	// pandas and R read an unquoted `#` as the start of a comment.
	return /[",;#\t\r\n]/.test(safe) || safe !== safe.trim() ? `"${safe.replaceAll('"', '""')}"` : safe;
}

/** Removes the apostrophes that {@link cellOf} added. */
export function textOfCell(cell: string): string {
	if (!cell.includes("'")) return cell;
	return cell.replace(/^'(?=[=+\-@\t\r'])|(?<=[;\t\r\n])'(?=[ "]*[=+\-@'])/g, "");
}

/** Encodes a comment line. Spreadsheets split it into cells too, so it escapes cells that start a formula or a quote. */
export function commentOf(text: string): string {
	return `# ${text.replace(/[\r\n]+/g, " ").replace(/[,;\t] *(?=[=+\-@"])/g, "$&'")}`;
}

/** Encodes a flat JSON object as a comment line. Uses JSON escapes where {@link commentOf} uses apostrophes. */
export function jsonCommentOf(name: string, value: object): string {
	const escaped = (sign: string): string => `\\u00${sign.charCodeAt(0).toString(16)}`;
	const json = JSON.stringify(value).replace(/"(?:[^"\\]|\\.)*"/g, (text) =>
		text.replace(/[,;](?= *[=+\-@"])/g, escaped),
	);
	return `# ${name}: ${json}`;
}

/** Collapses runs of whitespace in a space-separated table, and removes single quotes that mark cells as text. */
export function tidy(line: string, separator: string): string {
	if (line.charCodeAt(0) === 39)
		return line.replace(/(?<=^|,)'([^',]*)'(?=,|$)/g, "$1").replace(/^'(?=\d)/, "");
	return separator === " " ? line.trim().replace(/\s+/g, " ") : line;
}

/** Label of a summary row below a table. */
const SUMMARY =
	/^\s*(?:(?:grand |sub)?totals?|sum|mean|median|average|avg|min|max|summe|gesamt|mittelwert|durchschnitt)\b/i;
const TOTAL = /^\s*(?:(?:grand |sub)?totals?|sum|summe|gesamt|mean|average|mittelwert):?\s*$/i;

/** Returns whether one of these cells marks its row as a summary of the rows above it. */
export const hasSummaryLabel = (row: readonly string[], columns: readonly number[]): boolean =>
	columns.some((index) => SUMMARY.test(row[index] ?? ""));

/** Returns whether a row starts with a label such as "Total". */
export const isTotal = (row: readonly string[]): boolean => TOTAL.test(row[0]!);
