import { phrase } from "@sensocto/protocol";
import { ID_TITLE, PLACE_TITLE } from "../recipe/names.ts";
import type { Reading } from "../recording/recording.ts";
import { noteSeparated } from "./person-column.ts";
import type { TableLayout, TableSample, TaggedSeries, ValueColumn } from "./table-layout.ts";

/** Finds the tag that separates the series which would otherwise share a signal. */
export function findSeparatingTag(
	sample: TableSample,
	{ rows, tags }: TaggedSeries,
	long: TableLayout["long"],
): number | null {
	// A recipe that describes the table without a sensor field keeps its signals together.
	if (sample.chosen.name !== undefined || sample.chosen.time !== undefined) return null;
	const signalOf = (row: readonly string[]): string => (long === null ? "" : (row[long.signal] ?? ""));
	const areDistinct = (keys: readonly string[]): boolean => new Set(keys).size === keys.length;
	if (areDistinct(rows.map(signalOf))) return null;
	const tag = tags.findLast((at) => areDistinct(rows.map((row) => `${signalOf(row)}\0${row[at]}`)));
	if (tag === undefined) return null;
	noteSeparated(sample, sample.names[tag]!);
	return tag;
}

/** Returns the indices of the text columns whose header and recurring values suggest that they name a row's source. */
export function likelyTags({ column, names }: TableSample, columns: readonly ValueColumn[]): number[] {
	// An ungrouped result of InfluxQL has its tags among the fields.
	const isInfluxQl = /^name,(?:tags,)?time,/.test(names.join());
	return columns
		.filter(
			({ kind, name }) => kind === "text" && (isInfluxQl || PLACE_TITLE.test(name) || ID_TITLE.test(name)),
		)
		.map(({ index }) => index)
		.filter((index) => new Set(column(index)).size <= column(index).length / 2);
}

/** Returns a function that takes the rows of one signal or participant, and reports the tags that change among them. */
export function tagChecker(
	{ fields, tags }: TableLayout,
	file: string,
	reading: Reading,
): (row: readonly string[]) => void {
	let first: readonly string[] | undefined;
	let constant = tags;
	return (row) => {
		first ??= row;
		for (const tag of constant) {
			if (row[tag] === first[tag]) continue;
			constant = constant.filter((other) => other !== tag);
			reading.note(
				"suspicious",
				phrase`${file}: rows with different values of "${fields[tag]!}" share a signal. If they are separate series, set the sensor field or a filter in the recipe.`,
			);
		}
	};
}
