import {
	type AttributeSummary,
	type LinkedTrack,
	type Points,
	PointWindow,
	partitionPoint,
	typeOfAttribute,
} from "@sensocto/protocol";
import type { RangeSpectrogram } from "@sensocto/protocol/schemas";
import type { HistoryResponse } from "../../api/history-api.ts";
import { GAP_INTERVALS } from "../../charts/trend/data/trend-segment.ts";

/** The points that a link's channel has sent for one signal. They serve the viewer's requests for its history. */
export class TrackHistory {
	/** Resolves when the first points have arrived. */
	readonly loaded: Promise<void>;
	#resolve!: () => void;
	#track: LinkedTrack | undefined;
	#points = new PointWindow(1);
	/** The time from which the points are live ones, whose gaps the server has not listed. */
	#liveFromMs = Number.POSITIVE_INFINITY;

	constructor() {
		this.loaded = new Promise((resolve) => (this.#resolve = resolve));
	}

	get hasFailed(): boolean {
		return this.#track?.failed === true;
	}

	/** @param field Null for the first. */
	spectrogram(attribute: AttributeSummary, field: string | null): RangeSpectrogram {
		const component = typeOfAttribute(attribute).fields.findIndex(({ name }) => name === field);
		return (
			this.#track?.spectrograms?.[Math.max(0, component)] ?? { count: 0, problem: null, spectrogram: null }
		);
	}

	/** The newest sample of a signal with one value, as a directory has it. */
	get lastValue(): AttributeSummary["last_value"] {
		const { lastMs, length, stride, values } = this.#points;
		return length > 0 && stride === 1 ? { payload: values.at(-1)!, timestamp: lastMs } : null;
	}

	replace(track: LinkedTrack): void {
		this.#track = track;
		this.#points = new PointWindow(track.stride, track.stored);
		this.#points.append(track.live);
		this.#liveFromMs = track.live.t0 + (track.live.dt[0] ?? 0);
		this.#resolve();
	}

	/** Adds new samples, and drops those that have left the window. */
	append(points: Points, windowFromMs: number): void {
		this.#points.append(points);
		this.#points.dropBefore(windowFromMs, 1);
	}

	/** Returns the points of a range, with the nearest one on each side. */
	read(attribute: AttributeSummary, query: URLSearchParams): Partial<HistoryResponse> {
		const [from, to] = [Number(query.get("from")), Number(query.get("to"))];
		const { length, times } = this.#points;
		const start = partitionPoint(length, (index) => times[index]! < from);
		const end = partitionPoint(length, (index) => times[index]! <= to);
		const points = this.#points.toPoints(Math.max(0, start - 1), end + 1);
		const { summary } = this.#track!;
		const { fields, shape } = typeOfAttribute(attribute);
		const isGap = (index: number): boolean =>
			times[index - 1]! >= this.#liveFromMs &&
			times[index]! - times[index - 1]! > GAP_INTERVALS * attribute.interval_ms;
		const liveGaps = times.flatMap((time, index) =>
			isGap(index) ? { from: times[index - 1]!, to: time } : [],
		);
		return {
			...summary,
			...points,
			from,
			to,
			fields: shape === "structured" ? [] : fields.map(({ name }) => name),
			gaps: [...summary.gaps, ...liveGaps],
			samples: summary.decimated || summary.changes ? summary.samples : end - start,
			// A reader of events would ask for ever shorter ranges, which have no finer points.
			...(summary.decimated && query.has("since") && { partial: true }),
		} as Partial<HistoryResponse>;
	}
}
