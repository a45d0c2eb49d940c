import type { IncomingHttpHeaders } from "node:http";
import type { Readable } from "node:stream";
import { phrase, phraseText, SensoctoError } from "@sensocto/protocol";
import type { Clock, Scope, Worker } from "@sensocto/supervision";
import type { Logger } from "pino";
import { isConnectionLost } from "../../infrastructure/database/connection-lost.ts";
import { withTimeout } from "../../infrastructure/or-aborted.ts";
import { SerialQueue } from "../../infrastructure/serial-queue.ts";
import { type Identity, personOf } from "../../policy/identity.ts";
import type { Removals } from "../../storage/history/removal/removals.ts";
import type { StagedSamples } from "../../storage/history/staging/staged-samples.ts";
import type { Quotas } from "../quotas/quotas.ts";
import type { Uploads } from "../quotas/uploads.ts";
import { deriveBeats } from "./derive-beats.ts";
import { fingerprintOf, slugOf } from "./import-ids.ts";
import type { ImportOptions } from "./import-run.ts";
import type { ImportFilter, ImportStore, StoredImport } from "./import-store.ts";
import type { ImportTargets } from "./import-target.ts";
import { type FoundRecording, type Parsed, type Progress, parseOnThread } from "./import-thread.ts";
import type { ReplacedImports } from "./replaced-imports.ts";
import type { Upload, UploadedFile, UploadedFiles } from "./uploaded-files.ts";

/** Maximum number of waiting and running imports. Uploads in progress do not count, so that slow clients cannot block others. */
const MAX_ACTIVE = 16;

/** Maximum number of imports kept in memory for status requests. */
const MAX_REMEMBERED = 1_000;

export type ImportState = "waiting" | "running" | "done" | "failed" | "cancelled";

/** An import as shown to its owner. */
export interface ImportView extends Omit<StoredImport, "owner"> {
	readonly state: ImportState;
	/** Fraction of the files' bytes that has been read. */
	readonly progress: number;
}

/** Dependencies of {@link Imports}. */
export interface ImportsContext {
	readonly clock: Clock;
	readonly log: Logger;
	readonly newId: () => string;
	readonly stage: (id: string) => StagedSamples;
	readonly removals: Pick<Removals, "purgeReplaced">;
	readonly replaced: ReplacedImports;
	readonly store: ImportStore;
	readonly targets: ImportTargets;
	readonly uploads: UploadedFiles;
	readonly admission: Pick<Uploads, "receive">;
	readonly quotas: Pick<Quotas, "limitsOf" | "refuseImport">;
}

/** A request with files. */
export interface ImportRequest {
	readonly body: Readable;
	readonly headers: IncomingHttpHeaders;
	/** File name, if the body is a single file. */
	readonly name: string;
	/** Parses form fields into options. @throws SensoctoError */
	readonly options: (fields: Readonly<Record<string, string>>) => ImportOptions;
}

interface ActiveImport {
	readonly id: string;
	readonly who: Identity;
	readonly owner: string;
	readonly abort: AbortController;
	readonly createdAt: Date;
	state: ImportState;
	readonly files: readonly UploadedFile[];
	formats: ReadonlyMap<string, string>;
	progress: Progress | null;
	result: StoredImport | null;
	failure: SensoctoError | null;
	finished: Promise<void>;
}

/** The fingerprint of a recording, and any earlier import of it. */
interface FingerprintedRecording {
	readonly fingerprint: string;
	readonly before: StoredImport | undefined;
}

/**
 * Imports files into the history.
 *
 * Invariants:
 * 1. An import is atomic. If it fails, is cancelled or crashes, nothing is stored.
 * 2. A user's recording is imported only once with the same options, for as long as its sensor exists.
 * 3. One import runs at a time. It is parsed on a worker thread and staged in time slices, so that live data has priority.
 */
export class Imports implements Worker {
	readonly #context: ImportsContext;
	readonly #active = new Map<string, ActiveImport>();
	/** Uploads in progress. */
	readonly #receiving = new Set<{ readonly owner: string }>();
	readonly #queue = new SerialQueue();
	#scope: Scope | undefined;

	constructor(context: ImportsContext) {
		this.#context = context;
	}

