import type { SignalStatistics } from "@sensocto/protocol/schemas";

const COLUMNS = ["from", "to", "count", "min", "max", "mean", "sum", "integral", "coverage"] as const;
const METER_COLUMNS = [...COLUMNS, "increase", "resets", "uncertain"] as const;

/** Returns a table with one row per period. No cell has a user's text, so none needs quotes. */
export function statisticsCsv({ meter, periods }: SignalStatistics): string {
	const columns = meter === null ? COLUMNS : METER_COLUMNS;
	const rows = periods.map((period) => columns.map((column) => period[column] ?? ""));
	return [columns, ...rows].map((cells) => `${cells.join(",")}\r\n`).join("");
}
