import { DAY_MS, HOUR_MS, partitionPoint } from "@sensocto/protocol";
import type pg from "pg";
import { to as copyTo } from "pg-copy-streams";
import { HISTORY, SECTION_MS } from "../history-limits.ts";
import { decodeInt4, decodeTime } from "./binary-arrays.ts";
import { timestamp } from "./chunk-query.ts";
import { CopyRowReader } from "./copy-row-reader.ts";

/** Number of sections per hour in a file. */
const SECTIONS = HOUR_MS / SECTION_MS;

/** A time range in ms, inclusive. */
export interface TimeRange {
	from: number;
	to: number;
}

/** The part of a stored file that holds the chunks of an hour. */
export interface HourInFile {
	readonly hash: string;
	/** Size of the entire file, in bytes. */
	readonly size: number;
	/** The start offset of each section of the hour (see `SECTION_MS`), followed by the end offset of the last one. */
	readonly starts: Int32Array;
	/** Number of chunks. */
	readonly chunks: number;
}

/** Metadata for one hour in which a series received samples. */
export interface StoredHour {
	/** Start of the hour, in ms. */
	readonly hour: number;
	/** Whether samples have arrived since the hour was last merged and summarised. */
	readonly isDirty: boolean;
	/** Whether its samples are deleted or about to be. */
	readonly isExpired: boolean;
	/** Duration of its longest merged chunk, in ms. */
	readonly spanMs: number;
	/** Window lengths of the available rollups, in seconds. */
	readonly levels: Int32Array;
	/** Location of its chunks if they were moved to a file. Chunks that arrived later are in the database. */
	readonly file: HourInFile | undefined;
}

/**
 * The hours in which a series has samples within a range, in time order.
 *
 * Reading these first gives chunk queries constant time bounds. The database then plans, locks and opens only the
 * partitions of those days, regardless of how many days are stored.
 */
export class StoredHours {
	readonly all: readonly StoredHour[];

	private constructor(all: readonly StoredHour[]) {
		this.all = all;
	}

	/** Reads the hours of a range (ms, inclusive), and the preceding hour if its chunks may extend into the range. */
	static async read(client: pg.ClientBase, seriesId: number, from: number, to: number): Promise<StoredHours> {
		const first = hourOf(from - HISTORY.chunkSpanMs);
		const hours: StoredHour[] = [];
		// COPY does not accept parameters. The bounds are formatted by `timestamp`, and the id is an integer.
		const stream = client.query(
			copyTo(`copy (
				select hour, dirty, expired_at is not null, span_ms, levels,
					hash, starts[${24 * SECTIONS + 1}], starts[n * ${SECTIONS} + 1 : (n + 1) * ${SECTIONS} + 1], chunks[n + 1]
				from (select *, extract(hour from hour at time zone 'UTC')::int as n from history_hours) h
				left join history_files f on f.series_id = h.series_id and f.day = date_trunc('day', h.hour, 'UTC')
				where h.series_id = ${Math.trunc(seriesId)} and hour >= '${timestamp(first)}' and hour <= '${timestamp(to)}'
				order by hour) to stdout (format binary)`),
		);
		const rows = new CopyRowReader(([hour, dirty, expired, spanMs, levels, ...file]) =>
			hours.push({
				hour: decodeTime(hour!),
				isDirty: dirty![0] === 1,
				isExpired: expired![0] === 1,
				spanMs: spanMs!.readInt32BE(),
				levels: decodeInt4(levels!),
				file: decodeFile(file),
			}),
		);
		await rows.read(stream);
		return new StoredHours(hours);
	}

	/** Returns the earliest start (ms) of a chunk that reaches `from`. Merged chunks can be longer than newly written ones. */
	earliestStart(from: number): number {
		const own = this.all[this.#firstAfter(from)];
		const spanMs = own !== undefined && own.hour <= from ? own.spanMs : 0;
		return from - Math.max(HISTORY.chunkSpanMs, spanMs);
	}

	/** Returns the hours of a range that may contain samples. */
	within({ from, to }: TimeRange): StoredHour[] {
		const isInside = ({ hour }: StoredHour) => hour + HOUR_MS > from && hour <= to;
		return this.all.filter((each) => isInside(each) && (each.isDirty || !each.isExpired));
	}

	/** Returns the parts of a range (ms, inclusive) that may contain samples, in time order. */
	ranges(from: number, to: number): TimeRange[] {
		const spans: HourSpan[] = [];
		for (let index = this.#firstAfter(from - HISTORY.chunkSpanMs); index < this.all.length; index += 1) {
			const { hour, isDirty, isExpired } = this.all[index]!;
			if (hour > to) break;
			if (isDirty || !isExpired) spans.push({ first: hour, last: hour });
		}
		return rangesOf(spans, from, to);
	}

	/** Returns the same parts as {@link ranges}, but reads one row per day instead of one per hour. */
	static async readRanges(
		client: pg.ClientBase,
		seriesId: number,
		{ from, to }: TimeRange,
	): Promise<TimeRange[]> {
		const { rows } = await client.query<HourSpan>(
			`select 1000 * date_part('epoch', min(hour)) as first, 1000 * date_part('epoch', max(hour)) as last
			from history_hours where series_id = $1 and hour between $2 and $3 and (dirty or expired_at is null)
			group by date_bin('1 day', hour, '2000-01-01Z') order by 1`,
			[seriesId, timestamp(hourOf(from - HISTORY.chunkSpanMs)), timestamp(to)],
		);
		return rangesOf(rows, from, to);
	}

	/** Returns the index of the first hour that ends after `ms`. */
	#firstAfter(ms: number): number {
		return partitionPoint(this.all.length, (index) => this.all[index]!.hour + HOUR_MS <= ms);
	}
}

/** The starts of the first and the last of some hours with samples, in ms. */
interface HourSpan {
	readonly first: number;
	readonly last: number;
}

function rangesOf(spans: readonly HourSpan[], from: number, to: number): TimeRange[] {
	const found: TimeRange[] = [];
	for (const { first, last } of spans) {
		// Chunks written by earlier versions may extend into the next hour.
		const end = Math.min(to, last + HOUR_MS + HISTORY.chunkSpanMs - 1);
		const previous = found.at(-1);
		// Ranges less than a day apart are read with one query, because a partition holds one day.
		if (previous !== undefined && first - previous.to < DAY_MS) previous.to = end;
		else found.push({ from: Math.max(from, first), to: end });
	}
	return found;
}

/** @returns undefined if no file contains chunks of the hour */
function decodeFile([hash, size, starts, chunks]: readonly (Buffer | null)[]): HourInFile | undefined {
	if (!hash || chunks!.readInt32BE() === 0) return undefined;
	return {
		hash: hash.toString(),
		size: size!.readInt32BE(),
		starts: decodeInt4(starts!),
		chunks: chunks!.readInt32BE(),
	};
}

export function hourOf(ms: number): number {
	return Math.floor(ms / HOUR_MS) * HOUR_MS;
}
