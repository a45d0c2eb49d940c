import { quantiseTime, TIME_STEP_MS } from "../sample-chunk.ts";
import { PacketTimes } from "./packet-times.ts";

/** The smallest spacing, in ms. Times this far apart stay distinct in JSON and in SQL, which have microseconds. */
export const MIN_STEP_MS = 2 * TIME_STEP_MS;

/** Moves a time between those that an earlier run has assigned, which are whole ms or binary fractions of one. */
const BETWEEN_MS = 0.3;

/** Gives strictly ascending times to samples whose timestamps ascend or repeat. */
export class SampleRun {
	/** The newest sample's timestamp, the same without a needless fraction, and its assigned time, in ms. */
	reported = Number.NaN;
	sent: number;
	time: number;
	/** Set while samples share timestamps. */
	packets: PacketTimes | null = null;
	/** The time until which stored samples that are not in memory may overlap this run, in ms. */
	overlapsUntil = Number.NEGATIVE_INFINITY;

	/** @param time The time of a sample that precedes the run. */
	constructor(time = Number.NEGATIVE_INFINITY) {
		this.sent = time;
		this.time = time;
	}

	/**
	 * Returns the time of a sample with a later timestamp.
	 *
	 * @param position The ring position that it will get.
	 * @param beatMs For a heartbeat, the interval since the previous beat; otherwise 0.
	 */
	next(sent: number, position: number, beatMs: number): number {
		// With whole milliseconds, a run that is ahead of such close timestamps would never catch up.
		const isFine = sent - this.sent < 2 || !Number.isInteger(sent) || this.packets?.isFine === true;
		this.sent = sent;
		const time = this.packets?.begin(sent, position, beatMs) ?? sent;
		if (this.packets?.isOver) this.packets = null;
		return this.#assign(time, isFine);
	}

	/**
	 * Returns the time of a sample with the same timestamp as the previous one.
	 *
	 * @param position The ring position of the previous sample.
	 */
	same(stepMs: number, position: number): number {
		this.packets ??= new PacketTimes(this.sent, this.time, position);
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
