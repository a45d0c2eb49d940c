import { phrase } from "@sensocto/protocol";
import { ID_TITLE, NUMBER_TITLE, PERSON_TITLE, STREAM_TITLE } from "../recipe/names.ts";
import type { TableSample, ValueColumn } from "./table-layout.ts";

/**
 * Finds the column that separates the rows of several participants or devices.
 *
 * @param times the time of each sampled row; null unless the table has timestamps and one column per signal
 */
export function findPersonColumn(
	{ file, names, reading, rows }: TableSample,
	columns: readonly ValueColumn[],
	times: Float64Array | null,
): number | null {
	const named = names.findIndex((name) => PERSON_TITLE.test(name));
	if (named !== -1) return named;
	const isOverlapping = times !== null && new Set(times).size <= 0.75 * rows.length;
	const hasSeveral = columns.filter(({ kind }) => kind === "number").length > 1;
	const found = columns.find(({ index, kind, name }) => {
		// Streams alternate, whereas the label of a condition stays the same for many rows.
		const isUntitled = names[index] === "" && kind === "text" && (rows[0]![index] ?? "").trim().length > 1;
		const changes =
			hasSeveral && (isUntitled || STREAM_TITLE.test(name))
				? rows.filter((row, at) => row[index] !== rows[at - 1]?.[index])
				: [];
		const isId = ID_TITLE.test(name) || NUMBER_TITLE.test(name) || changes.length > 0.75 * rows.length;
		if (!(isId || (kind === "text" && isOverlapping))) return false;
		const ids = rows.map((row) => row[index]?.trim() ?? "");
		const count = new Set(ids).size;
		if (count > rows.length / 2 || ids.filter((id) => id === "").length > rows.length / 10) return false;
		if (!columns.some((other) => other.index !== index && other.kind === "number")) return false;
		// Devices with their own clocks never share a timestamp.
		if (times !== null && count > 1 && NUMBER_TITLE.test(name)) return true;
		// A table that is sorted by participant may contain only one participant in the sampled rows.
		if (isId && (kind === "text" || count === 1)) return count > 1 || rows.length >= 100;
		return (
			isOverlapping &&
			count > 1 &&
			new Set(ids.map((id, row) => `${id} ${times[row]}`)).size >= 0.95 * rows.length
		);
	});
	if (found === undefined) return null;
	noteSeparated({ file, reading }, found.name);
	return found.index;
}

/** Reports that a column was assumed to separate the sensors. */
export function noteSeparated({ file, reading }: Pick<TableSample, "file" | "reading">, name: string): void {
	reading.note(
		"layout_assumed",
		phrase`${file}: each value of the column "${name}" was assumed to be a separate participant or device.`,
	);
}
