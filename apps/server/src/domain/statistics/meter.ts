import { roundTo } from "@sensocto/protocol";
import type { StatisticsPeriod } from "@sensocto/protocol/schemas";
import { yieldIfBusy } from "../../infrastructure/time-slice.ts";
import type { Minute, TimeRange } from "../reading/signal.ts";
import { findBackwardRuns } from "./backward-runs.ts";
import { findCatchUp, findFalseRise, isDoubtfulJump } from "./catch-up.ts";
import { GlitchFilter, type GlitchOptions } from "./glitch-filter.ts";
import { isDoubtfulGap } from "./meter-gaps.ts";
import { countWhile, isReset, READINGS_PER_SLICE, type Readings } from "./meter-readings.ts";
import { findMissedUse } from "./standstill.ts";

interface MeterOptions extends GlitchOptions {
	/** Number of reliable significant digits in a reading. */
	readonly digits: number;
}

/** A period, which includes a reading at `to` but none at `from`. */
interface MeterPeriod {
	readonly from: number;
	readonly to: number;
	hasSteps: boolean;
	/** The increase of the runs that have ended. A run lasts until the meter falls. */
	increase: number;
	/** The readings at both ends of the current run. Subtracting only these avoids adding up rounding errors. */
	runStart: number;
	runEnd: number;
	resets: number;
	uncertain: boolean;
}

type MeterResult = Pick<StatisticsPeriod, "increase" | "resets" | "uncertain">;

/** Collects a meter's readings, and assigns each step between two of them to the period in which it ends. */
export class Meter {
	readonly #options: MeterOptions;
	readonly #periods: readonly MeterPeriod[];
	#readings: Readings = { times: [], values: [] };

