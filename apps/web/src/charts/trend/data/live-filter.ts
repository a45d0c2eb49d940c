import { type Evaluation, Formula } from "@sensocto/formulas";
import { partitionPoint } from "@sensocto/protocol";
import type { HistoryResponse } from "../../../api/history-api.ts";
import { SampleRing } from "../../../stores/streams/sample-ring.ts";
import type { StreamBuffer } from "../../../stores/streams/stream-buffer.ts";

/** An expression, and the sampling with which the server has applied it. */
type AppliedFilter = NonNullable<HistoryResponse["filter"]>;

/**
 * Filters the samples of a live buffer as the server filters the stored ones. Times are those of the buffer.
 *
 * 1. A result is kept only if the buffer has every sample of its look-back, so it equals a later read. After a gap or a
 *    downsampled part, the results start again one look-back later, and the history supplies the earlier ones.
 * 2. A signal that is not evenly sampled gets no results here. They also change between its samples.
 */
export class LiveFilter {
	readonly #applied: AppliedFilter;
	readonly #buffer: StreamBuffer;
	readonly #formula: Formula;
	readonly #results: SampleRing;
	/** One for each field. */
	#evaluations: Evaluation[] = [];
	/** The buffer's offset. The evaluations use device times, so that a new estimate does not restart them. */
	#offsetMs = 0;
	#epoch = -1;
	#version = -1;
	/** Time of the last sample that was read from the buffer. */
	#readMs = Number.NEGATIVE_INFINITY;

	constructor(applied: AppliedFilter, buffer: StreamBuffer) {
		this.#applied = applied;
		this.#buffer = buffer;
		const input = {
			name: "x",
			maxGapS: applied.max_gap_s,
			rateHz: applied.rate_hz,
			unit: applied.angle_unit,
		};
		this.#formula = new Formula(applied.expression, [input]);
		this.#results = new SampleRing(buffer.ring.stride, true);
	}

	/** Whether this filter reads that buffer, with that sampling. */
	matches({ max_gap_s, rate_hz }: AppliedFilter, buffer: StreamBuffer): boolean {
		return (
			buffer === this.#buffer && rate_hz === this.#applied.rate_hz && max_gap_s === this.#applied.max_gap_s
		);
	}

	/** Returns the results up to the buffer's newest sample. */
	results(): SampleRing {
		if (this.#version !== this.#buffer.version && this.#formula.lead !== null) this.#update();
		this.#version = this.#buffer.version;
		return this.#results;
	}

	#update(): void {
		const { epoch, offsetMs, ring } = this.#buffer;
		if (offsetMs !== this.#offsetMs) this.#results.move(offsetMs - this.#offsetMs);
		this.#readMs += offsetMs - this.#offsetMs;
		this.#offsetMs = offsetMs;
		const complete = this.#completeFrom();
		const next = ring.indexAfter(this.#readMs);
		const continues = epoch === this.#epoch && next > complete;
		this.#epoch = epoch;
		this.#readMs = ring.length > 0 ? ring.lastTime : Number.NEGATIVE_INFINITY;
		if (continues) return this.#evaluate(next);
		this.#results.clear();
		if (complete === ring.length) return;
		const fromMs = ring.time(complete) - offsetMs + this.#formula.lookBackMs("x");
		this.#evaluations = Array.from({ length: ring.stride }, () => this.#formula.start(fromMs));
		this.#evaluate(complete);
	}

	/** Returns the index from which the buffer has every sample. */
	#completeFrom(): number {
		const buffer = this.#buffer;
		const { gaps, ring } = buffer;
		const gapEndMs = gaps.reduce((latest, { to }) => Math.max(latest, to), Number.NEGATIVE_INFINITY);
		const isIncomplete = (timeMs: number): boolean => timeMs < gapEndMs || buffer.columnMsSince(timeMs) > 0;
		return partitionPoint(ring.length, (index) => isIncomplete(ring.time(index)));
	}

	#evaluate(start: number): void {
		const { offsetMs, ring } = this.#buffer;
		const times = Float64Array.from(
			{ length: ring.length - start },
			(_, index) => ring.time(start + index) - offsetMs,
		);
		let resultTimes: number[] = [];
		const rows: number[] = [];
		for (const [field, evaluation] of this.#evaluations.entries()) {
			evaluation.push("x", { times, values: times.map((_, index) => ring.value(start + index, field)) });
			resultTimes = [];
			for (const block of evaluation.advance(ring.lastTime - offsetMs)) {
				for (const [index, timeMs] of block.times.entries()) {
					rows[resultTimes.length * ring.stride + field] = block.values[index]!;
					resultTimes.push(timeMs);
				}
			}
		}
		this.#results.append(offsetMs, resultTimes, rows, 0);
	}
}
