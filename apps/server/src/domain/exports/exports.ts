import {
	type ExportedNote,
	type ExportedSignal,
	type ExportFormat,
	type SamplePage,
	WRITERS,
	withCorrectedBeats,
	withEvenTimes,
} from "@sensocto/formats";
import { phrase, SensoctoError, typeOfAttribute } from "@sensocto/protocol";
import type { Clock } from "@sensocto/supervision";
import type { DatabaseRef } from "../../infrastructure/database/database.ts";
import { yieldIfBusy } from "../../infrastructure/time-slice.ts";
import { knowsSignal } from "../../policy/computed-values.ts";
import { clipRanges, intersectRanges, type ReadableRange } from "../../policy/grants.ts";
import { type Identity, personOf } from "../../policy/identity.ts";
import { may, readableRanges } from "../../policy/may.ts";
import type { AuditLog } from "../../storage/audit/audit-log.ts";
import type { HistoryReader } from "../../storage/history/read/history-reader.ts";
import type { TimeRange } from "../../storage/history/read/stored-hours.ts";
import { isScalar } from "../../storage/history/read/stored-series.ts";
import {
	ALL_TIME,
	firstTime,
	readSignal,
	type StoredSignal,
} from "../../storage/history/read/stored-signals.ts";
import type { SensorStore } from "../../storage/history/sensor-store.ts";
import type { Annotations } from "../rooms/annotations/annotations.ts";
import type { Ownership } from "../sensor-index/ownership.ts";
import type { Registry } from "../sensor-index/registry.ts";
import type { SensorIdResolver } from "../sensor-index/sensor-id-resolver.ts";
import type { SensorRecord } from "../sensor-index/sensor-record.ts";
import { writeOnThread } from "./export-thread.ts";
import { peopleNames } from "./people-names.ts";
import { SignalCatalogue } from "./signal-catalogue.ts";
import { inTimeSlices } from "./sliced-signal.ts";
import { RATE_SAMPLES, statedRateHz } from "./stated-rate.ts";

/** Maximum number of signals per file. Each is a column, and all columns are read concurrently. */
const MAX_SIGNALS = 500;

/** Approximate number of samples held in memory for all signals of a file. */
const PAGE_SAMPLES = 1_000_000;
const MAX_PAGE_SAMPLES = 50_000;

/** Maximum page of a scalar signal in a file. Each page costs five queries, and also reads the preceding minute. */
const MAX_SCALAR_PAGE_SAMPLES = 200_000;

/** The formats that collect and sort all events before they write, which would block the main thread. */
const ON_THREAD: ReadonlySet<ExportFormat> = new Set(["bids", "events"]);

interface ReadOptions {
	/** The clock of the time range. The samples always have device times. */
	readonly clock?: "device" | "server";
	/** The clock offsets of that time in ms, by sensor id. Default: each sensor's latest. */
	readonly clockOffsets?: ReadonlyMap<string, number> | undefined;
	readonly pageSamples?: number;
	/** Whether the audit log records the read. Only work whose results no one receives may turn this off. Default: true. */
	readonly isAudited?: boolean;
	/** Shares the lookups of a request that reads many times. See {@link Exports.catalogue}. */
	readonly catalogue?: SignalCatalogue | undefined;
}

/** A signal, and the source of its samples. */
export interface OpenedSignal extends ExportedSignal {
	readonly seriesId: number;
	/** The requested device times that the caller may read, in order. */
	readonly ranges: readonly TimeRange[];
}

/** The content and format of an export. */
export interface ExportRequest {
	readonly sensorIds: readonly string[];
	/** BIDS participant labels, by sensor id as requested. */
	readonly participants: ReadonlyMap<string, string | undefined>;
	/** All when absent. */
	readonly attributeIds: readonly string[] | undefined;
	readonly format: ExportFormat;
	/** Inclusive range in device time, in ms. */
	readonly range: TimeRange;
	/** Whether RR intervals include the owner's corrections. */
	readonly isCorrected: boolean;
	/** Whether a BIDS dataset keeps the details that may identify people. */
	readonly keepsDetails: boolean;
	/** Only checks for errors. The file is empty, and the audit log records no export. */
	readonly isCheck: boolean;
}

/** A stored signal, and the device times that the caller may read. */
interface Readable {
	readonly signal: StoredSignal;
	readonly offsetMs: number | null;
	readonly ranges: readonly ReadableRange[];
}

