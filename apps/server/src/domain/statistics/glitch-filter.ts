import { DAY_MS } from "@sensocto/protocol";
import { yieldIfBusy } from "../../infrastructure/time-slice.ts";
import type { TimeRange } from "../reading/signal.ts";
import {
	isReset,
	type MeterKind,
	MIN_DAY_MS,
	REACH_MS,
	READINGS_PER_SLICE,
	type Readings,
	risesBeside,
	typicalOf,
} from "./meter-readings.ts";
import { ResetSchedule, type Timing } from "./reset-schedule.ts";

/** Number of later readings that can take back a change, whatever their interval. A guess. */
const GLITCH_READINGS = 3;

/** A change by more than this many typical rises is no ordinary use. A guess. */
const LARGE_FACTOR = 5;

/** A resetting meter that has regained this share of its fall step by step was really reset. A guess. */
const REGAINED_SHARE = 0.1;

/** Options of a {@link GlitchFilter}. */
export interface GlitchOptions {
	readonly kind: MeterKind;
	readonly maxGapMs: number;
	readonly zone: string;
}

/** Removes a meter's spikes, dips and jitter. Where a glitch and a reset look alike, it reports a doubt. */
export class GlitchFilter {
	readonly #readings: Readings;
	readonly #options: GlitchOptions;
	readonly #onDoubt: (range: TimeRange) => void;
	readonly #schedule: ResetSchedule;
	readonly #highestAfter: (index: number) => number;

	constructor(readings: Readings, options: GlitchOptions, onDoubt: (range: TimeRange) => void) {
		this.#readings = readings;
		this.#options = options;
		this.#onDoubt = onDoubt;
		this.#schedule = new ResetSchedule(readings, options.zone);
		this.#highestAfter = slidingMaximum(readings, DAY_MS);
	}

	/** Returns the readings that count. */
	async run(): Promise<Readings> {
		const { times, values } = this.#readings;
		const kept: Readings = { times: times.slice(0, 1), values: values.slice(0, 1) };
		let previous = 0;
		let glitchEnd = 0;
		for (let index = 1; index < times.length; index++) {
			if (index % READINGS_PER_SLICE === 0) await yieldIfBusy();
			if (index >= glitchEnd) glitchEnd = index + this.#glitchLength(index, previous);
			if (index < glitchEnd) continue;
			kept.times.push(times[index]!);
			kept.values.push(values[index]!);
			previous = index;
		}
		return kept;
	}

