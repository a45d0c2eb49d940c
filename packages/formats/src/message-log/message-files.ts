import { type JsonRecord, phrase } from "@sensocto/protocol";
import { isPointLine, parseLine } from "../message/line-protocol.ts";
import { PAYLOAD_LIMITS } from "../message/payload-limits.ts";
import { isSenml, isSenmlRecord } from "../message/senml.ts";
import { type FileSource, type ReadFile, Reading } from "../recording/recording.ts";
import { isUnreadable, unreadable } from "../recording/unreadable.ts";
import { jsonValues } from "../table/json-table.ts";
import { needsTable } from "../table/table-recipe.ts";
import { unixMs } from "../time/read-time.ts";

// Detects the files that contain a message format. The reader of messages is loaded only if there is one.

/** Returns whether most lines are line protocol with dates. Without them, such lines are a log. */
export function isLineProtocolFile(lines: readonly string[]): boolean {
	const data = lines.map((line) => line.trim()).filter(isPointLine);
	const dated = data.filter((line) => /^\D/.test(line) && unixMs(parseLine(line)?.timestamp ?? 0));
	return dated.length > data.length / 2;
}

/** Reads a file of InfluxDB's line protocol. */
export const readLineProtocolFile: ReadFile = async function* (file, reading) {
	const { lineProtocolBlocks } = await import("./message-blocks.ts");
	yield* lineProtocolBlocks(file, reading);
};

/**
 * Returns a reader for a JSON file that starts with `text`. Releases have read every list of records as a table, so a
 * SenML pack stays one if that result is correct.
 */
export function senmlOr(readAsTable: ReadFile, text: string): ReadFile {
	if (!/^\s*\[\s*\{/.test(text)) return readAsTable;
	return async function* (file, reading) {
		const pack = needsTable(reading.recipe) ? [] : await senmlRecords(file);
		if (!isSenml(pack) || (await fitsTable(pack, file, reading, readAsTable))) {
			yield* readAsTable(file, reading);
			return;
		}
		if (pack.length > PAYLOAD_LIMITS.records)
			throw unreadable(file.name, phrase`more than ${PAYLOAD_LIMITS.records} SenML records`);
		const { senmlBlocks } = await import("./message-blocks.ts");
		yield* senmlBlocks(pack, file.name, reading);
	};
}

/** Returns the records of a list, up to slightly more than the limit. Returns none if one of them is not SenML. */
async function senmlRecords(file: FileSource): Promise<JsonRecord[]> {
	const records: JsonRecord[] = [];
	for await (const values of jsonValues(file)) {
		for (const { value } of values) {
			if (!isSenmlRecord(value)) return [];
			records.push(value);
		}
		if (records.length > PAYLOAD_LIMITS.records) break;
	}
	return records;
}

/** Returns whether a table has the right times and values of a pack, and keeps its names apart. */
async function fitsTable(
	pack: readonly JsonRecord[],
	file: FileSource,
	{ options }: Reading,
	readAsTable: ReadFile,
): Promise<boolean> {
	const valuesOf = (label: string): unknown[] => pack.flatMap((record) => record[label] ?? []);
	const varies = (label: string): boolean => new Set(valuesOf(label)).size > 1;
	const has = (label: string): boolean => valuesOf(label).length > 0;
	const isInherited = (label: string): boolean => has(label) && valuesOf(label).length < pack.length;
	const addsToBase = has("bv") || has("bs") || (has("bt") && has("t"));
	if (addsToBase || isInherited("bt") || (isInherited("bn") && varies("bn"))) return false;
	const trial = new Reading(0, { ...options, isPreview: true });
	try {
		for await (const _ of readAsTable(file, trial)) break;
	} catch (error) {
		if (isUnreadable(error)) return false;
		throw error;
	}
	const { rows, sensor } = trial.table.recipe ?? {};
	return !(varies("n") || varies("bn")) || Boolean(sensor?.field ?? rows?.name_field);
}