/** Dependencies of {@link Exports}. */
export interface ExportsContext {
	readonly clock: Clock;
	readonly audit: Pick<AuditLog, "recordCopy" | "recordRead">;
	readonly database: DatabaseRef;
	readonly reader: HistoryReader;
	readonly registry: Pick<Registry<SensorRecord>, "lookup">;
	readonly ownership: Pick<Ownership, "resource">;
	readonly idResolver: Pick<SensorIdResolver, "resolveForReading">;
	readonly stored: Pick<SensorStore, "find">;
	/** Resolves once all samples ingested so far are stored. */
	readonly settled: () => Promise<void>;
	readonly annotations: Pick<Annotations, "ofSensor">;
}

/** Exports stored signals to files, for callers who may see them. */
export class Exports {
	readonly #context: ExportsContext;

	constructor(context: ExportsContext) {
		this.#context = context;
	}

	/**
	 * Starts an export. The file is generated as fast as the caller consumes it.
	 * @throws SensoctoError `sensor_not_found`, `attribute_not_found`, `history_not_shared`, `nothing_to_export`,
	 * `storage_unavailable`, `too_many_analyses`
	 */
	async write(
		who: Identity,
		{
			attributeIds,
			format,
			isCheck,
			isCorrected,
			keepsDetails,
			participants: labels,
			range,
			sensorIds,
		}: ExportRequest,
	): Promise<AsyncGenerator<string | Uint8Array>> {
		const { clock, idResolver } = this.#context;
		const { found, offsets } = await this.#find(who, sensorIds, attributeIds);
		if (found.length === 0)
			throw new SensoctoError("nothing_to_export", { received: phrase`These sensors have no stored data` });
		const stored = await this.#forFile(found, range);
		const signals = isCorrected ? stored.map(withCorrectedBeats) : stored;
		const notes = await this.#notesOf(who, offsets, range);
		const participants = new Map([...labels].map(([id, to]) => [idResolver.resolveForReading(who, id), to]));
		const people = format === "bids" ? await this.#peopleOf(who, [...offsets.keys()]) : [];
		const exported = { signals, notes, participants, people, keepsDetails, nowMs: clock.now() };
		const { write, writeBytes = write } = WRITERS[format];
		const chunks = ON_THREAD.has(format)
			? writeOnThread(format, exported, clock, personOf(who)?.id)
			: writeBytes({ ...exported, signals: signals.map(inTimeSlices) });
		// Generate the first chunk now, so that a rejection occurs before the response starts.
		const first = await chunks.next();
		if (isCheck) {
			await chunks.return(undefined);
			return chunks;
		}
		for (const sensorId of offsets.keys())
			this.#context.audit.recordCopy(who, this.#context.ownership.resource(sensorId), "export", { format });
		return resumed(first, chunks);
	}

