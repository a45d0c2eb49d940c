import { HOUR_MS } from "@sensocto/protocol";
import type pg from "pg";
import { to as copyTo } from "pg-copy-streams";
import { decodeFloat8, decodeInt4, decodeTime } from "../read/binary-arrays.ts";
import { timestamp } from "../read/chunk-query.ts";
import { CopyRowReader } from "../read/copy-row-reader.ts";
import type { TimeRange } from "../read/stored-hours.ts";
import { type Rollup, RollupBuilder } from "./rollup.ts";

/** The rollup level whose windows are minutes. */
export const MINUTE_LEVEL = 60;

/** The summary of one field in one minute. See {@link Rollup}; here, times are in ms since 1970. */
export type Minute = Readonly<
	Record<"n" | "count" | "firstMs" | "lastMs" | "first" | "last" | "lo" | "hi" | "mean", number>
>;

export type MinuteVisitor = (minute: Minute) => void;

type Minutes = Pick<Rollup, "t0" | "stride"> & Record<keyof Minute, ArrayLike<number>>;

/** Columns that repeat `first_ms` and `first` if each minute has one sample. Omitting them saves most of the bytes. */
const DETAILS = ["n", "count", "last_ms", "last", "lo", "hi", "mean"]
	.map((column) => `case when 1 < any(n) then ${column} end`)
	.join(", ");

/** Visits the stored summaries of a range of whole minutes, in time order. */
export async function eachStoredMinute(
	client: pg.ClientBase,
	seriesId: number,
	field: number,
	{ from, to }: TimeRange,
	visit: MinuteVisitor,
): Promise<void> {
	const stream = client.query(
		copyTo(`copy (
			select t0, stride, first_ms, first, ${DETAILS} from sensor_attribute_rollups
			where series_id = ${Math.trunc(seriesId)} and level = ${MINUTE_LEVEL}
				and t0 > '${timestamp(from - HOUR_MS)}' and t0 <= '${timestamp(to)}' order by t0) to stdout (format binary)`),
	);
	const visitInside: MinuteVisitor = (minute) => {
		if (minute.firstMs >= from && minute.lastMs <= to) visit(minute);
	};
	await new CopyRowReader((columns) => eachMinute(decode(columns), field, visitInside)).read(stream);
}

/** Summarises samples in time order exactly as maintenance would, one hour at a time. */
export class MinuteSummariser {
	readonly #visit: MinuteVisitor;
	#builder: RollupBuilder | undefined;
	#endMs = Number.NEGATIVE_INFINITY;

	constructor(visit: MinuteVisitor) {
		this.#visit = visit;
	}

	/** Adds the sample `values[at]`. */
	add(time: number, values: ArrayLike<number>, at: number): void {
		if (time >= this.#endMs) {
			this.finish();
			const hour = Math.floor(time / HOUR_MS) * HOUR_MS;
			this.#builder = new RollupBuilder(MINUTE_LEVEL, hour, 1);
			this.#endMs = hour + HOUR_MS;
		}
		this.#builder!.add(time, values, at);
	}

	finish(): void {
		if (this.#builder) eachMinute(this.#builder.finish(), 0, this.#visit);
	}
}

function eachMinute(minutes: Minutes, field: number, visit: MinuteVisitor): void {
	const { t0, stride, n, count, firstMs, lastMs, first, last, lo, hi, mean } = minutes;
	// The signal gained this field after the hour was summarised.
	if (field >= stride) return;
	for (let window = 0; window < n.length; window++) {
		const at = window * stride + field;
		visit({
			n: n[window]!,
			count: count[at]!,
			firstMs: t0 + firstMs[window]!,
			lastMs: t0 + lastMs[window]!,
			first: first[at]!,
			last: last[at]!,
			lo: lo[at]!,
			hi: hi[at]!,
			mean: mean[at]!,
		});
	}
}

function decode(columns: readonly (Buffer | null)[]): Minutes {
	const [t0, stride, firstTimes, firstValues, n, count, lastMs, last, lo, hi, mean] = columns;
	const firstMs = decodeInt4(firstTimes!);
	const first = decodeFloat8(firstValues!);
	return {
		t0: decodeTime(t0!),
		stride: stride!.readInt32BE(),
		firstMs,
		first,
		n: n ? decodeInt4(n) : firstMs.map(() => 1),
		count: count ? decodeInt4(count) : first.map((value) => (Number.isNaN(value) ? 0 : 1)),
		lastMs: lastMs ? decodeInt4(lastMs) : firstMs,
		last: last ? decodeFloat8(last) : first,
		lo: lo ? decodeFloat8(lo) : first,
		hi: hi ? decodeFloat8(hi) : first,
		mean: mean ? decodeFloat8(mean) : first,
	};
}