	/** Returns the number of readings to ignore from `index` on. `previous` is the last one that counts. */
	#glitchLength(index: number, previous: number): number {
		const { times, values } = this.#readings;
		const { kind } = this.#options;
		const level = values[previous]!;
		const value = values[index]!;
		if (value === level) return 0;
		if (value > level) return Number(this.#isSpike(index, level));
		// Jitter becomes the new level after a day. Otherwise, a day would depend on readings of any age.
		if (!isReset(kind, level, value)) return Number(times[index]! - times[previous]! <= DAY_MS);
		if (kind === "resetting") return this.#dipLength(index, level);
		return Number(this.#highestAfter(index) >= level || this.#findSoon(index, level) !== undefined);
	}

	#isSpike(index: number, level: number): boolean {
		const { times, values } = this.#readings;
		const back = this.#findSoon(index, level, values[index]);
		if (back === undefined) return false;
		if (this.#options.kind === "lifetime") return true;
		let fall = index + 1;
		while (fall <= back && !this.#schedule.isFall(fall)) fall++;
		if (fall > back) return true;

		const timing = this.#schedule.timingOf(fall);
		if (this.#isJitter(fall, timing)) return true;
		// The rise may be the last use before a reset.
		const isLarge = this.#isLarge(values[index]! - level, index) ?? timing !== "daily";
		if (timing === "daily" || (timing === "unknown" && level === 0 && !isLarge)) {
			if (isLarge) this.#doubt(index - 1, index);
			return false;
		}
		if (level === 0 || !isLarge) this.#doubt(index - 1, back);
		return isLarge && (level > 0 || times[back]! - times[index]! <= this.#options.maxGapMs);
	}

	/** After a reset, a meter climbs. After a false zero, it jumps back to its level. */
	#dipLength(index: number, level: number): number {
		const { times, values } = this.#readings;
		const depth = level - values[index]!;
		const back = this.#findSoon(index, level) ?? this.#endOfDip(index, depth);
		if (back === undefined || values[back]! < level) {
			if (this.#isCutShort(index)) this.#doubt(index - 1, index);
			return 0;
		}
		const timing = this.#schedule.timingOf(index);
		const isLong = times[back]! - times[index]! > this.#options.maxGapMs;
		if (!isLong && this.#isJitter(index, timing)) return back - index;
		const isLarge = this.#isLarge(depth, back) ?? (timing !== "daily" || !isLong);
		if (!isLarge && timing !== "extra") return 0;
		const isEvident = isLarge && timing !== "daily";
		if (isLong || !isEvident) this.#doubt(index - 1, back);
		return isEvident || !isLong ? back - index : 0;
	}

	/** At a low level, one digit is enough for a fall. */
	#isJitter(fall: number, timing: Timing): boolean {
		const { values } = this.#readings;
		return timing !== "daily" && values[fall]! >= values[fall - 1]! / 2;
	}

	/** Returns the first reading within a day that has left the bottom of a fall. */
	#endOfDip(index: number, depth: number): number | undefined {
		const { times, values } = this.#readings;
		for (let at = index + 1; times[at]! - times[index]! <= DAY_MS; at++)
			if (this.#schedule.isFall(at) || values[at]! - values[index]! > REGAINED_SHARE * depth) return at;
		return undefined;
	}

	/** Whether a rising meter fell early and then stood still, as with a false zero that lasts until the reset. */
	#isCutShort(index: number): boolean {
		const { values } = this.#readings;
		const wasRising = values[index - 1]! > values[index - 2]!;
		const isStill = values[index + 1] === values[index];
		return wasRising && isStill && this.#schedule.distanceMs(index, -1) < MIN_DAY_MS;
	}

	/** Returns the first of the next few readings that is at least `min`, and below `limit`. */
	#findSoon(index: number, min: number, limit = Number.POSITIVE_INFINITY): number | undefined {
		const { times, values } = this.#readings;
		for (let at = index + 1; at <= index + GLITCH_READINGS && times[at]! - times[index]! <= REACH_MS; at++)
			if (values[at]! >= min && values[at]! < limit) return at;
		return undefined;
	}

	/** Compares a change with the rises around a step. Undefined if there are none. */
	#isLarge(change: number, index: number): boolean | undefined {
		const typical = typicalOf([
			...risesBeside(this.#readings, index, -1),
			...risesBeside(this.#readings, index, 1),
		]);
		return typical === undefined ? undefined : change > LARGE_FACTOR * typical;
	}

	#doubt(first: number, last: number): void {
		const { times } = this.#readings;
		this.#onDoubt({ from: times[first]!, to: times[last]! });
	}
}

/**
 * Returns a function that finds the highest value within `spanMs` after a reading, for ascending indices. Searching
 * anew for each reading would take quadratic time on a signal that keeps falling.
 */
function slidingMaximum({ times, values }: Readings, spanMs: number): (index: number) => number {
	/** From `head` on, the indices of the readings that are higher than all later ones in the span. */
	const peaks: number[] = [];
	let head = 0;
	let next = 0;
	return (index) => {
		while (head < peaks.length && peaks[head]! <= index) head++;
		for (
			next = Math.max(next, index + 1);
			next < times.length && times[next]! - times[index]! <= spanMs;
			next++
		) {
			while (peaks.length > head && values[peaks.at(-1)!]! <= values[next]!) peaks.pop();
			peaks.push(next);
		}
		return head < peaks.length ? values[peaks[head]!]! : Number.NEGATIVE_INFINITY;
	};
}
