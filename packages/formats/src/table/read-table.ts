import { phrase } from "@sensocto/protocol";
import type { FileSource, Reading, SampleBlock } from "../recording/recording.ts";
import { linesOf, textOf } from "../recording/text-stream.ts";
import { unreadable } from "../recording/unreadable.ts";
import { TableRun } from "./apply-table.ts";
import { rowText } from "./cells.ts";
import { findInfluxSeries } from "./influx-series.ts";
import { suggestTable } from "./suggest-table.ts";
import type { KnownLayout, Line } from "./table-layout.ts";
import { isPreambleLine } from "./table-preamble.ts";

/** Number of lines used to detect the layout. */
const SAMPLE_LINES = 1_000;

/** Maximum size of the leading comments, in characters. An export has one comment line per annotation. */
const MAX_HEAD = 32_000_000;

const textOfLine = (line: Line): string => (typeof line === "string" ? line : rowText(line).slice(0, -1));

/**
 * Reads a delimited text table, as saved by people, devices or spreadsheets. Supports various separators, decimal
 * commas, header and unit rows, and many time formats.
 *
 * @throws SensoctoError `unreadable_file`, naming the missing or ambiguous information
 */
export async function* readTable(
	file: FileSource,
	reading: Reading,
	known: KnownLayout,
): AsyncGenerator<SampleBlock> {
	const { first_line = 0, header_line = 0, last_line = Number.POSITIVE_INFINITY } = reading.recipe.rows ?? {};
	const head = { lines: 0, length: 0 };
	const pending: Line[] = [];
	const wanted = (): number => Math.max(head.lines, header_line, first_line) + SAMPLE_LINES;
	const series = known.separator === undefined || known.isSheet ? await findInfluxSeries(file) : undefined;
	let run: TableRun | undefined;
	const apply = (lines: readonly Line[]): SampleBlock[] => {
		run ??= new TableRun(
			suggestTable(lines.slice(0, wanted()).map(textOfLine), file.name, reading, { ...known, series }),
			file.name,
			reading,
		);
		run.extend(known.labels ?? []);
		return run.read(lines);
	};
	let remaining = last_line;
	for await (const lines of known.rows?.() ?? linesOf(textOf(file), file.name)) {
		if (remaining === 0) break;
		if (lines.length > remaining) lines.length = remaining;
		remaining -= lines.length;
		if (run !== undefined) yield* apply(lines);
		else {
			for (const line of lines) {
				const isHead =
					head.lines === pending.length && head.length < MAX_HEAD && isPreambleLine(textOfLine(line));
				if (isHead) head.lines++;
				if (isHead || pending.length < Math.max(header_line, first_line)) head.length += line.length + 1;
				pending.push(line);
			}
			if (head.length > 2 * MAX_HEAD)
				throw unreadable(file.name, phrase`a text of more than ${MAX_HEAD} characters`);
			if (pending.length < wanted()) continue;
			yield* apply(pending.splice(0));
		}
		if (reading.options.isPreview) yield* run!.flush();
	}
	if (run === undefined) {
		if (pending.every((line) => textOfLine(line).trim() === ""))
			throw unreadable(file.name, phrase`no text`, phrase`Save it again.`);
		yield* apply(pending);
	}
	yield* run!.end();
}
