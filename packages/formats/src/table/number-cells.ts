import { phrase } from "@sensocto/protocol";
import { isMoreContinuous } from "../recipe/continuity.ts";
import { filterIfMajority } from "../recipe/majority.ts";
import { readNumberCell } from "../recipe/name-units.ts";
import type { Reading, ReadOptions } from "../recording/recording.ts";
import { needsOption } from "../recording/unreadable.ts";
import type { ReadNumber } from "../time/timing.ts";

type Decimal = NonNullable<ReadOptions["decimal"]>;

/** Captures a number without its surrounding whitespace and trailing unit. */
const BARE_NUMBER = /^\s*([+-]?[\d.,]{1,48}(?:e[+-]?\d+)?)(?:[^\d.,]*|[^\d.,]*m[23])$/i;
const POINT_CELL = /^[+-]?(?:\d*|\d{1,3}(?:,\d{3})+)\.\d+(?:e[+-]?\d+)?$/i;
const COMMA_CELL = /^[+-]?(?:\d*|\d{1,3}(?:\.\d{3})+),\d+(?:e[+-]?\d+)?$/i;
/** An ambiguous number such as `1,200`, which can mean 1200 or 1.2. */
const AMBIGUOUS = /^[+-]?[1-9]\d{0,2}[.,]\d{3}$/;
const SPACED_GROUPS = /(?<=\d)[\s\u00a0\u2009\u202f'’](?=\d{3}(?:\D|$))/g;

/** For each decimal separator: its character code, and a pattern for digits grouped with the other separator. */
const SIGNS = {
	point: { code: 46, grouped: /^\s*[+\-−]?[1-9]\d{0,2}(?:,\d{2,3})*,\d{3}(?!\d)/ },
	comma: { code: 44, grouped: /^\s*[+\-−]?[1-9]\d{0,2}(?:\.\d{3})+(?!\d)/ },
} as const;

/**
 * These powers of ten and all integers of up to 15 digits are exact as doubles, so dividing one by the other gives the
 * same result as parsing with `Number`.
 */
const POWERS_OF_TEN = Float64Array.from({ length: 16 }, (_, power) => Number(`1e${power}`));

/**
 * Returns the number parser for a table. If its first rows have only integers, the first cell with a decimal separator
 * decides, and the parser can throw the error of {@link decimalSign}.
 */
export function numberReader(chosen: Decimal | undefined, file: string, reading: Reading): ReadNumber {
	let decimal = chosen;
	let code: number = decimal === undefined ? -1 : SIGNS[decimal].code;
	return (cell) => {
		const plain = plainNumber(cell, code);
		if (!Number.isNaN(plain)) return plain;
		decimal ??= decimalSign([[cell]], file, reading);
		if (decimal !== undefined) code = SIGNS[decimal].code;
		return anyNumber(cell, decimal ?? "point");
	};
}

/** Returns whether rows such as `0,25` are one column with decimal commas, and not two columns of integers. */
export function isDecimalColumn(lines: readonly string[], file: string, reading: Reading): boolean {
	const [first = "", ...rows] = lines.filter((line) => line.trim() !== "");
	const pairs = filterIfMajority(rows, (line) => /^\s*-?\d+,\d+(?:e[-+]?\d+)?\s*$/i.test(line));
	const hasHeader = /^\W*\p{L}/u.test(first);
	if (pairs === undefined || (hasHeader && /[,;\t]/.test(first))) return false;
	if (reading.options.decimal !== undefined) return reading.options.decimal === "comma";
	// An ascending first column is a clock.
	if (pairs.map(Number.parseFloat).every((value, at, all) => at === 0 || value > all[at - 1]!)) return false;
	const isDecimal = hasHeader ? !/\w \w/.test(first) : pairs.some((line) => /-0,|,0\d/.test(line));
	reading.note(
		"decimal_assumed",
		isDecimal
			? phrase`${file} was read as one column with decimal commas.`
			: phrase`${file} was read as two columns of integers.`,
	);
	return isDecimal;
}

/**
 * Returns the decimal separator of the columns, if they have one.
 *
 * @throws SensoctoError `unreadable_file` if a comma could be a thousands or a decimal separator
 */
export function decimalSign(
	columns: readonly (readonly string[])[],
	file: string,
	reading: Reading,
): Decimal | undefined {
	const trimmed = columns.flat().map((cell) => BARE_NUMBER.exec(cell)?.[1] ?? "");
	const points = trimmed.filter((cell) => POINT_CELL.test(cell));
	const commas = trimmed.filter((cell) => COMMA_CELL.test(cell));
	const isClear = (cell: string): boolean => !AMBIGUOUS.test(cell);
	if (points.some(isClear)) return "point";
	if (commas.some(isClear)) return "comma";
	const millions = trimmed.find((cell) => /^[+-]?[1-9]\d{0,2}([.,])\d{3}\1\d{3}$/.test(cell));
	if (millions !== undefined) return millions.includes(",") ? "point" : "comma";
	if (commas.length + points.length === 0) return undefined;
	if (commas.length === 0 && columns.some(groupsThousands)) {
		reading.note(
			"decimal_assumed",
			phrase`${file}: the point in ${points[0]!} was read as a thousands separator.`,
		);
		return "comma";
	}
	if (commas.length === 0) {
		reading.note("decimal_assumed", phrase`${file}: ${points[0]!} was read with a decimal point.`);
		return "point";
	}
	throw needsOption(
		"decimal",
		file,
		phrase`the number ${commas[0]!}, where the comma could be a thousands or a decimal separator`,
		phrase`Specify whether the decimal separator is a comma or a point.`,
	);
}

/** Returns whether a column's magnitude is continuous only if its points separate thousands. */
function groupsThousands(cells: readonly string[]): boolean {
	const ratios = (decimal: Decimal): number[] => {
		const sizes = cells.map((cell) => Math.abs(anyNumber(cell, decimal) ?? 0)).filter((size) => size > 0);
		return sizes.slice(1).map((size, at) => Math.max(size / sizes[at]!, sizes[at]! / size));
	};
	return new Set(cells).size > 2 && isMoreContinuous(ratios("comma"), ratios("point"));
}

/** Fast path for plain signed decimals, which nearly all cells are. Faster than `Number`. Returns NaN for other cells. */
function plainNumber(cell: string, decimalCode: number): number {
	const isNegative = cell.charCodeAt(0) === 45;
	let integer = 0;
	let digits = 0;
	let beforeSign = -1;
	for (let at = isNegative ? 1 : 0; at < cell.length; at++) {
		const code = cell.charCodeAt(at);
		if (code >= 48 && code <= 57) {
			integer = integer * 10 + (code - 48);
			digits++;
		} else if (code === decimalCode && beforeSign === -1) beforeSign = digits;
		else return Number.NaN;
	}
	if (digits === 0 || digits >= POWERS_OF_TEN.length) return Number.NaN;
	const value = beforeSign === -1 ? integer : integer / POWERS_OF_TEN[digits - beforeSign]!;
	return isNegative ? -value : value;
}

function anyNumber(cell: string, decimal: Decimal): number | undefined {
	const ungrouped = cell.replace(SIGNS[decimal].grouped, (digits) => digits.replace(/[.,]/g, ""));
	const text = decimal === "comma" ? ungrouped.replace(",", ".") : ungrouped;
	const value = Number(text);
	// `Number` converts an empty cell to 0.
	if (Number.isFinite(value) && (value !== 0 || /\d/.test(text))) return value;
	// NFKC converts the full-width digits that some keyboards produce.
	const read = readNumberCell(text.normalize("NFKC").replace(SPACED_GROUPS, ""));
	if (typeof read === "object") return read.value;
	return read === "missing" ? Number.NaN : undefined;
}
