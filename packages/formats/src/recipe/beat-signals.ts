import { convertUnit, OTHER_NUMBER, phrase } from "@sensocto/protocol";
import type { BlockBuilder } from "../recording/block-builder.ts";
import type { Reading, SampleBlock, Signal } from "../recording/recording.ts";
import { needsOption } from "../recording/unreadable.ts";
import { BEAT_NAME } from "./names.ts";

/** Beat-to-beat intervals in ms. */
export const RR: Signal = { name: "RR", type: "rr", unit: "ms", rateHz: null };

/** Plausible range of beat intervals in ms, allowing for pauses and missed beats. */
const PLAUSIBLE_MS = { min: 200, max: 3_000 };

/** A timestamp that is earlier than its predecessor by less than this is jitter, in ms. */
const MAX_JITTER_MS = 10_000;

/** A value that is repeated for more than this many further beats is a dropout of the device. */
const MAX_EQUAL_BEATS = 3;

/** Returns a function that takes the time of each beat in ms, and adds the interval that ends there. */
export function intervalWriter(builder: BlockBuilder): (time: number) => void {
	let lastMs = Number.NaN;
	return (time) => {
		if (time > lastMs) builder.pushNumber(time, Math.round((time - lastMs) * 1_000) / 1_000);
		lastMs = time;
	};
}

/** Returns whether a number is a plausible beat interval in ms. */
export const isBeatInterval = (ms: number): boolean => ms >= PLAUSIBLE_MS.min && ms <= PLAUSIBLE_MS.max;

/** Returns a quantile of the positive numbers, by default the median, or NaN. */
export function typicalInterval(numbers: Iterable<number>, quantile = 0.5): number {
	const sorted = Float64Array.from(numbers)
		.filter((value) => value > 0)
		.sort();
	return sorted[Math.floor(sorted.length * quantile)] ?? Number.NaN;
}

/** Returns the lower quartile of beat intervals. Unlike the median, it is plausible even if most beats were missed. */
export const typicalBeat = (intervals: Iterable<number>): number => typicalInterval(intervals, 0.25);

interface Conversion {
	readonly signal: Signal;
	/** The length of the unit in ms, which places beats whose rows repeat them. */
	readonly scale: number;
	/** Time of the previous beat; null if the times are left unchanged. */
	lastMs: number | null;
	/** The latest beat, if the rows repeat each interval until the next beat. */
	readonly held?: { time: number; value: number };
}

/**
 * Intervals are not consecutive beats if they add up to more than the elapsed time, or if most are several beats apart.
 * `scale` converts them to ms.
 */
function rowsOf(times: Float64Array, values: Float64Array, scale: number) {
	let [sumMs, elapsedMs, count, repeats] = [0, 0, 0, 0];
	for (let at = 1; at < times.length; at++) {
		elapsedMs += Math.min(Math.abs(times[at]! - times[at - 1]!), MAX_JITTER_MS);
		if (!(values[at]! > 0)) continue;
		sumMs += Math.min(values[at]! * scale, PLAUSIBLE_MS.max);
		count++;
		if (values[at] === values[at - 1]) repeats++;
	}
	const steps = times
		.filter((_, at) => values[at]! > 0)
		.map((time, at, all) => Math.abs(time - all[at - 1]!));
	if (count >= 20 && steps.filter((step) => step > (3 * sumMs) / count).length > 0.9 * count) return "sparse";
	if (count < 20 || sumMs <= 1.1 * elapsedMs) return "beats";
	if (repeats >= 0.8 * count * (1 - elapsedMs / sumMs)) return "held";
	return sumMs > 2 * elapsedMs ? "resampled" : "beats";
}

/** Recognises beat intervals by their name and magnitude, and keeps them in the order of the file. */
export class BeatSignals {
	readonly #file: string;
	readonly #reading: Reading;
	readonly #conversions = new Map<Signal, Conversion | null>();

	constructor(file: string, reading: Reading) {
		this.#file = file;
		this.#reading = reading;
	}

