import type { TimeRange } from "@sensocto/signals";
import { type EndedPhase, rangeOf } from "./ended-phase.ts";
import { clip } from "./measures.ts";
import { lengthOf } from "./read-beats.ts";
import type { Track } from "./tracks.ts";

/** Returns the pauses of a session, in time order. */
export const pausesOf = ({ phases }: { readonly phases: readonly EndedPhase[] }): TimeRange[] =>
	phases.flatMap(({ paused = [] }) => paused.map(rangeOf));

/**
 * Cuts the pauses out of a range and its tracks, and closes the gaps. Beats on either side of a pause belong to different
 * runs, so that no measure relates them.
 */
export function withoutPauses(
	tracks: readonly Track[],
	range: TimeRange,
	pauses: readonly TimeRange[],
): [tracks: readonly Track[], range: TimeRange] {
	const within = pauses.filter(({ from, to }) => from < range.to && to > range.from);
	if (within.length === 0) return [tracks, range];
	let end = range.from;
	const parts = [range.from, ...within.map(({ to }) => to)].flatMap((from, index) => {
		const [to, shiftMs] = [within[index]?.from ?? range.to, from - end];
		end += Math.max(0, to - from);
		return to > from ? { from, to, shiftMs } : [];
	});
	const cut = <Range extends TimeRange>(ranges: readonly Range[]): Range[] =>
		parts.flatMap(({ from, shiftMs, to }) =>
			ranges
				.filter((each) => each.to > from && each.from < to)
				.map((each, index) => ({
					...each,
					from: Math.max(from, each.from) - shiftMs,
					to: Math.min(to, each.to) - shiftMs,
					...(index === 0 && { startsRun: true }),
				})),
		);
	const rest = tracks.map((track) => ({ ...track, recorded: cut(track.recorded), spans: cut(track.spans) }));
	return [rest, { from: range.from, to: end }];
}

/** Converts a range to a phase's own time, from which its pauses are cut out. */
export function withinPhase(range: TimeRange, phase: EndedPhase): TimeRange {
	const whole = rangeOf(phase);
	const pauses = (phase.paused ?? []).map(rangeOf);
	const convert = (time: number): number => {
		const within = Math.min(whole.to, Math.max(whole.from, time));
		return within - lengthOf(clip(pauses, { from: whole.from, to: within }));
	};
	return { from: convert(range.from), to: convert(range.to) };
}
