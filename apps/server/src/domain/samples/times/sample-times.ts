import type { AttributeType, JsonValue } from "@sensocto/protocol";
import type { Sample } from "../attribute.ts";
import { type AttributeRing, REORDER_WINDOW_MS } from "../attribute-ring.ts";
import { quantiseTime, TIME_STEP_MS } from "../sample-chunk.ts";
import type { SampleClock } from "./device-clock.ts";
import { PacketTimes } from "./packet-times.ts";

/** The attribute whose samples are being timestamped. */
export interface TimedAttribute {
	readonly type: AttributeType;
	readonly meta: { readonly samplingRateHz: number | null };
	readonly ring: AttributeRing<number | JsonValue>;
	/** Server time at which the newest sample arrived, in ms. */
	readonly arrivedAt: number;
	/** Expected time between two samples, in ms. */
	readonly intervalMs: number;
	/** Shifts the times of the in-memory samples by `byMs`. */
	moveTimes(byMs: number): void;
}

/** The most recent late sample. */
interface LateSample {
	/** Its reported time and its assigned time, in ms. */
	readonly reported: number;
	readonly time: number;
	readonly sample: Sample;
	readonly frame: number;
	readonly isNew: boolean;
}

/** Fractional milliseconds are preserved for samples that are closer together than this, in ms. */
const FINE_MS = 2;

/** Minimum plausible sample interval in ms: for the fastest waveforms (20 kHz), and for other signals. */
const CLOSEST_FINE_MS = 0.045;
const CLOSEST_MS = 0.5;

/** Range of plausible beat-to-beat intervals, in ms. */
const BEAT_MS = { min: 200, max: 3_000 } as const;

/** A declared rate that differs from the measured rate by more than this fraction is ignored. */
const WRONG_RATE = 0.1;

/** Maximum spacing of samples that arrive individually with the same timestamp, in ms. */
const MAX_STEP_MS = 1_000;

/**
 * When a clock is set back, the in-memory samples are shifted to end one interval before the new sample, provided that
 * the previous sample arrived less than this many ms ago.
 */
const SEAMLESS_MS = 5_000;

/**
 * Assigns each sample of an attribute a unique, final time. Storage and delivery identify samples by that time.
 *
 * Invariants:
 * 1. A sample that is later than all previous ones keeps its time, truncated to integer ms. Fractions are preserved if
 *    samples are less than a millisecond apart.
 * 2. Samples with the same timestamp stay separate. Heartbeats are spaced by their own intervals, other samples by the
 *    declared or measured rate. Samples that arrive faster than is possible for the signal share their millisecond.
 * 3. A sample with the same time and value as a stored one is a duplicate, unless the stored one is the newest or from
 *    the same frame.
 * 4. When the clock is set back, the in-memory samples are shifted with it, so that their age stays the same.
 */
export class SampleTimes {
	readonly #attribute: TimedAttribute;
	#clock: SampleClock | null = null;
	#setting = 0;
	/** The newest timestamp, as reported by the device. */
	#reported = Number.NEGATIVE_INFINITY;
	/** Whether samples are closer together than a millisecond. */
	#isFine = false;
	#packets: PacketTimes | null = null;
	/** Ring position of the next expected sample if the device continues to resend. */
	#repeated = -1;
	#late: LateSample | null = null;

	constructor(attribute: TimedAttribute) {
		this.#attribute = attribute;
	}

	/**
	 * Returns the time to assign to a sample in ms, or NaN if the sample is a duplicate. Hot path.
	 *
	 * @param reported the sample's timestamp, as interpreted by its {@link SampleClock}.
	 * @param arrived server time in ms.
	 * @param stepMs interval from the previous sample in the same chunk, if the chunk specifies it; otherwise 0.
	 */
	place(reported: number, sample: Sample, arrived: number, clock: SampleClock, stepMs = 0): number {
		if (
			reported > this.#reported &&
			this.#packets === null &&
			clock === this.#clock &&
			clock.setting === this.#setting
		) {
			const { lastTime } = this.#attribute.ring;
			const time =
				this.#isFine && reported - lastTime < FINE_MS ? quantiseTime(reported) : Math.floor(reported);
			if (time > lastTime) {
				this.#reported = reported;
				return time;
			}
		}
		if (reported === this.#reported && this.#packets?.isFlood) {
			this.#packets.count++;
			return this.#attribute.ring.lastTime;
		}
		return this.#resolve(reported, sample, arrived, clock, stepMs);
	}