	async start(scope: Scope): Promise<void> {
		this.#scope = scope;
		// Files of uploads that were in progress when this worker restarted are still needed.
		if (this.#receiving.size === 0) await this.#context.uploads.clean();
	}

	async stop(): Promise<void> {
		for (const { abort } of this.#active.values()) abort.abort(new SensoctoError("unavailable"));
		await this.#queue.settled;
	}

	/** Number of unfinished imports. */
	get running(): number {
		return this.#receiving.size + this.#queued.length;
	}

	get #queued(): ActiveImport[] {
		return [...this.#active.values()].filter(({ state }) => state === "waiting" || state === "running");
	}

	#checkQueue(): void {
		if (this.#queued.length >= MAX_ACTIVE) throw new SensoctoError("too_many_imports", { limit: MAX_ACTIVE });
	}

	/**
	 * Receives the files, then imports them in the background.
	 * @returns The import id for {@link view}.
	 * @throws SensoctoError if the upload is rejected
	 */
	async receive(who: Identity, request: ImportRequest): Promise<string> {
		const { admission, clock, newId, quotas, uploads } = this.#context;
		const owner = personOf(who)?.id ?? "";
		const limit = quotas.limitsOf(who)?.imports ?? Number.POSITIVE_INFINITY;
		if ([...this.#receiving, ...this.#queued].filter((each) => each.owner === owner).length >= limit)
			throw new SensoctoError("too_many_imports", { limit });
		this.#checkQueue();
		uploads.checkSize(request.headers);
		const id = newId();
		const receiving = { owner };
		this.#receiving.add(receiving);
		let upload: Upload | undefined;
		let options: ImportOptions;
		try {
			upload = await admission.receive({ ...request, who }, [], (body) =>
				uploads.receive(id, body, request.headers, request.name),
			);
			options = request.options(upload.fields);
			if (options.sensor !== undefined) await this.#context.targets.find(who, options.sensor);
			// Other uploads may have filled the queue meanwhile.
			this.#checkQueue();
		} catch (error) {
			await upload?.remove();
			throw error;
		} finally {
			this.#receiving.delete(receiving);
		}
		const active: ActiveImport = {
			id,
			who,
			owner,
			abort: new AbortController(),
			createdAt: new Date(clock.now()),
			state: "waiting",
			files: upload.files,
			formats: new Map(),
			progress: null,
			result: null,
			failure: null,
			finished: Promise.resolve(),
		};
		this.#remember(active);
		active.finished = this.#queue.run(() => this.#process(active, upload, options));
		this.#scope?.run(active.finished);
		return id;
	}

	/**
	 * Waits up to `waitMs` for an import to finish.
	 * @throws SensoctoError the import's error, if it has failed by then
	 */
	async settled(id: string, waitMs: number): Promise<void> {
		const active = this.#active.get(id);
		if (active === undefined) return;
		// A timeout is not an error, because the import continues in the background.
		await withTimeout(this.#context.clock, waitMs, () => active.finished).catch(() => {});
		if (active.failure !== null) throw active.failure;
	}

	/** Returns one of the caller's imports. @throws SensoctoError `import_not_found` */
	async view(who: Identity, id: string): Promise<ImportView> {
		const owner = personOf(who)?.id ?? "";
		const active = this.#active.get(id);
		const result = active === undefined ? await this.#context.store.find(id) : active.result;
		if ((active ?? result)?.owner !== owner) throw new SensoctoError("import_not_found", { import_id: id });
		if (result) return { ...result, state: "done", progress: 1 };
		return viewOf(active!);
	}

	/** Returns the caller's latest completed imports. */
	async list(who: Identity, filter: ImportFilter): Promise<ImportView[]> {
		const stored = await this.#context.store.list(personOf(who)?.id ?? "", filter);
		return stored.map((each) => ({ ...each, state: "done", progress: 1 }));
	}

	/**
	 * Cancels an import, so that nothing is stored. A completed import is unaffected. @throws SensoctoError
	 * `import_not_found`
	 */
	async cancel(who: Identity, id: string): Promise<ImportView> {
		await this.view(who, id);
		const active = this.#active.get(id);
		if (active !== undefined && active.result === null) {
			active.abort.abort(new SensoctoError("import_cancelled"));
			await active.finished;
		}
		return this.view(who, id);
	}

	/** Cancels the imports of a deleted account, and forgets their results. */
	release(personId: string): void {
		for (const [id, { abort, owner }] of this.#active) {
			if (owner !== personId) continue;
			abort.abort(new SensoctoError("import_cancelled"));
			this.#active.delete(id);
		}
	}

	#remember(active: ActiveImport): void {
		this.#active.set(active.id, active);
		for (const [id, { state }] of this.#active) {
			if (this.#active.size <= MAX_REMEMBERED) return;
			if (state !== "waiting" && state !== "running") this.#active.delete(id);
		}
	}

	async #process(active: ActiveImport, upload: Upload, options: ImportOptions): Promise<void> {
		try {
			active.abort.signal.throwIfAborted();
			active.state = "running";
			active.result = await this.#importAndReplace(active, options);
			active.state = "done";
			// The import stays in memory for status requests, which now need only its result.
			active.progress = null;
		} catch (error) {
			const isKnown = error instanceof SensoctoError;
			if (!isKnown) this.#context.log.error({ err: error, import: active.id }, "import failed");
			const code = isConnectionLost(error) ? "storage_unavailable" : "internal";
			active.failure = isKnown ? error : new SensoctoError(code, {}, { cause: error });
			active.state = active.failure.code === "import_cancelled" ? "cancelled" : "failed";
		} finally {
			await upload.remove();
		}
	}

	/** Deletes a replaced import only after the new one is stored, so that a failure loses nothing. */
	async #importAndReplace(active: ActiveImport, options: ImportOptions): Promise<StoredImport> {
		if (options.replace === undefined) return this.#import(active, options);
		const { log, replaced, targets } = this.#context;
		const { files, who } = active;
		const target = options.sensor && (await targets.find(who, options.sensor));
		const old = await this.view(who, options.replace);
		const sensorIds = await replaced.sensorsOf(who, old, files, target);
		const done = await this.#import(active, options);
		try {
			await replaced.remove(who, sensorIds, old, done);
			return done;
		} catch (err) {
			log.warn({ err, import: active.id }, "failed to delete a replaced import");
			const note = phrase`The sensors of the earlier import could not be deleted. Delete them in their settings.`;
			return {
				...done,
				problems: [...done.problems, { reason: "option_unused", message: phraseText(note), phrase: note }],
			};
		}
	}

	async #import(active: ActiveImport, options: ImportOptions): Promise<StoredImport> {
		const { clock, log, stage, targets, uploads } = this.#context;
		const { signal } = active.abort;
		let recordings: readonly FingerprintedRecording[] = [];
		let staged: StagedSamples | undefined;
		try {
			const target = await targets.signalsOf(active.who, options.sensor);
			const parsed = await parseOnThread(
				{ files: active.files, options, target, maxUnpackedBytes: uploads.limitBytes, nowMs: clock.now() },
				{
					findImported: async (found) => {
						recordings = await this.#recognise(active, found, options);
						return recordings.map(({ before }) => before !== undefined);
					},
					staged: () => (staged ??= stage(active.id)),
					progress: (progress) => {
						active.progress = progress;
					},
				},
				signal,
			);
			if (parsed === null) return await this.#repeated(recordings, options);
			for (const sensor of parsed.sensors) await deriveBeats(staged!, sensor, signal);
			return await this.#store(active, staged!, parsed, recordings, options);
		} catch (error) {
			// If discarding fails, the background cleanup deletes the staged samples later.
			await staged
				?.discard()
				.catch((err: unknown) => log.warn({ err, import: active.id }, "failed to discard staged samples"));
			throw error;
		}
	}

	/** Returns an earlier import as the result of a new one. It may not have had the same unknown options. */
	async #repeated(
		recordings: readonly FingerprintedRecording[],
		{ ignored }: ImportOptions,
	): Promise<StoredImport> {
		const earlier = new Map(recordings.map(({ before }) => [before!.id, before!]));
		const edited = await Promise.all([...earlier.values()].map((each) => this.#context.store.isEdited(each)));
		const first = recordings[0]!.before!;
		const problems = first.problems.filter(({ message }) => message !== ignored?.message);
		if (ignored !== undefined) problems.push(ignored);
		// Storing the samples again would let a script that repeats its imports undo the owner's deletions.
		if (edited.includes(true)) {
			const note = phrase`Nothing was stored, because these files have already been imported. Samples that were deleted or repaired since then stay as they are.`;
			problems.push({ reason: "already_imported", message: phraseText(note), phrase: note });
		}
		return { ...first, problems, replaced: 0 };
	}

	async #recognise(
		active: ActiveImport,
		recordings: readonly FoundRecording[],
		options: ImportOptions,
	): Promise<FingerprintedRecording[]> {
		active.formats = new Map(
			recordings.flatMap(({ files: own, format }) => own.map(({ name }) => [name, format] as const)),
		);
		const found = await Promise.all(
			recordings.map(async (recording) => {
				const fingerprint = fingerprintOf(
					recording.files.map(({ hash }) => hash),
					options,
				);
				return { fingerprint, before: await this.#context.store.findRecording(active.owner, fingerprint) };
			}),
		);
		// If any recording has changed, the replaced import is deleted, so its other recordings must be read again too.
		const isReplaced = ({ before }: FingerprintedRecording): boolean => before?.id === options.replace;
		return found.every(isReplaced)
			? found
			: found.map((each) => (isReplaced(each) ? { ...each, before: undefined } : each));
	}

	async #store(
		active: ActiveImport,
		staged: StagedSamples,
		parsed: Parsed,
		recordings: readonly FingerprintedRecording[],
		options: ImportOptions,
	): Promise<StoredImport> {
		const { store, targets } = this.#context;
		const fresh = recordings.filter(({ before }) => before === undefined);
		const suffix = fingerprintOf(
			fresh.map(({ fingerprint }) => fingerprint),
			{},
		).slice(0, 8);
		const sensors = await Promise.all(
			parsed.sensors
				.filter(({ fromMs, toMs }) => fromMs <= toMs)
				.map(async (sensor, index) => {
					const own = `${slugOf(sensor.name)}-${suffix}${index === 0 ? "" : `-${index + 1}`}`;
					const sensorId = await targets.find(active.who, options.sensor ?? own);
					return { sensor, adopted: targets.describe(active.who, sensorId, sensor, options.sensor) };
				}),
		);
		const refusal = this.#context.quotas.refuseImport(
			active.who,
			new Map(sensors.map(({ adopted, sensor }) => [adopted.sensorId, [...sensor.attributes.keys()]])),
		);
		if (refusal !== null) throw refusal;
		let done: StoredImport = {
			id: active.id,
			owner: active.owner,
			files: filesOf(active),
			sensors: sensors.map(({ adopted, sensor }) => ({
				sensor_id: adopted.sensorId,
				sensor_name: adopted.name,
				attributes: [...sensor.attributes.keys()],
				from: new Date(sensor.fromMs).toISOString(),
				to: new Date(sensor.toMs).toISOString(),
			})),
			samples: parsed.samples,
			replaced: 0,
			problems: parsed.notes,
			recipe: Object.keys(parsed.recipe).length > 1 ? parsed.recipe : null,
			createdAt: active.createdAt,
		};
		active.abort.signal.throwIfAborted();
		const fingerprints = [...new Set(fresh.map(({ fingerprint }) => fingerprint))];
		await this.#context.removals.purgeReplaced(done.sensors.map(({ sensor_id }) => sensor_id));
		await staged.adopt(
			sensors.map(({ adopted }) => adopted),
			(client, replaced, dropped) => {
				if (replaced > 0 && parsed.undatedFile !== undefined) throw needsStart(parsed.undatedFile);
				done = { ...done, replaced, samples: done.samples - dropped };
				return store.add(client, done, fingerprints, options.recipeKey);
			},
		);
		for (const { adopted } of sensors) await targets.reveal(active.who, adopted);
		return done;
	}
}

/** A guessed time never replaces a sample. */
function needsStart(file: string): SensoctoError {
	const received = phrase`no start time, and would replace samples of the sensor at the assumed one`;
	const remedy = phrase`Specify its start time, or choose another sensor.`;
	return new SensoctoError("unreadable_file", { file, received, remedy, needs: "start" });
}

function viewOf(active: ActiveImport): ImportView {
	const { createdAt, failure, files, id, progress, state } = active;
	const total = files.reduce((sum, { size }) => sum + size, 0);
	return {
		id,
		state,
		files: filesOf(active),
		sensors: [],
		recipe: null,
		samples: failure === null ? (progress?.samples ?? 0) : 0,
		replaced: 0,
		progress: total === 0 ? 0 : (progress?.readBytes ?? 0) / total,
		problems: [
			...(failure === null
				? []
				: [
						{
							reason: failure.code,
							message: failure.message,
							...(failure.details && { details: failure.details }),
						},
					]),
			...(progress?.notes ?? []),
		],
		createdAt,
	};
}

const filesOf = ({ files, formats }: ActiveImport): StoredImport["files"] =>
	files.map(({ name }) => ({ name, format: formats.get(name) ?? null }));
