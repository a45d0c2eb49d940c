import { MIN_HOLE_MS } from "../left-out-marks.ts";
import { mayStartPacket } from "../packet-meter.ts";
import { BLOCK, type SampleBlock } from "../sample-block.ts";
import type { SignalRuns } from "./signal-runs.ts";

/** Numbers without final times. Their timestamps are offsets from `t0`, in ms. */
export interface Column {
	readonly t0: number;
	readonly offsets: Float64Array;
	readonly values: Float64Array;
}

/**
 * Fills a block with the leading samples of a column whose times are simply their timestamps in whole ms, and adds them
 * to the newest run. These are known numbers that follow each other at least 1 ms apart. Hot path.
 *
 * @returns False, with the run unchanged, if there are too few.
 */
export function placeBlock(
	runs: SignalRuns,
	block: SampleBlock,
	{ offsets, t0, values }: Column,
	from: number,
	to: number,
): boolean {
	if (!isInStep(runs)) return false;
	const { attribute, newest, rounding } = runs;
	const until = newest.time + BLOCK.maxSpanMs;
	const end = Math.min(to, from + BLOCK.maxSamples);
	let lastTimestamp = newest.timestamp;
	let lastTime = newest.time;
	let lastGapMs = attribute.lastGapMs;
	let firstFraction = to;
	let at = from;
	for (; at < end; at++) {
		const timestamp = t0 + offsets[at]!;
		const time = Math.floor(timestamp);
		const value = values[at]!;
		const isApart = timestamp - lastTimestamp >= 1;
		if (!isApart || !isOrdinaryGap(time - lastTime, lastGapMs) || time > until || Number.isNaN(value)) break;
		if (time !== timestamp && at < firstFraction) firstFraction = at;
		block.times[at - from] = time;
		block.values[at - from] = value;
		lastGapMs = time - lastTime;
		lastTimestamp = timestamp;
		lastTime = time;
	}
	// A sample keeps its fraction if its successor is close, so the last one needs a checked successor or none.
	const last = at === to ? at - 1 : at - 2;
	const count = last + 1 - from;
	if (count < BLOCK.minSamples) return false;
	block.count = count;
	if (firstFraction <= last) rounding.fractions = "removed";
	newest.timestamp = t0 + offsets[last]!;
	newest.rounded = block.times[count - 1]!;
	newest.time = newest.rounded;
	newest.sample = block.values[count - 1]!;
	return true;
}

/** Returns whether the newest sample has the time of its timestamp, and no earlier one can affect the next. */
function isInStep({ attribute, newest, ring, rounding }: SignalRuns): boolean {
	if (!attribute.takesBlocks || newest.packets !== null || rounding.fractions === "kept") return false;
	return (
		newest.time === newest.rounded && newest.time === ring.lastTime && newest.overlapsUntil <= newest.time
	);
}

/** Returns whether a gap is positive, and can be neither a hole nor the start of a packet. Both gaps are in ms. */
function isOrdinaryGap(gapMs: number, lastGapMs: number): boolean {
	return gapMs > 0 && gapMs <= MIN_HOLE_MS && !mayStartPacket(gapMs, lastGapMs);
}
