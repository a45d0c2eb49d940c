import { firstAtOrAfter, type TrendGap, type TrendSegment } from "./trend-segment.ts";

/** Plot data: one x per point (epoch ms) and one row per component, with `null` where the line breaks. */
export interface TrendData {
	readonly x: number[];
	readonly ys: (number | null)[][];
	readonly gaps: TrendGap[];
}

/** The time range to draw and the duration of one pixel. */
export interface TrendView {
	readonly fromMs: number;
	readonly toMs: number;
	readonly pixelMs: number;
	readonly stride: number;
}

/**
 * Joins segments into drawable points.
 *
 * 1. x never decreases.
 * 2. A point of nulls separates samples that are more than the segment's `breakMs` apart, so no line crosses a gap.
 * 3. One sample beyond each edge is included, so that lines reach the edges.
 * 4. Above four samples per pixel, each pixel is reduced to the minimum and maximum of every component. The buckets
 *    are aligned to absolute time, so that a scrolling window does not shimmer.
 * 5. A held value gets a corner point before the next sample, and continues after a known outage.
 */
export function trendData(segments: readonly TrendSegment[], view: TrendView): TrendData {
	const isVisible = (gap: TrendGap): boolean => gap.to > view.fromMs && gap.from < view.toMs;
	const known = mergeGaps(segments.flatMap((segment) => segment.gaps.filter(isVisible)));
	const data: TrendData = { x: [], ys: Array.from({ length: view.stride }, () => []), gaps: [...known] };
	const writer = new PointWriter(
		data,
		view,
		known.filter(({ from, to }) => to - from > view.pixelMs),
	);
	const first = segments.findLastIndex((segment) => segment.length > 0 && segment.time(0) < view.fromMs);
	for (const segment of segments.slice(Math.max(0, first))) {
		if (writer.lastMs >= view.toMs) break;
		const start = Math.max(0, firstAtOrAfter(segment, view.fromMs) - 1);
		const end = Math.min(segment.length, firstAtOrAfter(segment, view.toMs) + 1);
		writer.begin(segment);
		// The samples beyond the edges may be far away.
		const dense =
			end - start > 64 &&
			(end - start) * view.pixelMs > 4 * (segment.time(end - 2) - segment.time(start + 1));
		if (dense) writeBuckets(segment, start, end, view.pixelMs, writer);
		else for (let index = start; index < end; index++) writer.bucket(segment, index, index);
	}
	writer.endLine();
	const reasons = segments.flatMap((segment) => segment.reasons ?? []);
	return { ...data, gaps: mergeGaps(data.gaps).map((gap) => explained(gap, reasons)) };
}

/** If a gap has no reason, assigns it the reason of a range in `reasons` that covers more than half of the gap. */
function explained(gap: TrendGap, reasons: readonly TrendGap[]): TrendGap {
	if (gap.reason !== undefined) return gap;
	const half = (gap.to - gap.from) / 2;
	const known = reasons.find(({ from, to }) => Math.min(to, gap.to) - Math.max(from, gap.from) > half);
	return known === undefined ? gap : { ...gap, reason: known.reason };
}

class PointWriter {
	/** Time of the last sample of the current line. */
	lastMs = Number.NEGATIVE_INFINITY;
	readonly #data: TrendData;
	readonly #view: TrendView;
	/** The known gaps that the line has not passed yet, the earliest last. */
	readonly #gaps: TrendGap[];
	/** The segment and index of the last sample of the current line. */
	#segment: TrendSegment | undefined;
	#index = 0;
	#heldUntilMs: number | undefined;

	constructor(data: TrendData, view: TrendView, gaps: readonly TrendGap[]) {
		this.#data = data;
		this.#view = view;
		this.#gaps = gaps.toReversed();
	}

	begin(segment: TrendSegment): void {
		if (segment.isDetached && this.#segment !== undefined) {
			this.endLine(segment.length > 0 ? segment.time(0) : this.lastMs);
			this.#break(this.#data.x.at(-1)!);
		}
		this.#heldUntilMs = segment.heldUntilMs ?? this.#heldUntilMs;
	}

