import { namedFields } from "../recipe/row-fields.ts";
import { splitText } from "../recipe/split-text.ts";
import { nameInMessage, splitFields } from "../recording/recipe-fields.ts";
import type { Reading } from "../recording/recording.ts";
import type { TableRows } from "./suggest-rows.ts";
import type { SplitColumn } from "./table-layout.ts";
import { fieldName } from "./table-recipe.ts";

/** Adds a column for each value of a split text that the recipe names, for example as the time or the sensor. */
export function withSplitColumns(table: TableRows, reading: Reading): TableRows & { splits: SplitColumn[] } {
	const { recipe } = reading;
	if (!recipe.rows?.split) return { ...table, splits: [] };
	const { data, names, units } = table;
	const fields = names.map(fieldName);
	const hasName = (field: string, list: readonly string[]): boolean =>
		list.includes(field) || list.includes(nameInMessage(field, recipe.rows));
	const named = namedFields(recipe);
	const splits: SplitColumn[] = [];
	for (const [source, field] of fields.entries()) {
		if (!hasName(field, splitFields(recipe.rows))) continue;
		const labels = new Set(data.flatMap((row) => [...splitText(row[source] ?? "", field, "file").keys()]));
		for (const label of labels)
			if (hasName(label, named) && !fields.includes(label))
				splits.push({ source, field, label, index: fields.length + splits.length });
	}
	const splitLabels = splits.map(({ label }) => label);
	reading.table = { ...reading.table, splitLabels };
	return {
		...table,
		splits,
		data: data.map((row) => withSplitCells(row, splits)),
		names: [...names, ...splitLabels],
		units: [...units, ...splits.map(() => null)],
	};
}

/** Inserts the cells of split columns into a row. */
export function withSplitCells(cells: string[], splits: readonly SplitColumn[]): string[] {
	for (const { field, index, label, source } of splits) {
		while (cells.length < index) cells.push("");
		cells.splice(index, 0, splitText(cells[source]!, field, "file").get(label) ?? "");
	}
	return cells;
}
