import {
	isRecord,
	type JsonRecord,
	parseJson,
	parseSelector,
	phrase,
	type Selector,
} from "@sensocto/protocol";
import { isTimeName } from "../recipe/names.ts";
import { rowPaths } from "../recipe/select-rows.ts";
import type { FileSource, Reading } from "../recording/recording.ts";
import { CHUNK_ROWS, textFile, textOf } from "../recording/text-stream.ts";
import { unreadable } from "../recording/unreadable.ts";
import { rowText } from "./cells.ts";
import { statedRate, statedStart } from "./header-facts.ts";
import { selectedRecords } from "./selected-rows.ts";

/** Maximum length of a top-level object, or of one element of a top-level list, in characters. */
const MAX_VALUE = 32_000_000;

const MAX_DEPTH = 16;
export const MAX_COLUMNS = 4_096;

/** An object with more properties is rejected before it is parsed, which would take seconds. */
const MAX_PROPERTIES = 5 * MAX_COLUMNS;

/** Minimum size of an object whose entries are rows, and not the components of one sample. */
export const MIN_KEYED_ROWS = 10;

/** The position of a value: in a top-level list, among several top-level values, or alone in its file. */
type Role = "element" | "line" | "document";

/** Cells by column name. The columns of a list of lists are named by their index. */
type Row = Map<string, unknown>;

/** Receives the properties of a top-level object that are not part of the table. */
type OnMetadata = (name: string, value: unknown) => void;

