import type { JsonValue } from "@sensocto/protocol";
import type { ExportedSignal } from "../export/exported-signals.ts";
import { type Cursor, mergeRows } from "../export/merged-rows.ts";
import { shortNumber } from "../export/number-text.ts";
import { type Sampling, slotsOf } from "../export/sample-grid.ts";
import { cellOf } from "../table/cells.ts";
import { LIKE_JSON } from "../table/write-table.ts";
import { MISSING, type SignalOrigin } from "./bids-origin.ts";

/** Maximum number of rows of an evenly sampled signal. BIDS needs a row for each missing sample too. */
const MAX_ROWS = 100_000_000;

/** A sample within this distance of its row's time is on the grid, in ms. The history rounds times by half as much. */
const ON_GRID_MS = 0.001_5;

/** White space other than a space. BIDS tools split at tabs and line breaks even inside quotes. */
const BREAKS = /[^\S ]/g;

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

/** Returns the cells of the numeric sample at a cursor. */
export function numbersAt({ index, page, signal: { fields, precision } }: Cursor): number[] {
	const cellAt = (at: number): number => shortNumber(page.values[at] as number, precision);
	return fields.length === 0 ? [cellAt(index)] : fields.map((_, at) => cellAt(index * fields.length + at));
}

/** Generates a header and one row per sample, which starts with its time. */
export async function* timedRows(
	signal: ExportedSignal,
	names: readonly string[],
	kind: SignalOrigin["cells"],
	secondsOf: (ms: number) => number,
): AsyncGenerator<string> {
	const cellsAt = (cursor: Cursor): (number | string)[] => {
		if (kind === "number") return numbersAt(cursor);
		const value = cursor.page.values[cursor.index] as JsonValue;
		return [kind === "text" ? String(value) : jsonCell(value)];
	};
	yield row(["time", ...names]);
	yield* mergeRows([signal], (ms, [cursor]) => row([secondsOf(ms), ...cellsAt(cursor!)]));
}

/**
 * Returns how well a signal fits one row per sampling interval. `approximate` means that the rows alone would move a
 * sample, or make an invalid one look like a gap.
 */
export async function gridFitOf(sampling: Sampling): Promise<"exact" | "approximate" | "none"> {
	const { firstMs, rateHz, signal } = sampling;
	const stepMs = 1_000 / rateHz;
	const slotOf = slotsOf(sampling, firstMs, stepMs);
	let last = -1;
	let isExact = true;
	for await (const { times, values } of signal.read()) {
		isExact &&= (values as Float64Array).every(Number.isFinite);
		for (const time of times) {
			const slot = slotOf(time);
			if (slot === last) return "none";
			isExact &&= Math.abs(time - firstMs - slot * stepMs) < ON_GRID_MS;
			last = slot;
		}
	}
	if (last >= MAX_ROWS) return "none";
	return isExact ? "exact" : "approximate";
}

/** Generates one row per slot of an evenly sampled signal, with `n/a` in its gaps. */
export async function* evenRows(
	sampling: Sampling,
	width: number,
	cellsAt: (cursor: Cursor) => number[],
): AsyncGenerator<string> {
	const { firstMs, rateHz, signal } = sampling;
	const slotOf = slotsOf(sampling, firstMs, 1_000 / rateHz);
	const empty = row(Array(width).fill(Number.NaN));
	let written = 0;
	let text = "";
	for await (const page of signal.read())
		for (const [index, time] of page.times.entries())
			for (const slot = slotOf(time); written <= slot; written++) {
				text += written < slot ? empty : row(cellsAt({ index, page, signal }));
				if (written % 2_000 > 0) continue;
				yield text;
				text = "";
			}
	yield text;
}
