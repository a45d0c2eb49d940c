import { type JsonValue, present, typeOfAttribute } from "@sensocto/protocol";
import { type Exported, type ExportedSignal, originOf } from "../export/exported-signals.ts";
import { type Cursor, mergeRows } from "../export/merged-rows.ts";
import { shortNumber, timeCells, utcText } from "../export/number-text.ts";
import { cellOf, commentOf, jsonCommentOf } from "./cells.ts";
import type { ColumnOrigin } from "./table-layout.ts";

const LINE_END = "\r\n";

/** An output column, with the index of its field within the signal. */
interface OutColumn {
	readonly signal: ExportedSignal;
	readonly field: number | null;
	readonly origin: ColumnOrigin;
}

/** Writes a wide table: one row per timestamp, and one column per signal or field. */
export async function* writeTable(exported: Exported): AsyncGenerator<string> {
	const columns = columnsOf(exported.signals);
	yield headOf(
		exported,
		columns.map(({ origin }) => origin),
	);
	yield line(["time_utc", "time_ms", ...columns.map(({ origin }) => cellOf(origin.column))]);
	const firstColumns = new Map(
		exported.signals.map((signal) => [signal, columns.findIndex((column) => column.signal === signal)]),
	);
	const cells = columns.map(() => "");
	const timeText = timeCells();
	yield* mergeRows(exported.signals, (time, cursors) => {
		for (let at = 0; at < cells.length; at++) cells[at] = "";
		for (const cursor of cursors) fill(cells, firstColumns.get(cursor.signal)!, cursor);
		return `${timeText(time)},${cells.length === 1 ? cells[0] : cells.join(",")}${LINE_END}`;
	});
}

/** Writes a long table: one row per value. */
export async function* writeLongTable(exported: Exported): AsyncGenerator<string> {
	yield headOf(
		exported,
		exported.signals.map((signal) => originOf(signal, signal.attributeId)),
	);
	yield line(["time_utc", "time_ms", "sensor_id", "attribute_id", "value", "unit"]);
	const ends = new Map(
		exported.signals.map((signal) => [
			signal,
			{ ids: `${cellOf(signal.sensorId)},${cellOf(signal.attributeId)}`, unit: cellOf(signal.unit ?? "") },
		]),
	);
	const timeText = timeCells();
	yield* mergeRows(exported.signals, (time, cursors) => {
		let text = "";
		for (const cursor of cursors) {
			const { ids, unit } = ends.get(cursor.signal)!;
			text += `${timeText(time)},${ids},${cellOfValue(valueAt(cursor))},${unit}${LINE_END}`;
		}
		return text;
	});
}

/** Returns the sample at a cursor as a JSON value. A gap in a numeric signal is NaN. */
export function valueAt({ index, page, signal }: Cursor): JsonValue {
	const { fields, precision } = signal;
	if (precision === "json") return page.values[index] as JsonValue;
	if (fields.length === 0) return shortNumber(page.values[index] as number, precision);
	const from = index * fields.length;
	const sample = (page.values as Float64Array).slice(from, from + fields.length);
	const type = typeOfAttribute({ attribute_id: signal.attributeId, attribute_type: signal.attributeType });
	return present(
		type,
		sample.map((value) => shortNumber(value, precision)),
	);
}

function columnsOf(signals: readonly ExportedSignal[]): OutColumn[] {
	const isOne = new Set(signals.map(({ sensorId }) => sensorId)).size === 1;
	return signals.flatMap((signal): OutColumn[] => {
		const name = isOne ? signal.attributeId : `${signal.sensorId}/${signal.attributeId}`;
		const title = (text: string, unit: string | null): string =>
			unit === null || unit === "" ? text : `${text} [${unit}]`;
		if (signal.fields.length === 0)
			return [{ signal, field: null, origin: originOf(signal, title(name, signal.unit)) }];
		return signal.fields.map((field, index) => ({
			signal,
			field: index,
			origin: originOf(signal, title(`${name}.${field.name}`, field.unit ?? signal.unit), field.name),
		}));
	});
}

function fill(cells: string[], firstColumn: number, { index, page, signal }: Cursor): void {
	const { fields, precision } = signal;
	if (precision === "json") cells[firstColumn] = cellOfValue(page.values[index] as JsonValue);
	else if (fields.length === 0)
		cells[firstColumn] = String(shortNumber(page.values[index] as number, precision));
	else {
		let isEmpty = true;
		for (let field = 0; field < fields.length; field++) {
			const value = page.values[index * fields.length + field] as number;
			if (Number.isNaN(value)) continue;
			cells[firstColumn + field] = String(shortNumber(value, precision));
			isEmpty = false;
		}
		// Write NaN, so that a sample without any value is not lost.
		if (isEmpty) cells[firstColumn] = "NaN";
	}
}

/** Text that would be parsed as another value, or that contains a line break. */
export const LIKE_JSON = /^(?:[[{"]|-?\d|(?:true|false|null|NaN)$|$)|[\r\n]/;

/** Encodes a value as a cell. Strings are written as plain text if they round-trip, and as JSON otherwise. */
function cellOfValue(value: JsonValue): string {
	if (typeof value === "number") return String(value);
	const isPlain = typeof value === "string" && !LIKE_JSON.test(value) && !value.includes("\0");
	return cellOf(isPlain ? value : JSON.stringify(value));
}

/** Returns the comment lines with the export's metadata and annotations. */
function headOf({ notes, nowMs }: Exported, origins: readonly ColumnOrigin[]): string {
	const lines = [
		commentOf(`exported: ${new Date(nowMs).toISOString()}`),
		commentOf("time: clock of each device, UTC; clock_offset_ms is server time minus device time"),
		...origins.map((origin) => jsonCommentOf("column", origin)),
		...notes.map(({ atMs, author, text, untilMs }) => {
			const times = [atMs, untilMs].flatMap((ms) => (ms === null ? [] : utcText(ms)));
			return commentOf(`note: ${times.join(" to ")}, ${author}: ${text}`);
		}),
	];
	return lines.map((text) => `${text}${LINE_END}`).join("");
}

const line = (cells: readonly string[]): string => `${cells.join(",")}${LINE_END}`;
