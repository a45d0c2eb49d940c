import { SensoctoError } from "@sensocto/protocol";
import { CountedFile } from "./counted-file.ts";
import { measuredRateHz } from "./measured-rate.ts";
import { openRecordings } from "./open-recordings.ts";
import { type FileSource, Reading, type ReadNote, type ReadOptions, type Signal } from "./recording.ts";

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

/** Preview of the content of a set of files. */
export interface Survey {
	readonly recordings: readonly SurveyedRecording[];
	readonly notes: readonly ReadNote[];
	/** Why the files cannot be read without a correction or more options; null if they can be read. */
	readonly problem: string | null;
	/** The underlying error. Its `needs` detail names an option that would resolve it. */
	readonly error?: SensoctoError;
}

/** Approximate number of bytes read from each file for the preview. */
const PREVIEW_BYTES = 2_000_000;

/** Reads the beginning of each file, so that the user can check and correct how it is interpreted. */
export async function surveyFiles(
	files: readonly FileSource[],
	options: ReadOptions,
	nowMs: number,
): Promise<Survey> {
	const reading = new Reading(nowMs, { ...options, isPreview: true });
	const recordings: SurveyedRecording[] = [];
	try {
		const counted = files.map((file) => new CountedFile(file));
		for (const recording of await openRecordings(counted, options)) {
			for (const file of counted) file.read = 0;
			const signals = new Map<Signal, SurveyedSignal>();
			let fromMs = Number.POSITIVE_INFINITY;
			for await (const { signal, times, values } of recording.read(reading)) {
				if (!signals.has(signal) && times.length > 0) signals.set(signal, surveyed(signal, times, values[0]));
				for (const time of times) fromMs = Math.min(fromMs, time);
				if (recording.files.some((file) => (file as CountedFile).read > PREVIEW_BYTES)) break;
			}
			recordings.push({
				name: recording.name,
				format: recording.format,
				fromMs,
				signals: [...signals.values()],
			});
		}
	} catch (error) {
		if (!(error instanceof SensoctoError)) throw error;
		return { recordings, notes: reading.notes, problem: error.message, error };
	}
	return { recordings, notes: reading.notes, problem: null };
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
