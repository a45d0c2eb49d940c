import { isMissing, phrase, readAttributeName } from "@sensocto/protocol";
import { namedFields } from "../recipe/row-fields.ts";
import { baseName } from "../recording/base-name.ts";
import type { Reading } from "../recording/recording.ts";
import { unreadable } from "../recording/unreadable.ts";
import { cellsOf, isValue, tidy } from "./cells.ts";
import { fieldName } from "./table-recipe.ts";

/** Number of leading data rows among which a header may have been overlooked. */
const SEARCHED_ROWS = 30;

const filled = (row: readonly string[]): string[] => row.filter((cell) => cell.trim() !== "");

/** Returns whether the recipe or the target sensor comes from a file that was read without these titles. */
export function wasReadWithout(
	titles: readonly string[],
	file: string,
	{ recipe, stored }: Reading,
): boolean {
	const fields = new Set([...namedFields(recipe), ...Object.keys(recipe.columns ?? {})]);
	const isNumbered = (index: number): boolean => {
		const id = stored.size > 0 && readAttributeName(`${baseName(file)} ${index + 1}`)?.id;
		return fields.has(fieldName("", index)) || stored.has(id || "");
	};
	return titles.some((title, index) => title.trim() !== "" && isNumbered(index));
}

/**
 * Returns the header if it looks like the last of these comments. NumPy writes its header as a comment, and loggers call
 * the column of row numbers `#`.
 */
export function commentedHeader(
	comments: readonly string[],
	separator: string,
	width: number,
	file: string,
	reading: Reading,
): string[] | undefined {
	if (width < 2) return undefined;
	const split = (line = ""): string[] => cellsOf(tidy(line, separator), separator);
	const uncommented = split(comments.at(-1)?.replace(/^[#%]\s*/, ""));
	if (uncommented.length === width && uncommented.every((cell) => /^\s*\p{L}[^:=]*$/u.test(cell)))
		return uncommented;
	if (separator === " ") return undefined;
	const titles = split(comments.findLast((line) => line.trim() !== ""));
	const isWide = titles.length >= width && filled(titles).length > Math.max(1, width / 2);
	const isHeader = isWide && /^#(?:\p{L}+\.?| ?)$/u.test(titles[0]!) && !titles.some(isValue);
	return isHeader && !wasReadWithout(titles, file, reading) ? titles : undefined;
}

/**
 * Reports that a table has no header, and the line that may be one.
 *
 * @param rows the rows that were taken for data
 * @param lineOf returns the line number of one of them
 * @throws SensoctoError `unreadable_file` if the rows above that line are too short to be samples, and the file continues no sensor
 */
export function reportMissingHeader(
	rows: readonly (readonly string[])[],
	lineOf: (row: number) => number,
	file: string,
	reading: Reading,
): void {
	const later = rows.slice(rows.length >> 1).filter((row) => filled(row).length > 0);
	const width = later.map((row) => filled(row).length).sort((a, b) => a - b)[later.length >> 1] ?? 0;
	const isWord = (cell = ""): boolean => /^\W*\p{L}/u.test(cell) && !isMissing(cell.trim());
	const isNumeric = (column: number): boolean =>
		later.filter((row) => isWord(row[column])).length < later.length / 4;
	const isTitles = (row: readonly string[]): boolean => {
		const words = new Set(row.filter((cell, column) => isWord(cell) && isNumeric(column)));
		return words.size > 1 && words.size >= width / 2;
	};
	const at = rows.slice(0, SEARCHED_ROWS).findLastIndex(isTitles);
	if (at === -1) {
		reading.note(
			"layout_assumed",
			phrase`${file}: no header was found, so the signals are named after the file. If it has one, set the header line.`,
		);
		return;
	}
	// A line that starts with a time or a number is rather a logger's message. A sensor's earlier files were read without a header.
	const mayBeData = /^\W*\d/.test(rows[at]![0] ?? "") || reading.stored.size > 0;
	if (filled(rows[0]!).length <= width / 2 && !mayBeData)
		throw unreadable(
			file,
			phrase`numbers in line ${lineOf(0)}, above a possible header in line ${lineOf(at)}`,
			phrase`Set the header line in the recipe, or 0 if there is none.`,
		);
	reading.note(
		"layout_assumed",
		phrase`${file}: no header was found above the first numbers. If line ${lineOf(at)} is the header, set the header line.`,
	);
}
