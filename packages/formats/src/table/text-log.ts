import { isUnit, phrase } from "@sensocto/protocol";
import { filterIfMajority } from "../recipe/majority.ts";
import { TIME_NAME } from "../recipe/names.ts";
import type { FileSource, Reading } from "../recording/recording.ts";
import { CHUNK_ROWS, linesOf, textFile, textOf } from "../recording/text-stream.ts";
import { unreadable } from "../recording/unreadable.ts";
import { isComment, rowText } from "./cells.ts";
import { columnName, MAX_COLUMNS } from "./json-table.ts";
import type { KnownLayout } from "./table-layout.ts";

/** A longer line is not a log entry. */
const MAX_LINE = 2_000;

const NUMBER = String.raw`[-+]?\d+(?:\.\d*)?(?:e[-+]?\d+)?`;
const DATE = String.raw`\d{1,4}[-/.]\d\d?[-/.]\d{1,4}`;
const CLOCK = String.raw`\d\d?:\d\d?(?::\d\d?(?:\.\d+|,\d{3}(?=[ \]]))?)?(?: ?[AP]M\b)?(?:Z|[+-]\d\d:\d\d)?`;
const TIME = String.raw`(?:${DATE}[-T_, ]{1,3})?${CLOCK}|(?:[a-z]{3} ){2} ?\d\d? ${CLOCK}(?: [a-z]+)? \d{4}`;

/** The time at the start of a line, and the signs that separate it from the values. */
const STAMP = new RegExp(
	String.raw`^\[?(${TIME}|1\d{9,12}(?:\.\d+)?)(?![:.]?\d)(\]?(?:[\s,;:|]|->|- )*)`,
	"i",
);

/** The value that follows a label: a time, a number, or a word that ends its field. */
const VALUE = new RegExp(String.raw`[:=]\s*'?(${TIME}|${DATE}|${NUMBER}|\w+(?='?(?:[,;|\t}]|$)))`, "i");

const PLAIN_VALUE = new RegExp(String.raw`^${NUMBER} ?\D{0,5}$`, "i");

/** The labels and values of one line. */
type Entry = [label: string, value: string][];

/** Returns whether lines are the output of a program, such as `10:00:00 -> 72` or `Temp: 21.5 C, Humidity: 40 %`. */
export function isLog(lines: readonly string[]): boolean {
	const first = lines.find((line) => line.trim() !== "" && !isComment(line)) ?? "";
	const titles = first.split(/[,;\t]/, 100);
	if (titles.length > 1 && titles.some((title) => TIME_NAME.test(title)) && !/[:=]/.test(first)) return false;
	const logged = filterIfMajority(lines.filter(hasData).map(entryOf), Boolean) ?? [];
	// The labels above a short table do not repeat.
	const labels = new Set(logged.map((entry) => entry!.at(-1)![0]));
	labels.delete("timestamp");
	return labels.size > 0 && labels.size < logged.length / 2;
}

/**
 * Returns a log as a tab-separated table, and the layout with which the reader of tables takes its cells directly. The header
 * lacks the labels that first occur in later rows.
 */
export function logTable(file: FileSource, reading: Reading): { table: FileSource; known: KnownLayout } {
	const labels: string[] = [];
	const columns = new Map<string, number>();
	const rowOf = (record: ReadonlyMap<string, string>): string[] => {
		const cells = labels.map(() => "");
		for (const [label, value] of record) {
			if (!columns.has(label)) columns.set(label, labels.push(columnName(label, "")) - 1);
			cells[columns.get(label)!] = value;
		}
		if (labels.length > MAX_COLUMNS) throw unreadable(file.name, phrase`more than ${MAX_COLUMNS} columns`);
		return cells;
	};
	async function* rows(): AsyncGenerator<string[][]> {
		let isFirst = true;
		for await (const records of recordsOf(file, reading)) {
			const cells = records.map(rowOf);
			for (const row of cells) while (row.length < labels.length) row.push("");
			yield isFirst ? [[...labels], ...cells] : cells;
			isFirst = false;
		}
	}
	const table = textFile(file.name, async function* () {
		for await (const some of rows()) yield some.map(rowText).join("");
	});
	return { table, known: { separator: "\t", labels, rows } };
}

/** Joins the lines of a log to records. A record continues over several lines until one of its labels repeats. */
export class LogRecords {
	/** The number of lines without readable values, and the first of them. */
	readonly skipped = { count: 0, first: 0 };
	/** The record that further lines may continue. */
	last = new Map<string, string>();
	#line = 0;

