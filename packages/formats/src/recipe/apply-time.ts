import { YEAR_FIRST, YEAR_LAST } from "../time/date-cells.ts";
import { stampReader } from "../time/read-stamps.ts";
import { inRepeatedHour, type MessageTiming } from "../time/repeated-hour.ts";
import type { TimeField, TimeNotation } from "../time/timing.ts";
import type { Recipe } from "./recipe.ts";
import { chosenTimeCells } from "./time-cells.ts";

/** Number of different zones in one message. Each needs a formatter, which is slow to create. */
const MAX_ZONES = 16;

/** Number of rows from which the spelling of a format is detected. */
const SAMPLE_ROWS = 20;

/** The positions of a row's texts among the cells that the reader of tables gets. */
const CELLS = { time: 0, start: 1, zone: 2 };

/** Returns the text of a row's field, or undefined if the row lacks it. */
export type RowTexts = (field: string) => string | undefined;

const number = (text: string): number => (text.trim() === "" ? Number.NaN : Number(text));

/** Returns whether a text has the usual spelling of a format. Detecting another one is slow. */
function isStandard(text: string, format: TimeNotation["format"]): boolean {
	if (format === "dmy" || format === "mdy") return YEAR_LAST.test(text);
	return format === "ymd" ? /^\d{4}-/.test(text) && YEAR_FIRST.test(text) : !Number.isNaN(number(text));
}

/**
 * Returns the times of a message's rows in ms since 1970, or uptimes in ms if elapsed times have no start. A time is NaN if
 * its row does not fit, null for the arrival time, and undefined if the recipe leaves it open.
 *
 * @param sensorField The field whose values each count their own rows at the rate.
 */
export function applyTime(
	time: NonNullable<Recipe["time"]>,
	rows: readonly RowTexts[],
	timing: MessageTiming,
	sensorField?: string | null,
): (number | null | undefined)[] {
	const { fields, format, rate_hz, start, start_field, unit, zone = "UTC", zone_field } = time;
	const { arrived } = timing;
	if (!fields?.length && rate_hz === undefined) return rows.map(() => fields && null);
	const table = rows.map((text) => [
		fields?.map(text).join(" ") ?? "",
		(start_field && text(start_field)) ?? "",
		(zone_field && text(zone_field)) ?? "",
	]);
	const read = (column: number, notation: TimeField["notation"], startColumn?: number): number[] => {
		const parts = [{ kind: "cell", columns: [column] } as const];
		const field = { parts, notation, startColumn, zone, zoneColumn: CELLS.zone, isPerPacket: false };
		const near = (nearMs?: number): number[] =>
			table.map(stampReader({ kind: "field", field: { ...field, nearMs } }, number, MAX_ZONES));
		return inRepeatedHour(near(), zone, timing, near);
	};
	if (!fields?.length) {
		const stepMs = 1_000 / rate_hz!;
		const starts = start_field ? read(CELLS.start, {}) : [];
		const times: number[] = [];
		for (const own of Map.groupBy(rows.keys(), (at) => sensorField && rows[at]!(sensorField)).values())
			for (const [count, at] of own.entries())
				times[at] = (starts[at] ?? start ?? arrived - (own.length - 1) * stepMs) + count * stepMs;
		return times;
	}
	const texts = table.slice(0, SAMPLE_ROWS).map((cells) => cells[CELLS.time]!);
	const options = { dateOrder: format === "mdy" ? "month" : "day" } as const;
	const context = { name: "time", unit: null, options, number };
	const spelled =
		format && !texts.every((text) => isStandard(text, format))
			? chosenTimeCells(format, texts, context)
			: undefined;
	// A unit that was guessed from one message could differ in the next.
	const day = format === "clock" ? { endsMs: arrived } : undefined;
	const notation = { format: spelled?.format ?? format, rewrite: spelled?.rewrite, unit, day };
	if (format !== "elapsed") return read(CELLS.time, notation);
	if (start_field) return read(CELLS.time, notation, CELLS.start);
	return read(CELLS.time, notation).map((elapsed) => elapsed + (start ?? 0));
}
