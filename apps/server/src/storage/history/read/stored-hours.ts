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
		const found: TimeRange[] = [];
		// Chunks written by earlier versions may extend into the next hour.
		const reachMs = HISTORY.chunkSpanMs;
		for (let index = this.#firstAfter(from - reachMs); index < this.all.length; index += 1) {
			const { hour, isDirty, isExpired } = this.all[index]!;
			if (hour > to) break;
			if (isExpired && !isDirty) continue;
			const end = Math.min(to, hour + HOUR_MS + reachMs - 1);
			const last = found.at(-1);
			// Ranges less than a day apart are read with one query, because a partition holds one day.
			if (last !== undefined && hour - last.to < DAY_MS) last.to = end;
			else found.push({ from: Math.max(from, hour), to: end });
		}
		return found;
	}

	/** Returns the index of the first hour that ends after `ms`. */
	#firstAfter(ms: number): number {
		return partitionPoint(this.all.length, (index) => this.all[index]!.hour + HOUR_MS <= ms);
	}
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
