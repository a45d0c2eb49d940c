import { convertUnit, isUnit, phrase } from "@sensocto/protocol";
import { applyColumn } from "../recipe/apply-column.ts";
import { MAX_DEGREES } from "../recipe/coordinates.ts";
import { filterIfMajority } from "../recipe/majority.ts";
import { unitInCell } from "../recipe/name-units.ts";
import { POSITION_COLUMNS } from "../recipe/names.ts";
import { areIncompatible, inUnit } from "../recipe/other-units.ts";
import type { Reading } from "../recording/recording.ts";
import type { ReadNumber } from "../time/timing.ts";
import type { ValueColumn } from "./table-layout.ts";

/** A column that is a field of a position. */
interface PositionPart {
	readonly field: string;
	/** Reads a cell in the field's unit. A coordinate outside its range is invalid. */
	readonly read: ReadNumber;
}

const limitOf = (field: string | undefined): number =>
	field === "latitude" || field === "longitude" ? MAX_DEGREES[field] : Number.POSITIVE_INFINITY;

/** Returns whether a header names a coordinate, but most of its cells are out of range. Zero means "no fix". */
export function isOffGlobe(title: string, cells: readonly string[], number: ReadNumber): boolean {
	const field = POSITION_COLUMNS.find(([, pattern]) => pattern.test(title))?.[0];
	if (field === undefined) return false;
	const values = cells.flatMap((cell) => number(cell) || []);
	return filterIfMajority(values, (value) => Math.abs(value) > limitOf(field)) !== undefined;
}

/** Returns the columns of a position, which requires a latitude and a longitude. Any other stays a signal of its own. */
export function positionColumns(
	columns: readonly ValueColumn[],
	number: ReadNumber,
	reading: Reading,
): Map<ValueColumn, PositionPart> {
	const named = POSITION_COLUMNS.flatMap(([field, title]) => {
		const column = columns.find(
			({ kind, name }) => (kind === "number" || kind === "unknown") && title.test(name),
		);
		return column === undefined || column.origin !== undefined ? [] : { column, field };
	});
	const hasCoordinates = (parts: readonly { field: string }[]): boolean =>
		parts.filter(({ field }) => field !== "altitude").length === 2;
	if (!hasCoordinates(named)) return new Map();
	const parts = named.flatMap(({ column, field }) => {
		const read = readerOf(column, field, number, reading);
		return read === undefined ? [] : { column, field, read };
	});
	if (hasCoordinates(parts)) return new Map(parts.map((part) => [part.column, part]));
	const [latitude, longitude] = named.map(({ column }) => column.name);
	reading.note(
		"layout_assumed",
		phrase`"${latitude!}" and "${longitude!}" are not in degrees, so they were stored as numbers. To get a position, set their factors in the recipe.`,
	);
	return new Map();
}

/** Returns undefined if a column's numbers cannot be converted to the unit of its field. */
function readerOf(
	column: ValueColumn,
	field: string,
	number: ReadNumber,
	reading: Reading,
): ReadNumber | undefined {
	const chosen = reading.columnOf(column.name) ?? {};
	const target = field === "altitude" ? "m" : "°";
	const isScaled = (chosen.factor ?? chosen.offset) !== undefined;
	const stated = chosen.unit ?? (isScaled ? null : column.unit) ?? target;
	// A reference may follow the unit, as in `ft MSL`.
	const unit = isUnit(stated) ? stated : (stated.split(/[ _,]/)[0] ?? "");
	if ((isUnit(unit) && areIncompatible(unit, target)) || (column.isOffGlobe && !isScaled)) return undefined;
	const scale = applyColumn(chosen).number;
	const limit = limitOf(field);
	return (cell) => {
		const raw = number(cell);
		if (raw === undefined) return undefined;
		const own = isScaled || /\d$/.test(cell) ? undefined : unitInCell(cell);
		const value = inUnit(scale(raw), own && convertUnit(1, own, target) ? own : unit, target);
		return Math.abs(value) > limit ? undefined : value;
	};
}
