import { createReadStream } from "node:fs";
import { setImmediate as nextTurn } from "node:timers/promises";
import { CountedFile, type FileSource, openRecordings, type ReadNote, type Recipe } from "@sensocto/formats";
import { phrase, SensoctoError } from "@sensocto/protocol";
import { type Blocking, Threads } from "../../infrastructure/threads.ts";
import type { StagedSamples } from "../../storage/history/staging/staged-samples.ts";
import type { SeriesHandle } from "../../storage/history/write/series-handle.ts";
import { type ImportOptions, ImportRun, type StagedSensor } from "./import-run.ts";
import type { ImportedSignal } from "./imported-signal.ts";
import { appendBatch, type SampleBatch, SampleBatcher } from "./sample-batches.ts";
import type { TargetSignal } from "./stored-signal.ts";
import type { UploadedFile } from "./uploaded-files.ts";

const READ_BYTES = 1_048_576;

/** Minimum interval between two reports of progress, in ms. */
const PROGRESS_MS = 100;

/** The input of {@link parseOnThread}. */
interface Job {
	readonly files: readonly UploadedFile[];
	readonly options: ImportOptions;
	/** The signals of the sensor that receives the samples, by attribute id. */
	readonly target: ReadonlyMap<string, TargetSignal>;
	readonly maxUnpackedBytes: number;
	readonly nowMs: number;
}

/** A recording that was found in the files. */
export interface FoundRecording {
	readonly format: string;
	readonly files: readonly UploadedFile[];
}

/** How far an import has got. */
export interface Progress {
	readonly readBytes: number;
	readonly samples: number;
	readonly notes: readonly ReadNote[];
}

/** The result of parsing. */
export interface Parsed extends Progress {
	readonly sensors: readonly StagedSensor[];
	readonly recipe: Recipe;
	/** A file whose start time was assumed, if there is one. */
	readonly undatedFile: string | undefined;
}

/** The decisions and effects that remain on the main thread. */
interface Host {
	/** Returns for each recording whether it has been imported before. */
	readonly findImported: (recordings: readonly FoundRecording[]) => Promise<boolean[]>;
	/** Returns the staging area. It is first called when a signal has been found. */
	readonly staged: () => StagedSamples;
	readonly progress: (progress: Progress) => void;
}

type Calls = Pick<Host, "findImported" | "progress"> & {
	readonly newSeries: (described: ImportedSignal["described"]) => { key: string; index: number };
	readonly append: (batch: SampleBatch) => Promise<void>;
};

function sourceOf({ name, path, size }: UploadedFile): FileSource {
	return {
		name,
		size,
		open: (range) =>
			createReadStream(path, {
				highWaterMark: READ_BYTES,
				...(range && { start: range.from, end: range.to - 1 }),
			}),
	};
}

async function parse(job: Job, calls: Blocking<Calls>): Promise<Parsed | null> {
	const batcher = new SampleBatcher(calls.append);
	const run = new ImportRun(
		job.nowMs,
		(described) => {
			const { index, key } = calls.newSeries(described);
			return { key, append: (timeMs, sample) => batcher.append(index, timeMs, sample) };
		},
		job.options,
		job.target,
	);
	let reportedAt = performance.now();
	const reportIfDue = (): void => {
		if (performance.now() - reportedAt < PROGRESS_MS) return;
		calls.progress(progress());
		reportedAt = performance.now();
	};
	const files = job.files.map((file) => new CountedFile(sourceOf(file), reportIfDue));
	const progress = (): Progress => ({
		readBytes: files.reduce((sum, { maxRead }) => sum + maxRead, 0),
		samples: run.samples,
		notes: run.reading.notes,
	});
	const recordings = await openRecordings(files, job.options, job.maxUnpackedBytes);
	const uploads = new Map<FileSource, UploadedFile>(files.map((file, index) => [file, job.files[index]!]));
	const isImported = calls.findImported(
		recordings.map(({ files: own, format }) => ({ format, files: own.map((file) => uploads.get(file)!) })),
	);
	const fresh = recordings.filter((_, index) => !isImported[index]);
	if (fresh.length === 0) return null;
	try {
		for (const recording of fresh) await run.read(recording);
		run.reportUnusedCorrections();
	} finally {
		// The notes can explain a failure.
		calls.progress(progress());
	}
	if (run.samples === 0)
		throw new SensoctoError("unreadable_file", { file: fresh[0]!.name, received: phrase`no samples` });
	batcher.flush();
	for (const { name } of recordings.filter((_, index) => isImported[index]))
		run.reading.note("already_imported", phrase`${name} was skipped because it has already been imported.`);
	const { recipe, undatedFile } = run.reading;
	return { ...progress(), sensors: Array.from(run.sensors.values(), copyable), recipe, undatedFile };
}

/** Replaces each rate meter by its result. */
function copyable(sensor: StagedSensor): StagedSensor {
	const attributes: StagedSensor["attributes"] = new Map();
	for (const [id, { meter, ...rest }] of sensor.attributes)
		attributes.set(id, { ...rest, meter: meter && { rateHz: meter.rateHz } });
	return { ...sensor, attributes };
}

const threads = new Threads(import.meta.url, "imports", parse);

/**
 * Parses files on a worker thread, and stages their samples. Returns null if all recordings have been imported before.
 *
 * @throws SensoctoError `unreadable_file`, or the abort reason of `signal`
 */
export async function parseOnThread(
	job: Job,
	{ staged, ...host }: Host,
	signal: AbortSignal,
): Promise<Parsed | null> {
	const handles: SeriesHandle[] = [];
	const stage = async (batch: SampleBatch): Promise<void> => {
		// The thread gets its reply first, and parses the next batch meanwhile.
		await nextTurn();
		await appendBatch(batch, handles);
		await staged().waitForCapacity(batch.times.length);
	};
	let staging = Promise.resolve();
	const calls: Calls = {
		...host,
		newSeries: (described) => {
			const { handle, key } = staged().series(described);
			return { key, index: handles.push(handle) - 1 };
		},
		append: async (batch) => {
			await staging;
			staging = stage(batch);
			// The error is thrown later, when this promise is awaited.
			staging.catch(() => {});
		},
	};
	try {
		return await threads.run(job, calls, { signal });
	} finally {
		await staging;
	}
}
