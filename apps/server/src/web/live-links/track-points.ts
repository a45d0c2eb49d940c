import { type JsonValue, type LinkedTrack, type Points, PointWindow } from "@sensocto/protocol";
import { EMPTY_WINDOW, type StoredWindow, within } from "./read-window.ts";

/** Maximum size of a track's texts and structures as JSON. The oldest ones are omitted. */
const MAX_STRUCTURED_BYTES = 65_536;

/** The shape of a track. */
export interface TrackShape {
	/** For each value of a sample, whether the link gives it. */
	readonly isShown: readonly boolean[];
	readonly isStructured: boolean;
	/** Live numbers are reduced to the extremes of intervals of this length, in ms. 0 keeps all of them. */
	readonly bucketMs: number;
}

/** The points of one track that a new viewer gets: the stored ones, and the live ones after them. */
export class TrackPoints {
	readonly #shape: TrackShape;
	#window = EMPTY_WINDOW;
	#stored: PointWindow;
	#live: PointWindow;

	constructor(shape: TrackShape) {
		this.#shape = shape;
		this.#stored = this.#empty();
		this.#live = this.#empty();
	}

	/** The time of the newest sample, or -Infinity. */
	get lastMs(): number {
		return this.#live.lastMs;
	}

	get liveCount(): number {
		return this.#live.length;
	}

	/** Replaces the points up to the newest stored sample. */
	replace(window: StoredWindow): void {
		const later = this.#live.toPoints();
		this.#window = window;
		this.#stored = this.#empty(this.#masked(window.points));
		this.#live = this.#empty(this.#masked(window.newest));
		const { lastMs } = this.#live;
		this.#live.append(later, (time) => time > lastMs + SAME_TIME_MS);
	}

	/** Appends the samples after the newest one that pass a test, and returns the points to send. */
	append(points: Points, isKept: (timeMs: number) => boolean): Points {
		const { lastMs, length } = this.#live;
		const fresh = this.#empty();
		fresh.append(this.#masked(points), (time) => time > lastMs + SAME_TIME_MS && isKept(time));
		const kept = this.#shape.bucketMs > 0 ? extremesOf(fresh, this.#shape.bucketMs) : undefined;
		this.#live.append(fresh.toPoints(), (_, index) => kept?.has(index) ?? true);
		return this.#live.toPoints(length);
	}

	/** Removes the points before a time. The newest one stays. */
	dropBefore(timeMs: number): void {
		this.#stored.dropBefore(timeMs);
		this.#live.dropBefore(timeMs, 1);
		if (!this.#shape.isStructured) return;
		const bytes = dropBeyond(this.#live, MAX_STRUCTURED_BYTES, 1);
		dropBeyond(this.#stored, MAX_STRUCTURED_BYTES - bytes, 0);
	}

	/** Returns everything from the start of the window. */
	snapshot(fromMs: number): Omit<LinkedTrack, "track"> {
		this.dropBefore(fromMs);
		const { spectrograms, summary } = this.#window;
		const rest = { from: fromMs, to: Number.POSITIVE_INFINITY };
		return {
			stride: this.#live.stride,
			stored: this.#stored.toPoints(),
			summary: { ...summary, gaps: within(rest, summary.gaps), outages: within(rest, summary.outages ?? []) },
			live: this.#live.toPoints(),
			...(spectrograms && { spectrograms }),
		};
	}

	#empty(points?: Points): PointWindow {
		return new PointWindow(this.#shape.isShown.length, points);
	}

	/** Samples of another shape belong to a type that the signal has had before. */
	#masked(points: Points): Points {
		const { isShown } = this.#shape;
		if (points.v.length !== points.dt.length * isShown.length) return EMPTY_WINDOW.points;
		if (!isShown.includes(false)) return points;
		const mask = (value: JsonValue, index: number): JsonValue =>
			isShown[index % isShown.length] ? value : null;
		return { ...points, v: points.v.map(mask) };
	}
}

/** The history rounds times, so a live sample can seem slightly later than its stored copy. In ms. */
const SAME_TIME_MS = 0.07;

/** Returns the indexes of the last sample, and of each field's extremes in each interval. */
function extremesOf({ length, stride, times, values }: PointWindow, bucketMs: number): Set<number> {
	const kept = new Set([length - 1]);
	for (let start = 0, end = 1; start < length; start = end++) {
		while (end < length && Math.floor(times[end]! / bucketMs) === Math.floor(times[start]! / bucketMs)) end++;
		for (let field = 0; field < stride; field++) {
			const at = (index: number): number => (values[index * stride + field] as number | null) ?? Number.NaN;
			let [low, high] = [start, start];
			for (let index = start + 1; index < end; index++) {
				if (at(index) < at(low) || Number.isNaN(at(low))) low = index;
				if (at(index) > at(high) || Number.isNaN(at(high))) high = index;
			}
			kept.add(low).add(high);
		}
	}
	return kept;
}

/** Removes the oldest samples until the rest has at most this size as JSON, and returns that size. */
function dropBeyond(points: PointWindow, maxBytes: number, kept: number): number {
	let bytes = 0;
	for (let index = points.length - 1; index >= 0; index--) {
		bytes += JSON.stringify(points.values[index]).length;
		if (bytes <= maxBytes) continue;
		points.dropBefore(points.times[index]! + SAME_TIME_MS, kept);
		break;
	}
	return bytes;
}
