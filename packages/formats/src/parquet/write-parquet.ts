import type { JsonValue } from "@sensocto/protocol";
import type { ByteWriter, SchemaElement } from "hyparquet-writer";
import type { ColumnOrigin } from "../table/table-layout.ts";
import {
	clockOfFile,
	type Exported,
	type ExportedNote,
	type ExportedSignal,
	elapsedNoteOf,
	isElapsed,
	originOf,
} from "../writing/exported-signals.ts";
import { type Cursor, Position } from "../writing/merged-rows.ts";
import { elapsedSeconds, shortNumber, utcText } from "../writing/number-text.ts";

/** Limits of a row group, which is held in memory. */
const GROUP = { rows: 131_072, cells: 1_000_000, textLength: 16_000_000 } as const;

const TIME_COLUMN = "time_utc";

const TIME_ELEMENT: SchemaElement = {
	name: TIME_COLUMN,
	type: "INT64",
	repetition_type: "REQUIRED",
	converted_type: "TIMESTAMP_MICROS",
	logical_type: { type: "TIMESTAMP", isAdjustedToUTC: true, unit: "MICROS" },
};

const ELAPSED_ELEMENT: SchemaElement = { name: "time_s", type: "DOUBLE", repetition_type: "REQUIRED" };

/** Without this entry of the metadata, fastparquet drops the time zone. */
const PANDAS_METADATA = {
	index_columns: [],
	columns: [
		{
			name: TIME_COLUMN,
			field_name: TIME_COLUMN,
			pandas_type: "datetimetz",
			numpy_type: "datetime64[us]",
			metadata: { timezone: "UTC" },
		},
	],
};

type Cell = number | string | null;

/** The rows that are not written yet. */
class RowGroup {
	/** In ms. */
	times: number[] = [];
	/** A missing number is NaN. */
	readonly #columns: (Float64Array | (string | null)[])[];
	readonly #maxRows: number;
	#textLength = 0;

	constructor(origins: readonly ColumnOrigin[]) {
		this.#maxRows = Math.min(GROUP.rows, Math.ceil(GROUP.cells / origins.length));
		this.#columns = origins.map(({ kind }) => (kind === "number" ? new Float64Array(this.#maxRows) : []));
		this.clear();
	}

	/** Returns the cells of a column. A missing one is null, because SQL's aggregates do not skip NaN. */
	cellsOf(index: number): Float64Array | Cell[] {
		const column = this.#columns[index]!;
		const { length } = this.times;
		if (Array.isArray(column)) return Array.from({ length }, (_, row) => column[row] ?? null);
		const numbers = column.subarray(0, length);
		if (!numbers.includes(Number.NaN)) return numbers;
		return Array.from(numbers, (value) => (Number.isNaN(value) ? null : value));
	}

	get isFull(): boolean {
		return this.times.length >= this.#maxRows || this.#textLength >= GROUP.textLength;
	}

	/** Puts a sample into the last row. */
	set(firstColumn: number, { index, page, signal }: Cursor): void {
		const row = this.times.length - 1;
		if (signal.precision === "json") {
			const text = textOf(page.values[index] as JsonValue);
			this.#columns[firstColumn]![row] = text;
			this.#textLength += text?.length ?? 0;
			return;
		}
		const width = widthOf(signal);
		for (let field = 0; field < width; field++) {
			const column = this.#columns[firstColumn + field] as Float64Array;
			column[row] = shortNumber(page.values[index * width + field] as number, signal.precision);
		}
	}

