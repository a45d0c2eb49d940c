import {
	type HistoryGap,
	type JsonValue,
	SensoctoError,
	toMicroseconds,
	typeOfAttribute,
} from "@sensocto/protocol";
import type { historySchema, ResponseBody } from "@sensocto/protocol/schemas";
import { type Clock, systemClock } from "@sensocto/supervision";
import type pg from "pg";
import { CONNECTIONS } from "../../../infrastructure/database/database.ts";
import type { Reads } from "../../../infrastructure/database/replica/reads.ts";
import { FairQueue } from "../../../infrastructure/fair-queue.ts";
import { type FetchFile, NO_FILES } from "../files/restore-day.ts";
import { explainGaps } from "../gap-reasons.ts";
import { HISTORY } from "../history-limits.ts";
import type { PointRange } from "./point-collector.ts";
import type { RunResult } from "./range-sink.ts";
import { readGapCauses } from "./read-gap-causes.ts";
import { readRange } from "./read-range.ts";
import { SeriesChunks } from "./series-chunks.ts";
import { SharedReads } from "./shared-reads.ts";
import { StoredHours } from "./stored-hours.ts";
import { FLOAT4_DIGITS, SERIES_COLUMNS, type StoredSeries } from "./stored-series.ts";
import { TailCache } from "./tail-cache.ts";

export interface HistoryQuery extends Pick<PointRange, "keepsExtremes"> {
	sensorId: string;
	attributeId: string;
	/** In ms, inclusive. */
	fromMs: number;
	toMs: number;
	/** Maximum number of points in the response, clamped to between 2 and `HISTORY.points`. */
	maxPoints: number;
}

/** The samples of one attribute over a range, in the format of the REST response. */
export type HistoryResponse = ResponseBody<typeof historySchema>;

/**
 * Reads history from chunk rows, and long ranges from the rollups of closed hours.
 *
 * Rows are decoded and decimated here as they stream in. Unpacking them in SQL would cost several times as much.
 */
export class HistoryReader {
	readonly tails: TailCache = new TailCache(this);
	readonly #database: { get(): Pick<Reads, "use"> };
	readonly #obtain: FetchFile;
	readonly #queue: FairQueue;
	readonly #shared = new SharedReads((query) => this.#queue.run(query.sensorId, () => this.#readNow(query)));

	/** @param obtain fetches the files of days that were moved out of the database; see `DayMover` */
	constructor(
		database: { get(): Pick<Reads, "use"> },
		obtain: FetchFile = NO_FILES,
		clock: Clock = systemClock,
	) {
		this.#database = database;
		this.#obtain = obtain;
		this.#queue = new FairQueue({
			clock,
			concurrency: CONNECTIONS.reads,
			limit: HISTORY.waitingReads,
			waitMs: HISTORY.readWaitMs,
			busy: (retryMs) =>
				new SensoctoError("storage_busy", { retry_after: Math.max(1, Math.ceil(retryMs / 1_000)) }),
		});
	}

	/**
	 * Returns the samples of a range in time order, with each timestamp once, decimated to `maxPoints`. Scalars keep the
	 * minimum and maximum of each bucket; vectors and structured samples keep the last. Concurrent identical queries
	 * share one read.
	 * @returns `undefined` if no such attribute is stored
	 * @throws SensoctoError `storage_busy` if the queue is too long, `storage_unavailable`, `history_file_missing`
	 */
	read(query: HistoryQuery): Promise<HistoryResponse | undefined> {
		return this.#shared.read(query);
	}

	/**
	 * Runs a custom read for a sensor on one database snapshot. It waits in the same queue as the reads for plots.
	 * @throws SensoctoError `storage_busy`, `storage_unavailable`, or the error thrown by `work`
	 */
	runQueued<T>(sensorId: string, work: (client: pg.ClientBase, obtain: FetchFile) => Promise<T>): Promise<T> {
		return this.#queue.run(sensorId, () =>
			this.#inSnapshot(sensorId, (client) => work(client, this.#obtain)),
		);
	}

	/** Like {@link runQueued}, for statements that need no common snapshot. */
	query<T>(sensorIds: string | readonly string[], work: (client: pg.ClientBase) => Promise<T>): Promise<T> {
		return this.#queue.run(String(sensorIds), () => this.#database.get().use(work, sensorIds));
	}

	/** Like {@link query}, for a single statement. */
	queryQueued<Row extends pg.QueryResultRow>(
		sensorIds: string | readonly string[],
		text: string,
		values: unknown[],
	): Promise<Row[]> {
		return this.query(sensorIds, async (client) => (await client.query<Row>(text, values)).rows);
	}

	async #readNow(query: HistoryQuery): Promise<HistoryResponse | undefined> {
		const maxPoints = Math.min(Math.max(Math.floor(query.maxPoints), 2), HISTORY.points);
		const range = { from: query.fromMs, to: query.toMs, maxPoints, keepsExtremes: query.keepsExtremes };
		return this.#inSnapshot(query.sensorId, async (client) => {
			const series = await findSeries(client, query);
			return series && readSeries(client, series, query, range, this.#obtain);
		});
	}

	#inSnapshot<T>(sensorId: string, work: (client: pg.ClientBase) => Promise<T>): Promise<T> {
		return this.#database.get().use(async (client) => {
			// All queries use one snapshot, because hours may be merged concurrently.
			await client.query("begin isolation level repeatable read read only");
			const found = await work(client);
			await client.query("commit");
			return found;
		}, sensorId);
	}
}

