import { proposeSampling, type Sampling } from "@sensocto/formats";
import { Formula, FormulaError } from "@sensocto/formulas";
import { partitionPoint } from "@sensocto/protocol";
import { ALL_TIME } from "../signal.ts";
import type { ComputedInput } from "./input-source.ts";
import { lastSampleTime } from "./last-sample.ts";

/** Rates that differ by less than this fraction are those of one clock. */
const SAME_RATE = 0.02;

/** The tolerance within a run, whose mean rate losses lower, and for a run that is too short to average out jitter. */
const ROUGHLY_SAME_RATE = 0.1;

/** The number of samples from which a rate is measured: at least, for an exact result, and at most. */
const WINDOW = { min: 32, exact: 256, max: 2_048 } as const;

/** Number of intervals in a row that must outlast the maximum gap to lengthen it. An outage is a single one. */
const SLOW_INTERVALS = 3;

/** From `atMs` on, an input is sampled differently. */
interface Change extends Sampling {
	readonly atMs: number;
}

/** Whether two rates in Hz differ by less than a fraction. */
export const isSameRate = (hz: number, otherHz: number | null, tolerance = SAME_RATE): boolean =>
	otherHz !== null && Math.abs(hz / otherHz - 1) < tolerance;

/**
 * Adapts a formula to the samples of one read. A proposed gap or rate describes an input's latest samples, so an earlier
 * run can need another one. The reader ends its evaluation at {@link nextMs}, and starts a new one there.
 */
export class SamplingChanges {
	formula: Formula;
	readonly #proposed: Formula;
	readonly #inputs: ReadonlyMap<string, ComputedInput>;
	/** The time of each input's last change. The next one is later, so that a read always advances. */
	readonly #changedAt = new Map<string, number>();
	#next: (Change & { readonly name: string }) | undefined;

	constructor(formula: Formula, inputs: ReadonlyMap<string, ComputedInput>) {
		this.formula = formula;
		this.#proposed = formula;
		this.#inputs = inputs;
	}

	/** The time of the earliest change that has been found, or infinity. */
	get nextMs(): number {
		return this.#next?.atMs ?? Number.POSITIVE_INFINITY;
	}

	/** Returns an input's present gap and rate. */
	samplingOf(name: string, formula = this.formula): Sampling {
		const { maxGapS, rateHz = null } = formula.inputs.find((input) => input.name === name)!;
		return { maxGapS, rateHz };
	}

