import { SensoctoError } from "@sensocto/protocol";
import { openRecordings } from "./open-recordings.ts";
import { type FileSource, Reading, type ReadNote, type ReadOptions, type Signal } from "./recording.ts";
import { usualRateHz } from "./usual-rate.ts";

/** What was understood of a signal by its first samples. */
export interface SurveyedSignal {
	readonly name: string;
	readonly unit: string | null;
	/** Samples a second, of an uneven signal about; null for what comes when it comes. */
	readonly rateHz: number | null;
	/** Its first value. */
	readonly first: unknown;
}

/** What was understood of a recording without reading all of it. */
export interface SurveyedRecording {
	readonly name: string;
	readonly format: string;
	/** Time of its first sample in ms since 1970. */
	readonly fromMs: number;
	readonly signals: readonly SurveyedSignal[];
}

/** What files seem to hold. */
export interface Survey {
	readonly recordings: readonly SurveyedRecording[];
	readonly notes: readonly ReadNote[];
	/** Why they cannot be read, as somebody would have to change it or say more; null when they can. */
	readonly problem: string | null;
	/** The error behind the problem; its detail `needs` names an option that would solve it. */
	readonly error?: SensoctoError;
}

/** Bytes of each file that are looked at. */
const LOOK_BYTES = 2_000_000;

/** Browsers may hand over more than that at once; readers get it in pieces of this size. */
const PIECE_BYTES = 262_144;

/** Looks at the beginning of files, so that a person can see and correct how they are understood. */
export async function surveyFiles(
	files: readonly FileSource[],
	options: ReadOptions,
	nowMs: number,
): Promise<Survey> {
	const reading = new Reading(nowMs, { ...options, isPreview: true });
	const recordings: SurveyedRecording[] = [];
	try {
		const looked = files.map((file) => new Glance(file));
		for (const recording of await openRecordings(looked)) {
			const signals = new Map<Signal, SurveyedSignal>();
			let fromMs = Number.POSITIVE_INFINITY;
			for await (const { signal, times, values } of recording.read(reading)) {
				if (!signals.has(signal) && times.length > 0) signals.set(signal, surveyed(signal, times, values[0]));
				for (const time of times) fromMs = Math.min(fromMs, time);
				if (recording.files.some((file) => (file as Glance).read > LOOK_BYTES)) break;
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
	const usual = usualRateHz(times);
	return { name, unit, rateHz: rateHz ?? (usual === null ? null : Number(usual.toPrecision(3))), first };
}

/** A file that tells how far it was read. */
class Glance implements FileSource {
	readonly name: string;
	readonly size: number | null;
	readonly #file: FileSource;
	read = 0;

	constructor(file: FileSource) {
		this.name = file.name;
		this.size = file.size;
		this.#file = file;
	}

	async *open(): AsyncGenerator<Uint8Array> {
		this.read = 0;
		for await (const bytes of this.#file.open())
			for (let at = 0; at < bytes.length; at += PIECE_BYTES) {
				const piece = bytes.subarray(at, at + PIECE_BYTES);
				this.read += piece.length;
				yield piece;
			}
	}
}
