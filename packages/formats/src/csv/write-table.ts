import type { JsonValue } from "@sensocto/protocol";
import { cellOf, commentOf, jsonCommentOf } from "../table/cells.ts";
import type { ColumnOrigin } from "../table/table-layout.ts";
import {
	clockOfFile,
	type Exported,
	type ExportedNote,
	type ExportedSignal,
	isElapsed,
	originOf,
} from "../writing/exported-signals.ts";
import { LIKE_JSON, typeOf, valueWriter } from "../writing/json-values.ts";
import { type Cursor, mergeRows } from "../writing/merged-rows.ts";
import { elapsedSeconds, utcText } from "../writing/number-text.ts";
import { Snippet, type TextBytes } from "../writing/text-bytes.ts";

const LINE_END = "\r\n";
const COMMA = new Snippet(",");
const ROW_END = new Snippet(LINE_END);

/** A way to state the time of a row or a note. */
interface TimeColumns {
	readonly titles: readonly string[];
	readonly meaning: string;
	writeTime(out: TextBytes, ms: number): void;
	/** Returns the time of a note. */
	text(note: ExportedNote): string;
}

const DATES: TimeColumns = {
	titles: ["time_utc", "time_ms"],
	meaning: "UTC",
	writeTime(out, ms) {
		out.utc(ms);
		out.snippet(COMMA);
		out.milliseconds(ms);
	},
	text: (note) => timesOf(note).map(utcText).join(" to "),
};

const ELAPSED: TimeColumns = {
	titles: ["time_s"],
	meaning: "seconds since each column's origin_utc",
	writeTime: (out, ms) => out.number(elapsedSeconds(ms), 64),
	text: (note) =>
		`${timesOf(note).map(elapsedSeconds).join(" to ")} s of ${[...(note.sensorTimes?.keys() ?? [])].join(" and ")}`,
};

const timesOf = ({ atMs, untilMs }: ExportedNote): number[] => (untilMs === null ? [atMs] : [atMs, untilMs]);

const timeColumnsOf = (exported: Exported): TimeColumns => (isElapsed(exported) ? ELAPSED : DATES);

/** Writes a wide table: one row per timestamp, and one column per signal or field. */
export function writeTable(exported: Exported): AsyncGenerator<Uint8Array> {
	const { signals } = exported;
	const origins = columnsOf(signals);
	const { titles: timeTitles, writeTime } = timeColumnsOf(exported);
	const titles = line([...timeTitles, ...origins.map(({ column }) => cellOf(column))]);
	const emptyCells = signals.map(({ fields }) => new Snippet(",".repeat(Math.max(1, fields.length))));
	return mergeRows(headOf(exported, origins) + titles, signals, (out, time, cursors) => {
		writeTime(out, time);
		let next = 0;
		for (let at = 0; at < signals.length; at++) {
			if (cursors[next]?.signal === signals[at]) writeCells(out, cursors[next++]!);
			else out.snippet(emptyCells[at]!);
		}
		out.snippet(ROW_END);
	});
}

/** Writes a long table: one row per value. */
export function writeLongTable(exported: Exported): AsyncGenerator<Uint8Array> {
	const { signals } = exported;
	const origins = signals.map((signal) => originOf(signal, signal.attributeId));
	const { titles: timeTitles, writeTime } = timeColumnsOf(exported);
	const titles = line([...timeTitles, "sensor_id", "attribute_id", "value", "unit"]);
	const surroundings = new Map(
		signals.map((signal) => {
			const before = new Snippet(`,${cellOf(signal.sensorId)},${cellOf(signal.attributeId)},`);
			const after = new Snippet(`,${cellOf(signal.unit ?? "")}${LINE_END}`);
			return [
				signal,
				{ before, after, writeValue: valueWriter(signal, (value) => cellOfValue(value, signal)) },
			];
		}),
	);
	return mergeRows(headOf(exported, origins) + titles, signals, (out, time, cursors) => {
		for (const cursor of cursors) {
			const { after, before, writeValue } = surroundings.get(cursor.signal)!;
			writeTime(out, time);
			out.snippet(before);
			writeValue(out, cursor);
			out.snippet(after);
		}
	});
}

function columnsOf(signals: readonly ExportedSignal[]): ColumnOrigin[] {
	const isOne = new Set(signals.map(({ sensorId }) => sensorId)).size === 1;
	return signals.flatMap((signal) => {
		const name = isOne ? signal.attributeId : `${signal.sensorId}/${signal.attributeId}`;
		const title = (text: string, unit: string | null): string =>
			unit === null || unit === "" ? text : `${text} [${unit}]`;
		if (signal.fields.length === 0) return [originOf(signal, title(name, signal.unit))];
		return signal.fields.map((field, index) => ({
			...originOf(signal, title(`${name}.${field.name}`, field.unit ?? signal.unit), field.name),
			states: typeOf(signal).fields[index]?.states ?? null,
		}));
	});
}

/** Appends the cells of one sample, each after a comma. */
function writeCells(out: TextBytes, { index, page, signal }: Cursor): void {
	const { fields, precision } = signal;
	if (precision === "json") {
		const cell = cellOfValue(page.values[index] as JsonValue, signal);
		out.text(`,${cell}${",".repeat(Math.max(0, fields.length - 1))}`);
		return;
	}
	const values = page.values as Float64Array;
	const from = index * Math.max(1, fields.length);
	const to = from + Math.max(1, fields.length);
	let isEmpty = true;
	for (let at = from; at < to && isEmpty; at++) isEmpty = Number.isNaN(values[at]);
	for (let at = from; at < to; at++) {
		out.snippet(COMMA);
		// Write NaN, so that a sample without any value is not lost.
		if (!Number.isNaN(values[at]) || (isEmpty && at === from)) out.number(values[at]!, precision);
	}
}

/** Encodes a value as a cell. Strings are written as plain text if they round-trip, and as JSON otherwise. */
function cellOfValue(value: JsonValue, { isAligned }: ExportedSignal): string {
	if (value === null && isAligned) return "";
	if (typeof value === "number") return String(value);
	const isPlain = typeof value === "string" && !LIKE_JSON.test(value) && !value.includes("\0");
	return cellOf(isPlain ? value : JSON.stringify(value));
}

/** Returns the comment lines with the export's metadata and annotations. */
function headOf(exported: Exported, origins: readonly ColumnOrigin[]): string {
	const { notes, nowMs } = exported;
	const { meaning, text } = timeColumnsOf(exported);
	const lines = [
		commentOf(`exported: ${new Date(nowMs).toISOString()}`),
		commentOf(
			clockOfFile(exported) === "server"
				? `time: clock of the server, ${meaning}`
				: `time: clock of each device, ${meaning}; clock_offset_ms is server time minus device time`,
		),
		...origins.map((origin) => jsonCommentOf("column", origin)),
		...notes.map((note) => commentOf(`note: ${text(note)}, ${note.author}: ${note.text}`)),
	];
	return lines.map((each) => `${each}${LINE_END}`).join("");
}

const line = (cells: readonly string[]): string => `${cells.join(",")}${LINE_END}`;
