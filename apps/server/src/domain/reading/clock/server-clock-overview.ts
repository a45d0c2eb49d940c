import type { ClockMap, ClockSpan } from "@sensocto/protocol";
import { subtractRanges } from "../../../policy/grants.ts";
import { timesOf } from "../computed/last-sample.ts";
import {
	ALL_TIME,
	GAP_INTERVALS,
	type Overview,
	type OverviewOptions,
	pointsOf,
	type Signal,
	type TimeRange,
} from "../signal.ts";
import { spansOf } from "./server-ranges.ts";

/** The times of a signal on the server's clock. */
export interface ServerTimes extends Pick<Signal, "readable"> {
	readonly timeline: ClockMap;
}

/** A range without samples. Reading it still describes the signal. */
const NO_RANGE: TimeRange = { from: ALL_TIME.to, to: ALL_TIME.to };

/** A larger jump of the clock would look like a gap in device time, or hide one. In ms. */
const MAX_JOINED_MS = 250;

/** Each run takes its own queries. Beyond this number of runs, a jump that is too small for the plot divides none. */
const MAX_RUNS = 16;

/** Reads the overview of a range of server time from a signal with device times. */
export async function readOverview(
	device: Signal,
	{ readable, timeline }: ServerTimes,
	{ from, to }: TimeRange,
	options: OverviewOptions,
): Promise<Overview> {
	const { maxPoints } = options;
	const [spans, pointMs] = [spansOf(timeline, { from, to }), (to - from) / maxPoints];
	const exact = runsOf(spans, Math.min(MAX_JOINED_MS, pointMs));
	const runs = exact.length > MAX_RUNS ? runsOf(spans, pointMs) : exact;
	const parts: Overview[] = [];
	for (const run of runs.length > 0 ? runs : [NO_RANGE]) parts.push(await device.overview(run, options));
	// The length of a run does not show how many samples it has, so the points are shared only afterwards.
	const total = parts.reduce((sum, { dt }) => sum + dt.length, 0);
	for (const [index, { dt }] of parts.length > 1 && total > maxPoints ? parts.entries() : []) {
		const share = Math.max(2, Math.floor((maxPoints * dt.length) / total));
		if (share < dt.length)
			parts[index] = await device.overview(runs[index]!, { ...options, maxPoints: share });
	}
	const filled = parts.filter(({ dt }) => dt.length > 0);
	const stride = Math.max(1, parts[0]!.fields.length);
	const times = filled.map((part) => timesOf(part).map((time) => timeline.toServer(time)));
	const points = filled
		.flatMap(({ v }, part) => times[part]!.map((time, row) => ({ time, v, at: row * stride })))
		.sort((a, b) => a.time - b.time);
	const ownGaps = filled.flatMap(({ gaps }, part) =>
		gaps
			.flatMap((gap) => {
				const [start, end] = [timeline.toServer(gap.from), timeline.toServer(gap.to)];
				// A step that consists mostly of a jump of the clock is no gap.
				return 2 * (end - start) > gap.to - gap.from ? { ...gap, from: start, to: end } : [];
			})
			.filter((gap) => times.every((other, index) => index === part || !hasTimeWithin(other, gap))),
	);
	return {
		...(Object.assign({}, ...parts) as Overview),
		from,
		to,
		samples: parts.reduce((sum, { samples }) => sum + samples, 0),
		decimated: parts.some(({ decimated }) => decimated),
		...pointsOf(points.map(({ time }) => time)),
		v: points.flatMap(({ at, v }) => v.slice(at, at + stride)),
		gaps: [...ownGaps, ...gapsBetween(times, readable)].sort((a, b) => a.from - b.from),
		clock_offset_ms: 0,
	};
}

/** Joins the device times of spans between which the clock jumps by no more than a plot can show. */
function runsOf(spans: readonly ClockSpan[], toleranceMs: number): TimeRange[] {
	const runs: TimeRange[] = [];
	let last: ClockSpan | undefined;
	for (const span of spans.toSorted((a, b) => a.device.from - b.device.from)) {
		const { from, to } = span.device;
		const continues =
			last?.device.to === from - 1 && Math.abs(span.toServer(from) - last.toServer(from)) <= toleranceMs + 1;
		runs.push({ from: continues ? runs.pop()!.from : from, to });
		last = span;
	}
	return runs;
}

function hasTimeWithin(times: readonly number[], { from, to }: TimeRange): boolean {
	return times[0]! < to && times.at(-1)! > from && times.some((time) => time > from && time < to);
}

/** Returns the steps from one run's points to the next that are unreadable, or much longer than those within the runs. */
function gapsBetween(runs: readonly (readonly number[])[], readable: readonly TimeRange[]): TimeRange[] {
	const gaps: TimeRange[] = [];
	let last: readonly number[] | undefined;
	for (const times of runs.toSorted((a, b) => a[0]! - b[0]!)) {
		const step = last && { from: Math.floor(last.at(-1)!), to: Math.floor(times[0]!) };
		if (step !== undefined && step.from < step.to) {
			const usualMs = Math.max(meanStep(last!), meanStep(times));
			const isLong = usualMs > 0 && step.to - step.from > GAP_INTERVALS * usualMs;
			if (isLong || subtractRanges([step], readable).length > 0) gaps.push(step);
		}
		if (last === undefined || times.at(-1)! > last.at(-1)!) last = times;
	}
	return gaps;
}

const meanStep = (times: readonly number[]): number =>
	(times.at(-1)! - times[0]!) / Math.max(1, times.length - 1);