	/** Whether samples share timestamps and their rate is not yet known, so that arrival times may give their spacing. */
	get usesArrivalTimes(): boolean {
		return this.#packets?.measured.isKnown === false;
	}

	/** Ring position of the sample that the last duplicate repeated, or -1 if it is no longer in memory. */
	get duplicateOf(): number {
		return this.#repeated - 1;
	}

	/**
	 * Resumes from the newest sample in the ring, whose time another node assigned. Otherwise, samples that the device
	 * resends would get new times and be stored twice.
	 */
	continueFromRing(): void {
		this.#reported = this.#attribute.ring.lastTime;
		this.#packets = null;
		this.#clock = null;
	}

	#resolve(reported: number, sample: Sample, arrived: number, clock: SampleClock, stepMs: number): number {
		const { ring } = this.#attribute;
		const isOther = clock !== this.#clock;
		const isSetBack = clock.setting !== this.#setting && ring.lastTime - reported > REORDER_WINDOW_MS;
		this.#clock = clock;
		this.#setting = clock.setting;
		if (isSetBack) return this.#handleSetBack(reported, arrived);
		if (reported > this.#reported) return this.#next(reported, sample);
		if (reported < this.#reported || this.#repeatsNewest(reported, sample, isOther))
			return this.#placeLate(reported, sample, clock.frame, stepMs || this.#typicalStepMs(sample, arrived));
		this.#packets ??= new PacketTimes(
			reported,
			ring.lastTime,
			ring.head - 1,
			this.#mayBeFine ? CLOSEST_FINE_MS : CLOSEST_MS,
		);
		return this.#after(this.#packets.add(stepMs || this.#typicalStepMs(sample, arrived)));
	}

	/** Returns the time of a sample that is newer than all previous ones. */
	#next(reported: number, sample: Sample): number {
		this.#reported = reported;
		const time = this.#packets?.begin(reported, this.#attribute.ring.head, this.#beatMs(sample));
		if (this.#packets?.isFlood) return Math.max(this.#attribute.ring.lastTime, Math.floor(reported));
		if (this.#packets?.isOver) this.#packets = null;
		return this.#after(time ?? reported);
	}

	/** Returns a time later than the newest sample's, in integer ms if possible. */
	#after(time: number): number {
		const { lastTime } = this.#attribute.ring;
		const whole = Math.floor(time);
		if (whole > lastTime && !(this.#isFine && time - lastTime < FINE_MS)) return whole;
		this.#isFine ||= time > lastTime && this.#mayBeFine;
		if (!this.#isFine) return lastTime + 1;
		return Math.max(quantiseTime(time), lastTime + TIME_STEP_MS);
	}

	#quantise(time: number): number {
		return this.#isFine ? quantiseTime(time) : Math.floor(time);
	}

	/** Handles a clock that was set back by shifting the in-memory samples with it. */
	#handleSetBack(reported: number, arrived: number): number {
		const { arrivedAt, intervalMs, ring } = this.#attribute;
		const time = Math.floor(reported);
		const goneMs = arrived - arrivedAt;
		const beforeMs = goneMs < SEAMLESS_MS ? Math.min(intervalMs, SEAMLESS_MS) : goneMs;
		this.#attribute.moveTimes(Math.floor(time - Math.max(1, beforeMs) - ring.lastTime));
		this.#reported = reported;
		this.#packets = null;
		this.#repeated = -1;
		return time;
	}

	/**
	 * Returns whether a sample with the newest timestamp is a resend, after a reconnect or within a run of resent
	 * samples.
	 */
	#repeatsNewest(reported: number, sample: Sample, isBack: boolean): boolean {
		const { ring } = this.#attribute;
		const isRepeating = this.#repeated < ring.head && this.#repeated >= ring.positionAt(Math.floor(reported));
		if (!isBack && !isRepeating) return false;
		return this.#matches(
			isBack ? (this.#packets?.positionOf(reported) ?? ring.head - 1) : this.#repeated,
			sample,
		);
	}

