import { phrase, readNumberText } from "@sensocto/protocol";
import type { ReadOptions } from "../recording.ts";
import { undecided } from "../unreadable.ts";

/** Reads a cell: NaN for a missing value, undefined for what is no number. */
export type ReadNumber = (cell: string) => number | undefined;

type Decimal = NonNullable<ReadOptions["decimal"]>;

/** A number without the blanks around it and the unit behind it. */
const BARE_NUMBER = /^\s*([+-]?[\d.,]{1,48}(?:e[+-]?\d+)?)[^\d.,]*$/i;
const POINT_CELL = /^[+-]?(?:\d*|\d{1,3}(?:,\d{3})+)\.\d+(?:e[+-]?\d+)?$/i;
const COMMA_CELL = /^[+-]?(?:\d*|\d{1,3}(?:\.\d{3})+),\d+(?:e[+-]?\d+)?$/i;
/** One thousand two hundred, or one and a fifth. */
const EITHER = /^[+-]?[1-9]\d{0,2}[.,]\d{3}$/;
const SPACED_GROUPS = /(?<=\d)[\s\u00a0\u2009\u202f'’](?=\d{3}(?:\D|$))/g;

/** The character code of each decimal sign, and the begin of a number whose thousands are parted by the other sign. */
const SIGNS = {
	point: { code: 46, grouped: /^\s*[+\-−]?[1-9]\d{0,2}(?:,\d{2,3})*,\d{3}(?!\d)/ },
	comma: { code: 44, grouped: /^\s*[+\-−]?[1-9]\d{0,2}(?:\.\d{3})+(?!\d)/ },
} as const;

/** Whole numbers of up to 15 digits and these powers are exact, so that one division rounds as `Number` does. */
const POWERS_OF_TEN = Float64Array.from({ length: 16 }, (_, power) => Number(`1e${power}`));

/**
 * How the numbers of a table are read: by the decimal sign that was chosen, else by that of its first cells, else by that of
 * the first later cell that shows one.
 *
 * @throws SensoctoError `unreadable_file` when commas may part thousands as well as decimals; so does the reader
 */
export function numberReader(
	first: readonly string[],
	file: string,
	chosen: Decimal | undefined,
): ReadNumber {
	let decimal = chosen ?? decimalSign(first, file);
	let code: number = decimal === undefined ? -1 : SIGNS[decimal].code;
	return (cell) => {
		const plain = plainNumber(cell, code);
		if (!Number.isNaN(plain)) return plain;
		decimal ??= decimalSign([cell], file);
		if (decimal !== undefined) code = SIGNS[decimal].code;
		return anyNumber(cell, decimal ?? "point");
	};
}

function decimalSign(cells: readonly string[], file: string): Decimal | undefined {
	const trimmed = cells.map((cell) => BARE_NUMBER.exec(cell)?.[1] ?? "");
	const points = trimmed.filter((cell) => POINT_CELL.test(cell));
	const commas = trimmed.filter((cell) => COMMA_CELL.test(cell));
	const isClear = (cell: string): boolean => !EITHER.test(cell);
	if (points.some(isClear)) return "point";
	if (commas.some(isClear)) return "comma";
	if (commas.length === 0) return points.length === 0 ? undefined : "point";
	throw undecided(
		"decimal",
		file,
		phrase`the number ${commas[0]!}, whose comma may part thousands or decimals`,
		phrase`Say whether its decimal sign is the comma or the point.`,
	);
}

/** Nearly every cell is a few digits with a sign and decimals, which this reads faster than `Number`; NaN for any other. */
function plainNumber(cell: string, decimalCode: number): number {
	const isNegative = cell.charCodeAt(0) === 45;
	let whole = 0;
	let digits = 0;
	let beforeSign = -1;
	for (let at = isNegative ? 1 : 0; at < cell.length; at++) {
		const code = cell.charCodeAt(at);
		if (code >= 48 && code <= 57) {
			whole = whole * 10 + (code - 48);
			digits++;
		} else if (code === decimalCode && beforeSign === -1) beforeSign = digits;
		else return Number.NaN;
	}
	if (digits === 0 || digits >= POWERS_OF_TEN.length) return Number.NaN;
	const value = beforeSign === -1 ? whole : whole / POWERS_OF_TEN[digits - beforeSign]!;
	return isNegative ? -value : value;
}

function anyNumber(cell: string, decimal: Decimal): number | undefined {
	const ungrouped = cell.replace(SIGNS[decimal].grouped, (digits) => digits.replace(/[.,]/g, ""));
	const text = decimal === "comma" ? ungrouped.replace(",", ".") : ungrouped;
	const value = Number(text);
	// An empty cell would count as 0.
	if (Number.isFinite(value) && (value !== 0 || /\d/.test(text))) return value;
	// Some keyboards write digits of full width.
	const read = readNumberText(text.normalize("NFKC").replace(SPACED_GROUPS, ""));
	if (typeof read === "object") return read.value;
	return read === "missing" ? Number.NaN : undefined;
}
