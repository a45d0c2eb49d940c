import { DAY_MS, phrase } from "@sensocto/protocol";
import { ByteStream } from "../recording/byte-stream.ts";
import type { FileSource, Reading, SampleBlock, Signal } from "../recording/recording.ts";
import { unreadable } from "../recording/unreadable.ts";
import { clockOf } from "../time/local-clock.ts";
import { readWfdbAnnotations } from "./wfdb-annotations.ts";
import { readWfdbHeader, type WfdbHeader, type WfdbSignal } from "./wfdb-header.ts";
import { WFDB_FORMATS } from "./wfdb-samples.ts";

/** Approximate number of samples unpacked per batch. */
const BATCH_SAMPLES = 65_536;

/** A header (`.hea`) with the files that belong to it. */
export interface WfdbFiles {
	readonly name: string;
	readonly text: string;
	/** Data files by their name in the header. */
	readonly data: ReadonlyMap<string, FileSource>;
	readonly annotations: readonly FileSource[];
}

/** Reads a record in PhysioNet's WFDB format: its signals and annotations. */
export async function* readWfdb(
	{ annotations, data, name: file, text }: WfdbFiles,
	reading: Reading,
): AsyncGenerator<SampleBlock> {
	const header = readWfdbHeader(text, file);
	const startMs = startOf(header, file, reading);
	const rateHz = reading.givenRate(file, header.rateHz) ?? header.rateHz;
	// The file name `~` marks a signal without samples.
	const groups = [...Map.groupBy(header.signals, (signal) => signal.file)].filter(([name]) => name !== "~");
	const isReadable = ([name, [first]]: [string, WfdbSignal[]]): boolean =>
		data.has(name) && first!.format in WFDB_FORMATS;
	const canSkip = annotations.length > 0 || groups.some(isReadable);
	for (const [name, signals] of groups) {
		if (canSkip && !isReadable([name, signals]))
			reading.note(
				"left_out",
				phrase`${name} was not selected or has an unsupported storage format, so its signals were skipped.`,
			);
		else if (data.has(name))
			yield* readData(data.get(name)!, signals, { ...header, rateHz }, startMs, reading);
		else
			throw unreadable(
				file,
				phrase`signals in ${name}, which was not selected`,
				phrase`Choose both files together.`,
			);
	}
	const isAlone = !groups.some(isReadable);
	for (const each of annotations)
		yield* readWfdbAnnotations(each, startMs, header.rateHz, header.rateHz / rateHz, isAlone, reading);
}

function startOf({ isDated, startWallMs }: WfdbHeader, file: string, reading: Reading): number {
	if (reading.options.startMs !== undefined || startWallMs === null) return reading.startOf(file);
	const clock = clockOf(file, reading);
	return isDated ? clock.toUtc(startWallMs) : reading.startOf(file) + (startWallMs % DAY_MS);
}

async function* readData(
	file: FileSource,
	signals: readonly WfdbSignal[],
	{ frames, rateHz }: WfdbHeader,
	startMs: number,
	reading: Reading,
): AsyncGenerator<SampleBlock> {
	const [{ format: number, skipBytes }] = signals as [WfdbSignal];
	const format = WFDB_FORMATS[number];
	if (format === undefined)
		throw unreadable(
			file.name,
			phrase`samples in the storage format ${number}; supported formats are ${Object.keys(WFDB_FORMATS).join(", ")}`,
			phrase`Convert it, e.g. with xform of the WFDB software.`,
		);
	const perFrame = signals.reduce((sum, signal) => sum + signal.perFrame, 0);
	const named: Signal[] = signals.map((signal) => ({
		name: signal.name,
		unit: signal.unit,
		rateHz: rateHz * signal.perFrame,
	}));
	// A batch must contain only complete frames and complete groups of packed samples.
	const batchFrames = Math.max(1, Math.floor(BATCH_SAMPLES / perFrame / format.group)) * format.group;
	const batchBytes = (batchFrames * perFrame * format.bytes) / format.group;
	const bytes = new ByteStream(file.open());
	try {
		await bytes.skip(skipBytes);
		let frame = 0;
		const end = frames ?? Number.POSITIVE_INFINITY;
		while (frame < end) {
			const samples = format.unpack(await bytes.take(batchBytes));
			const count = Math.min(Math.floor(samples.length / perFrame), end - frame);
			if (count === 0) break;
			let offset = 0;
			for (const [index, signal] of signals.entries()) {
				yield blockOf(
					samples,
					{ count, frame, offset, perFrame, rateHz, startMs },
					signal,
					named[index]!,
					format.missing,
				);
				offset += signal.perFrame;
			}
			frame += count;
		}
		if (frames !== null && frame < frames)
			reading.note(
				"cut_short",
				phrase`${file.name} ends after ${frame} of its ${frames} samples. The available samples were read.`,
			);
		if (frame === 0)
			throw unreadable(file.name, phrase`no samples`, phrase`The file is truncated. Copy it again.`);
	} finally {
		await bytes.close();
	}
}

interface Batch {
	readonly count: number;
	readonly frame: number;
	readonly offset: number;
	readonly perFrame: number;
	readonly rateHz: number;
	readonly startMs: number;
}

function blockOf(
	samples: Int32Array,
	{ count, frame, offset, perFrame, rateHz, startMs }: Batch,
	{ baseline, gain, perFrame: own, skew }: WfdbSignal,
	signal: Signal,
	missing: number,
): SampleBlock {
	const times = new Float64Array(count * own);
	const values = new Float64Array(count * own);
	for (let index = 0; index < times.length; index++) {
		const digital = samples[Math.floor(index / own) * perFrame + offset + (index % own)]!;
		times[index] = startMs + (((frame - skew) * own + index) * 1_000) / (rateHz * own);
		values[index] = digital === missing ? Number.NaN : (digital - baseline) / gain;
	}
	// Drop the first samples of a signal with a skew (a lag in the file), because they precede the start of the record.
	const early = Math.max(0, skew - frame) * own;
	return { signal, times: times.subarray(early), values: values.subarray(early) };
}
