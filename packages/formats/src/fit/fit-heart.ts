import { RR } from "../recipe/beat-signals.ts";
import { BlockBuilder } from "../recording/block-builder.ts";
import type { SampleBlock } from "../recording/recording.ts";
import type { FitValues } from "./fit-fields.ts";

/**
 * If the summed beat intervals lag behind the record timestamps by more than this many ms, the device has paused or
 * lost contact with the chest strap.
 */
const MAX_LAG_MS = 5_000;

/** Maximum number of beat intervals buffered until the next record provides a timestamp. */
const MAX_PENDING = 1_000_000;

/** Assigns times to the beat intervals of `hrv` messages, which have no timestamps. Their order is always preserved. */
export class FitBeats {
	readonly builder = new BlockBuilder(RR);
	readonly #full: SampleBlock[];
	#pending: number[] = [];
	/** Times of the first and the latest record, and of the latest beat, in ms since 1970. */
	#firstMs = Number.NaN;
	#recordMs = Number.NaN;
	#beatMs = Number.NaN;

	/** @param full array to which completed sample blocks are appended */
	constructor(full: SampleBlock[]) {
		this.#full = full;
	}

	/** Adds intervals in ms. */
	add(intervals: readonly number[], fallbackMs: () => number): void {
		this.#pending.push(...intervals.filter((interval) => interval > 0));
		if (this.#pending.length > MAX_PENDING) this.end(fallbackMs);
	}

	/** Handles the timestamp of a record or event message, and assigns times to the buffered intervals. */
	reach(ms: number): void {
		if (Number.isNaN(this.#firstMs)) [this.#firstMs, this.#recordMs] = [ms, ms];
		this.#place(this.#recordMs);
		this.#recordMs = ms;
	}

	/** Assigns times to the remaining intervals. Some devices write all intervals after the last record. */
	end(fallbackMs: () => number): void {
		if (this.#pending.length > 0)
			this.#place((Number.isNaN(this.#beatMs) ? this.#firstMs : this.#recordMs) || fallbackMs());
	}

	#place(afterMs: number): void {
		if (this.#pending.length === 0) return;
		if (!(afterMs - this.#beatMs <= MAX_LAG_MS)) this.#beatMs = afterMs;
		for (const interval of this.#pending) {
			this.#beatMs += interval;
			this.builder.pushNumber(this.#beatMs, interval);
			if (this.builder.isFull) this.#full.push(this.builder.take()!);
		}
		this.#pending = [];
	}
}

/** Fields of an `hr` message. */
const HR = { fraction: 0, rates: 6, ticks: 9, packedTicks: 10 };

/** Decodes `hr` messages: heart rates that a strap stored, for example during a swim, and sent afterwards. */
export class StoredHeartRates {
	/** The chest strap's clock, in 1/1024 s. A message with a timestamp maps this clock to absolute time. */
	#tick = 0;
	#zeroMs = Number.NaN;

	/** Returns the samples of one message. @param timeMs its timestamp, or NaN if it has none */
	read(values: FitValues, timeMs: number): (readonly [ms: number, bpm: number])[] {
		const full = values.get(HR.ticks);
		const rates = values.get(HR.rates) ?? [];
		if (full !== undefined && !Number.isNaN(timeMs))
			this.#zeroMs = timeMs + ((values.get(HR.fraction)?.[0] ?? 0) / 32_768 - full[0]! / 1_024) * 1_000;
		return (full ?? unpack12(values.get(HR.packedTicks) ?? [])).flatMap((tick, index) => {
			if (Number.isNaN(tick) || !(rates[index]! >= 0)) return [];
			this.#tick = full === undefined ? accumulate12(this.#tick, tick) : tick;
			return [[this.#zeroMs + (this.#tick * 1_000) / 1_024, rates[index]!] as const];
		});
	}
}

/** Unpacks little-endian 12-bit numbers from bytes. */
export function unpack12(bytes: readonly number[]): number[] {
	return Array.from({ length: Math.floor((bytes.length * 2) / 3) }, (_, index) => {
		const at = (index * 3) >> 1;
		return ((bytes[at]! | (bytes[at + 1]! << 8)) >> (index % 2 === 0 ? 0 : 4)) & 0xfff;
	});
}

/** Returns the next value of a counter, given only its low 12 bits. */
export const accumulate12 = (total: number, low: number): number => total + ((low - (total % 4_096)) & 0xfff);
