import { cellsOf, isValue, tidy } from "./cells.ts";
import { isTimeTitle, isUnitRow } from "./column-titles.ts";

/** A date, a time of day or a Unix time. */
export const DATED = /\d[-/.]\d+[-/.]\d|\d:\d\d|(?<![\d.,])1\d{9}/;

/** Number of lines after a header that can be empty or contain units. */
const MAX_LINES_BETWEEN = 3;

type Row = readonly string[];

const filled = (row: Row): string[] => row.filter((cell) => cell.trim() !== "");

/** Returns whether a row starts with a name. */
export const isLabelled = ([label = ""]: Row): boolean => label.trim() !== "" && !isValue(label);

/**
 * Finds the header of a table below a list of settings that has been taken for the data, because it is longer.
 *
 * @param first the index of the line that has been taken for the first row
 * @returns the index of the header's line
 */
export function headerBelowSettings(
	lines: readonly string[],
	first: number,
	separators: readonly string[],
): number | undefined {
	for (const at of lines.keys())
		for (const separator of separators) {
			const split = (line: string): Row => cellsOf(tidy(line, separator), separator);
			const header = split(lines[at]!);
			if (header.some(isValue) || filled(header).length < 2) continue;
			const below = lines.slice(at + 1, at + 2 + MAX_LINES_BETWEEN).map(split);
			const row = below.find((each) => each.some(isValue) || (filled(each).length > 0 && !isUnitRow(each)));
			if (row === undefined || !isRowOf(header, row)) continue;
			return at > first && areSettings(lines.slice(first, at), split, row) ? at : undefined;
		}
	return undefined;
}

/** Returns whether a row fits below a header, and starts with a value or has one in a time column. */
function isRowOf(header: Row, row: Row): boolean {
	const cells = filled(row);
	if (cells.length < 2 || filled(row.slice(header.length)).length > 0) return false;
	return isValue(cells[0]!) || header.some((title, at) => isTimeTitle(title) && isValue(row[at] ?? ""));
}

/** Returns whether lines mostly have a name of their own and no date, and none of them resembles the table's row. */
function areSettings(lines: readonly string[], split: (line: string) => Row, row: Row): boolean {
	const written = lines.filter((line) => line.trim() !== "");
	const rows = written.map(split);
	const valued = [...row.keys()].filter((at) => isValue(row[at]!));
	if (rows.some((each) => valued.every((at) => isValue(each[at] ?? "")))) return false;
	const undated = rows.filter((_, index) => !DATED.test(written[index]!));
	return new Set(undated.filter(isLabelled).map(([label]) => label)).size > rows.length / 2;
}
