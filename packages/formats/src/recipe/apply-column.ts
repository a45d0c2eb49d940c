import { readNumberText, scaled } from "@sensocto/protocol";
import type { RecipeColumn, Source } from "./recipe.ts";

/** A text with exactly one number, such as `about 72 beats`. */
const ONE_NUMBER = /^\D*?(-?(?:\d+(?:[.,]\d+)?|(?<!\p{L})\.\d+))\D*$/u;

/** A compiled column of a recipe. */
export interface ColumnReader {
	/** Whether every value stays as it is. */
	readonly isIdentity: boolean;
	/** Converts a number. NaN means missing. */
	number(value: number): number;
	/** Converts any value, or each element of a list. Null means missing. Other text is returned unchanged. */
	value(value: unknown): unknown;
}

/** Returns whether a recipe gives a meaning to texts among a column's numbers. */
export const hasTextCodes = ({ missing = [], states }: RecipeColumn = {}): boolean =>
	states !== undefined || missing.some((code) => typeof code === "string");

/** Compiles a column. Codes for "missing" apply first, then states, and the factor and offset to any other number. */
export function applyColumn(column: RecipeColumn, source: Source = "message"): ColumnReader {
	const { factor = 1, missing = [], offset = 0, states = {}, type } = column;
	// From a device, `error 5` is no reading.
	const findsNumbers =
		source === "file" && type !== "structured" && (type ?? column.factor ?? column.offset) !== undefined;
	const codes = new Map<number | string, unknown>();
	for (const [code, state] of Object.entries(states)) codes.set(keyOf(code), state);
	for (const code of missing) codes.set(keyOf(code), null);
	const isScaled = factor !== 1 || offset !== 0;
	const linear = { factor, offset };
	const scale = (raw: number): number => (isScaled ? scaled(raw, linear) : raw);
	const number = (raw: number): number =>
		codes.has(raw) ? Number(codes.get(raw) ?? Number.NaN) : scale(raw);
	const value = (raw: unknown): unknown => {
		if (Array.isArray(raw)) return raw.map(value);
		if (typeof raw === "object") return raw;
		const key = keyOf(raw);
		if (codes.has(key)) return codes.get(key);
		if (typeof key === "number" && isScaled) return scale(key);
		const digits = findsNumbers && typeof raw === "string" ? ONE_NUMBER.exec(raw)?.[1] : undefined;
		return digits === undefined ? raw : number(Number(digits.replace(",", ".")));
	};
	return { number, value, isIdentity: !isScaled && codes.size === 0 };
}

/** Returns the form in which values are compared, so that `"-99.0"` equals -99 and `Open` equals `open`. */
function keyOf(value: unknown): number | string {
	if (typeof value === "number") return value;
	const text = String(value).trim();
	const read = readNumberText(text);
	return typeof read === "object" ? read.value : text.toLowerCase();
}
