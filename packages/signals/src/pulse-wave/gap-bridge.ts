import { GRID_HZ } from "./colour-channel.ts";

/** The brightness of each colour of a camera frame. */
export interface Frame {
	readonly timeMs: number;
	readonly colours: readonly number[];
}

const STEP_MS = 1_000 / GRID_HZ;
/** Range of the times between two frames that are bridged, in ms: two to four missing frames. */
const GAP_MS = { min: 85, max: 185 } as const;
/** Length of the wave before and after a gap that is compared with earlier beats, in ms. */
const CONTEXT_MS = { before: 170, after: 140 } as const;
/** Range of the distance to an earlier beat, and the steps of the coarse and the fine search, in ms. */
const LAG_MS = { min: 400, max: 6_000, coarse: 16, fine: 2 } as const;
/** Largest share of the variance around a gap that the earlier beat may leave unexplained. */
const MAX_MISMATCH = 0.1;

/**
 * Fills short gaps between camera frames with the same part of an earlier beat. A straight line would flatten an
 * upstroke, and move its beat by up to half of the gap.
 *
 * 1. The frames on both sides of a gap determine the timing. The rhythm of the earlier beats has no influence.
 * 2. A gap stays open if it is long, or if no earlier beat matches.
 * 3. Frames are delayed only after a gap, by {@link CONTEXT_MS}.
 */
export class GapBridge {
	/** The recent frames of the camera, without the added ones. */
	#frames: Frame[] = [];
	/** Number of frames at the end that have not been returned yet. */
	#held = 0;

	/**
	 * Adds a frame. Returns the frames that are ready, oldest first.
	 *
	 * @param colour index of the colour with the clearest pulse
	 */
	push(frame: Frame, colour: number): Frame[] {
		if (frame.timeMs < (this.#frames.at(-1)?.timeMs ?? 0)) {
			this.#frames = [];
			this.#held = 0;
		}
		const frames = this.#frames;
		frames.push(frame);
		this.#held++;
		const ready: Frame[] = [];
		for (; this.#held > 0; this.#held--) {
			const next = frames.at(-this.#held)!;
			const previous = frames.at(-this.#held - 1) ?? next;
			const gapMs = next.timeMs - previous.timeMs;
			if (gapMs > GAP_MS.min && gapMs <= GAP_MS.max) {
				if (frame.timeMs - next.timeMs < CONTEXT_MS.after) return ready;
				ready.push(...this.#fill(previous, next, colour));
			}
			ready.push(next);
		}
		while (frames[0]!.timeMs < frame.timeMs - LAG_MS.max - CONTEXT_MS.before) frames.shift();
		return ready;
	}

	/** Returns the frames that are missing between two frames, or none if no earlier beat matches. */
	#fill(from: Frame, to: Frame, colour: number): Frame[] {
		const lagMs = this.#bestLag(from, to, colour);
		if (lagMs === undefined) return [];
		const steps = Math.round((to.timeMs - from.timeMs) / STEP_MS);
		return Array.from({ length: steps - 1 }, (_, step) => {
			const part = (step + 1) / steps;
			const timeMs = from.timeMs + part * (to.timeMs - from.timeMs);
			const colours = from.colours.map((_, index) => {
				// The level drifts between beats, so the copy is shifted to meet both ends of the gap.
				const shiftFrom = from.colours[index]! - this.#at(from.timeMs - lagMs, index);
				const shiftTo = to.colours[index]! - this.#at(to.timeMs - lagMs, index);
				return this.#at(timeMs - lagMs, index) + shiftFrom + part * (shiftTo - shiftFrom);
			});
			return { timeMs, colours };
		});
	}

	/** Returns the distance to the earlier part of the wave that best matches the frames around a gap. */
	#bestLag(from: Frame, to: Frame, colour: number): number | undefined {
		const context = this.#frames.filter(
			({ timeMs }) => timeMs >= from.timeMs - CONTEXT_MS.before && timeMs <= to.timeMs + CONTEXT_MS.after,
		);
		let bestMs: number | undefined;
		let bestError = Number.POSITIVE_INFINITY;
		const search = (minMs: number, maxMs: number, stepMs: number): void => {
			for (let lagMs = minMs; lagMs <= maxMs; lagMs += stepMs) {
				const error = variance(
					context.map(({ colours, timeMs }) => colours[colour]! - this.#at(timeMs - lagMs, colour)),
				);
				if (!(error < bestError) || !this.#isComplete(from.timeMs - lagMs, to.timeMs - lagMs)) continue;
				bestMs = lagMs;
				bestError = error;
			}
		};
		search(LAG_MS.min, LAG_MS.max, LAG_MS.coarse);
		if (bestMs === undefined) return undefined;
		search(bestMs - LAG_MS.coarse, bestMs + LAG_MS.coarse, LAG_MS.fine);
		const total = variance(context.map(({ colours }) => colours[colour]!));
		return bestError <= MAX_MISMATCH * total ? bestMs : undefined;
	}

	/** Whether the camera delivered the frames between two times. */
	#isComplete(fromMs: number, toMs: number): boolean {
		const frames = this.#frames;
		for (let index = this.#indexAfter(fromMs); frames[index - 1]!.timeMs < toMs; index++)
			if (frames[index]!.timeMs - frames[index - 1]!.timeMs > GAP_MS.min) return false;
		return true;
	}

	/** Returns the brightness of a colour between two frames; NaN before the oldest one. */
	#at(timeMs: number, colour: number): number {
		const index = this.#indexAfter(timeMs);
		const before = this.#frames[index - 1];
		if (before === undefined) return Number.NaN;
		const after = this.#frames[index]!;
		const part = (timeMs - before.timeMs) / (after.timeMs - before.timeMs);
		return before.colours[colour]! + part * (after.colours[colour]! - before.colours[colour]!);
	}

	#indexAfter(timeMs: number): number {
		let low = 0;
		let high = this.#frames.length;
		while (low < high) {
			const middle = (low + high) >> 1;
			if (this.#frames[middle]!.timeMs > timeMs) high = middle;
			else low = middle + 1;
		}
		return low;
	}
}

function variance(values: readonly number[]): number {
	const mean = values.reduce((sum, value) => sum + value) / values.length;
	return values.reduce((sum, value) => sum + (value - mean) ** 2, 0) / values.length;
}
