import type { BeatCorrection } from "@sensocto/formats";
import { DAY_MS, HOUR_MS } from "@sensocto/protocol";
import type pg from "pg";
import { HISTORY } from "../history-limits.ts";
import type { SampleOffsets } from "../write/copy-encoder.ts";
import { startAfterSamples } from "./chunk-query.ts";
import { mayHaveSamples } from "./edge-sample.ts";
import type { HistoryReader } from "./history-reader.ts";
import { readEvery } from "./read-range.ts";
import { SeriesChunks } from "./series-chunks.ts";
import { hourOf, StoredHours, type TimeRange } from "./stored-hours.ts";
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

/** The size of the pages in which samples are read. */
export interface PageSize {
	/** Approximate number of samples per page. A page of a fast signal can have a minute of samples. */
	readonly samples: number;
	/**
	 * Whether the size must also hold if the signal is much faster than its rate states. A further query then counts the
	 * samples of each page.
	 */
	readonly isStrict?: boolean;
	/** Whether the next page may overwrite the arrays of a page, which saves garbage collections. */
	readonly isBorrowed?: boolean;
}

/** Maximum duration of one page, in ms. The first page covers at most an hour. */
const MAX_PAGE_MS = 30 * DAY_MS;
const MAX_FIRST_PAGE_MS = HOUR_MS;
/** Minimum duration of one page, in ms. Chunks are not split more finely than this. */
const MIN_PAGE_MS = 60_000;

/** Maximum number of samples for which a page allocates memory because of the stated rate. */
const MAX_EXPECTED = 250_000;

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
 */
export async function* readSignal(
	reader: HistoryReader,
	signal: StoredSignal,
	range: TimeRange,
	{ isBorrowed, isStrict, samples: pageSamples }: PageSize,
): AsyncGenerator<StoredPage> {
	const { sensor_id, series_id } = signal;
	let spanMs = Math.max(
		MIN_PAGE_MS,
		Math.min(MAX_FIRST_PAGE_MS, (pageSamples * 1_000) / (signal.sampling_rate_hz ?? 1)),
	);
	// Each page reads its own hours, so a single page needs no query to find the parts with samples.
	const parts =
		range.to - range.from < spanMs
			? [range]
			: await reader.query(sensor_id, (client) => StoredHours.readRanges(client, series_id, range));
	let lastCount = 0;
	let lists: PageLists | undefined;
	for (const part of parts)
		for (let from = part.from; from <= part.to;) {
			const longest = { from, to: Math.min(part.to, Math.floor(from + spanMs) - 1) };
			const { isLast, page, to } = await reader.runQueued(sensor_id, async (client, obtain) => {
				const to = isStrict ? await endOfPage(client, series_id, longest, pageSamples) : longest.to;
				const own = await StoredHours.read(client, series_id, from, to);
				const chunks = new SeriesChunks({
					client,
					seriesId: series_id,
					hours: own,
					obtain,
					valueKind: signal.value_kind,
				});
				const expected = Math.min(MAX_EXPECTED, ((to - from) * (signal.sampling_rate_hz ?? 0)) / 1_000);
				if (lists === undefined || !isBorrowed)
					lists = listsFor(signal, (lastCount || Math.ceil(expected)) + 1_024);
				const page = await collect(signal, chunks, { from, to }, lists);
				const endsEarly = to - (page.times.at(-1) ?? from) > (to - from) / 10;
				return {
					page,
					to,
					isLast: endsEarly && (await isEmpty(client, signal, { from: to + 1, to: part.to })),
				};
			});
			lastCount = page.times.length;
			if (page.times.length > 0) yield page;
			if (isLast) break;
			from = to + 1;
			if (to < longest.to) continue;
			if (page.times.length > pageSamples) spanMs = Math.max(MIN_PAGE_MS, spanMs / 2);
			else if (page.times.length < pageSamples / 4) spanMs = Math.min(MAX_PAGE_MS, spanMs * 2);
		}
}

/** Whether a range certainly has no sample. One query then saves the empty pages up to the end of the hour. */
async function isEmpty(client: pg.ClientBase, signal: StoredSignal, range: TimeRange): Promise<boolean> {
	const hour = hourOf(range.from);
	// Chunks written by earlier versions may extend into the next hour.
	if (range.from > range.to || range.from - hour < HISTORY.chunkSpanMs) return false;
	return (await mayHaveSamples(client, [signal], range, hour)).length === 0;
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
		for await (const { times } of readSignal(reader, signal, range, { samples: 1 })) return times[0];
	return undefined;
}

type PageLists = Readonly<Record<"numbers" | "times", NumberList>>;

function listsFor({ stride, value_kind }: StoredSignal, samples: number): PageLists {
	return {
		times: new NumberList(samples),
		numbers: new NumberList(value_kind === "jsonb" ? 0 : samples * stride),
	};
}

async function collect(
	signal: StoredSignal,
	chunks: SeriesChunks,
	range: TimeRange,
	{ numbers, times }: PageLists,
): Promise<StoredPage> {
	const { stride, value_kind } = signal;
	times.clear();
	numbers.clear();
	const values = value_kind === "jsonb" ? ([] as unknown[]) : numbers;
	await readEvery(
		signal,
		chunks,
		range,
		(t, sample, at) => {
			times.push(t);
			for (let field = 0; field < stride; field++) values.push(sample[at + field] as number);
		},
		(chunk) => {
			times.appendSums(chunk.t0, chunk.dt);
			numbers.append(chunk.values);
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

	append(numbers: Float64Array): void {
		this.#reserve(numbers.length);
		this.#numbers.set(numbers, this.#length);
		this.#length += numbers.length;
	}

	appendSums(base: number, offsets: SampleOffsets): void {
		this.#reserve(offsets.length);
		const numbers = this.#numbers;
		const from = this.#length;
		for (let index = 0; index < offsets.length; index++) numbers[from + index] = base + offsets[index]!;
		this.#length += offsets.length;
	}

	clear(): void {
		this.#length = 0;
	}

	#reserve(count: number): void {
		if (this.#length + count <= this.#numbers.length) return;
		const full = this.#numbers;
		this.#numbers = new Float64Array(2 * full.length + count);
		this.#numbers.set(full);
	}
}