	/** Yields the records that these lines complete. */
	*read(lines: readonly string[]): Generator<Map<string, string>> {
		for (const line of lines) {
			this.#line++;
			if (!/[\p{L}\d]/u.test(line) || isComment(line)) continue;
			const entry = entryOf(line);
			if (entry === undefined) {
				this.skipped.count++;
				this.skipped.first ||= this.#line;
			} else if (this.last.size > MAX_COLUMNS || entry.some(([label]) => this.last.has(label))) {
				yield this.last;
				this.last = new Map();
			}
			for (const [label, value] of entry ?? []) this.last.set(label, value);
		}
	}
}

/** Yields the records of a log in batches. */
async function* recordsOf(file: FileSource, reading: Reading): AsyncGenerator<Map<string, string>[]> {
	const log = new LogRecords();
	const records: Map<string, string>[] = [];
	for await (const lines of linesOf(textOf(file), file.name))
		for (const record of log.read(lines)) if (records.push(record) === CHUNK_ROWS) yield records.splice(0);
	const { skipped } = log;
	if (skipped.count > 0)
		reading.note(
			"value_unreadable",
			phrase`${file.name}: lines without readable values were skipped (${skipped.count}, from line ${skipped.first}).`,
		);
	yield [...records, log.last];
}

const hasData = (line: string): boolean => /\d/.test(line) && !isComment(line);

/** Returns undefined for a line that an ordinary table can have, or that cannot be read completely. */
function entryOf(line: string): Entry | undefined {
	if (line.length > MAX_LINE) return undefined;
	const [head = "", time, signs = ""] = STAMP.exec(line.trim()) ?? [];
	const rest = line.trim().slice(head.length);
	// Python prints tuples, lists and bytes with these signs.
	const bare = rest.replace(/^(?:[[(]|b')(.*?)(?:\\[rn])*[\])'],?$/, "$1");
	const isPrinted = (bare !== rest && time === undefined) || /^ *[\]:>-][^,;\t]*$/.test(signs) || bare === "";
	const values = /[:=]/.test(bare)
		? labelled(bare.startsWith("{") && time ? bare.replaceAll('"', "'") : bare)
		: isPrinted
			? unlabelled(bare)
			: undefined;
	if (values === undefined) return undefined;
	const counts = new Map<string, number>();
	return (time === undefined ? values : [["timestamp", time] as const, ...values]).map(([label, value]) => {
		const count = counts.set(label, (counts.get(label) ?? 0) + 1).get(label)!;
		return [count > 1 ? label.replace(/(?= \[|$)/, ` ${count}`) : label, value];
	});
}

function unlabelled(text: string): Entry | undefined {
	const cells = text === "" ? [] : text.replace(/[,;]$/, "").split(/[,;\t] *|(?<! ) +(?=[-\d])/);
	return cells.every((cell) => PLAIN_VALUE.test(cell.trim()))
		? cells.map((cell) => ["column", cell.trim()])
		: undefined;
}

function labelled(text: string): Entry | undefined {
	const parts = text.split(VALUE);
	const entry: Entry = [];
	let [before, group] = [parts[0]!, ""];
	for (let at = 1; at < parts.length; at += 2) {
		const words = before.replace(/\b(?:INFO|DEBUG)\b/, "").match(/\(?[\p{L}\d%°][^\s,;|:'\]]*/gu) ?? [];
		if (words.length === 0 || /^\d/.test(words[0]!) || /"|\w[,;\t]/.test(before)) return undefined;
		// In `Gyro X: 1, Y: 2`, the first word applies to all axes.
		const isAxis = /^[xyz]$/i.test(words.at(-1)!);
		if (!isAxis || words.length > 1) group = isAxis ? words.slice(0, -1).join(" ") : "";
		const label = isAxis ? `${group} ${words.at(-1)}`.trim() : words.join(" ");
		const [, unit = "", after = ""] = /^ ?([\p{L}%°*][^\s,;|'}]*)(.*)/u.exec(parts[at + 1]!) ?? [];
		const isEnd = at + 2 === parts.length || /^ *[,;|\t]/.test(after);
		const hasUnit = unit !== "" && (isEnd || (isUnit(unit) && /\p{L}/u.test(after)));
		entry.push([hasUnit ? `${label} [${unit}]` : label, parts[at]!]);
		before = hasUnit ? after : parts[at + 1]!;
	}
	return entry.length === 0 || /\d/.test(before) ? undefined : entry;
}
