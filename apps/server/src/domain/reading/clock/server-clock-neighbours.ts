import { clipRanges, mergeRanges, subtractRanges } from "../../../policy/grants.ts";
import { timesOf } from "../computed/last-sample.ts";
import {
	ALL_TIME,
	type NeighbourOptions,
	type Overview,
	pointsOf,
	type Signal,
	type TimeRange,
} from "../signal.ts";
import type { ServerTimes } from "./server-clock-overview.ts";
import type { DeviceExtent, DeviceSignal } from "./server-ranges.ts";

type Outage = NonNullable<Overview["outages"]>[number];

interface Point {
	readonly time: number;
	readonly v: Overview["v"];
}

/** Enough for all samples of a few milliseconds. */
const FEW = { maxPoints: 200 };

/** Adds the nearest sample on each side. It can belong to another period than the one next to it in device time. */
export async function readNeighbours(
	signal: Pick<Signal, "overview"> & ServerTimes & { readonly extent: DeviceExtent },
	overview: Overview,
	{ maxPoints }: NeighbourOptions,
): Promise<Overview> {
	const { decimated, from, to } = overview;
	const inside = timesOf(overview);
	const toleranceMs = decimated ? (4 * (to - from)) / maxPoints : 0;
	const around = (edge: number, nearest: number | undefined): TimeRange | undefined =>
		nearest !== undefined && Math.abs(nearest - edge) < toleranceMs
			? undefined
			: clipRanges(signal.readable, ALL_TIME).find((range) => range.from <= edge && edge <= range.to);
	const find = async (side: TimeRange, end: "from" | "to"): Promise<Point | undefined> => {
		const time = (await signal.extent(side))?.[end];
		if (time === undefined) return undefined;
		const found = await signal.overview(clipRanges([{ from: time - 2, to: time + 2 }], side)[0]!, FEW);
		const row = end === "from" ? 0 : found.dt.length - 1;
		const stride = Math.max(1, found.fields.length);
		if (found.dt.length === 0) return undefined;
		return { time: found.t0 + found.dt[row]!, v: found.v.slice(row * stride, (row + 1) * stride) };
	};
	const [start, end] = [around(from, inside[0]), around(to, inside.at(-1))];
	const before = start && (await find({ from: start.from, to: from - 1 }, "to"));
	const after = end && (await find({ from: to + 1, to: end.to }, "from"));
	const gaps = [...overview.gaps];
	for (const [first, second] of [
		[before?.time, inside[0] ?? after?.time],
		[inside.at(-1), after?.time],
	]) {
		if (first === undefined || second === undefined) continue;
		const step = { from: Math.floor(first), to: Math.floor(second) };
		// A step from one period to another is judged by the intervals around it.
		const marginMs = signal.timeline.spans(step).length > 1 ? step.to - step.from : 0;
		const found = await signal.overview({ from: step.from - marginMs, to: step.to + marginMs }, FEW);
		gaps.push(
			...found.gaps.filter(
				(gap) => gap.from < step.to && gap.to > step.from && (gap.from < from || gap.to > to),
			),
		);
	}
	return {
		...overview,
		...pointsOf([...(before ? [before.time] : []), ...inside, ...(after ? [after.time] : [])]),
		v: [...(before?.v ?? []), ...overview.v, ...(after?.v ?? [])],
		gaps: gaps.sort((a, b) => a.from - b.from),
	};
}

/** Returns the outages during an overview and its neighbours. They are stored in server time, so one read covers all periods. */
export async function readOutages(
	device: DeviceSignal,
	{ readable, timeline }: ServerTimes,
	overview: Overview,
): Promise<Outage[]> {
	const { from, to } = overview;
	const granted = mergeRanges(device.readable.flatMap((range) => timeline.toServerRanges(range)));
	const options = { ...FEW, neighbours: false, outages: true };
	const { outages = [] } = await device.neighbours(overview, options, granted);
	return [
		...subtractRanges([{ from, to }], readable).map((range): Outage => ({ ...range, reason: "not shared" })),
		...outages.filter(({ reason }) => reason !== "not shared"),
	].sort((a, b) => a.from - b.from);
}
