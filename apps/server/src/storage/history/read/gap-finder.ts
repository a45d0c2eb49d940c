import { GAP_INTERVALS, HISTORY } from "../history-limits.ts";
import type { SampleOffsets } from "../write/copy-encoder.ts";
import { type Arrivals, isGap, JUDGED_FROM, MAX_LATE_MS, NEIGHBOURS, ROUNDING_MS } from "./gap-rule.ts";

/** Closely spaced samples that cover more than this come from a fast clock, and are not a packet. In ms. */
const MAX_PACKET_MS = 100;

/** Number of intervals that are judged together. */
const BATCH = 2_048;

interface Gap {
	from: number;
	to: number;
}

/** Finds gaps in a sequence of ascending timestamps. Each interval is judged by those around it; see {@link isGap}. */
export class GapFinder {
	readonly #expectedGapMs: number;
	readonly #minGapMs: number;
	readonly #gaps: Gap[] = [];
	readonly #arrivals: Arrivals = { ms: [], samples: [] };
	/** For each interval, the time at which it starts, and the length that it must exceed. */
	readonly #starts: number[] = [];
	readonly #floorsMs: number[] = [];
	#judged = 0;
	#previous = Number.NaN;
	#followsSummary = false;
	#packet = { ms: 0, steps: 0 };

	/**
	 * @param expectedGapMs The limit for an interval that has no neighbours. If it is infinite, there are no gaps.
	 * @param minGapMs No shorter interval is a gap.
	 */
	constructor(expectedGapMs: number, minGapMs = 0) {
		this.#expectedGapMs = expectedGapMs;
		this.#minGapMs = minGapMs;
	}

	/** Returns the first `HISTORY.gaps` gaps. Call it after the last sample. */
	finish(): Gap[] {
		this.#endPacket();
		this.#judge(this.#starts.length);
		return this.#gaps.sort((a, b) => a.from - b.from).slice(0, HISTORY.gaps);
	}

	/** Records a sample's time in ms. */
	see(time: number): void {
		this.#step(time, this.#followsSummary);
		this.#followsSummary = false;
	}

	/** Records a summary of samples from `from` to `to` (ms), with no unknown gap between them. @param stepMs their mean interval */
	seeSummary(from: number, to: number, stepMs = this.#expectedGapMs / GAP_INTERVALS): void {
		if (to === from) return this.see(from);
		this.#step(from, true);
		this.#endPacket();
		this.#addNeighbours(Math.round((to - from) / stepMs), stepMs);
		this.move(to);
		this.#followsSummary = true;
	}

	/** Records the samples of a chunk, whose times are `t0 + dt[i]` in ms. */
	seeChunk(t0: number, dt: SampleOffsets): void {
		const steps = dt.length - 1;
		let [minMs, maxMs] = [Number.POSITIVE_INFINITY, 0];
		for (let index = 1; index <= steps; index += 1) {
			const ms = dt[index]! - dt[index - 1]!;
			if (ms < minMs) minMs = ms;
			if (ms > maxMs) maxMs = ms;
		}
		this.see(t0 + dt[0]!);
		if (maxMs <= ROUNDING_MS) {
			this.#packet.ms += dt[steps]! - dt[0]!;
			this.#packet.steps += steps;
			return this.move(t0 + dt[steps]!);
		}
		// The middle of an even chunk has no gap, and is not next to one.
		const isEven = minMs > ROUNDING_MS && maxMs - minMs <= ROUNDING_MS && steps > 2 * NEIGHBOURS;
		for (let index = 1; index <= steps; index += 1) {
			if (isEven && index === NEIGHBOURS + 1) {
				index = steps - NEIGHBOURS + 1;
				this.move(t0 + dt[index - 1]!);
			}
			this.see(t0 + dt[index]!);
		}
	}

	/** Advances to `to` (ms) without checking for a gap. Any gaps up to there are already known. */
	move(to: number): void {
		this.#previous = to;
	}

	/** Adds a gap that is known otherwise. */
	found(from: number, to: number): void {
		if (this.#gaps.length < 2 * HISTORY.gaps) this.#gaps.push({ from, to });
	}

	#step(time: number, isBesideSummary: boolean): void {
		const from = this.#previous;
		const ms = time - from;
		this.#previous = time;
		if (ms <= ROUNDING_MS) {
			this.#packet.ms += Math.max(0, ms);
			this.#packet.steps += 1;
		} else if (ms > ROUNDING_MS && Number.isFinite(this.#expectedGapMs)) {
			this.#endPacket();
			// A summary does not show whether its samples came in packets.
			const floorMs = isBesideSummary ? Math.min(this.#expectedGapMs, MAX_LATE_MS) : 0;
			this.#add(from, ms, Math.max(floorMs, this.#minGapMs));
		}
	}

	#endPacket(): void {
		const { ms, steps } = this.#packet;
		if (steps === 0) return;
		this.#packet = { ms: 0, steps: 0 };
		const { samples } = this.#arrivals;
		if (ms > MAX_PACKET_MS) this.#addNeighbours(steps, ms / steps);
		else if (samples.length > 0) samples[samples.length - 1]! += steps;
	}

	/** Adds intervals that are not gaps. Only the nearest ones affect others. */
	#addNeighbours(count: number, stepMs: number): void {
		for (let each = 0; each < Math.min(count, NEIGHBOURS); each += 1)
			this.#add(this.#previous, stepMs, Number.POSITIVE_INFINITY);
	}

	#add(from: number, ms: number, floorMs: number): void {
		const arrivals = this.#arrivals;
		arrivals.ms.push(ms);
		arrivals.samples.push(1);
		this.#starts.push(from);
		this.#floorsMs.push(floorMs);
		if (this.#starts.length < BATCH) return;
		this.#judge(BATCH - JUDGED_FROM);
		for (const column of [arrivals.ms, arrivals.samples, this.#starts, this.#floorsMs])
			column.splice(0, BATCH - 2 * JUDGED_FROM);
		this.#judged = JUDGED_FROM;
	}

	#judge(end: number): void {
		for (let index = this.#judged; index < end && this.#gaps.length < 2 * HISTORY.gaps; index += 1) {
			const [from, ms] = [this.#starts[index]!, this.#arrivals.ms[index]!];
			if (ms > this.#floorsMs[index]! && isGap(this.#arrivals, index, this.#expectedGapMs))
				this.found(Math.floor(from), Math.floor(from + ms));
		}
		this.#judged = end;
	}
}
