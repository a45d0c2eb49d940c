import { readFileSync } from "node:fs";
import path from "node:path";
import { gunzipSync } from "node:zlib";
import { fileOf, readAll } from "../../../../packages/formats/src/testing/read-all.ts";

/** An evenly sampled channel of a public recording. */
export interface RecordedChannel {
	readonly name: string;
	readonly rateHz: number;
	readonly values: readonly number[];
}

/** Reads the channels of a recording with the readers of imports. A WFDB record consists of two files. */
export async function readChannels(...files: string[]): Promise<RecordedChannel[]> {
	const { signals } = await readAll(files.map((file) => fileOf(path.basename(file), readFileSync(file))));
	return signals.flatMap(({ signal: { name, rateHz }, values }) =>
		rateHz === null ? [] : { name, rateHz, values: values as number[] },
	);
}

const rowsOf = (text: string): string[][] =>
	text
		.trim()
		.split(/\r?\n/)
		.map((line) => line.split(","));

/** Reads a compressed table of numbers without times. Without a header, its columns have no names. */
export function readColumns(file: string, rateHz: number): RecordedChannel[] {
	const rows = rowsOf(gunzipSync(readFileSync(file)).toString());
	const names = Number.isNaN(Number(rows[0]![0])) ? rows.shift()! : rows[0]!.map(() => "");
	return names.map((name, column) => ({
		rateHz,
		name: name.trim(),
		values: rows.map((row) => Number(row[column])),
	}));
}

/** Reads the data set EEG Eye State, an ARFF file. Its last channel is 1 while the eyes are closed. */
export function readEyeState(file: string): RecordedChannel[] {
	const [header, data] = readFileSync(file, "utf8").split("@DATA") as [string, string];
	const rows = rowsOf(data);
	return Array.from(header.matchAll(/@ATTRIBUTE (\w+)/g), ([, name], column) => ({
		name: name!,
		rateHz: 128,
		values: rows.map((row) => Number(row[column])),
	}));
}
