import { isUnit } from "../units/convert-unit.ts";

/** Result of parsing a string where a number is expected. */
export type NumberText =
	| { readonly value: number; readonly unit?: string }
	/** The device currently has no value. */
	| "missing"
	/** The comma could be a thousands or a decimal separator. */
	| "ambiguous"
	/** Not a number. */
	| "words";

/** Maximum length of a string that is parsed as a number. */
const MAX_LENGTH = 48;

/** Lower-case strings that devices send in place of a missing number. */
const MISSING: ReadonlySet<string> = new Set([
	...["", "-", "--", "---", "?", "nan", "-nan", "null", "nil", "none", "undefined", "n/a", "na", "#n/a"],
	...[
		"inf",
		"-inf",
		"+inf",
		"infinity",
		"-infinity",
		"ovf",
		"unavailable",
		"unknown",
		"error",
		"err",
		"invalid",
	],
]);

const PLAIN = /^[+-]?(?:\d+\.?\d*|\.\d+)(?:e[+-]?\d+)?$/i;
const DECIMAL_COMMA = /^[+-]?\d*,\d+(?:e[+-]?\d+)?$/i;
const COMMA_GROUPS = /^[+-]?[1-9]\d{0,2}(?:,\d{3})+(?:\.\d+)?$/;
const POINT_GROUPS = /^[+-]?[1-9]\d{0,2}(?:\.\d{3})+(?:,\d+)?$/;
/** Spaces and apostrophes between groups of three digits. */
const GROUP_SPACES = /(?<=\d)[\s\u00a0\u2009\u202f'’](?=\d{3}(?:\D|$))/g;
const WITH_UNIT = /^(.*?[\d.])\s*([^\d\s.,+-]\D{0,11}(?:\d(?:O|\/\D{1,6})?)?)$/;

/** An integer with a capital letter attached is a label (`868M`, `5G`, `4K`), except for degrees, volts and watts. */
const LABEL = /^\s*\d+(?![CFVW])[A-Z]\s*$/;

/** A quotient of two symbols, such as `pcs/L`. Its form shows that it is a unit, even if it is unknown. */
const QUOTIENT = /^[\p{L}°]{1,4}\/[\p{L}\d²³]{1,4}$/u;

/** Returns whether a text after a number is its unit. */
export const isUnitAfterNumber = (text: string): boolean => isUnit(text) || QUOTIENT.test(text);

/** Returns whether a value means "no value": null, a non-finite number, or a word such as `unavailable`. */
export function isMissing(value: unknown): boolean {
	if (typeof value === "string") return value.length <= MAX_LENGTH && MISSING.has(value.trim().toLowerCase());
	return value === null || (typeof value === "number" && !Number.isFinite(value));
}

/** Returns whether a string is a number, with or without a unit. Includes numbers with an ambiguous comma. */
export function isNumberText(text: string): boolean {
	if (LABEL.test(text)) return false;
	const read = readNumberText(text);
	return typeof read === "object" || read === "ambiguous";
}

/**
 * Parses a string where a number is expected: `"41.5"`, `" 71 "`, `"21,5"`, `"1 013,2"`, `"21.5 °C"`.
 *
 * @param isTail returns whether a suffix may follow the number.
 */
export function readNumberText(
	text: string,
	isTail: (text: string) => boolean = isUnitAfterNumber,
): NumberText {
	if (text.length > MAX_LENGTH) return "words";
	if (isMissing(text)) return "missing";
	const trimmed = text.trim();
	const bare = numberOf(trimmed);
	if (bare !== undefined) return bare === "ambiguous" ? bare : { value: bare };
	const [, head, unit] = WITH_UNIT.exec(trimmed) ?? [];
	if (head === undefined || unit === undefined || !isTail(unit)) return "words";
	const value = numberOf(head);
	if (value === undefined || value === "ambiguous") return value ?? "words";
	return { value, unit };
}

function numberOf(text: string): number | "ambiguous" | undefined {
	if (PLAIN.test(text)) return finite(text);
	const grouped = text.replace("\u2212", "-").replace(GROUP_SPACES, "");
	if (PLAIN.test(grouped)) return finite(grouped);
	if (DECIMAL_COMMA.test(grouped)) {
		// 1,234 is ambiguous. If spaces already group the digits, the comma must be a decimal separator.
		if (COMMA_GROUPS.test(grouped) && grouped.length === text.length) return "ambiguous";
		return finite(grouped.replace(",", "."));
	}
	if (COMMA_GROUPS.test(grouped)) return finite(grouped.replaceAll(",", ""));
	if (POINT_GROUPS.test(grouped)) return finite(grouped.replaceAll(".", "").replace(",", "."));
	return undefined;
}

function finite(text: string): number | undefined {
	const value = Number(text);
	return Number.isFinite(value) ? value : undefined;
}
