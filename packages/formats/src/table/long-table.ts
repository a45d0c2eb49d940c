import { convertUnit, findAttributeType, phrase, unitSymbol } from "@sensocto/protocol";
import { isUnitText } from "../recipe/name-units.ts";
import { ID_TITLE, PERSON_TITLE, SIGNAL_TITLE, UNIT_TITLE, VALUE_TITLE } from "../recipe/names.ts";
import type { TableLayout, TableSample, ValueColumn } from "./table-layout.ts";

/** Headers that always denote a column of units. */
const FIRST_UNIT_TITLE = /^(?:unit|einheit)$/i;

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
	const units = columns.find((column) => mayStateUnits(sample, column));
	const found = signal !== -1 && value !== -1 ? { signal, value } : guessSignalColumn(sample, columns, units);
	if (found === undefined) return null;
	const sensors = columns.find(
		({ name }) => /^(?:sensor|device)(?:_id)?$/i.test(name) && name !== names[found.signal],
	);
	const hasUnits =
		units !== undefined && units.index !== found.signal && !contradictsStored(sample, found.signal, units);
	const unit = hasUnits ? units.index : null;
	return {
		...found,
		sensor: chosen.sensor !== undefined ? chosen.sensor : (sensors?.index ?? null),
		unit: chosen.unit !== undefined ? chosen.unit : unit,
	};
}

/** Numbers under `Units` count something, such as doses of insulin. A column that the sensor stores stays a signal. */
function mayStateUnits({ reading }: TableSample, { kind, name }: ValueColumn): boolean {
	if (FIRST_UNIT_TITLE.test(name)) return true;
	return kind !== "number" && UNIT_TITLE.test(name) && !reading.storedOf({ name, unit: null, rateHz: null });
}

/** Returns whether a column's units would end the imports into a sensor that was created without them. */
function contradictsStored({ reading, rows }: TableSample, signal: number, units: ValueColumn): boolean {
	if (FIRST_UNIT_TITLE.test(units.name)) return false;
	return rows.some((row) => {
		const stated = row[units.index];
		const stored = reading.storedOf({ name: row[signal] ?? "", unit: null, rateHz: null })?.unit;
		if (!stated || !stored || unitSymbol(stated) === unitSymbol(stored)) return false;
		return convertUnit(1, stated, stored) === undefined;
	});
}

/** Finds the text column that names the signals in a table's only numeric column. */
function guessSignalColumn(
	sample: TableSample,
	columns: readonly ValueColumn[],
	units: ValueColumn | undefined,
) {
	const { column, file, names, reading } = sample;
	const [value, ...others] = columns.filter(({ kind }) => kind === "number");
	if (value === undefined || others.length > 0) return undefined;
	const isUntitled = names[value.index] === "" || VALUE_TITLE.test(value.name);
	const byLabels = columns.find(({ index, kind, name }) => {
		const cells = column(index).map((cell) => cell.trim());
		const labels = [...new Set(cells)];
		if (kind !== "text" || labels.length < 2 || labels.length > cells.length / 2) return false;
		const known = labels.filter(findAttributeType).length;
		// Signals alternate, whereas the label of a condition stays the same for many rows.
		const alternates = cells.filter((cell, row) => cell !== cells[row - 1]).length > cells.length / 4;
		const isOther = ID_TITLE.test(name) || PERSON_TITLE.test(name) || index > value.index;
		return known > (isUntitled ? 0 : 1) || (isUntitled && alternates && !isOther);
	});
	const signal = byLabels ?? (units && columns.find((each) => determinesUnit(sample, each, units)));
	if (signal === undefined) return undefined;
	reading.note("layout_assumed", phrase`${file}: "${signal.name}" was assumed to name each row's signal.`);
	return { signal: signal.index, value: value.index };
}

/** Returns whether a text column has recurring names, each of which has one of several units. */
function determinesUnit({ rows }: TableSample, { index, kind }: ValueColumn, units: ValueColumn): boolean {
	if (kind !== "text" || index === units.index) return false;
	const pairs = rows.map((row) => [row[index]?.trim() ?? "", row[units.index]?.trim() ?? ""] as const);
	const unitOf = new Map(pairs);
	const known = new Set([...unitOf.values()].filter(isUnitText));
	const areRecurring = unitOf.size <= rows.length / 2;
	return areRecurring && known.size > 1 && pairs.every(([name, unit]) => unitOf.get(name) === unit);
}