/** Returns whether a text starts like a JSON object, or like a list of objects, lists or numbers. */
export const isJson = (text: string): boolean => /^\s*(?:\{|\[\s*(?:[{[\]]|"?-?[\d.]+"?\s*[,\]]))/.test(text);

/**
 * Converts JSON to a tab-separated table, so that times, units and participants are detected as in any table. Accepts a
 * list of records, numbers or rows, an object that contains such lists, and an object with one list per column.
 *
 * @throws SensoctoError `unreadable_file` for invalid JSON, or if a limit is exceeded
 */
export async function jsonTable(file: FileSource, reading: Reading): Promise<FileSource> {
	const names = new Set<string>();
	const facts = new Map<string, string>();
	const ignored = new Set<string>();
	const onMetadata: OnMetadata = (name, value) => {
		const line = factLines(name, value).find((each) => statedRate(each) ?? statedStart(each));
		// Only the first start or rate applies, so a different one in a later record is lost.
		const isKnown = facts.get(name) === `${line}\n`;
		if (line !== undefined && !facts.has(name) && facts.size < 10) facts.set(name, `${line}\n`);
		else if (isKnown) return;
		else if (ignored.size < 20) ignored.add(name.slice(0, 40));
	};
	let count = 0;
	for await (const rows of rowsOf(file, reading, onMetadata)) {
		for (const row of rows) for (const name of row.keys()) names.add(name);
		if (names.size > MAX_COLUMNS) throw unreadable(file.name, phrase`more than ${MAX_COLUMNS} columns`);
		count += rows.length;
		if (reading.options.isPreview === true && count >= 10 * CHUNK_ROWS) break;
	}
	const path = reading.recipe.rows?.path;
	if (path !== undefined && count === 0) throw unreadable(file.name, phrase`no rows at ${path}`);
	if (ignored.has("Columns"))
		throw unreadable(file.name, phrase`only the description of a table`, phrase`Choose both files together.`);
	reading.noteSkipped(file.name, ignored);
	const columns = [...names];
	const isNamed = columns.some((name) => !/^\d*$/.test(name));
	return textFile(file.name, async function* () {
		yield [...facts.values()].join("") + (isNamed ? rowText(columns) : "");
		for await (const rows of rowsOf(file, reading, () => {}))
			yield rows.map((row) => rowText(columns.map((name) => cellText(row.get(name))))).join("");
	});
}

/** Returns a property as lines of a preamble. The name of a nested property starts with those of its parents. */
const factLines = (name: string, value: unknown): string[] =>
	[name, name.replace(/^.* (?=sampl|fs$|start)/i, "").replace(/^(?:time|ts)$/, "timestamp")].map((label) =>
		`# ${label}: ${String(value).slice(0, 80)}`.replace(/\s/g, " "),
	);

const cellText = (value: unknown): string =>
	typeof value === "object" && value !== null ? JSON.stringify(value) : String(value ?? "");

async function* rowsOf(file: FileSource, reading: Reading, onMetadata: OnMetadata): AsyncGenerator<Row[]> {
	const selector = parseSelector(reading.recipe.rows?.path ?? "");
	function* rowsIn(value: unknown, role: Role, index: number): Generator<Row> {
		const isElement = role === "element";
		if (selector === undefined)
			yield* isElement
				? elementRows(value, "", onMetadata)
				: objectRows(value as JsonRecord, onMetadata, role);
		else
			for (const record of selectedIn(value, isElement ? index : undefined, selector))
				yield flatRow(record, "");
	}
	const rows: Row[] = [];
	let count = 0;
	for await (const values of jsonValues(file))
		for (const { role, value } of values) {
			if (count === 0 && reading.options.isPreview)
				reading.table = { ...reading.table, paths: rowPaths(role === "element" ? [value] : value) };
			for (const row of rowsIn(value, role, count++)) if (rows.push(row) === CHUNK_ROWS) yield rows.splice(0);
		}
	yield rows;
}

/** Selects the records of a top-level object, or of the element of a top-level list at `index`. */
function selectedIn(value: unknown, index: number | undefined, selector: Selector): Iterable<JsonRecord> {
	const [step, ...rest] = selector;
	if (index === undefined) {
		// The path `$` also selects the members of an object that has no time of its own.
		const hasRows = step === undefined && !Object.keys(value as JsonRecord).some(isTimeName);
		return selectedRecords(value, hasRows ? [null] : selector);
	}
	// The list is streamed, so each element is selected as a list of one.
	if (typeof step === "number") return step === index ? selectedRecords([value], [null, ...rest]) : [];
	return selectedRecords([value], selector);
}

function* elementRows(element: unknown, prefix: string, onMetadata: OnMetadata): Generator<Row> {
	if (Array.isArray(element) && element.some(isRecord))
		for (const each of element) yield* elementRows(each, prefix, onMetadata);
	else if (Array.isArray(element)) yield new Map(element.map((cell, index) => [`${prefix}${index}`, cell]));
	else if (!isRecord(element)) yield new Map([[prefix.trim(), element]]);
	else if (!("attribute_id" in element) && hasRecordList(element))
		yield* objectRows(element, onMetadata, "element");
	else yield flatRow(element, prefix);
}

const isRecordList = (value: unknown): value is unknown[] =>
	Array.isArray(value) && typeof value[0] === "object" && value[0] !== null;

const hasRecordList = (record: JsonRecord): boolean =>
	Object.values(record).some((value) => isRecordList(value) || (isRecord(value) && hasRecordList(value)));

/** Returns the rows in an object: its lists of records, its lists as columns, or else the object itself. */
function* objectRows(object: JsonRecord, onMetadata: OnMetadata, role: Role): Generator<Row> {
	const list = listOf(object);
	const entries = [...leavesOf(list === undefined ? object : { value: list }, "", true)];
	const lists = entries.filter(([, value]) => isRecordList(value));
	const columns = entries.filter(
		(entry): entry is [string, unknown[]] =>
			Array.isArray(entry[1]) && typeof entry[1].find((cell) => cell !== null) !== "object",
	);
	const isRow =
		lists.length === 0 &&
		!(
			role === "document" &&
			entries.some(([name, value]) => typeof value !== "object" && factLines(name, value).some(statedRate))
		) &&
		entries.some(([name, value]) => isTimeName(name) && !Array.isArray(value) && !/start/i.test(name));
	if (lists.length === 0 && (isRow || columns.length === 0)) {
		yield flatRow(object, "");
		return;
	}
	const used = new Set((lists.length > 0 ? lists : columns).map(([name]) => name));
	// The records of a packet share its timestamp, unless they have their own.
	const isPoint = lists.every(([name, list]) => /value$/i.test(name) && (list as unknown[]).length === 1);
	const stampName = isPoint ? /timestamp$|^start_?time/i : /timestamp$/i;
	const stamp = entries.find(([name]) => role === "element" && stampName.test(name) && !used.has(name));
	for (const [name, value] of entries) if (!used.has(name) && name !== stamp?.[0]) onMetadata(name, value);
	for (const [name, list] of lists)
		for (const each of list as unknown[])
			for (const row of elementRows(
				each,
				lists.length > 1 || "Samples" in Object(each) ? `${name} ` : "",
				onMetadata,
			))
				yield stamp && isRecord(each) && ![...row.keys()].some(isTimeName) ? row.set(...stamp) : row;
	if (lists.length > 0) return;
	const length = columns.reduce((longest, [, cells]) => Math.max(longest, cells.length), 0);
	for (let at = 0; at < length; at++)
		yield new Map(columns.slice(0, MAX_COLUMNS + 1).map(([name, cells]) => [name, cells[at]]));
}

/** Returns the header of a field. Time columns get no prefix, because all lists in a file share them. */
export const columnName = (name: string, prefix: string): string =>
	isTimeName(name) ? name : `${prefix}${name}`.replace(/ value$|^value (?=.)/, "");

/** Flattens a record and prefixes its column names. */
function flatRow(record: JsonRecord, prefix: string): Row {
	const entries = "attribute_id" in record ? Object.entries(record) : leavesOf(record, "");
	return new Map(Array.from(entries, ([name, value]) => [columnName(name, prefix), value]));
}

function* leavesOf(record: JsonRecord, prefix: string, findsLists = false): Generator<[string, unknown]> {
	for (const [name, own] of Object.entries(record)) {
		const value = (findsLists && isRecord(own) && listOf(own)) || own;
		if (isRecord(value)) yield* leavesOf(value, `${prefix}${name} `, findsLists);
		else yield [`${prefix}${name}`, value];
	}
}

/** Returns the elements of a list that is written as an object, as by pandas and Firebase, or else undefined. */
function listOf(record: JsonRecord): unknown[] | undefined {
	const { columns, data, index } = record;
	if (Array.isArray(columns) && Array.isArray(data) && data.every(Array.isArray))
		return data.map((row, at) => ({
			...(Array.isArray(index) && index[0] !== 0 && { index: index[at] }),
			...Object.fromEntries(row.map((cell, column) => [String(columns[column]), cell])),
		}));
	const entries = Object.entries(record);
	if (entries.length < MIN_KEYED_ROWS || !entries.every(([key]) => /^[-\d]/.test(key))) return undefined;
	if (/^\d[\d.]{9}|^\d+(?::|[-/]\d+[-/])\d/.test(entries[0]![0]))
		return entries.map(([timestamp, value]) => ({ timestamp, ...(isRecord(value) ? value : { value }) }));
	const isIndexed = entries.every(
		([key, value], at) => key[0] === "-" || (key === `${at}` && !Array.isArray(value)),
	);
	return isIndexed ? Object.values(record) : undefined;
}

/** Streams the top-level objects of a file, and the elements of its top-level lists. Yields one array per chunk. */
export async function* jsonValues(file: FileSource): AsyncGenerator<{ value: unknown; role: Role }[]> {
	let [pending, depth, line, firstLine] = ["", 0, 1, 1];
	let [isList, isString, isEscaped] = [false, false, false];
	/** Number of properties of the object that is open at each depth. */
	const properties = new Int32Array(MAX_DEPTH + 1);
	const invalid = (at: number): Error =>
		unreadable(file.name, phrase`invalid or incomplete JSON from line ${at}`, phrase`Export it again.`);
	const values: { value: unknown; role: Role }[] = [];
	let count = 0;
	for await (const chunk of textOf(file)) {
		let from = 0;
		const cut = (to: number, next: number): void => {
			const text = pending + chunk.slice(from, to);
			try {
				const value = text.trim() === "" ? undefined : parseJson(text);
				if (isList ? value !== undefined : isRecord(value)) {
					values.push({ value, role: isList ? "element" : "line" });
					count++;
				}
			} catch {
				throw invalid(firstLine);
			}
			[pending, from, firstLine] = ["", next, line];
		};
		for (let at = 0; at < chunk.length; at++) {
			const sign = chunk[at];
			if (sign === "\n") line++;
			if (isString) {
				isString = isEscaped || sign !== '"';
				isEscaped = !isEscaped && sign === "\\";
			} else if (sign === '"') isString = true;
			else if (sign === "[" || sign === "{") {
				if (depth === 0) isList = sign === "[";
				if (depth === 0 && isList) cut(at, at + 1);
				if (++depth > MAX_DEPTH)
					throw unreadable(file.name, phrase`a value nested more than ${MAX_DEPTH} levels deep`);
				properties[depth] = 0;
			} else if (sign === ":") {
				if (++properties[depth]! > MAX_PROPERTIES)
					throw unreadable(file.name, phrase`more than ${MAX_COLUMNS} columns`);
			} else if (sign === "]" || sign === "}") {
				if (--depth < 0) throw invalid(line);
				if (depth === 0) cut(isList ? at : at + 1, at + 1);
			} else if (sign === "," && depth === Number(isList)) cut(at, at + 1);
		}
		pending += chunk.slice(from);
		if (pending.length > MAX_VALUE)
			throw unreadable(
				file.name,
				phrase`a JSON value of more than ${MAX_VALUE} characters`,
				phrase`Save it with one line per sample.`,
			);
		// Only the end of the file shows whether the first value is the only one.
		yield count > 1 ? values.splice(0) : [];
	}
	if (depth > 0 || pending.trim() !== "") throw invalid(firstLine);
	yield values.map(({ role, value }) => ({ value, role: role === "line" ? "document" : role }));
}
