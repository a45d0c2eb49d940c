import { findAttributeType, phrase } from "@sensocto/protocol";
import { ID_TITLE, PERSON_TITLE, SIGNAL_TITLE, VALUE_TITLE } from "../recipe/names.ts";
import type { TableLayout, TableSample, ValueColumn } from "./table-layout.ts";

/** Finds the columns of a long-format table, by their headers or else by their cells. Returns null for other tables. */
export function longOf(sample: TableSample, columns: readonly ValueColumn[]): TableLayout["long"] {
	const { chosen, names } = sample;
	if (chosen.name === null) return null;
	const titled = columns.filter(({ name }) => SIGNAL_TITLE.test(name));
	// A "name" or "type" column identifies the row's signal only if the table has at most one numeric column.
	const isNarrow = columns.filter(({ kind }) => kind === "number").length <= 1;
	const signal =
		chosen.name ??
		(
			titled.find(({ name }) => !/^(?:name|type)$/i.test(name)) ??
			titled.find(({ kind }) => isNarrow && kind === "text")
		)?.index ??
		-1;
	// Home Assistant calls the value column "state".
	const titledValue = names.findIndex(
		(name) => VALUE_TITLE.test(name) || (name === "state" && names[signal] === "entity_id"),
	);
	const numeric = columns.findLast(({ index, kind }) => kind === "number" && index !== signal)?.index ?? -1;
	const value = chosen.value ?? (titledValue === -1 && chosen.name !== undefined ? numeric : titledValue);
	const found = signal !== -1 && value !== -1 ? { signal, value } : guessSignalColumn(sample, columns);
	if (found === undefined) return null;
	const optional = (pattern: RegExp): number | null =>
		columns.find(({ index, name }) => index !== found.signal && pattern.test(name))?.index ?? null;
	return {
		...found,
		sensor: chosen.sensor !== undefined ? chosen.sensor : optional(/^(?:sensor|device)(?:_id)?$/i),
		unit: chosen.unit !== undefined ? chosen.unit : optional(/^(?:unit|einheit)$/i),
	};
}

/** Finds the text column that names the signals in a table's only numeric column. */
function guessSignalColumn({ column, file, names, reading }: TableSample, columns: readonly ValueColumn[]) {
	const [value, ...others] = columns.filter(({ kind }) => kind === "number");
	if (value === undefined || others.length > 0) return undefined;
	const isUntitled = names[value.index] === "" || VALUE_TITLE.test(value.name);
	const signal = columns.find(({ index, kind, name }) => {
		const cells = column(index).map((cell) => cell.trim());
		const labels = [...new Set(cells)];
		if (kind !== "text" || labels.length < 2 || labels.length > cells.length / 2) return false;
		const known = labels.filter(findAttributeType).length;
		// Signals alternate, whereas the label of a condition stays the same for many rows.
		const alternates = cells.filter((cell, row) => cell !== cells[row - 1]).length > cells.length / 4;
		const isOther = ID_TITLE.test(name) || PERSON_TITLE.test(name) || index > value.index;
		return known > (isUntitled ? 0 : 1) || (isUntitled && alternates && !isOther);
	});
	if (signal === undefined) return undefined;
	reading.note("layout_assumed", phrase`${file}: "${signal.name}" was assumed to name each row's signal.`);
	return { signal: signal.index, value: value.index };
}
