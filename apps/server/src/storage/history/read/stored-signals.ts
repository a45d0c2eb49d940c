import type { BeatCorrection } from "@sensocto/formats";
import { DAY_MS, HOUR_MS } from "@sensocto/protocol";
import type pg from "pg";
import { startAfterSamples } from "./chunk-query.ts";
import type { HistoryReader } from "./history-reader.ts";
import { readEvery } from "./read-range.ts";
import { SeriesChunks } from "./series-chunks.ts";
import { StoredHours, type TimeRange } from "./stored-hours.ts";
import { SERIES_COLUMNS, type StoredSeries } from "./stored-series.ts";

/** A stored series with the metadata of its sensor. */
export interface StoredSignal extends StoredSeries {
	/** The external id, as used on the wire. */
	readonly sensor_id: string;
	readonly sensor_name: string;
	readonly display_name: string | null;
	readonly provenance: string;
	readonly derived_from: string | null;
	readonly source: string | null;
	/** The owner's corrections of the signal's heartbeats. */
	readonly corrections: readonly BeatCorrection[];
}

/** Samples in time order. Each is `stride` numbers or one JSON value. */
export interface StoredPage {
	/** In ms. */
	readonly times: Float64Array;
	readonly values: Float64Array | readonly unknown[];
}

/** Maximum duration of one page, in ms. The first page covers at most an hour. */
const MAX_PAGE_MS = 30 * DAY_MS;
const MAX_FIRST_PAGE_MS = HOUR_MS;
/** Minimum duration of one page, in ms. Chunks are not split more finely than this. */
const MIN_PAGE_MS = 60_000;

/** Returns the attributes of one or more sensors that have history, in order of creation. */
export function findSignals(
	reader: HistoryReader,
	sensorIds: string | readonly string[],
	attributeIds: readonly string[] | undefined,
): Promise<StoredSignal[]> {
	return reader.queryQueued<StoredSignal>(
		sensorIds,
		`select ${SERIES_COLUMNS.map((column) => `a.${column}`).join(", ")}, a.display_name, a.provenance,
				a.derived_from, s.external_id as sensor_id, s.name as sensor_name, s.source,
				(select coalesce(json_agg(json_build_object('kind', kind, 'from', from_ms, 'to', to_ms)), '[]')
					from beat_corrections c
					where c.sensor_id = s.external_id and c.attribute_id = regexp_replace(a.attribute_id, '_rr$', '')) as corrections
			from sensor_attributes a join sensors s on s.id = a.sensor_id
			where s.external_id = any($1::text[]) and s.removed_at is null and ($2::text[] is null or a.attribute_id = any($2))
			order by a.created_at, a.series_id`,
		[[sensorIds].flat(), attributeIds ?? null],
	);
}

/**
 * Reads every sample of a signal in pages of about `pageSamples`. Each page is a separate query, so that a slow file
 * export does not hold a connection.
 *
 * @param isCounted Whether a further query counts each page's samples in the database first. Otherwise the first pages
 * rely on the stored rate, which is far too low for a fast signal whose device declares none.
 */
export async function* readSignal(
	reader: HistoryReader,
	signal: StoredSignal,
	range: TimeRange,
	pageSamples: number,
	isCounted = false,
): AsyncGenerator<StoredPage> {
	const { sensor_id, series_id } = signal;
	let spanMs = Math.max(
		MIN_PAGE_MS,
		Math.min(MAX_FIRST_PAGE_MS, (pageSamples * 1_000) / (signal.sampling_rate_hz ?? 1)),
	);
	let parts = [range];
	// Each page reads its own hours, so a single page needs no query to find the parts with samples.
	if (range.to - range.from >= spanMs) {
		const hours = await reader.runQueued(sensor_id, (client) =>
			StoredHours.read(client, series_id, range.from, range.to),
		);
		parts = hours.ranges(range.from, range.to);
	}
	let lastCount = 0;
	for (const part of parts)
		for (let from = part.from; from <= part.to;) {
			const longest = { from, to: Math.min(part.to, Math.floor(from + spanMs) - 1) };
			const { page, to } = await reader.runQueued(sensor_id, async (client, obtain) => {
				const to = isCounted ? await endOfPage(client, series_id, longest, pageSamples) : longest.to;
				const own = await StoredHours.read(client, series_id, from, to);
				const chunks = new SeriesChunks({ client, seriesId: series_id, hours: own, obtain });
				return { page: await collect(signal, chunks, { from, to }, lastCount + 1_024), to };
			});
			lastCount = page.times.length;
			if (page.times.length > 0) yield page;
			from = to + 1;
			if (to < longest.to) continue;
			if (page.times.length > pageSamples) spanMs = Math.max(MIN_PAGE_MS, spanMs / 2);
			else if (page.times.length < pageSamples / 4) spanMs = Math.min(MAX_PAGE_MS, spanMs * 2);
		}
}

/** Returns the time in ms up to which a range has about `samples` samples. It leaves at least the shortest page. */
async function endOfPage(
	client: pg.ClientBase,
	seriesId: number,
	range: TimeRange,
	samples: number,
): Promise<number> {
	const earliest = Math.floor(range.from) + MIN_PAGE_MS - 1;
	if (range.to <= earliest) return range.to;
	const next = await startAfterSamples(client, seriesId, range, samples);
	return next === undefined ? range.to : Math.max(earliest, next - 1);
}

/** Returns the time in ms of a signal's first sample within ranges that are in order. */
export async function firstTime(
	reader: HistoryReader,
	signal: StoredSignal,
	ranges: readonly TimeRange[],
): Promise<number | undefined> {
	for (const range of ranges)
		for await (const { times } of readSignal(reader, signal, range, 1)) return times[0];
	return undefined;
}

async function collect(
	signal: StoredSignal,
	chunks: SeriesChunks,
	range: TimeRange,
	capacity: number,
): Promise<StoredPage> {
	const { stride, value_kind } = signal;
	const times = new NumberList(capacity);
	const values = value_kind === "jsonb" ? ([] as unknown[]) : new NumberList(capacity * stride);
	await readEvery(
		signal,
		chunks,
		range,
		(t, sample, at) => {
			times.push(t);
			for (let field = 0; field < stride; field++) values.push(sample[at + field] as number);
		},
		({ dt, t0, values: numbers }) => {
			const added = times.append(dt);
			for (let index = 0; index < added.length; index++) added[index]! += t0;
			(values as NumberList).append(numbers);
		},
	);
	return { times: times.all, values: values instanceof NumberList ? values.all : values };
}

/** A growing typed array. Collecting in a plain array and converting it takes twice as long. */
class NumberList {
	#numbers: Float64Array;
	#length = 0;

	constructor(capacity: number) {
		this.#numbers = new Float64Array(capacity);
	}

	get all(): Float64Array {
		return this.#numbers.subarray(0, this.#length);
	}

	push(value: number): void {
		this.#reserve(1);
		this.#numbers[this.#length++] = value;
	}

	/** Appends numbers, and returns a view of their copies. */
	append(numbers: ArrayLike<number>): Float64Array {
		this.#reserve(numbers.length);
		const from = this.#length;
		this.#numbers.set(numbers, from);
		this.#length += numbers.length;
		return this.#numbers.subarray(from, this.#length);
	}

	#reserve(count: number): void {
		if (this.#length + count <= this.#numbers.length) return;
		const full = this.#numbers;
		this.#numbers = new Float64Array(2 * full.length + count);
		this.#numbers.set(full);
	}
}
