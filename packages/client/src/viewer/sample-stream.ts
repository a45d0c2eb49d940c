import { Listeners } from "../listeners.ts";
import type { BlockReceiver, SampleBlock } from "./sample-block.ts";

/** Options for a stream of samples. */
export interface StreamOptions {
	/** How much recent history to receive first from the server's memory, ms; 0 by default. */
	seedMs?: number;
	/** Type from the attribute catalogue, if the attribute's ID does not imply it. Only for the `rows` encoding. */
	attributeType?: string;
}

/** Maximum time by which the server accepts samples out of order, ms. */
const REORDER_MS = 2_000;

/**
 * Delivers each sample of one attribute once.
 *
 * 1. A jump in the sequence number is reported as a gap.
 * 2. After a reconnect, the server resends past samples, and those already delivered are skipped. If there is no
 *    overlap, samples may be missing, which is reported as a gap. Out-of-order samples that reached the server in the
 *    meantime are delivered first.
 */
export class SampleStream implements BlockReceiver {
	readonly attributeType: string | undefined;
	readonly #seedMs: number;
	readonly #callbacks: Listeners<[block: SampleBlock]>;
	#users = 0;
	#firstTime = Number.NaN;
	#lastTime = Number.NaN;
	/**
	 * Timestamps of recently delivered samples. They distinguish out-of-order samples from duplicates after a reconnect.
	 */
	readonly #recent: Float64Array[] = [];
	#nextSeq: number | undefined;
	#isResuming = false;
	#hasOverlap = false;

	constructor(options: StreamOptions, report: (error: unknown) => void) {
		this.attributeType = options.attributeType;
		this.#seedMs = options.seedMs ?? 0;
		this.#callbacks = new Listeners(report);
	}

	get isUsed(): boolean {
		return this.#users > 0;
	}

	/** Adds a callback. Returns a function that removes it. */
	add(callback: (block: SampleBlock) => void): () => void {
		const remove = this.#callbacks.add(callback);
		this.#users += 1;
		return () => {
			this.#users -= 1;
			remove();
		};
	}

	/** Handles a rejoin of the channel. */
	rejoined(): void {
		this.#isResuming = !Number.isNaN(this.#lastTime);
		this.#hasOverlap = false;
		this.#nextSeq = undefined;
	}

	receive(block: SampleBlock): void {
		const count = block.times.length;
		if (count === 0) return;
		if (this.#nextSeq !== undefined && block.seq !== undefined && block.seq > this.#nextSeq) {
			block.gap ??= { reason: "skipped" };
		}
		this.#nextSeq = block.seq === undefined ? undefined : block.seq + count;
		const fresh = this.#isResuming ? this.#resume(block) : block;
		if (!fresh) return;
		this.#recordTimes(fresh.times);
		this.#callbacks.emit(fresh);
	}

	#recordTimes(times: Float64Array): void {
		if (Number.isNaN(this.#firstTime)) this.#firstTime = times[0]!;
		const last = times[times.length - 1]!;
		// An out-of-order sample does not move `#lastTime` back, but a larger jump (a clock adjustment) does.
		if (!(last <= this.#lastTime && last >= this.#lastTime - REORDER_MS)) this.#lastTime = last;
		this.#recent.push(times);
		while (this.#recent[0]!.at(-1)! < this.#lastTime - REORDER_MS) this.#recent.shift();
	}

	/** Returns the part of the block that has not been delivered yet, or undefined if there is none. */
	#resume(block: SampleBlock): SampleBlock | undefined {
		const { times } = block;
		// If the block starts before the requested history (`seedMs`), the device's clock was set back and the samples are
		// new.
		const known = times[0]! < this.#lastTime - this.#seedMs ? 0 : countUpTo(times, this.#lastTime);
		if (known === 0) this.#isResuming = false;
		else this.#hasOverlap = true;
		const late = this.#late(times, known);
		if (known === times.length && late.length === 0) return undefined;
		if (known < times.length) this.#isResuming = false;
		const fresh = known === 0 ? block : withoutKnown(block, known, late);
		if (!this.#hasOverlap) fresh.gap ??= { reason: "reconnected" };
		return fresh;
	}

	/** Returns the indices below `known` of samples that reached the server out of order while the viewer was offline. */
	#late(times: Float64Array, known: number): number[] {
		const late: number[] = [];
		const seen = new Set(this.#recent.flatMap((some) => [...some]));
		for (let k = known - 1; k >= 0 && times[k]! > this.#lastTime - REORDER_MS; k--) {
			if (!seen.has(times[k]!) && times[k]! >= this.#firstTime) late.unshift(k);
		}
		return late;
	}
}

/** Returns the number of leading samples that are not later than `time`. */
function countUpTo(times: Float64Array, time: number): number {
	const index = times.findIndex((one) => one > time);
	return index < 0 ? times.length : index;
}

/** Returns a block with the `late` samples followed by all samples from index `known` onward. */
function withoutKnown(block: SampleBlock, known: number, late: readonly number[]): SampleBlock {
	const { gap: _, seq, stride, times, values, ...rest } = block;
	if (late.length === 0) {
		const fresh = { ...rest, stride, times: times.slice(known), values: values.slice(known * stride) };
		return seq === undefined ? fresh : { ...fresh, seq: seq + known };
	}
	const indices = [...late, ...Array.from({ length: times.length - known }, (_each, k) => known + k)];
	const parts = indices.flatMap((k) => Array.from(values.slice(k * stride, (k + 1) * stride)));
	return {
		...rest,
		stride,
		times: Float64Array.from(indices, (k) => times[k]!),
		values: values instanceof Float64Array ? Float64Array.from(parts as number[]) : parts,
	};
}
