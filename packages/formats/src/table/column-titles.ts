import { isUnit } from "@sensocto/protocol";
import { bracketedUnit } from "../recipe/name-units.ts";
import { TIME_NAME } from "../recipe/names.ts";
import type { Source } from "../recipe/recipe.ts";
import { cellsOf, SEPARATORS, textOfCell, withoutQuoted } from "./cells.ts";
import type { KnownLayout, TablePreamble } from "./table-layout.ts";

/** Placeholder in a row of units for a column without a unit. */
const NO_UNIT = /^(?:-|no[_ ]?units?)$/i;

/** The codes of a Campbell logger for the processing of a column. */
const PROCESSING = /^(?:Smp|Avg|Min|Max|Tot|Std|WVc|TMn|TMx|SMM)$/;

/** The index of a vector's element, as in `gyro[0]`. */
const INDEX = /^(?:\d+(?:[,:] ?\d+)*|[xyz])$/i;

/** Cells in a row of units that are none: a number, and a Campbell logger's marks for the time and the record number. */
const NOT_A_UNIT = /^(?:\d+|TS|RN)$/;

/** A column header followed by a unit: `Temp [°C]`, `Temp (°C)`. */
const WITH_UNIT = /^(.*\S)\s*(?:\[([^\]]+)\]|\(([^()]+)\))$/;

/** Returns whether a row is `0,1,2` or `,0`, as pandas writes above columns without names. */
export const isNumbering = (row: readonly string[]): boolean =>
	(row.length > 2 || row[1] === "0") && row.slice(row[0] ? 0 : 1).every((cell, at) => cell === `${at}`);

/** Splits a header again if it has another separator than the rows below it, or contains their separator. */
export function alignTitles(row: string[], width: number, separator: string): string[] {
	// A commented header can start with a label, as in `;Headers, time, x`.
	if (row.length === width + 1 && /^[;#%/]/.test(row[0]!)) return row.slice(1);
	// The signs in `Sample #` and `Time (s)` are not columns.
	const isUnquoted = separator === " " && !row.some((cell) => cell.includes(" "));
	const titles = isUnquoted && row.length !== width ? row.join(" ").split(/ (?![#([])/) : row;
	const splits =
		titles.length === 1 && width > 1 ? SEPARATORS.slice(0, -1).map((each) => cellsOf(titles[0]!, each)) : [];
	return (
		[...(separator === "\t" && titles[0] ? [titles.filter(Boolean)] : []), ...splits].find(
			({ length }) => length === width,
		) ?? titles
	);
}

/** A row that starts with a quoted integer or, between spaces, with a quoted word. */
const NAMED_ROW = /^"(?:\d{1,8}"[,;\t ]|\p{L}[^":]*" )/u;

/** Returns whether lines start with the row names of R's `write.table`, for which it writes no header. */
export const hasRowNames = (lines: readonly string[]): boolean =>
	lines.every((line) => NAMED_ROW.test(line) && /\d|NA|TRUE|FALSE/.test(withoutQuoted(line))) &&
	new Set(lines.map((line) => line.split('"', 2)[1])).size === lines.length;

/**
 * Returns the column names and units from the header row and the optional row of units below it.
 *
 * @param isKnownName Whether the recipe or the sensor has a signal with a whole header as its name. That name stays.
 */
export function titlesOf(
	above: readonly (readonly string[])[],
	width: number,
	dataWidth: number,
	head: TablePreamble & KnownLayout,
	isKnownName: (title: string) => boolean,
): { names: string[]; units: (string | null)[] } {
	const rows = above.filter(
		(row, index) =>
			row.filter((cell) => cell.trim() !== "").length >= Math.max(1, (dataWidth - 1) / 2) ||
			(row.length === above[index - 1]?.length && unitShare(row) === 1),
	);
	let titles = rows.at(-1) ?? [];
	let units: readonly (string | null)[] = head.units ?? [];
	const before = rows.at(-2);
	// Campbell loggers give the time the unit "TS", and write a row of statistics below the units.
	const unitsAt = above.findIndex((row) => row[0] === "TS");
	if (above[unitsAt - 1]?.some(isTimeTitle)) [titles, units] = [above[unitsAt - 1]!, above[unitsAt]!];
	else if (before !== undefined && isProcessingRow(titles) && (titles.includes("Smp") || isUnitRow(titles)))
		return titlesOf(above.slice(0, above.lastIndexOf(titles)), width, dataWidth, head, isKnownName);
	else if (
		before !== undefined &&
		before.length === titles.length &&
		unitShare(titles) > unitShare(before) &&
		// The last row is a header, not a row of units, if only it names a time column: `hr` can be heart rate or hours.
		(before.some(isTimeTitle) || !titles.some(isTimeTitle))
	) {
		units = titles;
		titles = before;
	}
	const named = titles.length === 0 && head.names !== null ? head.names : titles;
	const numbered = numbering();
	const result = { names: [] as string[], units: [] as (string | null)[] };
	for (let index = 0; index < width; index++) {
		const title = textOfCell((named[index] ?? "").trim());
		const { name, unit } =
			head.units?.[index] || (title.endsWith(")") && isKnownName(title))
				? { name: title, unit: null }
				: splitTitle(title);
		result.names.push(numbered(name));
		const below = unbracketed(units[index] ?? "");
		result.units.push(unit ?? (below === "" || NO_UNIT.test(below) || NOT_A_UNIT.test(below) ? null : below));
	}
	return result;
}

/** Returns a function that appends a number to each name that it has had before. */
export function numbering(): (name: string) => string {
	const seen = new Map<string, number>();
	return (name) => {
		const times = (seen.get(name) ?? 0) + 1;
		seen.set(name, times);
		return name !== "" && times > 1 ? `${name} ${times}` : name;
	};
}

/** Splits a header into its name and its unit. */
export function splitTitle(title: string, source: Source = "file"): { name: string; unit: string | null } {
	const [, plain, square, round] = WITH_UNIT.exec(title) ?? [];
	const unit = square ?? (source === "file" && round !== undefined && bracketedUnit(title) ? round : null);
	if (unit === null) return { name: title, unit };
	return { name: plain!, unit: INDEX.test(unit) ? null : unit };
}

/** Returns whether a row only names the processing of each column. On its own, `Min` may mean minutes. */
function isProcessingRow(row: readonly string[]): boolean {
	const words = row.filter((cell) => cell.trim() !== "");
	return words.every((word) => PROCESSING.test(word)) && words.some((word) => word !== "Min");
}

const unitShare = (row: readonly string[]): number =>
	row.filter(isUnitCell).length / row.filter((cell) => cell.trim() !== "").length;

/** Returns whether at least half of a row's filled cells are units. */
export const isUnitRow = (row: readonly string[]): boolean => unitShare(row) >= 0.5;

/** Returns whether a header names a time, and not only its unit. */
export const isTimeTitle = (cell: string): boolean => TIME_NAME.test(cell) && !isUnitCell(cell);

const unbracketed = (cell: string): string => cell.trim().replace(/^[[(](.*)[\])]$/, "$1");

const isUnitCell = (cell: string): boolean =>
	isUnit(unbracketed(cell)) || NO_UNIT.test(unbracketed(cell)) || /^\s*(?:\[.*\]|a\.u\.)\s*$/.test(cell);

/** Removes the unit from a header. */
export const withoutUnit = (title: string): string => WITH_UNIT.exec(title)?.[1] ?? title;
