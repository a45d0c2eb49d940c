/** Minimum number of digital steps for a signal's typical amplitude. Rounding then changes it by at most 1 %. */
const MIN_STEPS = 100;

/** Minimum number of samples of a block. */
const MIN_BLOCK = 16;

/** Maximum number of blocks that are remembered. A longer signal is represented by evenly spaced ones. */
const MAX_BLOCKS = 1_024;

/** A block that changes its direction less often is a piece of a slower curve, and has no amplitude of its own. */
const MIN_TURNS = 4;

interface Block {
	low: number;
	high: number;
	turns: number;
}

const emptyBlock = (): Block => ({ low: Number.POSITIVE_INFINITY, high: Number.NEGATIVE_INFINITY, turns: 0 });

/** Measures how fine a signal's values are. Outliers and drift widen its range, but do not change the result. */
export class SignalDetail {
	readonly #blockSamples: number;
	#blocks: Block[] = [];
	#block = emptyBlock();
	#varyingBlocks = 0;
	#blockStride = 1;
	#count = 0;
	#changes = 0;
	#last = Number.NaN;
	/** 1 if the last change was upwards. */
	#rise = 0;
	#minChange = Number.POSITIVE_INFINITY;

	/** @param rateHz A block has the samples of one second. */
	constructor(rateHz: number) {
		this.#blockSamples = Math.max(MIN_BLOCK, Math.round(rateHz));
	}

	/** Whether most samples repeat their predecessor, as codes and states do. */
	get isStepwise(): boolean {
		return 10 * this.#changes < this.#count;
	}

	/** Adds a finite value. */
	add(value: number): void {
		const block = this.#block;
		if (value < block.low) block.low = value;
		if (value > block.high) block.high = value;
		const change = Math.abs(value - this.#last);
		if (change > 0) {
			this.#changes++;
			if (change < this.#minChange) this.#minChange = change;
			// A branch would be unpredictable in a noisy signal.
			const rise = +(value > this.#last);
			block.turns += rise ^ this.#rise;
			this.#rise = rise;
		}
		this.#last = value;
		if (++this.#count % this.#blockSamples === 0) this.#endBlock();
	}

	/** Returns whether the signal keeps its shape if its values are rounded to steps of this size. */
	survives(step: number): boolean {
		// The source's converter has no finer steps either.
		if (step <= 2 * this.#minChange) return true;
		const blocks = [...this.#blocks, this.#block].filter(({ high, low }) => high > low);
		if (blocks.length === 0) return false;
		const quantile = (share: number, of: (block: Block) => number): number =>
			Float64Array.from(blocks, of).sort()[Math.floor(share * (blocks.length - 1))]!;
		const fast = quantile(0.5, ({ high, low, turns }) =>
			turns < MIN_TURNS ? Number.POSITIVE_INFINITY : high - low,
		);
		const slow = quantile(0.75, ({ high }) => high) + quantile(0.75, ({ low }) => -low);
		return Math.min(fast, slow) >= MIN_STEPS * step;
	}

	#endBlock(): void {
		const block = this.#block;
		this.#block = emptyBlock();
		if (block.high === block.low || this.#varyingBlocks++ % this.#blockStride !== 0) return;
		if (this.#blocks.push(block) < MAX_BLOCKS) return;
		this.#blocks = this.#blocks.filter((_, index) => index % 2 === 0);
		this.#blockStride *= 2;
	}
}
