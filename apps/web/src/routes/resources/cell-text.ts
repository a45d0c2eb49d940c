import type { ResourceColumn } from "../../api/resource-api.ts";
import { roundedText } from "../../text/number-text.ts";
import { perLocale } from "../../text/per-locale.ts";
import { word } from "../../text/word.ts";

const time = perLocale(
	(locale) => new Intl.DateTimeFormat(locale, { dateStyle: "medium", timeStyle: "medium" }),
);

/** Formats a cell value for display. */
export function cellText({ kind }: Pick<ResourceColumn, "kind">, value: unknown): string {
	if (value === null || value === undefined) return "—";
	if (kind === "time") return time().format(new Date(String(value)));
	if (typeof value === "number") return roundedText(value, 9);
	if (kind === "boolean") return word(value === true ? "yes" : "no");
	return typeof value === "object" ? JSON.stringify(value) : String(value);
}

/** Formats a column name for display. */
export function columnTitle(name: string): string {
	const words = name
		.replaceAll("_", " ")
		.replace(/ (id|at)$/, "")
		.replace(/\bmac\b/, "MAC");
	return word(words.charAt(0).toUpperCase() + words.slice(1));
}