	/**
	 * If the block contains beat intervals, returns it with their type and unit, and with one value per beat in file order.
	 * Returns other blocks unchanged.
	 */
	convert(block: SampleBlock): SampleBlock {
		if (block.times.length === 0 || !(block.values instanceof Float64Array)) return block;
		if (!this.#conversions.has(block.signal)) this.#conversions.set(block.signal, this.#conversionOf(block));
		const conversion = this.#conversions.get(block.signal);
		if (!conversion) return block;
		const { held, scale, signal } = conversion;
		if (signal.type !== "rr") return { ...block, signal };
		const [times, values]: [number[], number[]] = [[], []];
		for (const [at, value] of block.values.entries()) {
			const time = block.times[at]!;
			// Zero fills the rows without a beat.
			if (value === 0 || (held && (value === held.value || Number.isNaN(value)))) continue;
			if (held) {
				// Equal consecutive intervals show only in how long the value was repeated.
				const equal = Math.round(((time - held.time) / scale - value) / held.value);
				for (let beat = 1; beat <= equal && equal <= MAX_EQUAL_BEATS; beat++) {
					times.push(this.#ordered(held.time + beat * held.value * scale, conversion));
					values.push(held.value);
				}
				Object.assign(held, { time, value });
			}
			times.push(this.#ordered(time, conversion));
			values.push(value);
		}
		return { signal, times: Float64Array.from(times), values: Float64Array.from(values) };
	}

	#conversionOf({ isSpread, signal, times, values }: SampleBlock): Conversion | null {
		const named = BEAT_NAME.exec(signal.name);
		const isChosen = this.#reading.correctionOf(signal.name)?.type === "rr";
		const isDeclared = signal.type === "rr" && (isChosen || signal.unit === null || signal.rateHz !== null);
		const isNamed = named !== null && signal.type === undefined;
		if (!(isDeclared || isNamed) || signal.fields || (signal.attributeId && !isChosen)) return null;
		const unit = (this.#reading.correctionOf(signal.name)?.unit || signal.unit) ?? named?.[1] ?? null;
		const typical = typicalBeat(values as Float64Array);
		const statedMs = unit === null ? typical : (convertUnit(typical, unit, "ms") ?? Number.NaN);
		const isSeconds = unit === null && isBeatInterval(typical * 1_000);
		// RR also abbreviates the respiratory rate and blood pressure.
		const other = { signal: { ...signal, type: OTHER_NUMBER.type }, scale: 1, lastMs: null };
		if (!isSeconds && !isBeatInterval(statedMs)) return isDeclared ? null : other;
		const toMs = isSeconds ? 1_000 : statedMs / typical;
		const rows = rowsOf(times, values as Float64Array, toMs);
		const [file, { name }] = [this.#file, signal];
		if (rows === "resampled" && isSpread !== true && !isChosen) {
			this.#reading.note("layout_assumed", phrase`${file}: "${name}" has too many values to be beats.`);
			return other;
		}
		if (rows === "sparse" && !isChosen) {
			this.#reading.note("layout_assumed", phrase`${file}: "${name}" has too few values to be beats.`);
			return other;
		}
		if (typicalInterval(values as Float64Array, 0.75) * toMs > PLAUSIBLE_MS.max)
			this.#reading.note("layout_assumed", phrase`${file}: many intervals in "${name}" are longer than 3 s.`);
		if (rows === "held")
			this.#reading.note("layout_assumed", phrase`${file}: repeats in "${name}" were read as one beat.`);
		const stored = this.#reading.storedOf(signal)?.unit;
		if (isSeconds && stored === "ms")
			throw needsOption(
				"recipe",
				file,
				phrase`intervals without a unit in "${name}", which are too short for a signal in ms`,
				phrase`Set their unit.`,
			);
		if (isSeconds)
			this.#reading.note(
				"unit_assumed",
				phrase`${this.#file}: the intervals in "${signal.name}" have no unit, and are too short for ms. Set their unit to analyse them.`,
			);
		return {
			signal: { ...signal, type: "rr", unit, rateHz: null },
			...(rows === "held" && { held: { time: Number.NaN, value: Number.NaN } }),
			scale: toMs,
			// Some files list the newest row first.
			lastMs: times.at(-1)! >= times[0]! ? Number.NEGATIVE_INFINITY : null,
		};
	}

	#ordered(time: number, conversion: Conversion): number {
		const { lastMs } = conversion;
		if (lastMs === null) return time;
		const isLate = time <= lastMs && lastMs - time < MAX_JITTER_MS;
		if (isLate)
			this.#reading.note(
				"times_changed",
				phrase`${this.#file} has beats whose timestamps go backwards. They were kept in the order of the file.`,
			);
		conversion.lastMs = isLate ? lastMs + 1 : time;
		return conversion.lastMs;
	}
}