	/** @param edges the start of each period and the end of the last one, in ms */
	constructor(edges: readonly number[], options: MeterOptions) {
		this.#options = options;
		this.#periods = edges.slice(1).map((to, index) => ({
			from: edges[index]!,
			to,
			hasSteps: false,
			increase: 0,
			runStart: 0,
			runEnd: 0,
			resets: 0,
			uncertain: false,
		}));
	}

	add({ first, firstMs, last, lastMs }: Minute): void {
		this.#addReading(firstMs, first);
		if (lastMs > firstMs) this.#addReading(lastMs, last);
	}

	async finish(): Promise<MeterResult[]> {
		const backwardRuns = findBackwardRuns(this.#readings, this.#options.kind);
		this.#readings = await new GlitchFilter(this.#readings, this.#options, (range) =>
			this.#mark(range),
		).run();
		for (const run of backwardRuns) this.#checkBackwardRun(run);
		const { times } = this.#readings;
		const periods = this.#periods;
		let first = 0;
		for (let index = 1; index < times.length; index++) {
			if (index % READINGS_PER_SLICE === 0) await yieldIfBusy();
			while (first < periods.length && periods[first]!.to <= times[index - 1]!) first++;
			for (let end = first; end < periods.length && periods[end]!.from < times[index]!; end++)
				this.#addStep(periods[end]!, index);
			this.#checkRise(index);
			this.#checkFall(index);
			this.#checkStandstill(index);
		}
		return periods.map((period) => ({
			increase: period.hasSteps ? period.increase + this.#increaseOfRun(period) : null,
			resets: period.resets,
			uncertain: period.uncertain,
		}));
	}

	#addReading(time: number, value: number): void {
		if (!Number.isFinite(value)) return;
		this.#readings.times.push(time);
		this.#readings.values.push(value);
	}

	/** Applies the step that ends at a reading to one of the periods that it overlaps. */
	#addStep(period: MeterPeriod, index: number): void {
		const { kind, maxGapMs } = this.#options;
		const { times, values } = this.#readings;
		const from = times[index - 1]!;
		const to = times[index]!;
		const level = values[index - 1]!;
		const value = values[index]!;
		if (!period.hasSteps) {
			period.hasSteps = true;
			period.runStart = level;
			period.runEnd = level;
		}
		if (to - from > maxGapMs && isDoubtfulGap(this.#readings, index, kind, period, maxGapMs))
			period.uncertain = true;
		if (to > period.to) return;
		if (value < level) {
			const wasReset = isReset(kind, level, value);
			if (wasReset) period.resets++;
			period.increase += this.#increaseOfRun(period);
			period.runStart = wasReset && kind === "resetting" ? Math.min(0, value) : value;
		}
		period.runEnd = value;
	}

	/** Ignoring the readings of a run leaves a net total, if those around it rise and are in one period. */
	#checkBackwardRun(run: TimeRange): void {
		const { times, values } = this.#readings;
		const first = countWhile(times, (time) => time <= run.from) - 1;
		const last = countWhile(times, (time) => time < run.to);
		const range = { from: times[first]!, to: times[last] ?? run.to };
		let isNet = this.#options.kind === "lifetime";
		for (let index = first; index < last; index++) isNet &&= values[index + 1]! >= values[index]!;
		for (const period of this.#overlapping(range))
			if (!isNet || range.from < period.from || range.to > period.to) period.uncertain = true;
	}

	#checkRise(index: number): void {
		const { kind, maxGapMs } = this.#options;
		const { times, values } = this.#readings;
		if (values[index]! <= values[index - 1]!) return;
		const to = times[index]!;
		if (isDoubtfulJump(this.#readings, index, kind)) this.#mark({ from: times[index - 1]!, to });
		const from = findCatchUp(this.#readings, index, kind, maxGapMs);
		if (from === undefined) return;
		for (const period of this.#overlapping({ from, to }))
			if (from < period.from || to > period.to) period.uncertain = true;
	}

	#checkFall(index: number): void {
		const { times, values } = this.#readings;
		if (this.#options.kind !== "lifetime" || values[index]! >= values[index - 1]!) return;
		const from = findFalseRise(this.#readings, index);
		if (from !== undefined) this.#mark({ from, to: times[index]! });
	}

	/** A reset discards the use that a frozen meter has missed, so no catch-up reveals it. */
	#checkStandstill(last: number): void {
		const { kind, maxGapMs } = this.#options;
		const { times, values } = this.#readings;
		if (kind !== "resetting" || values[last + 1] === values[last]) return;
		const missed = findMissedUse(this.#readings, last, maxGapMs);
		if (missed === undefined) return;
		const endsWithRise = values[last + 1]! > values[last]!;
		const to = endsWithRise ? times[last + 1]! : missed.to;
		for (const period of this.#overlapping({ from: missed.from, to })) {
			const resumes = endsWithRise && to <= period.to;
			// A reading that is left over from the previous period can hide a reset.
			const isLeftOver =
				values[last] !== 0 && values[countWhile(times, (time) => time < period.from) - 1] === values[last];
			if (!resumes || isLeftOver) period.uncertain = true;
		}
	}

	#mark(range: TimeRange): void {
		for (const period of this.#overlapping(range)) period.uncertain = true;
	}

	#overlapping({ from, to }: TimeRange): readonly MeterPeriod[] {
		const periods = this.#periods;
		const first = countWhile(periods, (period) => period.to <= from);
		const end = countWhile(periods, (period) => period.from < to);
		return periods.slice(first, end);
	}

	/** Returns the difference as between decimal numbers: 0.1 for 40 000.1 and 40 000. */
	#increaseOfRun({ runEnd, runStart }: MeterPeriod): number {
		if (runEnd === runStart) return 0;
		const endDecimals = this.#decimalsOf(runEnd);
		const startDecimals = this.#decimalsOf(runStart);
		const difference = roundTo(runEnd, endDecimals) - roundTo(runStart, startDecimals);
		return roundTo(difference, Math.max(endDecimals, startDecimals));
	}

	#decimalsOf(reading: number): number {
		const wholeDigits = Math.floor(Math.log10(Math.abs(reading) || 1)) + 1;
		return Math.max(0, this.#options.digits - wholeDigits);
	}
}
