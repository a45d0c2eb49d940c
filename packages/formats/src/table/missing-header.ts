import { isMissing, phrase } from "@sensocto/protocol";
import type { Reading } from "../recording.ts";
import { unreadable } from "../unreadable.ts";

/** Number of leading data rows among which a header may have been overlooked. */
const SEARCHED_ROWS = 30;

const filled = (row: readonly string[]): string[] => row.filter((cell) => cell.trim() !== "");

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
