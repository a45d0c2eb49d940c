import { partitionPoint, toMicroseconds } from "@sensocto/protocol";
import type pg from "pg";
import { clipRanges, intersectRanges, subtractRanges } from "../../../policy/grants.ts";
import type { FetchFile } from "../../../storage/history/files/restore-day.ts";
import type { Interval } from "../../../storage/history/gap-reasons.ts";
import { ALL_TIME, GAP_INTERVALS } from "../../../storage/history/history-limits.ts";
import { edgeSample, edgeTime } from "../../../storage/history/read/edge-sample.ts";
import { GapFinder } from "../../../storage/history/read/gap-finder.ts";
import { NEIGHBOURS } from "../../../storage/history/read/gap-rule.ts";
import {
	findSeries,
	type HistoryReader,
	type HistoryResponse,
	responseValues,
	withReasons,
} from "../../../storage/history/read/history-reader.ts";
import { readGapCauses } from "../../../storage/history/read/read-gap-causes.ts";
import type { TimeRange } from "../../../storage/history/read/stored-hours.ts";
import { gapMs, type StoredSeries } from "../../../storage/history/read/stored-series.ts";

/** Fewer samples do not show the usual interval, so this many more are read on each side. */
const SPARSE = { samples: 4, context: 2 } as const;

/** An interval that is within this share of the stored one needs no context. */
const USUAL_WITHIN = 0.25;

interface Snapshot {
	readonly client: pg.ClientBase;
	readonly obtain: FetchFile;
}

type Outage = NonNullable<HistoryResponse["outages"]>[number];

interface SurroundingsQuery {
	/** The times that the caller may read, on the response's clock and in order. */
	readonly readable: readonly TimeRange[];
	readonly maxPoints: number;
	readonly neighbours: boolean;
	readonly outages: boolean;
}

/** The readable times that adjoin a response's range, if a neighbour is needed there. */
type Sides = Readonly<Record<"before" | "after", TimeRange | undefined>>;

/** Returns the range from the first to the last readable sample of a sensor's series, in whole ms of device time. */
export async function readExtent(
	reader: HistoryReader,
	sensorId: string,
	signals: readonly StoredSeries[],
	readable: readonly TimeRange[],
): Promise<TimeRange | null> {
	const ranges = clipRanges(readable, ALL_TIME);
	return reader.runQueued(sensorId, async (client, obtain) => {
		const first = await edgeTime({ client, obtain }, signals, ranges, "first");
		if (first === undefined) return null;
		const last = await edgeTime({ client, obtain }, signals, ranges, "last");
		return { from: Math.floor(first), to: Math.ceil(last ?? first) };
	});
}

/** Adds the neighbouring samples and the outages to a response, as requested. No search crosses an unreadable time. */
export async function withSurroundings(
	reader: HistoryReader,
	response: HistoryResponse,
	query: SurroundingsQuery,
): Promise<HistoryResponse> {
	const sides = sidesOf(response, query);
	const isNeeded = sides.before !== undefined || sides.after !== undefined || query.outages;
	if (!isNeeded || response.from_memory) return response;
	const { attribute_id: attributeId, sensor_id: sensorId } = response;
	return reader.runQueued(sensorId, async (client, obtain) => {
		const series = await findSeries(client, { attributeId, sensorId });
		const extended = series ? await withNeighbours({ client, obtain }, series, response, query) : response;
		if (!query.outages) return extended;
		return { ...extended, outages: await readOutages(client, series, extended, query.readable) };
	});
}

/** Judges the gaps at the ends of a response, or of one with very few samples, by the samples around it. Its range must be readable throughout. */
export async function withGapsInContext(
	reader: HistoryReader,
	response: HistoryResponse,
	readable: readonly TimeRange[],
): Promise<HistoryResponse> {
	const { attribute_id: attributeId, decimated, dt, from_memory, sensor_id: sensorId, t0 } = response;
	if (decimated || from_memory || dt.length < 2) return response;
	const isSparse = dt.length < SPARSE.samples;
	const isAtEnd = ({ from, to }: TimeRange): boolean => from <= t0 + dt[1]! || to + 1 > t0 + dt.at(-2)!;
	if (!isSparse && (response.changes || !response.gaps.some(isAtEnd))) return response;
	return reader.runQueued(sensorId, async (client, obtain) => {
		const series = await findSeries(client, { attributeId, sensorId });
		if (series === undefined) return response;
		const times = dt.map((ms) => t0 + ms);
		const snapshot = { client, obtain };
		if (!isSparse)
			return { ...response, gaps: await withoutUsual(snapshot, series, times, readable, response.gaps) };
		const gaps = await gapsAmong(snapshot, series, times, readable);
		return { ...response, gaps: await withReasons(client, series, gaps, response.clock_offset_ms) };
	});
}

