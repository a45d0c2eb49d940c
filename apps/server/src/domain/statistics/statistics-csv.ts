import { cellOf } from "@sensocto/formats";
import type { SignalStatistics } from "@sensocto/protocol/schemas";

const COLUMNS = ["from", "to", "count", "min", "max", "mean", "sum", "integral", "coverage"] as const;
const METER_COLUMNS = [...COLUMNS, "increase", "resets", "uncertain"] as const;

/** Returns a table with one row per period. The last column has the signal's unit. */
export function statisticsCsv({ meter, periods, unit }: SignalStatistics): string {
	const columns = meter === null ? COLUMNS : METER_COLUMNS;
	const unitCell = cellOf(unit ?? "");
	const rows = periods.map((period) => [...columns.map((column) => period[column] ?? ""), unitCell]);
	return [[...columns, "unit"], ...rows].map((cells) => `${cells.join(",")}\r\n`).join("");
}
