import { LIMITS, toMicroseconds } from "@sensocto/protocol";
import type {
	HistoryQuery,
	HistoryReader,
	HistoryResponse,
} from "../../../storage/history/read/history-reader.ts";
import type { TimeRange } from "../../../storage/history/read/stored-hours.ts";

/** A range without samples. Reading it still describes the attribute. */
const NO_RANGE: TimeRange = { from: LIMITS.timestampMs, to: LIMITS.timestampMs };

/**
 * Reads several ranges of an attribute as one response, with a gap between them. Each range is read separately, so that
 * no summary includes a sample from outside it. The ranges share the points by their length, but each gets at least two.
 * A long range may be almost empty, so it is read first and leaves its unused points to the others.
 *
 * @returns Undefined if the attribute does not exist.
 */
export async function readRanges(
	reader: Pick<HistoryReader, "read">,
	query: Omit<HistoryQuery, "fromMs" | "toMs">,
	ranges: readonly TimeRange[],
): Promise<HistoryResponse | undefined> {
	const lengthOf = ({ from, to }: TimeRange): number => to - from + 1;
	const parts = ranges.length === 0 ? [NO_RANGE] : ranges;
	let remainingMs = parts.reduce((sum, range) => sum + lengthOf(range), 0);
	let remainingPoints = query.maxPoints;
	const responses = new Map<TimeRange, HistoryResponse>();
	for (const range of parts.toSorted((a, b) => lengthOf(b) - lengthOf(a))) {
		const maxPoints = Math.max(2, Math.floor(remainingPoints * (lengthOf(range) / remainingMs)));
		const part = await reader.read({ ...query, fromMs: range.from, toMs: range.to, maxPoints });
		if (part === undefined) return undefined;
		responses.set(range, part);
		remainingMs -= lengthOf(range);
		remainingPoints -= part.dt.length;
	}
	return parts.map((range) => responses.get(range)!).reduce(join);
}

function join(first: HistoryResponse, second: HistoryResponse): HistoryResponse {
	if (second.dt.length === 0) return first;
	if (first.dt.length === 0) return second;
	const between = { from: first.t0 + first.dt.at(-1)!, to: second.t0 + second.dt[0]! };
	return {
		...first,
		...second,
		samples: first.samples + second.samples,
		decimated: first.decimated || second.decimated,
		t0: first.t0,
		dt: [...first.dt, ...second.dt.map((dt) => toMicroseconds(second.t0 - first.t0 + dt))],
		v: [...first.v, ...second.v],
		gaps: [...first.gaps, between, ...second.gaps],
	};
}