/** Returns the gaps between consecutive samples. The stored rate is the present one, and may not apply to them. */
async function gapsAmong(
	snapshot: Snapshot,
	series: StoredSeries,
	times: readonly number[],
	readable: readonly TimeRange[],
): Promise<TimeRange[]> {
	const limitMs = gapMs(series);
	if (!Number.isFinite(limitMs)) return [];
	const [first, last] = [Math.floor(times[0]!), Math.floor(times.at(-1)!)];
	const isUnusual = (time: number, index: number): boolean =>
		index > 0 && Math.abs((GAP_INTERVALS * (time - times[index - 1]!)) / limitMs - 1) > USUAL_WITHIN;
	const all = [...times];
	if (times.length < SPARSE.samples && times.some(isUnusual)) {
		for (let count = 0; count < SPARSE.context; count++) {
			const before = await timeBeside(snapshot, series, all[0]!, -1, readable);
			const after = await timeBeside(snapshot, series, all.at(-1)!, 1, readable);
			if (before !== undefined) all.unshift(before);
			if (after !== undefined) all.push(after);
		}
	}
	const finder = new GapFinder(limitMs);
	for (const time of all) finder.see(time);
	const gaps = finder.finish().filter(({ from }) => from >= first && from < last);
	return times.length < SPARSE.samples ? gaps : withoutUsual(snapshot, series, times, readable, gaps);
}

/** Removes the gaps that continue a run of similar intervals, which may lie beyond the ends of `times`. */
async function withoutUsual<Gap extends TimeRange>(
	snapshot: Snapshot,
	series: StoredSeries,
	times: readonly number[],
	readable: readonly TimeRange[],
	gaps: readonly Gap[],
): Promise<Gap[]> {
	const continuesRun = async ({ from, to }: Gap, side: -1 | 1): Promise<boolean> => {
		const end = partitionPoint(times.length, (index) => times[index]! < (from + to) / 2);
		if (end === 0 || end === times.length) return false;
		const lengthMs = times[end]! - times[end - 1]!;
		const start = side < 0 ? end - 1 : end;
		let time = times[start]!;
		for (let count = 1; count <= Math.ceil(NEIGHBOURS / 2); count++) {
			const next = times[start + side * count] ?? (await timeBeside(snapshot, series, time, side, readable));
			if (next === undefined || GAP_INTERVALS * Math.abs(next - time) < lengthMs) return false;
			time = next;
		}
		return true;
	};
	const kept: Gap[] = [];
	for (const gap of gaps) if (!(await continuesRun(gap, -1)) && !(await continuesRun(gap, 1))) kept.push(gap);
	return kept;
}

/** Returns the time of the sample before or after another one, within the same readable range. */
async function timeBeside(
	snapshot: Snapshot,
	series: StoredSeries,
	time: number,
	side: -1 | 1,
	readable: readonly TimeRange[],
): Promise<number | undefined> {
	const ms = Math.floor(time);
	const own = clipRanges(readable, ALL_TIME).find(({ from, to }) => from <= ms && ms <= to);
	if (own === undefined) return undefined;
	const range = side < 0 ? { from: own.from, to: ms - 1 } : { from: ms + 1, to: own.to };
	return (await edgeSample(snapshot, series, range, side < 0 ? "last" : "first"))?.t;
}

/** Returns how far a point may be from the samples that it represents, in ms. */
function toleranceOf({ decimated, from, to }: HistoryResponse, { maxPoints }: SurroundingsQuery): number {
	return decimated ? (4 * (to - from)) / maxPoints : 0;
}

