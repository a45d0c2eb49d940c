import { phrase } from "@sensocto/protocol";
import { annotationValue } from "../recording/annotations.ts";
import { BlockBuilder, lastBlocks } from "../recording/block-builder.ts";
import type { FileSource, Reading, SampleBlock, Signal } from "../recording/recording.ts";
import { SkippedValues } from "../recording/skipped-values.ts";
import { linesOf, textOf } from "../recording/text-stream.ts";
import { unreadable } from "../recording/unreadable.ts";
import { cellsOf, endsInQuotes, textOfCell } from "../table/cells.ts";
import { MAX_SIGNALS } from "../table/signal-limit.ts";
import { NOTE_SOURCE } from "../writing/events.ts";

/** Maximum length of a row whose text has line breaks, in characters. */
const MAX_ROW = 1_000_000;

/** Reads an export of the format `events`. Each source of each sensor becomes a signal. */
export async function* readEvents(file: FileSource, reading: Reading): AsyncGenerator<SampleBlock> {
	const builders = new Map<string, BlockBuilder>();
	const skipped = new SkippedValues(file.name, reading);
	let line = 0;
	let open = "";
	for await (const lines of linesOf(textOf(file), file.name))
		for (const part of lines) {
			const row = open + part;
			open = endsInQuotes(part, ",", open !== "") ? `${row}\n` : "";
			if (open.length > MAX_ROW)
				throw unreadable(file.name, phrase`a text of more than ${MAX_ROW} characters`);
			if (++line === 1 || open !== "" || row === "") continue;
			const [, time, duration, sensor = "", source = "", text = "", author] = cellsOf(row, ",").map(
				textOfCell,
			);
			if (!time || !Number.isFinite(Number(time))) {
				skipped.add(line, row);
				continue;
			}
			const key = `${sensor}\n${source}`;
			const builder = builders.get(key) ?? new BlockBuilder(signalOf(sensor, source), "json");
			if (builders.set(key, builder).size > MAX_SIGNALS)
				throw unreadable(file.name, phrase`more than ${MAX_SIGNALS} signals`);
			builder.pushJson(
				Number(time),
				annotationValue(author ? `${text} (${author})` : text, Number(duration) || null),
			);
			const block = builder.isFull ? builder.take() : undefined;
			if (block !== undefined) yield block;
		}
	if (open !== "") skipped.add(line, open);
	skipped.end();
	yield* lastBlocks(builders.values());
}

function signalOf(sensor: string, source: string): Signal {
	const name = source === NOTE_SOURCE ? "Annotations" : source;
	const device = { key: sensor, name: sensor };
	return { name, attributeId: name, type: "structured", unit: null, rateHz: null, device };
}
