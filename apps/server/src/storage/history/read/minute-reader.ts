import { DAY_MS, HOUR_MS, MINUTE_MS, SensoctoError } from "@sensocto/protocol";
import type pg from "pg";
import type { FetchFile } from "../files/restore-day.ts";
import {
	eachStoredMinute,
	MINUTE_LEVEL,
	MinuteSummariser,
	type MinuteVisitor,
} from "../hours/minute-summaries.ts";
import { timestamp } from "./chunk-query.ts";
import { findTooLong } from "./partial-read.ts";
import { readEvery } from "./read-range.ts";
import { SeriesChunks } from "./series-chunks.ts";
import { StoredHours, type TimeRange } from "./stored-hours.ts";
import type { StoredSeries } from "./stored-series.ts";

/** Retry delay while maintenance summarises a backlog, in s. */
const BACKLOG_RETRY_S = 60;

type Part = TimeRange & { readonly isSummarised: boolean };

type End = "first" | "last";

/** Streams one field of a numeric series as summaries of minutes. No summary includes a sample from outside its range. */
export class MinuteReader {
	readonly #client: pg.ClientBase;
	readonly #obtain: FetchFile;
	readonly #series: StoredSeries;
	readonly #field: number;

	constructor(client: pg.ClientBase, obtain: FetchFile, series: StoredSeries, field: number) {
		this.#client = client;
		this.#obtain = obtain;
		this.#series = series;
		this.#field = field;
	}

	/** @throws SensoctoError `storage_busy` if too much of the range has no summaries yet */
	async read(range: TimeRange, visit: MinuteVisitor): Promise<void> {
		const client = this.#client;
		const seriesId = this.#series.series_id;
		const chunks = await this.#chunksOf(range);
		const parts = partsOf(range, chunks.hours);
		const unsummarised = parts.filter(({ isSummarised }) => !isSummarised);
		const tooLong = await findTooLong(chunks, unsummarised);
		if (tooLong.size > 0) throw new SensoctoError("storage_busy", { retry_after: BACKLOG_RETRY_S });
		for (const part of parts) {
			if (part.isSummarised) await eachStoredMinute(client, seriesId, this.#field, part, visit);
			else await this.#summarise(chunks, part, visit);
		}
	}

	/** Visits each sample of a range in time order. A missing value is NaN. */
	async readSamples(range: TimeRange, visit: (time: number, value: number) => void): Promise<void> {
		const { stride } = this.#series;
		const field = this.#field;
		await readEvery(
			this.#series,
			await this.#chunksOf(range),
			range,
			(time, values, at) => visit(time, values[at + field] as number),
			({ dt, t0, values }) => {
				for (let index = 0; index < dt.length; index++)
					visit(t0 + dt[index]!, values[index * stride + field]!);
			},
		);
	}

	/** Returns whether only summaries remain of a part of the range. */
	async hasExpired(range: TimeRange): Promise<boolean> {
		const { hours } = await this.#chunksOf(range);
		return hours.within(range).some(({ isExpired }) => isExpired);
	}

	async #chunksOf({ from, to }: TimeRange): Promise<SeriesChunks> {
		const client = this.#client;
		const seriesId = this.#series.series_id;
		const hours = await StoredHours.read(client, seriesId, from, to);
		return new SeriesChunks({
			client,
			seriesId,
			hours,
			obtain: this.#obtain,
			valueKind: this.#series.value_kind,
		});
	}

	/** Returns a time in the first or last minute that has a known value. The ranges must be in order. */
	async findKnown(end: End, ranges: readonly TimeRange[]): Promise<number | undefined> {
		for (const range of end === "first" ? ranges : ranges.toReversed()) {
			const time = await this.#findKnownIn(end, range);
			if (time !== undefined) return time;
		}
		return undefined;
	}

	async #findKnownIn(end: End, { from, to }: TimeRange): Promise<number | undefined> {
		if (from > to) return undefined;
		const { rows } = await this.#client.query<{ hour: Date }>(
			`select hour from history_hours h
			where series_id = $1 and hour > $2::timestamptz and hour <= $3::timestamptz and (dirty or not exists (
				select from sensor_attribute_rollups r
				where r.series_id = $1 and level = 3600 and t0 = h.hour and count[$4] = 0))
			order by hour ${end === "first" ? "asc" : "desc"} limit 1`,
			[this.#series.series_id, timestamp(from - HOUR_MS), timestamp(to), this.#field + 1],
		);
		if (rows[0] === undefined) return undefined;
		// The hour's known values may lie outside the range, and a dirty hour may have none.
		const midnight = Math.floor(rows[0].hour.getTime() / DAY_MS) * DAY_MS;
		const day = { from: Math.max(from, midnight), to: Math.min(to, midnight + DAY_MS - 1) };
		const times: number[] = [];
		await this.read(day, ({ count, firstMs }) => {
			if (count > 0) times.push(firstMs);
		});
		if (end === "first") return times[0] ?? this.#findKnownIn(end, { from: day.to + 1, to });
		return times.at(-1) ?? this.#findKnownIn(end, { from, to: day.from - 1 });
	}

	async #summarise(chunks: SeriesChunks, part: TimeRange, visit: MinuteVisitor): Promise<void> {
		const { stride } = this.#series;
		const field = this.#field;
		const summariser = new MinuteSummariser(visit);
		await readEvery(
			this.#series,
			chunks,
			part,
			(time, values, at) => summariser.add(time, values as ArrayLike<number>, at + field),
			({ dt, t0, values }) => {
				for (let index = 0; index < dt.length; index++)
					summariser.add(t0 + dt[index]!, values, index * stride + field);
			},
		);
		summariser.finish();
	}
}

/** Divides a range like `divideRange`, but into runs of hours and without loading them: a year has 525 600 minutes. */
function partsOf(range: TimeRange, hours: StoredHours): Part[] {
	const parts: Part[] = [];
	const add = (from: number, to: number, isSummarised: boolean): void => {
		if (from > to) return;
		const last = parts.at(-1);
		if (last?.isSummarised === isSummarised) last.to = to;
		else parts.push({ from, to, isSummarised });
	};
	for (const { hour, isDirty, isExpired, levels } of hours.all) {
		const from = Math.max(range.from, hour);
		const to = Math.min(range.to, hour + HOUR_MS - 1);
		const wholeFrom = Math.ceil(from / MINUTE_MS) * MINUTE_MS;
		const wholeTo = Math.floor((to + 1) / MINUTE_MS) * MINUTE_MS - 1;
		const hasSummaries = levels.includes(MINUTE_LEVEL) && (isExpired || !isDirty);
		if (hasSummaries && wholeFrom < wholeTo) {
			add(from, wholeFrom - 1, false);
			add(wholeFrom, wholeTo, true);
			add(wholeTo + 1, to, false);
		} else add(from, to, false);
	}
	return parts;
}