function sidesOf(response: HistoryResponse, query: SurroundingsQuery): Sides {
	const { dt, from, t0, to } = response;
	const readable = query.neighbours ? query.readable : [];
	const toleranceMs = toleranceOf(response, query);
	const rangeAround = (edge: number, nearest: number | undefined): TimeRange | undefined => {
		if (nearest !== undefined && Math.abs(t0 + nearest - edge) < toleranceMs) return undefined;
		return clipRanges(readable, ALL_TIME).find((range) => range.from <= edge && edge <= range.to);
	};
	const first = rangeAround(from, dt[0]);
	const last = rangeAround(to, dt.at(-1));
	return {
		before: first && { from: first.from, to: from - 1 },
		after: last && { from: to + 1, to: last.to },
	};
}

async function withNeighbours(
	snapshot: Snapshot,
	series: StoredSeries,
	response: HistoryResponse,
	query: SurroundingsQuery,
): Promise<HistoryResponse> {
	const sides = sidesOf(response, query);
	const before = sides.before && (await edgeSample(snapshot, series, sides.before, "last"));
	const after = sides.after && (await edgeSample(snapshot, series, sides.after, "first"));
	if (before === undefined && after === undefined) return response;
	const times = response.dt.map((ms) => response.t0 + ms);
	const steps: TimeRange[] = [];
	if (before !== undefined) {
		steps.push({ from: before.t, to: times[0] ?? before.t });
		times.unshift(before.t);
	}
	if (after !== undefined) {
		steps.push({ from: times.at(-1) ?? after.t, to: after.t });
		times.push(after.t);
	}
	// Neither changes nor the points of a decimated response show the intervals between the samples.
	const runs = response.changes ? steps.map(({ from, to }) => [from, to]) : [times];
	const starts = new Set<number>();
	for (const run of response.decimated ? [] : runs)
		for (const { from } of await gapsAmong(snapshot, series, run, query.readable)) starts.add(from);
	const isGap = ({ from, to }: TimeRange): boolean =>
		response.decimated
			? to - from > gapMs(series) + toleranceOf(response, query)
			: starts.has(Math.floor(from));
	const long = steps.filter((step) => step.to > step.from && isGap(step));
	// A step between two readable ranges gets no reason, which would describe the time between them.
	const isReadable = (step: TimeRange): boolean => subtractRanges([step], query.readable).length === 0;
	const explained = await withReasons(
		snapshot.client,
		series,
		long.filter(isReadable),
		response.clock_offset_ms,
	);
	const gaps = [...response.gaps, ...explained, ...long.filter((step) => !isReadable(step))];
	const t0 = Math.floor(times[0]!);
	return {
		...response,
		t0,
		dt: times.map((time) => toMicroseconds(time - t0)),
		v: [
			...responseValues(series, before?.values ?? []),
			...response.v,
			...responseValues(series, after?.values ?? []),
		],
		gaps: gaps.sort((a, b) => a.from - b.from),
	};
}

async function readOutages(
	client: pg.ClientBase,
	series: StoredSeries | undefined,
	{ clock_offset_ms, dt, from, t0, to }: HistoryResponse,
	readable: readonly TimeRange[],
): Promise<Outage[]> {
	const outages = subtractRanges([{ from, to }], readable).map(
		(range): Outage => ({ ...range, reason: "not shared" }),
	);
	if (series === undefined || dt.length === 0) return outages;
	const offset = clock_offset_ms ?? 0;
	const span = { from: t0, to: Math.max(to, t0 + dt.at(-1)!) };
	const { down, offline } = await readGapCauses(
		client,
		series.series_id,
		span.from + offset,
		span.to + offset,
	);
	const add = (intervals: readonly Interval[], reason: Outage["reason"]): void => {
		const inDeviceTime = intervals.map((each) => ({ from: each.from - offset, to: each.to - offset }));
		for (const range of intersectRanges(clipRanges(readable, span), inDeviceTime))
			outages.push({ ...range, reason });
	};
	add(down, "server not running");
	add(offline, "sensor offline");
	return outages.sort((a, b) => a.from - b.from);
}