/** Returns the series of a sensor's attribute, if it is stored. */
export async function findSeries(
	client: pg.ClientBase,
	{ attributeId, sensorId }: Pick<HistoryQuery, "attributeId" | "sensorId">,
): Promise<StoredSeries | undefined> {
	const { rows } = await client.query<StoredSeries>(
		`select ${SERIES_COLUMNS.map((column) => `a.${column}`).join(", ")}
		from sensor_attributes a join sensors s on s.id = a.sensor_id
		where s.external_id = $1 and a.attribute_id = $2`,
		[sensorId, attributeId],
	);
	return rows[0];
}

async function readSeries(
	client: pg.ClientBase,
	series: StoredSeries,
	query: HistoryQuery,
	range: PointRange,
	obtain: FetchFile,
): Promise<HistoryResponse> {
	const seriesId = series.series_id;
	const hours = await StoredHours.read(client, seriesId, range.from, range.to);
	const chunks = new SeriesChunks({ client, seriesId, hours, obtain, valueKind: series.value_kind });
	const run = await readRange(client, series, chunks, range);
	const starts = { from: hours.earliestStart(range.from), to: range.to };
	// Without a sample in the range, the newest chunk is an earlier one, which the caller may not be allowed to read.
	const offset = run.samples === 0 ? null : await chunks.newestOffset(starts);
	const gaps = await withReasons(client, series, run.gaps, offset);
	return toResponse(query, series, { ...run, gaps }, offset);
}

/** Adds reasons to gaps. If the device's clock offset is unknown, the clock is assumed to be correct. */
export async function withReasons(
	client: pg.ClientBase,
	{ series_id }: StoredSeries,
	gaps: HistoryGap[],
	clockOffsetMs: number | null,
): Promise<HistoryGap[]> {
	const [first, last] = [gaps[0], gaps.at(-1)];
	if (first === undefined || last === undefined) return gaps;
	const offset = clockOffsetMs ?? 0;
	const absences = await readGapCauses(client, series_id, first.from + offset, last.to + offset);
	return explainGaps(gaps, absences, offset);
}

function toResponse(
	query: HistoryQuery,
	series: StoredSeries,
	{ samples, gaps, isPartial, points }: RunResult,
	clockOffsetMs: number | null,
): HistoryResponse {
	const { t, v, decimated } = points;
	const t0 = Math.floor(t[0] ?? 0);
	return {
		sensor_id: query.sensorId,
		attribute_id: query.attributeId,
		attribute_type: series.attribute_type,
		unit: series.unit,
		fields: fieldNames(series),
		from: query.fromMs,
		to: query.toMs,
		samples,
		decimated,
		t0,
		dt: t.map((time) => toMicroseconds(time - t0)),
		v: responseValues(series, v),
		gaps,
		clock_offset_ms: clockOffsetMs,
		...(isPartial && { partial: true }),
	};
}

/** Converts stored values to those of a response. */
export function responseValues({ value_kind }: StoredSeries, values: unknown[]): JsonValue[] {
	if (value_kind === "jsonb") return values as JsonValue[];
	return values.map((value) => readable(value as number, value_kind));
}

/** Returns the names of the numbers in a sample. A structured series has none. */
export function fieldNames(series: StoredSeries): string[] {
	const { stride, value_kind } = series;
	if (value_kind === "jsonb") return [];
	const { fields } = typeOfAttribute(series);
	return Array.from({ length: stride }, (_, index) => fields[index]?.name ?? `value_${index}`);
}

function readable(value: number, kind: StoredSeries["value_kind"]): number | null {
	if (!Number.isFinite(value)) return null;
	return kind === "float4" ? Number(value.toPrecision(FLOAT4_DIGITS)) : value;
}
