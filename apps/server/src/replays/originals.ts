import { SensoctoError } from "@sensocto/protocol";
import type { Ownership } from "../domain/sensor-index/ownership.ts";
import type { Registry } from "../domain/sensor-index/registry.ts";
import type { SensorIdResolver } from "../domain/sensor-index/sensor-id-resolver.ts";
import type { SensorRecord } from "../domain/sensor-index/sensor-record.ts";
import { hasDerivation } from "../domain/sensors/derived/derive.ts";
import { LIVE_ECG_HZ } from "../domain/sensors/derived/derived-heart.ts";
import type { SensorRemovals } from "../domain/sensors/removal/sensor-removals.ts";
import { orAborted } from "../infrastructure/or-aborted.ts";
import type { Retries } from "../infrastructure/retries.ts";
import { clipRanges, type ReadableRange } from "../policy/grants.ts";
import type { Identity } from "../policy/identity.ts";
import { readableRanges } from "../policy/may.ts";
import type { HistoryReader } from "../storage/history/read/history-reader.ts";
import type { TimeRange } from "../storage/history/read/stored-hours.ts";
import {
	ALL_TIME,
	findSignals,
	firstTime,
	readSignal,
	type StoredPage,
	type StoredSignal,
} from "../storage/history/read/stored-signals.ts";

/** Approximate number of samples per read: more than a minute of ECG. */
const PAGE_SAMPLES = 20_000;

/** A sensor whose stored samples can be replayed. */
export interface Original {
	readonly sensorId: string;
	readonly name: string;
	readonly type: string;
	readonly source: string;
	/** Server time minus sample time, in ms. */
	readonly offsetMs: number;
	/** The signals with samples in the requested time range. Never empty. */
	readonly signals: readonly StoredSignal[];
	/** Server time of the first and last sample in that range, in ms. */
	readonly span: TimeRange;
	/** The device times in that range that the caller may read, and the clock offset in ms for which they apply. */
	readonly readable: { readonly ranges: readonly ReadableRange[]; readonly clockOffsetMs: number };
}

/** Dependencies of {@link Originals}. */
export interface OriginalsContext {
	readonly retries: Pick<Retries, "run">;
	readonly ownership: Pick<Ownership, "resource">;
	readonly idResolver: Pick<SensorIdResolver, "resolveVisible">;
	readonly reader: HistoryReader;
	readonly registry: Pick<Registry<SensorRecord>, "lookup">;
	readonly removals: Pick<SensorRemovals, "stored">;
}

/** Finds and reads the stored sensors to replay. */
export class Originals {
	readonly #context: OriginalsContext;
	/** Numbers the reads, because several replays can read one signal. */
	#reads = 0;

	constructor(context: OriginalsContext) {
		this.#context = context;
	}

	/**
	 * Finds a sensor's stored signals between two server times, in ms.
	 * @param speed The speed of the replay, which determines the signals that are derived again.
	 * @returns undefined if there are none
	 * @throws SensoctoError `sensor_not_found` if the caller cannot see the sensor, `storage_unavailable`
	 */
	async find(
		who: Identity,
		requestedId: string,
		range: Partial<TimeRange>,
		speed: number,
	): Promise<Original | undefined> {
		const { ownership, reader, registry, removals, idResolver } = this.#context;
		const sensorId = idResolver.resolveVisible(who, requestedId, "see past");
		const [stored] = await removals.stored([sensorId]);
		if (stored === undefined) return undefined;
		const offsetMs = stored.clockOffsetMs ?? 0;
		const { from = ALL_TIME.from, to = ALL_TIME.to } = range;
		const clockOffsetMs = registry.lookup(sensorId)?.clockOffsetMs ?? offsetMs;
		const shared = readableRanges(who, ownership.resource(sensorId), clockOffsetMs);
		if (shared.length === 0) throw new SensoctoError("history_not_shared");
		const ranges = clipRanges(shared, { from: from - offsetMs, to: to - offsetMs });
		const all = await findSignals(reader, sensorId, undefined);
		const signals: StoredSignal[] = [];
		let first = Number.POSITIVE_INFINITY;
		for (const signal of all) {
			if (isComputedAgain(signal, all, speed)) continue;
			const begin = await firstTime(reader, signal, ranges);
			if (begin === undefined) continue;
			signals.push(signal);
			first = Math.min(first, begin);
		}
		if (signals.length === 0) return undefined;
		const newest = stored.attributes.map(({ last }) => last?.timestamp ?? first);
		return {
			sensorId,
			name: registry.lookup(sensorId)?.name ?? stored.name,
			type: stored.type,
			source: stored.source ?? `Recorded from ${stored.name}`,
			offsetMs,
			signals,
			span: {
				from: first + offsetMs,
				to: Math.min(ranges.at(-1)!.to, Math.max(first, ...newest)) + offsetMs,
			},
			readable: { ranges, clockOffsetMs },
		};
	}

	/** Reads ranges of a signal's device times in pages. Retries indefinitely while the database is down. */
	async *read(
		signal: StoredSignal,
		ranges: readonly TimeRange[],
		stop: AbortSignal,
	): AsyncGenerator<StoredPage> {
		for (const range of ranges) yield* this.#readRange(signal, range, stop);
	}

	async *#readRange(
		signal: StoredSignal,
		{ from, to }: TimeRange,
		stop: AbortSignal,
	): AsyncGenerator<StoredPage> {
		const { reader, retries } = this.#context;
		const name = `read sensor ${signal.sensor_id} for a replay (read ${++this.#reads})`;
		let next = from;
		let pages = readSignal(reader, signal, { from, to }, PAGE_SAMPLES);
		const readPage = async (): Promise<IteratorResult<StoredPage>> => {
			try {
				return await pages.next();
			} catch (error) {
				// A generator that has thrown cannot continue.
				pages = readSignal(reader, signal, { from: next, to }, PAGE_SAMPLES);
				throw error;
			}
		};
		while (!stop.aborted) {
			const read = Promise.withResolvers<IteratorResult<StoredPage>>();
			void retries.run(name, () => readPage().then(read.resolve), { signal: stop });
			// Only the end of the replay rejects.
			const result = await orAborted(read.promise, stop).catch(() => undefined);
			if (result === undefined || result.done) return;
			next = Math.floor(result.value.times.at(-1)!) + 1;
			yield result.value;
		}
	}

	/** Returns an attribute's user-defined name, or else the name from its device. */
	nameOf({ attribute_id, display_name, sensor_id }: StoredSignal): string | null {
		const given = this.#context.registry.lookup(sensor_id)?.given?.attributes.get(attribute_id);
		return given?.name ?? display_name;
	}
}

/**
 * Whether the server derives a signal again from another replayed signal. An imported ECG can be too fast for that, and
 * its stored beats are then replayed.
 */
function isComputedAgain(
	{ derived_from }: StoredSignal,
	all: readonly StoredSignal[],
	speed: number,
): boolean {
	const source = all.find(({ attribute_id }) => attribute_id === derived_from);
	if (source === undefined || !hasDerivation(source.attribute_type)) return false;
	const rateHz = (source.sampling_rate_hz ?? 0) * Math.min(1, speed);
	return source.attribute_type !== "ecg" || rateHz <= LIVE_ECG_HZ.max;
}
