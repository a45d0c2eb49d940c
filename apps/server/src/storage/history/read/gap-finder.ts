import { HISTORY } from "../history-limits.ts";
import type { SampleOffsets } from "../write/copy-encoder.ts";

/** Finds gaps in a sequence of ascending timestamps. */
export class GapFinder {
	/** The gaps found so far, at most `HISTORY.gaps`. */
	readonly gaps: { from: number; to: number }[] = [];
	readonly #gapMs: number;
	#previous = Number.POSITIVE_INFINITY;

	/** @param gapMs intervals longer than this are gaps */
	constructor(gapMs: number) {
		this.#gapMs = gapMs;
	}

	/** Records that there are samples from `from` to `to` (ms) with no gap between them. */
	see(from: number, to = from): void {
		if (from - this.#previous > this.#gapMs && this.gaps.length < HISTORY.gaps)
			this.gaps.push({ from: Math.floor(this.#previous), to: Math.floor(from) });
		this.#previous = to;
	}

	/** Records the samples of a chunk, whose times are `t0 + dt[i]` in ms. */
	seeChunk(t0: number, dt: SampleOffsets): void {
		const gapMs = this.#gapMs;
		let previous = this.#previous;
		for (let index = 0; index < dt.length; index += 1) {
			const t = t0 + dt[index]!;
			if (t - previous > gapMs) this.found(Math.floor(previous), Math.floor(t));
			previous = t;
		}
		this.#previous = previous;
	}

	/** Advances to `to` (ms) without checking for a gap. Any gaps up to there are already known. */
	move(to: number): void {
		this.#previous = to;
	}

	/** Adds a gap that was detected earlier and lies within the samples being added. */
	found(from: number, to: number): void {
		if (this.gaps.length < HISTORY.gaps) this.gaps.push({ from, to });
	}
}
