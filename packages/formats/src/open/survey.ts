import { SensoctoError } from "@sensocto/protocol";
import { storedForm } from "../columns/stored-form.ts";
import { firstBytes } from "../recording/byte-stream.ts";
import { CountedFile } from "../recording/counted-file.ts";
import {
	type FileSource,
	Reading,
	type ReadNote,
	type ReadOptions,
	type SampleBlock,
	type Signal,
	type SourceTable,
} from "../recording/recording.ts";
import { isBinary } from "../recording/text-stream.ts";
import { measuredRateHz } from "../time/measured-rate.ts";
import { firstLines } from "./detect-format.ts";
import { openRecordings } from "./open-recordings.ts";

/** Preview of a signal, based on its first samples. */
export interface SurveyedSignal {
	readonly name: string;
	readonly unit: string | null;
	/** Samples per second, estimated if the file specifies no rate; null if it cannot be estimated. */
	readonly rateHz: number | null;
	/** The signal's first value. */
	readonly first: unknown;
}

/** Preview of a recording, based on its beginning. */
export interface SurveyedRecording {
	readonly name: string;
	readonly format: string;
	/** Time of its first sample in ms since 1970. */
	readonly fromMs: number;
	readonly signals: readonly SurveyedSignal[];
}

/** The first samples of a signal, as they would be stored. */
export interface PreviewedSignal {
	/** The key of its column in a recipe. */
	readonly field: string;
	/** The name or ID of its sensor. */
	readonly sensor: string;
	readonly name: string;
	readonly type: string;
	readonly unit: string | null;
	/** Samples per second, if the file specifies them or they can be estimated. */
	readonly rateHz?: number | null;
	readonly times: number[];
	/** A sample with several fields is a list. */
	readonly values: unknown[];
}

/** Preview of the content of a set of files. */
export interface Survey {
	readonly recordings: readonly SurveyedRecording[];
	/** The signals of all recordings, including those that the recipe skips. */
	readonly signals: readonly PreviewedSignal[];
	/** Whether the files have more samples than `signals`. */
	readonly isPartial: boolean;
	/** The table that could not be read, or else the first one. */
	readonly table: SourceTable;
	readonly notes: readonly ReadNote[];
	/** Why the files cannot be read without a correction or more options; null if they can be read. */
	readonly problem: string | null;
	/** The underlying error. Its `needs` detail names an option that would resolve it. */
	readonly error?: SensoctoError;
}

/** Approximate number of bytes read from each file for the preview. */
const PREVIEW_BYTES = 2_000_000;

/** Number of previewed samples, after which only the first block of each signal is added. */
const PREVIEW_SAMPLES = 300_000;

/** Reads the beginning of each file, so that the user can check and correct how it is interpreted. */
export async function surveyFiles(
	files: readonly FileSource[],
	options: ReadOptions,
	nowMs: number,
): Promise<Survey> {
	const reading = new Reading(nowMs, { ...options, isPreview: true });
	const recordings: SurveyedRecording[] = [];
	const previews = new Map<Signal, PreviewedSignal>();
	let samples = 0;
	let isPartial = false;
	let current = files[0];
	let table: SourceTable = {};
	const result = () => ({
		recordings,
		signals: [...previews.values()],
		isPartial,
		table,
		notes: reading.notes,
	});
	try {
		const counted = files.map((file) => new CountedFile(file));
		for (const recording of await openRecordings(counted, options)) {
			for (const file of counted) file.read = 0;
			current = recording.files[0];
			const signals = new Map<Signal, SurveyedSignal>();
			let fromMs = Number.POSITIVE_INFINITY;
			let read: SourceTable | undefined;
			for await (const block of recording.read(reading)) {
				// A later sheet or member, even one that is skipped, replaces the reading's table.
				if (block.times.length > 0 && reading.table.fields !== undefined) read ??= reading.table;
				const { signal, times, values } = block;
				if (previews.has(signal) && samples > PREVIEW_SAMPLES) isPartial = true;
				else if (times.length > 0) {
					if (!previews.has(signal)) previews.set(signal, emptyPreview(block, recording.name, reading));
					append(block, previews.get(signal)!);
					samples += times.length;
				}
				if (!signals.has(signal) && times.length > 0) signals.set(signal, surveyed(signal, times, values[0]));
				for (const time of times) fromMs = Math.min(fromMs, time);
				if (recording.files.some((file) => (file as CountedFile).read > PREVIEW_BYTES)) {
					isPartial = true;
					break;
				}
			}
			if (table.fields === undefined) table = await withText(read ?? reading.table, current);
			recordings.push({
				name: recording.name,
				format: recording.format,
				fromMs,
				signals: [...signals.values()],
			});
		}
	} catch (error) {
		if (!(error instanceof SensoctoError)) throw error;
		table = await withText(reading.table, current);
		return { ...result(), problem: error.message, error };
	}
	return { ...result(), problem: null };
}

/** Prefers the lines of a text file to those of the table that it was converted to. */
async function withText(table: SourceTable, file: FileSource | undefined): Promise<SourceTable> {
	if (file === undefined || table.recipe?.rows?.delimiter || isBinary(await firstBytes(file.open(), 4_096)))
		return table;
	// The reader has already reported a text that cannot be decoded.
	return { ...table, lines: await firstLines(file).catch(() => []) };
}

function emptyPreview(block: SampleBlock, file: string, reading: Reading): PreviewedSignal {
	const { device, name } = block.signal;
	const correction = reading.correctionOf(name);
	const { type, unit } = storedForm(block, correction);
	return {
		field: reading.fieldOf(name),
		sensor: device?.name ?? file,
		name: correction?.name ?? name,
		type: type.type,
		unit,
		rateHz: block.signal.rateHz ?? measuredRateHz(block.times),
		times: [],
		values: [],
	};
}

function append({ signal: { fields }, times, values }: SampleBlock, preview: PreviewedSignal): void {
	for (const [at, time] of times.entries()) {
		preview.times.push(time);
		preview.values.push(fields?.map((_, index) => values[at * fields.length + index]) ?? values[at]);
	}
}

function surveyed({ name, rateHz, unit }: Signal, times: Float64Array, first: unknown): SurveyedSignal {
	const estimated = measuredRateHz(times);
	return {
		name,
		unit,
		rateHz: rateHz ?? (estimated === null ? null : Number(estimated.toPrecision(3))),
		first,
	};
}