	/**
	 * Examines the samples before an input's first page, which a short range needs to show that the device was slower.
	 * @param page empty if the range and its look-back have no samples
	 */
	async seeStart(name: string, page: Float64Array, fromMs: number): Promise<void> {
		if (!this.#maySlowDown(name)) return;
		const { signal } = this.#inputs.get(name)!;
		const sampling = this.samplingOf(name);
		const after = partitionPoint(page.length, (index) => page[index]! <= fromMs);
		const start = Math.max(0, Math.min(after - 1, page.length - 2));
		const times = [...page.subarray(start, start + SLOW_INTERVALS)];
		for (
			let found = 0;
			found <= SLOW_INTERVALS && !(times[1]! - times[0]! < 1_000 * sampling.maxGapS);
			found++
		) {
			// The time of a sample that was found can be rounded up.
			const to = Math.floor(times[0] ?? fromMs) - 2;
			const time = await lastSampleTime(signal, { from: ALL_TIME.from, to });
			if (time === undefined) break;
			times.unshift(time);
		}
		for (const change of longerIntervals(Float64Array.from(times), sampling))
			if (this.#offer(name, change, fromMs)) break;
	}

	/** Examines a page of an input before it is evaluated. @param fromMs the time of the first wanted result */
	see(name: string, page: Float64Array, fromMs: number): void {
		const { followsRate } = this.#inputs.get(name)!;
		const sampling = this.samplingOf(name);
		const first = partitionPoint(page.length, (index) => page[index]! < fromMs);
		if (first === page.length) return;
		const offer = (change: Change): boolean => this.#offer(name, change, fromMs);
		if (followsRate && this.samplingOf(name, this.#proposed).rateHz !== null) {
			const times = page.subarray(Math.max(0, Math.min(first, page.length - WINDOW.exact)));
			// The range can start just before the end of a run.
			const leading = page.subarray(Math.max(0, first - WINDOW.exact), first + 1);
			if (![...otherRates(leading, sampling, fromMs)].some(offer))
				for (const change of otherRates(times, sampling, fromMs)) if (offer(change)) break;
		}
		if (this.#maySlowDown(name))
			for (const change of longerIntervals(page.subarray(Math.max(0, first - 1)), sampling))
				if (offer(change)) break;
	}

	/** Applies the next change. The results are unknown if the expression does not suit it, like a cutoff above half the rate. */
	advance(): void {
		const { atMs, name, ...sampling } = this.#next!;
		const inputs = this.formula.inputs.map((input) =>
			input.name === name ? { ...input, ...sampling } : input,
		);
		this.#changedAt.set(name, atMs);
		this.#next = undefined;
		try {
			this.formula = this.#proposed.withInputs(inputs);
		} catch (error) {
			if (!(error instanceof FormulaError)) throw error;
			this.formula = new Formula("unknown", inputs, { everyMs: this.#proposed.everyMs });
		}
	}

	#maySlowDown(name: string): boolean {
		const { followsGap, followsRate } = this.#inputs.get(name)!;
		return followsGap === true && (followsRate || this.samplingOf(name).rateHz === null);
	}

	/** Schedules a change, unless an earlier one is waiting. Returns false if it has already been applied. */
	#offer(name: string, change: Change, fromMs: number): boolean {
		const atMs = Math.max(fromMs, change.atMs);
		if (atMs <= (this.#changedAt.get(name) ?? Number.NEGATIVE_INFINITY)) return false;
		const { maxGapS } = this.#inputs.get(name)!.followsGap ? change : this.samplingOf(name);
		if (atMs < this.nextMs) this.#next = { ...change, atMs, maxGapS, name };
		return true;
	}
}

/** Returns the first index from `start` on that follows a gap, or `end`. In a generator, this loop is several times slower. */
function nextGap(times: Float64Array, start: number, end: number, gapMs: number): number {
	let at = start;
	while (at < end && times[at]! - times[at - 1]! < gapMs) at++;
	return at;
}

/** Yields the starts of the runs, and of the parts of runs, that have another rate. */
function* otherRates(times: Float64Array, { maxGapS, rateHz }: Sampling, fromMs: number): Generator<Change> {
	const gapMs = 1_000 * maxGapS;
	const stepAt = (index: number): number => times[index]! - times[index - 1]!;
	for (let start = 0, end = 1; start < times.length; start = end++) {
		end = nextGap(times, end, Math.min(times.length, start + WINDOW.max), gapMs);
		if (end - start < WINDOW.min || times[end - 1]! < fromMs) continue;
		const isExact = !(stepAt(start) < gapMs) && end - start >= WINDOW.exact;
		const tolerance = isExact ? SAME_RATE : ROUGHLY_SAME_RATE;
		const meanHz = (1_000 * (end - start - 1)) / (times[end - 1]! - times[start]!);
		if (isSameRate(meanHz, rateHz, tolerance)) continue;
		// A window in which the rate changes has none, unlike its two ends.
		let measured = proposeSampling(times.subarray(start, end));
		let at = start;
		if (measured.rateHz === null && end - start > WINDOW.exact) {
			measured = proposeSampling(times.subarray(start, start + WINDOW.exact));
			if (measured.rateHz === null || isSameRate(measured.rateHz, rateHz, ROUGHLY_SAME_RATE)) {
				at = end - WINDOW.exact;
				measured = proposeSampling(times.subarray(at, end));
			}
		}
		if (
			measured.rateHz === null ||
			isSameRate(measured.rateHz, rateHz, at === start ? tolerance : ROUGHLY_SAME_RATE)
		)
			continue;
		const stepMs = 1_000 / measured.rateHz;
		const fits = (ms: number): boolean =>
			ms < gapMs && Math.abs(ms - stepMs) < (rateHz === null ? stepMs : Math.abs(ms - 1_000 / rateHz));
		while (at > 0 && fits(stepAt(at))) at--;
		yield { ...measured, atMs: times[at]! };
	}
}

/** Yields the starts of three intervals in a row that outlast the maximum gap. */
function* longerIntervals(times: Float64Array, { maxGapS }: Sampling): Generator<Change> {
	const gapMs = 1_000 * maxGapS;
	for (let at = 1, count = 0; at < times.length; at++) {
		const end = nextGap(times, at, times.length, gapMs);
		if (end === times.length) return;
		count = end === at ? count + 1 : 1;
		at = end;
		if (count < SLOW_INTERVALS) continue;
		const [, typicalMs] = [0, 1, 2]
			.map((back) => times[at - back]! - times[at - back - 1]!)
			.sort((a, b) => a - b);
		const longerS = proposeSampling(Float64Array.of(0, typicalMs!)).maxGapS;
		// The first of them can be a pause before the slower samples.
		const start = times[at - 2]! - times[at - 3]! < 1_000 * longerS ? at - 3 : at - 2;
		if (longerS > maxGapS) yield { atMs: times[start]!, maxGapS: longerS, rateHz: null };
	}
}
