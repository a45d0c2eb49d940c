import type { JsonValue } from "@sensocto/protocol";
import { cellOf } from "../table/cells.ts";
import type { ExportedSignal } from "../writing/exported-signals.ts";
import { LIKE_JSON } from "../writing/json-values.ts";
import { type Cursor, mergeRows } from "../writing/merged-rows.ts";
import { type Sampling, Slots } from "../writing/sample-grid.ts";
import { Snippet, TextBytes } from "../writing/text-bytes.ts";
import { MISSING, type SignalOrigin } from "./bids-origin.ts";

/** Maximum number of rows of an evenly sampled signal. BIDS needs a row for each missing sample too. */
const MAX_ROWS = 100_000_000;

/** Beyond this number of rows, a table in which gaps outnumber the samples a hundredfold lists its times instead. */
const MAX_SPARSE_ROWS = 100_000;

/** A sample within this distance of its row's time is on the grid, in ms. The history rounds times by half as much. */
const ON_GRID_MS = 0.001_5;

/** White space other than a space. BIDS tools split at tabs and line breaks even inside quotes. */
const BREAKS = /[^\S ]/g;

const TAB = new Snippet("\t");
const LINE_END = new Snippet("\n");
const MISSING_CELL = new Snippet(MISSING);

/** Appends the cells of the sample at a cursor, without the line's end. */
type WriteCells = (out: TextBytes, cursor: Cursor) => void;

/** Encodes a row of numbers and texts. Tabs and line breaks become spaces. */
export function row(cells: readonly (number | string)[]): string {
	const encode = (cell: number | string): string | false =>
		typeof cell === "number" ? Number.isFinite(cell) && String(cell) : cellOf(cell.replace(BREAKS, " "));
	return `${cells.map((cell) => encode(cell) || MISSING).join("\t")}\n`;
}

const isPlainText = (value: unknown): value is string =>
	typeof value === "string" && value !== MISSING && !/[^\S ]|\0/.test(value);

/** Returns how a signal's values are written. Texts need no JSON if the signal has nothing else. */
export async function cellKindOf(signal: ExportedSignal): Promise<SignalOrigin["cells"]> {
	if (signal.precision !== "json") return "number";
	for await (const { values } of signal.read())
		if (!(values as readonly JsonValue[]).every(isPlainText)) return "json";
	return "text";
}

function jsonCell(value: JsonValue): string {
	if (value === "" || (isPlainText(value) && !LIKE_JSON.test(value))) return value;
	const escaped = (sign: string): string => `\\u${sign.charCodeAt(0).toString(16).padStart(4, "0")}`;
	return JSON.stringify(value).replace(BREAKS, escaped);
}

function writeNumber(out: TextBytes, value: number, precision: ExportedSignal["precision"]): void {
	if (Number.isFinite(value)) out.number(value, precision);
	else out.snippet(MISSING_CELL);
}

/** Appends the cells of the numeric sample at a cursor. */
export function writeNumbers(out: TextBytes, { index, page, signal }: Cursor): void {
	const width = Math.max(1, signal.fields.length);
	for (let at = 0; at < width; at++) {
		if (at > 0) out.snippet(TAB);
		writeNumber(out, page.values[index * width + at] as number, signal.precision);
	}
}

/** Generates a header and one row per sample, which starts with its time. */
export function timedRows(
	signal: ExportedSignal,
	names: readonly string[],
	kind: SignalOrigin["cells"],
	secondsOf: (ms: number) => number,
): AsyncGenerator<Uint8Array> {
	return mergeRows(row(["time", ...names]), [signal], (out, ms, cursors) => {
		const cursor = cursors[0]!;
		writeNumber(out, secondsOf(ms), 64);
		out.snippet(TAB);
		if (kind === "number") {
			writeNumbers(out, cursor);
			out.snippet(LINE_END);
			return;
		}
		const value = cursor.page.values[cursor.index] as JsonValue;
		out.text(row([kind === "text" ? String(value) : jsonCell(value)]));
	});
}

/**
 * Returns how well a signal fits one row per sampling interval. `approximate` means that the rows alone would move a
 * sample, or make an invalid one look like a gap.
 */
export async function gridFitOf(sampling: Sampling): Promise<"exact" | "approximate" | "none"> {
	const { firstMs, rateHz, signal } = sampling;
	const stepMs = 1_000 / rateHz;
	const grid = new Slots({ sampling, stepMs, startMs: firstMs });
	let [last, count] = [-1, 0];
	let isExact = true;
	for await (const { times, values } of signal.read()) {
		isExact &&= (values as Float64Array).every(Number.isFinite);
		count += times.length;
		const slots = grid.of(times);
		for (let index = 0; index < times.length; index++) {
			const slot = slots[index]!;
			if (slot === last) return "none";
			isExact &&= Math.abs(times[index]! - firstMs - slot * stepMs) < ON_GRID_MS;
			last = slot;
		}
	}
	if (last >= MAX_ROWS || last >= Math.max(MAX_SPARSE_ROWS, 100 * count)) return "none";
	return isExact ? "exact" : "approximate";
}

/** Generates one row per slot of an evenly sampled signal, with `n/a` in its gaps. */
export async function* evenRows(
	sampling: Sampling,
	width: number,
	writeCells: WriteCells,
): AsyncGenerator<Uint8Array> {
	const { firstMs, rateHz, signal } = sampling;
	const grid = new Slots({ sampling, startMs: firstMs, stepMs: 1_000 / rateHz });
	const empty = new Snippet(row(Array(width).fill(Number.NaN)));
	const out = new TextBytes();
	let written = 0;
	for await (const page of signal.read()) {
		const slots = grid.of(page.times);
		for (let index = 0; index < slots.length; index++)
			for (const slot = slots[index]!; written <= slot; written++) {
				if (written < slot) out.snippet(empty);
				else {
					writeCells(out, { index, page, signal });
					out.snippet(LINE_END);
				}
				if (out.isFull) yield out.take();
			}
	}
	yield out.take();
}
