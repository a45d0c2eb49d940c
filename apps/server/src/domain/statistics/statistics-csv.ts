import { cellOf } from "@sensocto/formats";
import type { SignalStatistics } from "@sensocto/protocol/schemas";

const COLUMNS = ["from", "to", "count", "min", "max", "mean", "sum", "integral", "coverage"] as const;
const METER_COLUMNS = [...COLUMNS, "increase", "resets", "uncertain"] as const;

/** Returns a table with one row per period. The last columns have the signal's unit, and the filter if there is one. */
export function statisticsCsv({ filter, meter, periods, unit }: SignalStatistics): string {
	const columns = meter === null ? COLUMNS : METER_COLUMNS;
	const texts = { unit: unit ?? "", ...(filter && { filter: filter.expression }) };
	const textCells = Object.values(texts).map((text) => cellOf(text));
	const rows = periods.map((period) => [...columns.map((column) => period[column] ?? ""), ...textCells]);
	return [[...columns, ...Object.keys(texts)], ...rows].map((cells) => `${cells.join(",")}\r\n`).join("");
}
