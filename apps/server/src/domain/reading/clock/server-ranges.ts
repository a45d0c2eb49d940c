import type { ClockMap, ClockSpan } from "@sensocto/protocol";
import { clipRanges, mergeRanges } from "../../../policy/grants.ts";
import { FOR_EVER } from "../../../storage/history/removal/affected-series.ts";
import { ALL_TIME, type NeighbourOptions, type Overview, type Signal, type TimeRange } from "../signal.ts";

/** Returns the range from the first to the last sample within a range of device time, or null. */
export type DeviceExtent = (within: TimeRange) => Promise<TimeRange | null>;

/** The signal with device times that is presented on the server's clock. */
export interface DeviceSignal extends Signal {
	extent(within?: TimeRange): Promise<TimeRange | null>;
	/** @param readable The readable times on the overview's clock. Default: the signal's own. */
	neighbours(
		overview: Overview,
		options: NeighbourOptions,
		readable?: readonly TimeRange[],
	): Promise<Overview>;
}

/** Returns the spans of a range of server time, limited to some device times. Default: those that a sample can have. */
export function spansOf(timeline: ClockMap, range: TimeRange, within: TimeRange = ALL_TIME): ClockSpan[] {
	return timeline
		.spans(range)
		.flatMap((span) => clipRanges([span.device], within).map((device) => ({ ...span, device })));
}

/** Converts ranges of device time. Server times to which no device time maps do not divide a range. */
export function serverRanges(timeline: ClockMap, ranges: readonly TimeRange[]): TimeRange[] {
	const parts = mergeRanges(ranges.flatMap((range) => timeline.toServerRanges(range)));
	const between = parts.slice(1).map(({ from }, index) => ({ from: parts[index]!.to + 1, to: from - 1 }));
	return mergeRanges([...parts, ...between.filter((range) => timeline.spans(range).length === 0)]);
}

/** Converts the ends of one range of device time. An open end stays open. */
export function serverEnds(timeline: ClockMap, { from, to }: TimeRange): TimeRange {
	const [start, end] = [from, to].map((time) => (isOpenEnd(time) ? time : timeline.toServer(time)));
	return { from: Math.min(start!, end!), to: Math.max(start!, end!) };
}

/** Whether a time represents an open end of a range. */
export const isOpenEnd = (time: number): boolean => time <= 0 || time >= FOR_EVER;

/** Returns the range from the first to the last sample within a range of server time, in whole ms. */
export async function serverExtent(
	timeline: ClockMap,
	extentOf: DeviceExtent,
	within: TimeRange = ALL_TIME,
): Promise<TimeRange | null> {
	let spans = spansOf(timeline, within);
	// One query excludes the periods before the first and after the last sample, which would take one each.
	if (spans.length > 2) {
		const ends = spans.flatMap(({ device }) => [device.from, device.to]);
		const stored = await extentOf({ from: Math.min(...ends), to: Math.max(...ends) });
		spans = stored === null ? [] : spansOf(timeline, within, stored);
	}
	let [from, to] = [Number.POSITIVE_INFINITY, Number.NEGATIVE_INFINITY];
	const include = async ({ device, toServer }: ClockSpan): Promise<void> => {
		const extent = await extentOf(device);
		if (extent === null) return;
		from = Math.min(from, Math.floor(toServer(extent.from)));
		to = Math.max(to, Math.ceil(toServer(extent.to)));
	};
	while (spans.length > 0 && spans[0]!.server.from < from) await include(spans.shift()!);
	spans.sort((a, b) => a.server.to - b.server.to);
	while (spans.length > 0 && spans.at(-1)!.server.to >= to) await include(spans.pop()!);
	return from <= to ? { from, to } : null;
}
