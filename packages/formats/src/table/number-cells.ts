import { phrase, readNumberText } from "@sensocto/protocol";
import { unreadable } from "../unreadable.ts";

/** Reads a cell: NaN for a missing value, undefined for what is no number. */
export type ReadNumber = (cell: string) => number | undefined;

const POINT_CELL = /^[+-]?\d*\.\d+(?:e[+-]?\d+)?$/i;
const COMMA_CELL = /^[+-]?\d*,\d+(?:e[+-]?\d+)?$/i;
/** One thousand two hundred, or one and a fifth. */
const EITHER = /^[+-]?[1-9]\d{0,2}[.,]\d{3}$/;
const GROUPS = /(?<=\d)[\s\u00a0\u2009\u202f'’](?=\d{3}(?:\D|$))/g;

/**
 * Finds out which sign begins the decimals of a table's numbers.
 *
 * @throws SensoctoError `unreadable_file` when its commas may part thousands as well as decimals
 */
export function decimalSign(cells: readonly string[], file: string): "." | "," {
	const trimmed = cells.map((cell) => cell.trim());
	if (trimmed.some((cell) => POINT_CELL.test(cell) && !/\.\d{3}$/.test(cell))) return ".";
	const commas = trimmed.filter(
		(cell) => COMMA_CELL.test(cell) || /^[+-]?\d{1,3}(?:\.\d{3})+,\d+$/.test(cell),
	);
	const either = commas.find((cell) => EITHER.test(cell));
	if (commas.length === 0) return ".";
	if (either === undefined || commas.some((cell) => !EITHER.test(cell))) return ",";
	throw unreadable(
		file,
		phrase`the number ${either}, whose comma may part thousands or decimals`,
		phrase`Save the table with points for decimals, or with more or fewer than three digits behind the comma.`,
	);
}

/** How the numbers of a table with this decimal sign are read. */
export function numberReader(decimal: "." | ","): ReadNumber {
	return decimal === "." ? readPoint : readComma;
}

function readPoint(cell: string): number | undefined {
	const value = Number(cell);
	// An empty cell would count as 0.
	if (Number.isFinite(value) && (value !== 0 || /\d/.test(cell))) return value;
	return readOther(cell.replace(/(?<=\d),(?=\d{3}(?:\D|$))/g, ""));
}

function readComma(cell: string): number | undefined {
	return readOther(cell.replace(/(?<=\d)\.(?=\d{3}(?:\D|$))/g, "").replace(",", "."));
}

function readOther(cell: string): number | undefined {
	// Some keyboards write digits of full width.
	const read = readNumberText(cell.normalize("NFKC").replace(GROUPS, ""));
	if (typeof read === "object") return read.value;
	return read === "missing" ? Number.NaN : undefined;
}
