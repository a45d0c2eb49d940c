import { phrase } from "@sensocto/protocol";
import type { FileSource } from "../recording/recording.ts";
import { textFile, textOf } from "../recording/text-stream.ts";
import { unreadable } from "../recording/unreadable.ts";

/** Minimum number of values in a line that is a whole recording. */
const MIN_VALUES = 20;

/**
 * Converts a file with one line of values, and an optional name, to a column. Returns undefined for other files.
 *
 * @param lines the first lines of the file, of which the last may be truncated
 */
export function columnOfRow(file: FileSource, lines: readonly string[]): FileSource | undefined {
	const [line = "", ...others] = lines;
	if (others.join("").trim() !== "" || !/^(?:[a-z][\w-]*[,;\t])?[-+\d\s.,;e]+$/i.test(line)) return undefined;
	const separator = /[;\t]|(?<=\d) (?= *[-\d])/.exec(line)?.[0] ?? ",";
	if (line.split(separator, MIN_VALUES).length < MIN_VALUES) return undefined;
	return textFile(file.name, async function* () {
		let hasEnded = false;
		for await (const chunk of textOf(file)) {
			// Detection misses a second row if the first one is very long.
			const end: number = hasEnded ? 0 : chunk.search(/[\r\n]/);
			hasEnded = end !== -1;
			if (hasEnded && chunk.slice(end).trim() !== "")
				throw unreadable(file.name, phrase`one row per signal`, phrase`Save it with one line per sample.`);
			yield chunk.replaceAll(separator, "\n");
		}
	});
}
