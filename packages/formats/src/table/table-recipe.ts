import { phrase } from "@sensocto/protocol";
import type { Recipe } from "../recipe/recipe.ts";
import { roleFields } from "../recipe/row-fields.ts";
import { DECIMAL_SIGNS } from "../recording/import-options.ts";
import { nameInMessage } from "../recording/recipe-fields.ts";
import type { Reading } from "../recording/recording.ts";
import { unreadable } from "../recording/unreadable.ts";
import type { Stamps } from "../time/timing.ts";
import type { ChosenColumns, TableLayout } from "./table-layout.ts";

/** Returns the name by which a recipe refers to a column: its header, or else its number. */
export const fieldName = (title: string, index: number): string => title || `#${index + 1}`;

/** Returns whether a recipe describes the lines of a delimited text. */
export const isDelimited = ({ rows = {} }: Recipe): boolean =>
	(rows.delimiter ?? rows.header_line ?? rows.first_line ?? rows.last_line) !== undefined;

/** Returns whether a recipe has choices that only the reader of tables applies. */
export function needsTable(recipe: Recipe): boolean {
	const { rows, time } = recipe;
	const choices = [rows?.path, time?.fields, time?.format, ...Object.values(roleFields(recipe))];
	return isDelimited(recipe) || choices.some((choice) => choice !== undefined);
}

/**
 * Finds the columns that the user's recipe names.
 *
 * @throws SensoctoError `unreadable_file` if one is missing, unless the recipe may be meant for another file
 */
export function chosenColumns(fields: readonly string[], file: string, reading: Reading): ChosenColumns {
	const { rows, time } = reading.recipe;
	const find = (field: string | null | undefined): number | null | undefined => {
		if (typeof field !== "string") return field;
		if (fields.includes(field)) return fields.indexOf(field);
		const index = fields.findIndex((column) => nameInMessage(column, rows) === field);
		if (index !== -1) return index;
		if (!reading.isShared)
			throw unreadable(file, phrase`no column "${field}"`, phrase`Choose another column in the recipe.`);
		reading.note("option_unused", phrase`${file} lacks the recipe's column "${field}".`);
		return undefined;
	};
	const times = time?.fields?.flatMap((field) => find(field) ?? []);
	const roles = Object.entries(roleFields(reading.recipe)).map(([role, field]) => [role, find(field)]);
	return {
		...(times?.length === time?.fields?.length && { time: times, format: time?.format }),
		...Object.fromEntries(roles),
	};
}

/** Returns the choices of a layout as a recipe. It omits what each file states for itself, such as its start. */
export function recipeOfLayout(
	{ decimal, fields, long, person, timing }: TableLayout,
	delimiter: string | undefined,
): Recipe {
	const fieldAt = (index: number | null | undefined): string | undefined => fields[index ?? -1];
	return {
		version: 1,
		rows: {
			delimiter,
			decimal: decimal && DECIMAL_SIGNS[decimal],
			name_field: fieldAt(long?.signal),
			value_field: fieldAt(long?.value),
			unit_field: fieldAt(long?.unit),
		},
		time: timing.kind === "stamps" ? recipeOfStamps(timing.stamps, fields) : { fields: [] },
		sensor: { field: fieldAt(long?.sensor ?? person) },
	};
}

/** Returns the part of a recipe that describes timestamps. It is empty if they combine two clocks. */
export function recipeOfStamps(stamps: Stamps, fields: readonly string[]): NonNullable<Recipe["time"]> {
	if (stamps.kind !== "field") return {};
	const { notation, parts } = stamps.field;
	return {
		fields: parts.flatMap(({ columns }) => columns).map((index) => fields[index]!),
		// Only the start of a recording shows whether these are times of day or elapsed times.
		format: notation.format === "clock" ? undefined : notation.format,
		unit: notation.unit,
	};
}
