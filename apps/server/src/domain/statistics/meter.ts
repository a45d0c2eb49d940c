import { roundTo } from "@sensocto/protocol";
import type { StatisticsPeriod } from "@sensocto/protocol/schemas";
import { yieldIfBusy } from "../../infrastructure/time-slice.ts";
import type { Minute } from "../../storage/history/hours/minute-summaries.ts";
import { findCatchUp } from "./catch-up.ts";
import {
	isReset,
	type MeterKind,
	READINGS_PER_SLICE,
	type Readings,
	removeGlitches,
} from "./meter-readings.ts";

interface MeterOptions {
	readonly kind: MeterKind;
	readonly maxGapMs: number;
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
	readonly #readings: Readings = { times: [], values: [] };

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
		await removeGlitches(this.#readings, this.#options.kind);
		const { times } = this.#readings;
		const periods = this.#periods;
		let first = 0;
		for (let index = 1; index < times.length; index++) {
			if (index % READINGS_PER_SLICE === 0) await yieldIfBusy();
			while (first < periods.length && periods[first]!.to <= times[index - 1]!) first++;
			let end = first;
			for (; end < periods.length && periods[end]!.from < times[index]!; end++)
				this.#addStep(periods[end]!, index);
			this.#markCatchUp(index, end);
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
		const risesAcrossBoundary = value > level && (from < period.from || to > period.to);
		if (to - from > maxGapMs && (value < level || risesAcrossBoundary)) period.uncertain = true;
		if (to > period.to) return;
		if (value < level) {
			const wasReset = isReset(kind, level, value);
			if (wasReset) period.resets++;
			period.increase += this.#increaseOfRun(period);
			period.runStart = wasReset && kind === "resetting" ? Math.min(0, value) : value;
		}
		period.runEnd = value;
	}

	/** @param started the number of periods that start before the reading */
	#markCatchUp(index: number, started: number): void {
		const { times, values } = this.#readings;
		if (values[index]! <= values[index - 1]!) return;
		const catchUp = findCatchUp(this.#readings, index, this.#options.kind, this.#options.maxGapMs);
		if (catchUp === undefined) return;
		// A standstill can be longer than the readings around a request, so only the periods of a gap are marked too.
		const from = catchUp.gapFrom ?? times[index - 1]!;
		for (let at = started - 1; at >= 0 && this.#periods[at]!.to > from; at--) {
			const period = this.#periods[at]!;
			const containsAll = period.from <= catchUp.stillSince && times[index]! <= period.to;
			// A lifetime meter that returns from zero adds its whole reading, which is wrong in any period.
			const isFromZero = this.#options.kind === "lifetime" && values[index - 1] === 0;
			if (!containsAll || isFromZero) period.uncertain = true;
		}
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
