import type { FileSource } from "../recording/recording.ts";
import { linesOf, textOf } from "../recording/text-stream.ts";
import { cellsOf, endsInQuotes, isComment, SEPARATORS } from "./cells.ts";
import type { TaggedSeries } from "./table-layout.ts";

/** Number of leading lines that can be annotations or the header. */
const HEAD_LINES = 10;

/** Limits of the search, for which a preview has to wait. */
const MAX_SEARCHED = { rows: 500_000, series: 250 } as const;

/** The columns of a Flux result that do not identify a series. */
const NOT_A_TAG = /^(?:|table|_start|_stop|_time|_value)$/;

/**
 * Lists the series of a CSV export of InfluxDB. They follow each other, so the first rows may show only one of them.
 *
 * @returns undefined for other tables
 */
export async function findInfluxSeries(file: FileSource): Promise<TaggedSeries | undefined> {
	const open = (): AsyncIterable<string[]> => linesOf(textOf(file), file.name);
	const sample: string[] = [];
	for await (const lines of open()) {
		sample.push(...lines.slice(0, HEAD_LINES - sample.length));
		if (sample.length === HEAD_LINES) break;
	}
	if (!sample.some((line) => /_time|tags/.test(line))) return undefined;
	for (const separator of SEPARATORS) {
		const head = sample.map((line) => cellsOf(line, separator));
		const header = head.find(isHeader);
		if (header === undefined) continue;
		const tags = tagsOf(header, head);
		return {
			header,
			headerLine: head.indexOf(header) + 1,
			tags,
			rows: await firstRows(open(), separator, tags),
		};
	}
	return undefined;
}

const isFlux = (row: readonly string[]): boolean =>
	row.includes("_time") && (row.includes("table") || row.includes("_field"));

const isHeader = (row: readonly string[]): boolean =>
	isFlux(row) || (row[0] === "name" && row[1] === "tags" && row[2] === "time");

function tagsOf(header: readonly string[], head: readonly string[][]): number[] {
	if (!isFlux(header)) return [0, 1];
	const annotation = (name: string): string[] | undefined => head.find(([first]) => first === name);
	const others = [...header.keys()].filter((at) => !NOT_A_TAG.test(header[at]!));
	const types = annotation("#datatype");
	if (header.includes("_field")) return others.filter((at) => types === undefined || types[at] === "string");
	// In a pivoted result, only the group key distinguishes a tag from a field.
	const group = annotation("#group");
	return group === undefined ? [header.indexOf("table")] : others.filter((at) => group[at] === "true");
}

/** Returns the first row of each series, or none if the tags change too often or a row spans several lines. */
async function firstRows(
	chunks: AsyncIterable<readonly string[]>,
	separator: string,
	tags: readonly number[],
): Promise<string[][]> {
	const series = new Map<string, string[]>();
	let count = 0;
	for await (const lines of chunks) {
		for (const line of lines) {
			if (endsInQuotes(line, separator, false)) return [];
			const row = cellsOf(line, separator);
			if (row.length < 2 || !row.some(Boolean) || isComment(row[0]!) || isHeader(row)) continue;
			const key = tags.map((at) => row[at]).join("\0");
			if (!series.has(key)) series.set(key, row);
			count++;
		}
		if (series.size > MAX_SEARCHED.series) return [];
		if (count > MAX_SEARCHED.rows) break;
	}
	return series.size < count ? [...series.values()] : [];
}
