import { type LinkedTrack, type Points, PointWindow } from "@sensocto/protocol";
import type { RangeSpectrogram } from "@sensocto/protocol/schemas";
import { onlyChanges } from "../../domain/reading/only-changes.ts";
import type { Signal, TimeRange } from "../../domain/reading/signal.ts";
import { readSpectrogram } from "../../domain/statistics/measure-range.ts";
import type { Work } from "../../infrastructure/heavy-work.ts";
import { clipRanges } from "../../policy/grants.ts";

/** The stored part of a track. */
export interface StoredWindow extends Pick<LinkedTrack, "spectrograms" | "summary"> {
	/** The points before the newest sample. */
	readonly points: Points;
	/** The newest sample, if it may be shown. */
	readonly newest: Points;
}

/** A track that has no stored sample. */
export const EMPTY_WINDOW: StoredWindow = {
	points: { t0: 0, dt: [], v: [] },
	newest: { t0: 0, dt: [], v: [] },
	summary: { decimated: false, gaps: [], samples: 0 },
};

/** What {@link readWindow} reads. */
export interface WindowRequest {
	readonly range: TimeRange;
	/** Whether the window ends at the present. Only then does an empty one get an older sample. */
	readonly isRolling: boolean;
	readonly maxPoints: number;
	/** Whether the signal is shown as states or events, for which every change counts. */
	readonly hasLabels: boolean;
	readonly work: Work;
}

/** Reads the points of a window. It returns no sample from outside, except the newest one of an empty rolling window. */
export async function readWindow(signal: Signal, request: WindowRequest): Promise<StoredWindow> {
	const { hasLabels, isRolling, maxPoints, range } = request;
	const all = await signal.overview(range, { maxPoints, keepsExtremes: true, acceptsFallback: true });
	const overview = all.decimated && hasLabels ? await onlyChanges(signal, all, maxPoints) : all;
	const stride = Math.max(1, overview.fields.length);
	// The last of the decimated points is an extreme, and not the present value.
	const isComplete = !overview.decimated && overview.dt.length > 0;
	const end = isComplete ? overview : await aroundEnd(signal, range);
	const newest = new PointWindow(stride);
	newest.append(end, (time) => time <= range.to && (isRolling || time >= range.from));
	newest.dropBefore(Number.POSITIVE_INFINITY, 1);
	const points = new PointWindow(stride);
	// Concurrent reads of nearly the same range share their points.
	points.append(overview, (time) => time >= range.from && time < newest.lastMs);
	const { changes, decimated, gaps, samples } = overview;
	const { outages = [] } = await signal.neighbours(overview, { maxPoints, neighbours: false, outages: true });
	return {
		points: points.toPoints(),
		newest: newest.toPoints(),
		summary: {
			decimated,
			samples,
			gaps: within(range, gaps),
			outages: within(range, outages),
			...(changes && { changes }),
		},
	};
}

/** Returns the parts of some periods that lie in a range. */
export function within<Period extends TimeRange>(range: TimeRange, periods: readonly Period[]): Period[] {
	return periods.flatMap((period) => clipRanges([period], range).map((part) => ({ ...period, ...part })));
}

async function aroundEnd(signal: Signal, { to }: TimeRange): Promise<Points> {
	const options = { maxPoints: 200, neighbours: true, outages: false };
	return signal.neighbours(await signal.overview({ from: to - 1, to }, options), options);
}

/** Reads a window's spectrogram up to the lane's highest frequency, with as many digits as a colour can show. */
export async function readWindowSpectrogram(
	signal: Signal,
	{ component, maxHz }: { readonly component: number; readonly maxHz: number },
	{ range, work }: WindowRequest,
): Promise<RangeSpectrogram> {
	const field = (await signal.describe()).fields[component]?.name;
	const { count, problem, spectrogram } = await readSpectrogram(signal, { ...range, field }, work);
	if (spectrogram === null) return { count, problem, spectrogram };
	const bins = Math.ceil(maxHz / spectrogram.step_hz) + 1;
	const columns = spectrogram.columns.map(({ density, from, to }) => ({
		from,
		to,
		density: density.slice(0, bins).map((value) => Number(value.toPrecision(2))),
	}));
	return { count, problem, spectrogram: { ...spectrogram, columns } };
}