	/**
	 * Opens one or all stored signals of a sensor for analysis, under the same permissions as an export. A waveform that
	 * was stamped in packets gets even times.
	 * @throws SensoctoError `sensor_not_found`, `attribute_not_found`, `history_not_shared`, `storage_unavailable`
	 */
	async read(
		who: Identity,
		sensorId: string,
		attributeId: string | undefined,
		range: TimeRange,
		{
			catalogue,
			clock = "device",
			clockOffsets,
			isAudited = true,
			pageSamples = MAX_PAGE_SAMPLES,
		}: ReadOptions = {},
	): Promise<OpenedSignal[]> {
		const { audit, ownership } = this.#context;
		const { found, offsets } = await this.#find(
			who,
			[sensorId],
			attributeId === undefined ? undefined : [attributeId],
			clockOffsets,
			catalogue,
		);
		if (isAudited) for (const id of offsets.keys()) audit.recordRead(who, ownership.resource(id));
		return found.map((readable) => {
			const shiftMs = clock === "server" ? Math.round(readable.offsetMs ?? 0) : 0;
			const signal = this.#exported(
				readable,
				{ from: range.from - shiftMs, to: range.to - shiftMs },
				pageSamples,
			);
			if (!typeOfAttribute(readable.signal).waveform) return signal;
			return { ...signal, read: () => withEvenTimes(signal.read(), signal.rateHz) };
		});
	}

	/** Returns a new catalogue for the reads of one request. Each read still checks the permissions. */
	catalogue(): SignalCatalogue {
		return new SignalCatalogue(this.#context);
	}

	/**
	 * Opens the signals that have samples in some of their sensors' times, for one file. Deleted sensors are omitted.
	 *
	 * @param select Returns a sensor's device times in order, given its clock offset in ms.
	 * @throws SensoctoError `nothing_to_export` if there are too many signals, `storage_unavailable`
	 */
	async readSelected(
		who: Identity,
		sensorIds: readonly string[],
		select: (sensorId: string, clockOffsetMs: number) => readonly ReadableRange[],
		clockOffsets: ReadonlyMap<string, number>,
	): Promise<ExportedSignal[]> {
		if (sensorIds.length === 0) return [];
		// A sensor has no row before its first samples are stored. The first query fails if the database is down.
		await this.#context.stored.find(sensorIds.slice(0, 1));
		await this.#context.settled();
		const stored = await this.#context.stored.find(sensorIds);
		const existing = stored.map(({ sensorId }) => sensorId);
		if (existing.length === 0) return [];
		const { found } = await this.#find(who, existing, undefined, clockOffsets);
		const selected: Readable[] = [];
		for (const { offsetMs, ranges: readable, signal } of found) {
			const ranges = intersectRanges(readable, select(signal.sensor_id, Math.round(offsetMs ?? 0)));
			if ((await firstTime(this.#context.reader, signal, ranges)) !== undefined)
				selected.push({ signal, offsetMs, ranges });
		}
		return (await this.#forFile(selected, ALL_TIME)).map(withCorrectedBeats).map(inTimeSlices);
	}

	/** Opens the signals of one file, with the rates that it may state. */
	async #forFile(found: readonly Readable[], range: TimeRange): Promise<ExportedSignal[]> {
		if (found.length > MAX_SIGNALS)
			throw new SensoctoError("nothing_to_export", {
				received: phrase`A file can contain at most ${MAX_SIGNALS} signals, but ${found.length} were selected`,
			});
		const signals: ExportedSignal[] = [];
		for (const readable of found) {
			const maxSamples = isScalar(readable.signal) ? MAX_SCALAR_PAGE_SAMPLES : MAX_PAGE_SAMPLES;
			const pageSamples = Math.min(maxSamples, Math.floor(PAGE_SAMPLES / found.length));
			const rateHz = await statedRateHz(this.#exported(readable, range, RATE_SAMPLES, true));
			signals.push({ ...this.#exported(readable, range, pageSamples, true), rateHz });
		}
		return signals;
	}

	/** Returns the names of the caller and of the sensors' owners. */
	#peopleOf(who: Identity, sensorIds: readonly string[]): Promise<string[]> {
		const { database, ownership } = this.#context;
		const ids = [personOf(who)?.id, ...sensorIds.map((id) => ownership.resource(id).owner)];
		return peopleNames(
			database,
			ids.flatMap((id) => id ?? []),
		);
	}

	/** Returns the requested signals that the caller may read, and the clock offsets of their sensors. */
	async #find(
		who: Identity,
		sensorIds: readonly string[],
		attributeIds: ExportRequest["attributeIds"],
		clockOffsets?: ReadonlyMap<string, number>,
		catalogue = new SignalCatalogue(this.#context),
	): Promise<{ found: Readable[]; offsets: Map<string, number> }> {
		const found: Readable[] = [];
		const offsets = new Map<string, number>();
		await catalogue.settle();
		for (const requestedId of sensorIds) {
			const signals = await this.#signalsOf(who, requestedId, attributeIds, catalogue);
			const [first] = signals;
			if (first === undefined) continue;
			const recordedMs = clockOffsets?.get(first.sensor_id);
			const offsetMs = recordedMs ?? (await catalogue.sensor(first.sensor_id))?.clockOffsetMs ?? null;
			const { ownership, registry } = this.#context;
			const ranges = readableRanges(
				who,
				ownership.resource(first.sensor_id),
				recordedMs ?? registry.lookup(first.sensor_id)?.clockOffsetMs ?? offsetMs ?? 0,
			);
			if (ranges.length === 0) throw new SensoctoError("history_not_shared");
			for (const signal of signals)
				if (await this.#knows(who, signal, ranges, catalogue)) found.push({ signal, offsetMs, ranges });
			offsets.set(first.sensor_id, offsetMs ?? 0);
		}
		const missing = attributeIds?.find((id) => found.every(({ signal }) => signal.attribute_id !== id));
		if (missing !== undefined) throw new SensoctoError("attribute_not_found", { attribute_id: missing });
		return { found, offsets };
	}

	/** Whether the caller may learn that a signal exists. The checks that need a query come last. */
	async #knows(
		who: Identity,
		signal: StoredSignal,
		ranges: readonly ReadableRange[],
		catalogue: SignalCatalogue,
	): Promise<boolean> {
		const { attribute_id, sensor_id } = signal;
		const knowsWith = (lastMs?: number): boolean =>
			knowsSignal(who, this.#context.ownership.resource(sensor_id), attribute_id, lastMs);
		if (knowsWith()) return true;
		const sensor = await catalogue.sensor(sensor_id);
		const last = sensor?.attributes.find(({ attributeId }) => attributeId === attribute_id)?.last;
		return knowsWith(last?.timestamp) || catalogue.hasSamples(signal, clipRanges(ranges, ALL_TIME));
	}

	async #signalsOf(
		who: Identity,
		requestedId: string,
		attributeIds: ExportRequest["attributeIds"],
		catalogue: SignalCatalogue,
	): Promise<readonly StoredSignal[]> {
		const { ownership, idResolver } = this.#context;
		const sensorId = idResolver.resolveForReading(who, requestedId);
		const notFound = () => new SensoctoError("sensor_not_found", { sensor_id: requestedId });
		if (!may(who, "see past", ownership.resource(sensorId))) throw notFound();
		const signals = await catalogue.signals(sensorId, attributeIds);
		if (
			signals.length === 0 &&
			this.#context.registry.lookup(sensorId) === undefined &&
			attributeIds === undefined
		)
			throw notFound();
		return signals;
	}

	/**
	 * Returns the sensors' annotations from rooms that the caller may see. Each annotation appears once, in the device
	 * time of the first sensor that it refers to.
	 *
	 * @param offsets Server time minus device time in ms, by sensor id.
	 */
	async #notesOf(
		who: Identity,
		offsets: ReadonlyMap<string, number>,
		{ from, to }: TimeRange,
	): Promise<ExportedNote[]> {
		const notes = new Map<string, ExportedNote & { sensorTimes: Map<string, number> }>();
		for (const [sensorId, offset] of offsets) {
			const serverRange = { from: Math.max(0, from + offset), to: to + offset };
			const annotations = await this.#context.annotations.ofSensor(who, sensorId, serverRange);
			for (const { at, audience, author, data, id } of annotations) {
				const note = notes.get(id) ?? {
					atMs: at - offset,
					untilMs: data.until === undefined ? null : data.until - offset,
					text: data.text ?? "marked",
					author: author.name,
					isPrivate: audience !== undefined,
					sensorTimes: new Map(),
				};
				notes.set(id, note);
				note.sensorTimes.set(sensorId, at - offset);
			}
		}
		return [...notes.values()].sort((a, b) => a.atMs - b.atMs);
	}

	#exported(
		{ offsetMs: clockOffsetMs, ranges, signal }: Readable,
		requested: TimeRange,
		pageSamples: number,
		isCounted = false,
	): OpenedSignal {
		const { reader, registry } = this.#context;
		const { attribute_id: attributeId, attribute_type: attributeType, stride, value_kind } = signal;
		const type = typeOfAttribute(signal);
		const readable = clipRanges(ranges, requested);
		const isVector = value_kind !== "jsonb" && type.shape === "vector";
		return {
			seriesId: signal.series_id,
			ranges: readable,
			sensorId: signal.sensor_id,
			sensorName: registry.lookup(signal.sensor_id)?.name ?? signal.sensor_name,
			attributeId,
			attributeType,
			displayName: signal.display_name,
			unit: signal.unit,
			rateHz: signal.sampling_rate_hz,
			provenance: signal.provenance,
			source: signal.source,
			clockOffsetMs,
			precision: value_kind === "jsonb" ? "json" : value_kind === "float4" ? 32 : 64,
			fields: isVector
				? Array.from({ length: stride }, (_, index) => {
						const { name = `value_${index}`, unit = null } = type.fields[index] ?? {};
						return { name, unit };
					})
				: [],
			corrections: signal.corrections.filter((each) =>
				readable.some(({ from, to }) => each.to >= from && each.from <= to),
			),
			async *read() {
				for (const range of readable)
					yield* readSignal(reader, signal, range, pageSamples, isCounted) as AsyncGenerator<SamplePage>;
			},
		};
	}
}

/** Yields `first` and then the remaining chunks, letting other work run between time slices. */
async function* resumed<T>(first: IteratorResult<T>, rest: AsyncGenerator<T>): AsyncGenerator<T> {
	if (first.done === true) return;
	try {
		yield first.value;
		for await (const chunk of rest) {
			yield chunk;
			await yieldIfBusy();
		}
	} finally {
		await rest.return(undefined);
	}
}
