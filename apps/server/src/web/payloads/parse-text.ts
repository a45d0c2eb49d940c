import { type Recipe, splitFields } from "@sensocto/formats";
import {
	checkLines,
	PAYLOAD_LIMITS,
	readTable,
	type Table,
	tooLarge,
	unreadable,
} from "@sensocto/formats/messages";
import { parseJson } from "@sensocto/protocol";
import { isLineProtocol } from "./line-protocol.ts";

/** A payload whose format has been identified. */
export type Parsed =
	| { readonly format: "json"; readonly value: unknown }
	| { readonly format: "table"; readonly table: Table }
	| { readonly format: "lines" };

/** Formats that are not read, by a pattern for the start of the text. */
const OTHER_FORMATS: readonly (readonly [RegExp, string])[] = [
	[/^--.*\r?\ncontent-/i, "a multipart form (with curl, use -d in place of -F)"],
	[/^<(?:!doctype html|html)/i, "HTML"],
	[/^<[?!a-z]/i, "XML"],
	[/^[$!][A-Z]{5},/, "NMEA 0183 sentences"],
	[/^# (?:HELP|TYPE) |^\w+\{\w+="/, "Prometheus metrics"],
	[/^[\w.-]+:[-+\d.]+\|[a-z]/, "StatsD metrics"],
	[/^[\w.-]+ [-\d.]+ \d{10}\b/, "Graphite metrics"],
];

/** Descriptions of other text that is not a table. */
const OTHER_TEXT: readonly (readonly [RegExp, string])[] = [
	[/^[-+\d.]+$/, "a single number without a name"],
	[/^[-+\d.]+[\s,;]+[-+\d]/, "a table without a header row"],
	[/^[\w ]+: ?\S/, "text of the form name: value"],
	[/^\S+ \S+=/, "invalid InfluxDB line protocol"],
	[/^[\da-f]{8,}$/i, "hexadecimal data"],
	[/^[\w+/]{16,}={0,2}$/, "Base64 data"],
];

const PAIR = /^[^\s=,;&]+=/;

/** Number of characters in which a text's last lines are looked for. */
const LAST_LINES_LENGTH = 4_096;

/**
 * Identifies a payload's format by its content, and parses it.
 *
 * @throws SensoctoError `unreadable_data`, which says what the text looks like
 */
export function parseText(text: string, { rows = {} }: Partial<Recipe> = {}): Parsed {
	const content = text.trim();
	if (content === "") throw unreadable("nothing");
	if (/^[[{]/.test(content)) return { format: "json", value: checkLimits(readJson(content)) };
	// Plain text has the one field `value`.
	if (splitFields(rows).includes("value")) return { format: "json", value: content };
	const start = content.slice(0, 200);
	const other = OTHER_FORMATS.find(([pattern]) => pattern.test(start));
	if (other !== undefined) throw unreadable(other[1]);
	const startsAsForm = PAIR.test(content.replace(/^[?&]+/, ""));
	const form = (): Parsed => ({ format: "json", value: readForm(content) });
	const hasHint = /^"?sep=[,;|\t"]+\r?\n/i.test(content);
	if (startsAsForm && !hasHint && !mayBeTitledTable(content)) return form();
	checkLines(content);
	if (isLineProtocol(content)) return { format: "lines" };
	const table = readTable(content, rows);
	if (table !== undefined) return { format: "table", table };
	if (startsAsForm && !hasHint) return form();
	throw unreadable(OTHER_TEXT.find(([pattern]) => pattern.test(start))?.[1] ?? "plain text");
}

/** Returns whether a text that starts like a form ends with two lines of a table, as it does below `site=north`. */
function mayBeTitledTable(content: string): boolean {
	const lines = content.slice(-LAST_LINES_LENGTH).split("\n");
	return content.includes("\n") && lines.slice(-2).every((line) => !/[=&{}]/.test(line));
}

/** Parses one value as JSON, or returns the text if it is not JSON. @throws SensoctoError beyond a limit */
export function parseValue(text: string): unknown {
	const content = text.trim();
	if (!/^(?:[[{"]|-?\d|(?:true|false|null)$)/.test(content)) return content;
	let value: unknown;
	try {
		value = parseJson(content);
	} catch {
		return content; // `21,5` and `12:30` only start like JSON. The channel accepts or rejects them as text.
	}
	return checkLimits(value);
}

/** Returns the document to which JSON paths refer: JSON, form fields, or else the text as one value. Never fails. */
export function parseDocument(text: string): unknown {
	const content = text.trim();
	try {
		return PAIR.test(content) && !/^[[{"]/.test(content) ? readForm(content) : parseValue(content);
	} catch {
		return content;
	}
}

function readJson(content: string): unknown {
	try {
		return parseJson(content);
	} catch (error) {
		checkLines(content);
		const lines = content.split("\n").filter((line) => line.trim() !== "");
		if (lines.length > 1 && /^\{.*\}$/.test(lines[0]!.trim())) return readLines(lines);
		throw unreadable(`invalid JSON (${(error as Error).message})`);
	}
}

function readLines(lines: readonly string[]): unknown[] {
	return lines.map((line, index) => {
		try {
			return parseJson(line);
		} catch (error) {
			throw unreadable(`invalid JSON in line ${index + 1} (${(error as Error).message})`);
		}
	});
}

/** Parses `temp=23.5&humidity=65`. Firmware sketches also separate the pairs by commas, semicolons or white space. */
function readForm(content: string): unknown {
	const pairs = content.includes("&")
		? content
		: content.replace(/(?<![\s,;])[\s,;]+(?=[A-Za-z][\w.-]{0,63}=)/g, "&");
	const fields = [...new URLSearchParams(pairs)];
	if (fields.length > PAYLOAD_LIMITS.fields)
		throw tooLarge(`a form with more than ${PAYLOAD_LIMITS.fields} fields`);
	const counts = new Map<string, number>();
	const entries = fields.map(([name, value]) => {
		const count = (counts.get(name) ?? 0) + 1;
		counts.set(name, count);
		return [count === 1 ? name : `${name}_${count}`, parseValue(quoteKeys(value))];
	});
	return checkLimits(Object.fromEntries(entries));
}

/** Turns `{power:100}` into JSON. Sketches omit the quotes, which a URL would have to escape. */
const quoteKeys = (text: string): string =>
	/^\{(?: ?\w+: ?-?[\d.]+[,}]){1,999}$/.test(text) ? text.replace(/\b(\w+):/g, '"$1":') : text;

function checkLimits(document: unknown): unknown {
	const { depth, records, values } = PAYLOAD_LIMITS;
	const counts = { records: 0, values: 0 };
	const visit = (value: unknown, level: number): void => {
		if (++counts.values > values) throw tooLarge(`JSON with more than ${values} values`);
		if (typeof value !== "object" || value === null) return;
		if (level === depth) throw unreadable(`JSON with more than ${depth} levels`);
		if (++counts.records > records) throw tooLarge(`JSON with more than ${records} objects and arrays`);
		for (const member of Array.isArray(value) ? value : Object.values(value)) visit(member, level + 1);
	};
	visit(document, 0);
	return document;
}