	/** Writes the minimum and maximum of each component from sample `first` to `last`, in the order of occurrence. */
	bucket(segment: TrendSegment, first: number, last: number): void {
		const { x, ys } = this.#data;
		const timeMs = segment.time(first);
		// Between segments, the larger threshold applies: a point of decimated history may represent a full bucket.
		if (this.#segment !== undefined) this.#advance(timeMs, Math.max(segment.breakMs, this.#segment.breakMs));
		this.#segment = segment;
		this.#index = last;
		this.lastMs = last === first ? timeMs : segment.time(last);
		x.push(timeMs);
		if (last > first) x.push(this.lastMs);
		for (let component = 0; component < ys.length; component++) {
			let low = Number.POSITIVE_INFINITY;
			let high = Number.NEGATIVE_INFINITY;
			let rises = true;
			for (let index = first; index <= last && component < segment.stride; index++) {
				const value = segment.value(index, component);
				if (value < low) {
					low = value;
					rises = false;
				}
				if (value > high) {
					high = value;
					rises = true;
				}
			}
			ys[component]!.push(drawable(rises ? low : high));
			if (last > first) ys[component]!.push(drawable(rises ? high : low));
		}
	}

	/** Continues a held value for as long as it is known, but not beyond `limitMs`. */
	endLine(limitMs = this.#view.toMs): void {
		if (this.#segment !== undefined && this.#heldUntilMs !== undefined) {
			const untilMs = Math.min(this.#heldUntilMs, limitMs, this.lastMs + this.#segment.breakMs);
			if (untilMs > this.lastMs) this.#hold(untilMs);
		}
		this.#segment = undefined;
	}

	/** Writes the breaks and corners between the last sample and the next one. */
	#advance(timeMs: number, breakMs: number): void {
		if (timeMs - this.lastMs > breakMs) {
			this.#data.gaps.push({ from: this.lastMs, to: timeMs });
			this.#break((this.lastMs + timeMs) / 2);
		} else if (this.#heldUntilMs !== undefined) this.#hold(timeMs);
		else
			while (this.#gaps.length > 0 && middleOf(this.#gaps.at(-1)!) < timeMs) {
				const middleMs = middleOf(this.#gaps.pop()!);
				if (middleMs > this.lastMs) this.#break(middleMs);
			}
	}

	#hold(untilMs: number): void {
		// The server rounds the ends of a gap down to whole milliseconds.
		while (this.#gaps.length > 0 && this.#gaps.at(-1)!.from + 1 < untilMs) {
			const gap = this.#gaps.pop()!;
			if (gap.to <= this.lastMs) continue;
			const fromMs = Math.max(gap.from, this.lastMs);
			this.#corner(fromMs);
			this.#break(fromMs);
			if (gap.to + 1 > untilMs) return;
			this.#corner(gap.to);
		}
		this.#corner(untilMs);
	}

	/** Repeats the last sample's values at a later time. */
	#corner(timeMs: number): void {
		const segment = this.#segment!;
		this.#data.x.push(timeMs);
		for (const [component, row] of this.#data.ys.entries())
			row.push(component < segment.stride ? drawable(segment.value(this.#index, component)) : null);
	}

	#break(timeMs: number): void {
		this.#data.x.push(timeMs);
		for (const row of this.#data.ys) row.push(null);
	}
}

function drawable(value: number): number | null {
	return Number.isFinite(value) ? value : null;
}

function middleOf({ from, to }: TrendGap): number {
	return (from + to) / 2;
}

function writeBuckets(
	segment: TrendSegment,
	start: number,
	end: number,
	pixelMs: number,
	writer: PointWriter,
): void {
	const write = (first: number, last: number): void => {
		// The value that holds after a bucket is its last, which need not be an extreme.
		const isHeld = segment.heldUntilMs !== undefined && last > first;
		writer.bucket(segment, first, isHeld ? last - 1 : last);
		if (isHeld) writer.bucket(segment, last, last);
	};
	let first = start;
	let previousMs = segment.time(start);
	let key = Math.floor(previousMs / pixelMs);
	for (let index = start + 1; index < end; index++) {
		const timeMs = segment.time(index);
		const own = Math.floor(timeMs / pixelMs);
		if (own !== key || timeMs - previousMs > segment.breakMs) {
			write(first, index - 1);
			first = index;
			key = own;
		}
		previousMs = timeMs;
	}
	write(first, end - 1);
}

/** Sorts gaps and merges overlapping ones. A merged gap has the first known reason. */
export function mergeGaps(gaps: readonly TrendGap[]): TrendGap[] {
	const merged: TrendGap[] = [];
	for (const gap of [...gaps].sort((a, b) => a.from - b.from)) {
		const last = merged[merged.length - 1];
		if (last && gap.from < last.to) {
			merged[merged.length - 1] = {
				from: last.from,
				to: Math.max(last.to, gap.to),
				reason: last.reason ?? gap.reason,
			};
		} else merged.push(gap);
	}
	return merged;
}
