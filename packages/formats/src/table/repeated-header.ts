import { isMissing } from "@sensocto/protocol";
import { isValue } from "./cells.ts";

/** A row of names or units above a table, which a logger may write again between the rows. */
export interface TitleRow {
	/** The cells that identify it: those before the first title that is a number or a time. */
	readonly words: readonly string[];
	readonly cells: readonly string[];
}

/** Number of rows directly above the data that can be titles: names, units and a further description. */
const MAX_TITLE_ROWS = 3;

/** Number of leading words by which a row that also has numbers is recognised as a header. */
const MIN_WORDS = 3;

/** Returns a row without spaces around its cells, and without empty cells at its end. */
export function trimmed(row: readonly string[]): string[] {
	const cells = row.map((cell) => cell.trim());
	return cells.slice(0, cells.findLastIndex(Boolean) + 1);
}

function titleRowOf(row: readonly string[]): TitleRow {
	const cells = trimmed(row);
	const end = cells.findIndex(isValue);
	return { cells, words: end === -1 ? cells : cells.slice(0, end) };
}

const isWord = (cell = ""): boolean => cell !== "" && !isMissing(cell);

/**
 * Returns the rows above a table that cannot be mistaken for data when they occur again.
 *
 * @param valued the indices of the columns in which the data has numbers or times
 */
export const titleRowsOf = (above: readonly (readonly string[])[], valued: readonly number[]): TitleRow[] =>
	above
		.slice(-MAX_TITLE_ROWS)
		.map(titleRowOf)
		.filter(({ words }) => valued.some((index) => isWord(words[index])));

/** Returns the title row that a row repeats, if any. */
export const repeatedBy = (row: readonly string[], titleRows: readonly TitleRow[]): TitleRow | undefined =>
	titleRows.find(({ words }) => words.every((word, index) => (row[index] ?? "").trim() === word));

/** Returns whether a row that starts like a title row continues with other titles. */
export const hasOtherTitles = (row: readonly string[], { cells }: TitleRow): boolean =>
	trimmed(row).join() !== cells.join();

/** Returns whether the first row is a header although some titles are numbers or times. Its repetition reveals it. */
export function startsWithRepeatedHeader([first = [], second = [], ...rest]: readonly string[][]): boolean {
	const header = titleRowOf(first);
	if (header.words.length === header.cells.length) return false;
	const titled = header.words.filter((word, index) => isWord(word) && isValue(second[index] ?? ""));
	return titled.length >= MIN_WORDS && rest.some((row) => repeatedBy(row, [header]));
}
