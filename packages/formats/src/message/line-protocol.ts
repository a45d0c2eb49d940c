import { isSecret } from "../recipe/names.ts";
import type { Flattener, Scope } from "./flatten.ts";
import type { Signal } from "./readings.ts";
import { withoutSecrets } from "./text-secrets.ts";

/** One line of InfluxDB's line protocol. */
export interface Point {
	/** The measurement, followed by the tag values in the order of their keys. */
	readonly series: readonly string[];
	readonly tags: ReadonlyMap<string, string>;
	readonly fields: readonly (readonly [key: string, value: unknown])[];
	readonly timestamp: number | undefined;
}

/** Longest line, in UTF-16 units. */
export const MAX_LINE = 65_536;

const MEASUREMENT = /(?:[^\\, ]|\\.)+/y;
const TAG = /,((?:[^\\,= ]|\\.)+)=((?:[^\\, ]|\\.)+)/y;
const FIELD = /((?:[^\\,= ]|\\.)+)=("(?:[^\\"]|\\[\s\S])*"|[^," ]+)/y;
const END = /(?: +(-?\d+))? *$/y;
const NUMBER = /^[-+]?(?:\d+[iu]|(?:\d+(?:\.\d*)?|\.\d+)(?:[eE][-+]?\d+)?)$/;
const BOOLEAN = /^(?:t|true|f|false)$/i;

/** Returns whether a line of a file has data. The exports of InfluxDB 1 also contain the statement that creates the database. */
export const isPointLine = (line: string): boolean => !/^(?:$|#|CREATE DATABASE )/.test(line);

/** Adds the fields of a point under the name of its series. Returns the signal of each field that has one. */
export function addPoint(
	{ fields, series }: Point,
	flattener: Flattener,
	scope: Scope,
): { key: string; signal: Signal | undefined }[] {
	const position = series.reduce((at, key) => at.child(key), scope.position);
	return fields.map(([key, value]) => ({ key, signal: flattener.field(key, value, { ...scope, position }) }));
}

/** Parses a line without surrounding white space. Returns undefined if it is invalid. */
export function parseLine(line: string): Point | undefined {
	if (line.length > MAX_LINE) return undefined;
	let at = 0;
	const take = (pattern: RegExp): RegExpExecArray | null => {
		pattern.lastIndex = at;
		const match = pattern.exec(line);
		if (match !== null) at = pattern.lastIndex;
		return match;
	};
	const measurement = take(MEASUREMENT)?.[0];
	const tags: [string, string][] = [];
	for (let tag = take(TAG); tag !== null; tag = take(TAG))
		if (!isSecret(tag[1]!, tag[2])) tags.push([tag[1]!, unescaped(tag[2]!)]);
	if (measurement === undefined || take(/ +/y) === null) return undefined;
	const fields: [string, unknown][] = [];
	do {
		const field = take(FIELD);
		const value = field === null ? undefined : fieldValue(field[2]!);
		if (value === undefined) return undefined;
		fields.push([unescaped(field![1]!), value]);
	} while (take(/,/y) !== null);
	const end = take(END);
	if (end === null) return undefined;
	const values = tags.sort(([a], [b]) => (a < b ? -1 : 1)).map(([, value]) => value);
	const timestamp = end[1] === undefined ? undefined : Number(end[1]);
	return {
		series: [unescaped(measurement), ...values],
		tags: new Map(tags),
		fields: withoutTokens(fields),
		timestamp,
	};
}

/** Removes the secrets within texts. Home Assistant also sends the digits of a text `NAME_str` as the number `NAME`. */
function withoutTokens(fields: [string, unknown][]): [string, unknown][] {
	let secret: Set<string> | undefined;
	for (const field of fields) {
		const [key, value] = field;
		if (typeof value !== "string") continue;
		field[1] = withoutSecrets(value);
		if (field[1] === value && !isSecret(key, value)) continue;
		secret ??= new Set();
		secret.add(key);
	}
	return secret === undefined ? fields : fields.filter(([key]) => !secret.has(`${key}_str`));
}

function fieldValue(text: string): unknown {
	if (text.startsWith('"')) return text.slice(1, -1).replace(/\\(["\\])/g, "$1");
	if (NUMBER.test(text)) return Number.parseFloat(text);
	// Sketches print `nan` for a failed reading.
	if (/^[-+]?(?:nan|inf)$/i.test(text)) return null;
	return BOOLEAN.test(text) ? /^t/i.test(text) : undefined;
}

const unescaped = (text: string): string => text.replace(/\\([,= ])/g, "$1");
