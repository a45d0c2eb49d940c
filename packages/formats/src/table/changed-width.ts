import { isMissing, phrase } from "@sensocto/protocol";
import type { Reading } from "../recording/recording.ts";
import { isComment, isValue } from "./cells.ts";
import { isNumbering } from "./column-titles.ts";
import { DATED } from "./listed-settings.ts";
import { trimmed } from "./repeated-header.ts";

type Row = readonly string[];

/** Fewer rows of numbers without a date may be a device's settings. */
const MIN_UNDATED_ROWS = 4;

const isDated = (cell: string): boolean => isValue(cell) && DATED.test(cell);

const hasContent = (row: Row): boolean => trimmed(row).length > 0 && !isComment(row[0]!);

/** Returns whether two rows have dates, numbers and words in the same columns, ignoring extra columns. */
function resembles(row: Row, model: Row): boolean {
	const shared = row.slice(0, model.length);
	const isGap = (cell: string): boolean => cell.trim() === "" || isMissing(cell.trim());
	const isAlike = (cell: string, other: string): boolean =>
		isDated(cell) === isDated(other) && (isValue(cell) === isValue(other) || isGap(cell) || isGap(other));
	const hasSample = shared.filter(isValue).length > 1 || (trimmed(shared).length > 1 && isDated(shared[0]!));
	return hasSample && shared.every((cell, at) => isAlike(cell, model[at]!));
}

/**
 * Finds the rows that a log wrote before it gained or lost columns.
 *
 * @param typical the index of the first row with the most common width
 * @returns the index of the first such row, and the header that names the added columns, if there is one
 */
export function earlierRows(
	rows: readonly string[][],
	typical: number,
): { first: number; header: string[] | undefined } | undefined {
	// A single row may have a damaged cell.
	const models = rows.slice(typical, typical + 3);
	const above = rows.slice(0, typical);
	const isData = (row: Row): boolean =>
		hasContent(row) && !isNumbering(row) && models.some((model) => resembles(row, model));
	const first = above.findIndex(isData);
	if (first === -1) return undefined;
	const contentRows = above.slice(first).filter(hasContent);
	const count = contentRows.filter(isData).length;
	if (count < contentRows.length / 2) return undefined;
	if (count < MIN_UNDATED_ROWS && !rows[first]!.some(isDated)) return undefined;
	const headers = contentRows.filter((row) => trimmed(row).length > 1 && !isValue(row[0]!) && !isData(row));
	const header = headers.at(-1);
	if (header === undefined) return { first, header };
	const original = above.slice(0, first).findLast(hasContent);
	const isExtended = (row: Row): boolean => trimmed(row).every((title, at) => title === header[at]?.trim());
	return original && [original, ...headers].every(isExtended) ? { first, header } : undefined;
}

/** Returns the indices of the rows above the first data row that look like samples. */
export function skippedRows(rows: readonly Row[], first: number, facts: ReadonlySet<number>): number[] {
	const mayBeData = (row: Row, index: number): boolean =>
		resembles(row, rows[first]!) ||
		(row.length > 2 && row.some((cell, at) => isDated(cell) && isDated(rows[first]![at] ?? ""))) ||
		(!facts.has(index) && (isValue(row[0]!) || row.slice(0, -1).some(isDated)));
	return rows
		.slice(0, first)
		.flatMap((row, index) => (hasContent(row) && !isNumbering(row) && mayBeData(row, index) ? [index] : []));
}

/** Reports the first row that is wider than the header or, without one, differs in width from the first row. */
export function noteChangedWidth(
	data: readonly string[][],
	names: Row,
	lineOf: (row: string[]) => number,
	file: string,
	reading: Reading,
): void {
	const titles = trimmed(names).length;
	const rows = data.filter((row) => row.some(isValue));
	const changed = rows.find((row) =>
		titles > 0 ? trimmed(row).length > titles : row.length !== rows[0]!.length,
	);
	if (changed === undefined) return;
	reading.note(
		"layout_assumed",
		titles > 0
			? phrase`${file}, line ${lineOf(changed)}: the row has more cells than the header. Check that the titles match their columns.`
			: phrase`${file}, line ${lineOf(changed)}: the number of columns changes. The first columns were assumed to stay the same.`,
	);
}
