import { BoundedMap } from "@sensocto/protocol";
import { IntervalEstimator } from "./interval-estimator.ts";

/** Number of packet start times retained to recognise resent packets. */
const MAX_PACKETS = 64;

/** A packet is contiguous if it starts within this many ms, or half a packet's length, of the previous one's end. */
const MIN_SLACK_MS = 2;

/** An interval that is this many times the previous one includes a pause, and says nothing about the rate. */
const PAUSE_FACTOR = 10;

/** A device that sends a single sample in more than this many ms has no packets, and repeats a timestamp only by chance. */
const SLOW_SINGLE_MS = 2_000;

/**
 * Fraction of the difference between a contiguous packet's timestamp and its expected start that is compensated by
 * adjusting the spacing of its samples.
 */
const CATCH_UP = 0.25;

/**
 * Spreads out samples that share one device timestamp, such as waveform samples stamped with their packet's time, or
 * several samples per second stamped in whole seconds.
 *
 * Contiguous packets form one evenly spaced sequence, even if their timestamps jitter.
 */
export class PacketTimes {
	/** Sample interval in ms, measured from the packets' timestamps. */
	readonly measured = new IntervalEstimator();
	/** Sample interval from the last packet alone, which may have been partial. 0 before the second packet, and after a slow single sample. */
	lastMs = 0;
	/** Number of samples in the current packet so far. */
	count = 1;
	/** Time of the newest sample in ms, including the fraction. */
	#time: number;
	#reported: number;
	#stepMs = 0;
	#pace = 1;
	#singles = 0;
	readonly #positions = new BoundedMap<number, number>(MAX_PACKETS);

	/** @param position ring position of the packet's first sample. */
	constructor(reported: number, time: number, position: number) {
		this.#reported = reported;
		this.#time = time;
		this.#positions.set(reported, position);
	}

	/** Returns the ring position of the first sample of the packet with this timestamp. */
	positionOf(reported: number): number | undefined {
		return this.#positions.get(reported);
	}

	/** Whether the samples are spaced by less than a millisecond. */
	get isFine(): boolean {
		return this.#stepMs < 1;
	}

	/**
	 * Whether so many consecutive packets had only one sample that the device now counts as sending individual samples.
	 */
	get isOver(): boolean {
		return this.#singles > MAX_PACKETS;
	}

	/** Adds a sample to the current packet and returns its time. */
	add(stepMs: number): number {
		this.count++;
		this.#stepMs = stepMs;
		this.#time += stepMs * this.#pace;
		return this.#time;
	}

	/**
	 * Starts the next packet and returns the time of its first sample.
	 *
	 * @param beatMs for a heartbeat, the interval since the previous beat; otherwise 0.
	 */
	begin(reported: number, position: number, beatMs: number): number {
		this.#measure((reported - this.#reported) / this.count);
		this.#singles = this.count === 1 ? this.#singles + 1 : 0;
		const spanMs = this.count * this.#stepMs;
		const next = this.#time + (beatMs || this.#stepMs);
		const difference = reported - next;
		const slackMs = beatMs > 0 ? -beatMs : Math.max(spanMs / 2, MIN_SLACK_MS);
		const follows = this.count > 1 && difference <= slackMs;
		this.#pace = follows && beatMs === 0 ? 1 + CATCH_UP * Math.max(-1, difference / spanMs) : 1;
		this.#time = follows ? next : reported;
		this.#reported = reported;
		this.count = 1;
		this.#positions.set(reported, position);
		return this.#time;
	}

	/** Records the sample interval of the packet that has just ended. */
	#measure(intervalMs: number): void {
		if (this.count === 1 && intervalMs > SLOW_SINGLE_MS) {
			this.lastMs = 0;
			return;
		}
		// Exclude the first packet from the interval estimate, because it may have been partial.
		if (this.lastMs > 0) this.measured.learn(intervalMs);
		if (this.lastMs === 0 || intervalMs < PAUSE_FACTOR * this.lastMs) this.lastMs = intervalMs;
	}
}
