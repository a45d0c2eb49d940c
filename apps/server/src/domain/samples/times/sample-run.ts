import type { Sample } from "../attribute.ts";
import { quantiseTime, TIME_STEP_MS } from "../sample-chunk.ts";
import { PacketTimes } from "./packet-times.ts";

/** The smallest spacing, in ms. Times this far apart stay distinct in JSON and in SQL, which have microseconds. */
export const MIN_STEP_MS = 2 * TIME_STEP_MS;

/** Moves a time between those that an earlier run has assigned, which are whole ms or binary fractions of one. */
const BETWEEN_MS = 0.3;

/** Gives strictly ascending times to samples whose timestamps ascend or repeat. */
export class SampleRun {
	/** The last sample's timestamp, the same without a needless fraction, and its final time, in ms. */
	timestamp = Number.NaN;
	rounded = Number.NaN;
	time = Number.NaN;
	/** The last sample's value, and the number of its frame. */
	sample: Sample | undefined;
	frame = -1;
	/** Set while samples share timestamps. */
	packets: PacketTimes | null = null;
	/** The time until which stored samples that are not in memory may overlap this run, in ms. */
	overlapsUntil = Number.NEGATIVE_INFINITY;

	/** The parameters describe a sample that precedes the run. */
	constructor(rounded = Number.NEGATIVE_INFINITY, time = rounded) {
		this.rounded = rounded;
		this.time = time;
	}

	/** Records the last sample's value. It copies a vector, because the fast path reuses the array. Hot path. */
	setSample(sample: Sample): void {
		if (typeof sample === "number" || !(sample instanceof Float64Array)) this.sample = sample;
		else if (this.sample instanceof Float64Array) this.sample.set(sample);
		else this.sample = sample.slice();
	}

	/**
	 * Returns the time of a sample with a later timestamp. Hot path.
	 *
	 * @param position The ring position that it will get.
	 * @param beatMs For a heartbeat, the interval since the previous beat; otherwise 0.
	 */
	next(rounded: number, position: number, beatMs: number): number {
		const gapMs = rounded - this.rounded;
		this.rounded = rounded;
		if (this.packets === null && rounded > this.time && rounded >= this.overlapsUntil) {
			this.time = rounded;
			return rounded;
		}
		// With whole milliseconds, a run that is ahead of such close timestamps would never catch up.
		const isFine = gapMs < 2 || !Number.isInteger(rounded) || this.packets?.isFine === true;
		const time = this.packets?.begin(rounded, position, beatMs) ?? rounded;
		if (this.packets?.isOver) this.packets = null;
		return this.#assign(time, isFine);
	}

	/**
	 * Returns the time of a sample with the same timestamp as the previous one.
	 *
	 * @param position The ring position of the previous sample.
	 */
	same(stepMs: number, position: number): number {
		this.packets ??= new PacketTimes(this.rounded, this.time, position);
		return this.#assign(this.packets.add(stepMs), this.packets.isFine);
	}

	#assign(wanted: number, isFine: boolean): number {
		const offsetMs = wanted < this.overlapsUntil ? BETWEEN_MS : 0;
		if (isFine || offsetMs > 0)
			this.time = Math.max(quantiseTime(wanted + offsetMs), this.time + MIN_STEP_MS);
		else this.time = Math.max(Math.floor(wanted), Math.floor(this.time) + 1);
		return this.time;
	}
}