	clear(): void {
		this.times = [];
		for (const column of this.#columns)
			if (Array.isArray(column)) column.length = 0;
			else column.fill(Number.NaN);
		this.#textLength = 0;
	}
}

/** Writes a Parquet file with the rows, columns and values of the wide CSV table. Its metadata describes the columns. */
export async function* writeParquet(exported: Exported): AsyncGenerator<Uint8Array> {
	const { ByteWriter, ParquetWriter } = await import("hyparquet-writer");
	const hasOrigins = isElapsed(exported);
	const timeElement = hasOrigins ? ELAPSED_ELEMENT : TIME_ELEMENT;
	const timeOf: (ms: number) => number | bigint = hasOrigins ? elapsedSeconds : microsecondCounter();
	const origins = columnsOf(exported.signals, timeElement.name);
	const bytes = new ByteWriter();
	const file = new ParquetWriter({
		writer: bytes,
		schema: [{ name: "root", num_children: origins.length + 1 }, timeElement, ...origins.map(elementOf)],
		kvMetadata: [
			{ key: "sensocto", value: JSON.stringify(metadataOf(exported, origins)) },
			...(hasOrigins ? [] : [{ key: "pandas", value: JSON.stringify(PANDAS_METADATA) }]),
		],
	});
	for await (const group of rowGroupsOf(exported.signals, origins)) {
		const { times } = group;
		const values = origins.map(({ column }, index) => ({ name: column, data: group.cellsOf(index) }));
		// fastparquet misreads 64-bit deltas without an error.
		const time = { name: timeElement.name, data: times.map(timeOf), encoding: "PLAIN" } as const;
		await file.write({ columnData: [time, ...values], rowGroupSize: times.length });
		yield drain(bytes);
	}
	await file.finish();
	yield drain(bytes);
}

/** Returns a conversion of ascending times to µs. Each result is later than the last, even if both would round to one. */
function microsecondCounter(): (timeMs: number) => bigint {
	let last: bigint | undefined;
	return (timeMs) => {
		const wholeMs = Math.floor(timeMs);
		const micros = BigInt(wholeMs) * 1_000n + BigInt(Math.round((timeMs - wholeMs) * 1_000));
		last = last !== undefined && micros <= last ? last + 1n : micros;
		return last;
	};
}

/** Merges the signals in time order. Each group is valid until the next one is requested. */
async function* rowGroupsOf(
	signals: readonly ExportedSignal[],
	origins: readonly ColumnOrigin[],
): AsyncGenerator<RowGroup> {
	const positions = signals.map((signal) => new Position(signal));
	const group = new RowGroup(origins);
	try {
		for (let hasMore = true; hasMore;) {
			for (const position of positions) if (position.needsPage) await position.turn();
			hasMore = addRows(group, positions);
			if (!group.isFull) continue;
			yield group;
			group.clear();
		}
		if (group.times.length > 0) yield group;
	} finally {
		for (const position of positions) await position.close();
	}
}

/** Adds rows until the group is full or a page has ended. Returns false after the last row. */
function addRows(group: RowGroup, positions: readonly Position[]): boolean {
	for (let needsPage = false; !needsPage && !group.isFull;) {
		let time = Number.POSITIVE_INFINITY;
		for (const position of positions) if (position.time < time) time = position.time;
		if (time === Number.POSITIVE_INFINITY) return false;
		group.times.push(time);
		let column = 0;
		for (const position of positions) {
			if (position.time === time) {
				group.set(column, position);
				position.moveTo(position.index + 1);
				needsPage ||= position.needsPage;
			}
			column += widthOf(position.signal);
		}
	}
	return true;
}

const widthOf = ({ fields, precision }: ExportedSignal): number =>
	precision === "json" ? 1 : Math.max(1, fields.length);

function textOf(value: JsonValue): string | null {
	return value === null || typeof value === "string" ? value : JSON.stringify(value);
}

/** Returns the columns with unique names. DuckDB and Spark ignore their case. */
function columnsOf(signals: readonly ExportedSignal[], timeColumn: string): ColumnOrigin[] {
	const isOne = new Set(signals.map(({ sensorId }) => sensorId)).size === 1;
	const taken = new Set([timeColumn]);
	const unique = (wanted: string): string => {
		let name = wanted;
		for (let count = 2; taken.has(name.toLowerCase()); count++) name = `${wanted}_${count}`;
		taken.add(name.toLowerCase());
		return name;
	};
	return signals.flatMap((signal) => {
		const name = isOne ? signal.attributeId : `${signal.sensorId}/${signal.attributeId}`;
		if (signal.precision === "json" || signal.fields.length === 0) return [originOf(signal, unique(name))];
		return signal.fields.map((field) => ({
			...originOf(signal, unique(`${name}.${field.name}`), field.name),
			unit: field.unit ?? signal.unit,
		}));
	});
}

function elementOf({ column: name, kind }: ColumnOrigin): SchemaElement {
	if (kind === "number") return { name, type: "DOUBLE", repetition_type: "OPTIONAL" };
	return { name, type: "BYTE_ARRAY", repetition_type: "OPTIONAL", converted_type: "UTF8" };
}

function metadataOf(exported: Exported, columns: readonly ColumnOrigin[]): object {
	return {
		exported: utcText(exported.nowMs),
		clock: clockOfFile(exported),
		columns,
		notes: exported.notes.map(isElapsed(exported) ? elapsedNoteOf : noteOf),
	};
}

function noteOf({ atMs, author, text, untilMs }: ExportedNote): object {
	return { at: utcText(atMs), until: untilMs === null ? null : utcText(untilMs), author, text };
}

/** Removes and returns the bytes that were written since the last call. */
function drain(writer: ByteWriter): Uint8Array {
	const bytes = writer.getBytes().slice();
	writer.index = 0;
	return bytes;
}