	/** Returns the time of a sample that is older than the newest one, or NaN if it is a resend. */
	#placeLate(reported: number, sample: Sample, frame: number, stepMs: number): number {
		const last = this.#late;
		const isTogether = last !== null && last.reported === reported;
		const isNew = isTogether && last.isNew && last.frame === frame;
		const position = isNew ? -1 : this.#find(reported, sample, isTogether);
		const isSame = isTogether && last.frame !== frame && isEqual(last.sample, sample);
		this.#repeated = position + 1;
		const isKnown = position >= 0 || isSame;
		const time = isTogether && !isKnown ? last.time + stepMs : reported;
		this.#late = { reported, time, sample, frame, isNew: !isKnown };
		return isKnown ? Number.NaN : this.#quantise(time);
	}

	/** Returns the ring position of a resent sample, or -1 if the sample is new or no longer in memory. */
	#find(reported: number, sample: Sample, isTogether: boolean): number {
		const { ring } = this.#attribute;
		const next = this.#repeated;
		const time = this.#quantise(reported);
		const first = this.#packets?.positionOf(reported);
		if (next > 0 && next < ring.head && (isTogether || next === first || ring.timeAt(next) === time))
			if (this.#matches(next, sample)) return next;
		const position = first ?? ring.positionAt(time);
		const isThere = first !== undefined || (position < ring.head && ring.timeAt(position) === time);
		return isThere && this.#matches(position, sample) ? position : -1;
	}

	#matches(position: number, sample: Sample): boolean {
		const { ring } = this.#attribute;
		if (position < ring.tail || position >= ring.head) return false;
		if (!(sample instanceof Float64Array)) return isEqual(ring.valueAt(position), sample);
		return sample.every((value, k) => isEqual(ring.valueAt(position, k), value));
	}

	/** Whether samples may be less than a millisecond apart, which is true only for fast waveforms. */
	get #mayBeFine(): boolean {
		const { meta, type } = this.#attribute;
		return meta.samplingRateHz === null ? type.waveform === true : meta.samplingRateHz > 1_000;
	}

	/** Returns the spacing for a sample that has the same timestamp as the previous one. */
	#typicalStepMs(sample: Sample, arrived: number): number {
		const { arrivedAt, meta, type } = this.#attribute;
		const beatMs = this.#beatMs(sample);
		if (beatMs > 0) return beatMs;
		const measured = this.#packets?.measured;
		const declaredMs = meta.samplingRateHz === null ? 0 : 1_000 / meta.samplingRateHz;
		const isWrong = measured?.isKnown && Math.abs(measured.ms - declaredMs) > WRONG_RATE * measured.ms;
		if (declaredMs > 0 && !isWrong) return declaredMs;
		if (measured?.isKnown) return measured.ms;
		// The samples arrive individually as they are measured, so their arrival times give the spacing.
		if (arrived > arrivedAt) return Math.min(arrived - arrivedAt, MAX_STEP_MS);
		const lastMs = this.#packets?.lastMs ?? 0;
		if (lastMs > 0) return lastMs;
		// No rate can be measured before the second packet.
		return type.waveform ? 1_000 / (type.chunkRateHz ?? 1_000 / type.intervalMs) : 1;
	}

	/** Returns the interval in ms that a beat-to-beat (RR) sample contains, or 0 for any other sample. */
	#beatMs(sample: Sample): number {
		const isBeat = this.#attribute.type.type === "rr" && typeof sample === "number";
		return isBeat && sample >= BEAT_MS.min && sample <= BEAT_MS.max ? sample : 0;
	}
}

/** Returns whether two values are equal, allowing for a stored number having been rounded to 32 bits. */
function isEqual(stored: Sample, value: Sample): boolean {
	if (typeof stored !== "number" || typeof value !== "number")
		return JSON.stringify(stored) === JSON.stringify(value);
	return Object.is(stored, value) || stored === Math.fround(value);
}
