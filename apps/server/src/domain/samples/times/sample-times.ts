import type { AttributeType, JsonValue } from "@sensocto/protocol";
import type { Sample } from "../attribute.ts";
import type { AttributeRing } from "../attribute-ring.ts";
import { quantiseTime } from "../sample-chunk.ts";
import { MovedPoints } from "./moved-points.ts";
import { isEqual, ResentSamples } from "./resent-samples.ts";
import { isInFuture, ON_TIME_MS, type SampleClock, SERVER_CLOCK } from "./sample-clock.ts";
import { MIN_STEP_MS, SampleRun } from "./sample-run.ts";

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

/** Timestamps that are closer together than this (ms) keep their fractions. Rounding errors make 1 ms slightly less. */
const CLOSE_MS = 0.998;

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
 * Assigns each sample of an attribute its final time. Storage and delivery identify samples by that time.
 *
 * Invariants:
 * 1. A sample keeps its timestamp. It loses the fraction unless a neighbour is less than a millisecond away. Each form
 *    of timestamp is rounded or truncated as in every release, so that a repeated sample finds its stored original.
 * 2. Samples with one timestamp are spaced: heartbeats by their own intervals, others by the declared or measured rate.
 *    The same rules apply to the newest samples and to a backlog.
 * 3. A sample with the timestamp and value of an earlier frame's sample is a duplicate. But a clock with whole seconds
 *    repeats its newest timestamp, so that needs a reconnect, older samples just before it, or a source of `points`.
 * 4. A late sample with another value replaces the one at its time, unless that time may not be the one that was sent.
 * 5. When the clock is set back, the in-memory samples are shifted with it, so that their age stays the same.
 */
export class SampleTimes {
	/** The largest amount by which a guessed rate has moved a sample, in ms. Null while no timestamp has repeated. */
	spacedMs: number | null = null;
	/** A time just after the newest sample that was stored before this attribute was in memory, in ms. */
	storedUntil = Number.NEGATIVE_INFINITY;
	readonly #attribute: TimedAttribute;
	readonly #resent: ResentSamples;
	#moved: MovedPoints | null = null;
	#newest = new SampleRun();
	/** The run of late samples, with its last sample and that sample's frame. */
	#backlog: { readonly run: SampleRun; readonly sample: Sample; readonly frame: number } | null = null;
	#clock: SampleClock | null = null;
	#setting = 0;
	/** The last timestamp, with its fraction. */
	#reported = Number.NaN;
	/** The frame of the last sample that was no duplicate. */
	#storedFrame = -1;
	/** Whether a timestamp has had a fraction, and whether one has kept it. */
	#hasFractions = false;
	#keepsFractions = false;
	/** The range of times at which late samples have replaced others. The ring still has the old values there. */
	#replaced: { readonly from: number; readonly to: number } | null = null;
	/** Whether the previous sample was older than the newest one. */
	#wasLate = false;

	constructor(attribute: TimedAttribute) {
		this.#attribute = attribute;
		this.#resent = new ResentSamples(attribute.ring);
	}

	/** Whether samples share timestamps and their rate is not yet known, so that arrival times may give their spacing. */
	get usesArrivalTimes(): boolean {
		return this.#newest.packets?.measured.isKnown === false;
	}

	/** Ring position of the sample that the last duplicate repeated, or -1 if it is no longer in memory. */
	get duplicateOf(): number {
		return this.#resent.position;
	}

	/**
	 * Returns the time to assign to a sample in ms, or NaN if the sample is a duplicate. Hot path.
	 *
	 * @param reported The sample's timestamp, as its clock has resolved it.
	 * @param arrived Server time in ms.
	 * @param gapMs The distance to the attribute's next timestamp in the frame, or Infinity if there is none.
	 * @param stepMs The interval from the previous sample in the same chunk, if the chunk specifies it; otherwise 0.
	 * @param rounds Whether a needless fraction is rounded instead of truncated.
	 */
	place(
		reported: number,
		sample: Sample,
		arrived: number,
		clock: SampleClock,
		gapMs = Number.POSITIVE_INFINITY,
		stepMs = 0,
		rounds = false,
	): number {
		const resumes = this.#clock === null && clock.source === "numbered";
		// The previous sample is no longer in memory, and may be a neighbour.
		const mayTouchStored = resumes && reported < this.storedUntil && this.#attribute.ring.length === 0;
		const own = this.#withoutFraction(reported, mayTouchStored ? MIN_STEP_MS : gapMs, rounds);
		const sent = this.#hasFractions ? this.#afterPredecessor(own, reported) : own;
		const newest = this.#newest;
		const isSameClock = clock === this.#clock && clock.setting === this.#setting;
		const isPoint = clock.source === "points";
		if (isPoint && this.#moved?.has(reported, sample, clock.frame)) {
			this.#resent.position = -1;
			return Number.NaN;
		}
		// Among close timestamps, a retried point can have other neighbours, and thus keep a fraction that it loses now.
		const isInexact = isPoint && this.#keepsFractions && own !== quantiseTime(reported);
		const isNext = own > newest.time && own >= newest.overlapsUntil && newest.packets === null;
		if (isNext && isSameClock && !isInexact) {
			newest.reported = reported;
			newest.sent = sent;
			newest.time = sent;
			this.#storedFrame = clock.frame;
			this.#resent.position = -1;
			this.#wasLate = false;
			return sent;
		}
		if (resumes) this.#continueStoredRun(sent, gapMs === 0);
		const time = this.#resolve(sent, sample, arrived, clock, stepMs);
		this.#wasLate = sent < this.#newest.sent;
		this.#clock = clock;
		this.#setting = clock.setting;
		if (Number.isNaN(time)) return time;
		this.#storedFrame = clock.frame;
		if (isPoint && (time !== own || isInexact)) {
			this.#moved ??= new MovedPoints();
			this.#moved.add(reported, sample, clock.frame, arrived);
		}
		if (time !== sent && stepMs === 0 && clock !== SERVER_CLOCK) this.#recordSpacing(time - sent);
		return time;
	}

	/**
	 * Resumes from the newest sample in the ring, whose time another node assigned. Otherwise, samples that the device
	 * resends would get new times and be stored twice.
	 */
	continueFromRing(): void {
		this.#newest = new SampleRun(this.#attribute.ring.lastTime);
		this.#clock = null;
	}

	/** Removes a timestamp's fraction, unless a neighbour needs it. Whole milliseconds take less space in the history. */
	#withoutFraction(reported: number, gapMs: number, rounds: boolean): number {
		const previous = this.#reported;
		const whole = rounds ? Math.round(reported) : Math.floor(reported);
		this.#reported = reported;
		if (whole === reported && !this.#hasFractions) return reported;
		const backlog = this.#backlog?.run;
		if (reported === this.#newest.reported) return this.#newest.sent;
		if (reported === backlog?.reported) return backlog.sent;
		if (whole === reported) {
			const isTaken = wasTruncatedTo(this.#newest, whole) || wasTruncatedTo(backlog, whole);
			return isTaken ? whole + MIN_STEP_MS : whole;
		}
		this.#hasFractions = true;
		const hasNeighbour =
			isClose(gapMs) ||
			isClose(reported - previous) ||
			isClose(reported - this.#newest.reported) ||
			(backlog !== undefined && isClose(reported - backlog.reported));
		this.#keepsFractions ||= hasNeighbour;
		const exact = quantiseTime(reported);
		const mayBeRepeated = this.#keepsFractions && reported < this.#newest.sent;
		return hasNeighbour || (mayBeRepeated && this.#resent.isTaken(exact)) ? exact : whole;
	}

	/** Keeps a sample behind an earlier one that was rounded up, because it seemed to have no neighbour. */
	#afterPredecessor(own: number, reported: number): number {
		const backlog = this.#backlog?.run;
		if (isOvertaken(this.#newest, own, reported)) return this.#newest.sent + MIN_STEP_MS;
		if (backlog !== undefined && isOvertaken(backlog, own, reported)) return backlog.sent + MIN_STEP_MS;
		return own;
	}

	/** Samples that shared timestamps before a restart may have run ahead. The next ones must not get their times. */
	#continueStoredRun(sent: number, isPacket: boolean): void {
		const newest = this.#newest;
		const isRecent = this.storedUntil - sent < ON_TIME_MS;
		if (isPacket && isRecent) newest.time = Math.max(newest.time, this.storedUntil);
		// A later sample, such as a shifted one, hides how far they ran.
		else if (isPacket) newest.overlapsUntil = sent + ON_TIME_MS;
		// A single sample may be the last of a packet or a late one, so it stays near its timestamp.
		else if (isRecent) newest.overlapsUntil = this.storedUntil;
	}

	#resolve(sent: number, sample: Sample, arrived: number, clock: SampleClock, stepMs: number): number {
		const { ring } = this.#attribute;
		const isSet = clock.setting !== this.#setting;
		if (isSet && sent < this.#newest.sent && isInFuture(this.#newest.sent, clock.offsetMs, arrived))
			this.#followSetBack(sent, arrived);
		const newest = this.#newest;
		if (sent > newest.sent) {
			this.#resent.position = -1;
			newest.reported = this.#reported;
			return newest.next(sent, ring.head, this.#beatMs(sample));
		}
		if (this.#isDuplicate(sent, sample, clock)) return Number.NaN;
		if (sent < newest.sent) return this.#placeLate(sent, sample, arrived, clock, stepMs);
		return newest.same(stepMs || this.#typicalStepMs(newest, sample, arrived), ring.head - 1);
	}

	#isDuplicate(sent: number, sample: Sample, clock: SampleClock): boolean {
		const newest = this.#newest;
		const first = newest.packets?.positionOf(sent);
		const isSameClock = clock === this.#clock;
		const isStoredFrame = isSameClock && clock.frame === this.#storedFrame;
		if (sent < newest.sent) {
			const continuesPacket = isStoredFrame && sent === this.#backlog?.run.sent;
			const isReplaced = this.#isReplaced(sent);
			if (isReplaced) this.#resent.position = -1;
			return !continuesPacket && !isReplaced && this.#resent.find(sent, sample, first);
		}
		const own = first ?? this.#attribute.ring.head - 1;
		// Late points that found their times taken can lie behind the point with the newest timestamp.
		if (clock.source === "points" && !isStoredFrame)
			return this.#resent.findFrom(own, sample) || this.#resent.find(sent, sample, undefined);
		const endsBacklog = this.#wasLate && !this.#resent.isUnderway;
		if (endsBacklog) return this.#resent.findFrom(own, sample);
		// A numbered batch is resent only if it was not stored. Its first sample can repeat one that another node has mirrored.
		const isBack = clock.source === "numbered" ? this.#clock === null : !isSameClock;
		const isResending = isBack || this.#resent.isUnderway;
		if (isResending && this.#resent.find(sent, sample, own)) return true;
		this.#resent.position = -1;
		return false;
	}

	/** Returns the time of a sample that is older than the newest one, or NaN if it repeats the previous such sample. */
	#placeLate(sent: number, sample: Sample, arrived: number, clock: SampleClock, stepMs: number): number {
		const last = this.#backlog;
		const isTogether = sent === last?.run.sent;
		const isLaterFrame = clock.frame !== last?.frame;
		if (isTogether && isLaterFrame && isEqual(last.sample, sample)) return Number.NaN;
		// After a correction, the same timestamp corrects again. After a new sample, it continues a packet.
		const corrects = isTogether && isLaterFrame && this.#isReplaced(sent);
		const run = last !== null && sent >= last.run.sent && !corrects ? last.run : new SampleRun();
		run.reported = this.#reported;
		this.#backlog = { run, sample, frame: clock.frame };
		let time =
			isTogether && !corrects
				? run.same(stepMs || this.#typicalStepMs(run, sample, arrived), -1)
				: run.next(sent, -1, this.#beatMs(sample));
		const mayReplace = time === sent && this.#isOwnTime(sent);
		if (mayReplace && this.#resent.isTaken(time)) {
			const { from = time, to = time } = this.#replaced ?? {};
			this.#replaced = { from: Math.min(from, time), to: Math.max(to, time) };
		}
		while (!mayReplace && this.#resent.isTaken(time)) time += MIN_STEP_MS;
		this.#newest.time = Math.max(this.#newest.time, time);
		return time;
	}

	#isReplaced(time: number): boolean {
		const range = this.#replaced;
		return range !== null && time >= range.from && time <= range.to && this.#resent.isTaken(time);
	}

	/** Returns whether a sample that is stored at this time was also sent with it. */
	#isOwnTime(time: number): boolean {
		const { packets } = this.#newest;
		return !this.#hasFractions && (packets === null || packets.positionOf(time) !== undefined);
	}

	#followSetBack(sent: number, arrived: number): void {
		const { arrivedAt, intervalMs, ring } = this.#attribute;
		const goneMs = arrived - arrivedAt;
		const beforeMs = goneMs < SEAMLESS_MS ? Math.min(intervalMs, SEAMLESS_MS) : goneMs;
		this.#attribute.moveTimes(Math.floor(sent - Math.max(1, beforeMs) - ring.lastTime));
		this.#newest = new SampleRun(ring.lastTime);
		this.#backlog = null;
		this.#replaced = null;
	}

	/** The spacing of heartbeats would reveal their values, which not every reader of the amount may see. */
	#recordSpacing(byMs: number): void {
		const shownMs = this.#attribute.type.type === "rr" ? 0 : Math.abs(byMs);
		this.spacedMs = Math.max(this.spacedMs ?? 0, shownMs);
	}

	/** Returns the spacing for a sample that has the same timestamp as the previous one. */
	#typicalStepMs(run: SampleRun, sample: Sample, arrived: number): number {
		const { arrivedAt, meta, type } = this.#attribute;
		const beatMs = this.#beatMs(sample);
		if (beatMs > 0) return beatMs;
		const measured = (run.packets?.measured.isKnown ? run : this.#newest).packets?.measured;
		const declaredMs = meta.samplingRateHz === null ? 0 : 1_000 / meta.samplingRateHz;
		const isWrong = measured?.isKnown && Math.abs(measured.ms - declaredMs) > WRONG_RATE * measured.ms;
		if (declaredMs > 0 && !isWrong) return declaredMs;
		if (measured?.isKnown) return measured.ms;
		// The samples arrive individually as they are measured, so their arrival times give the spacing.
		if (arrived > arrivedAt) return Math.min(arrived - arrivedAt, MAX_STEP_MS);
		const lastMs = run.packets?.lastMs ?? 0;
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

function isClose(distanceMs: number): boolean {
	return distanceMs !== 0 && Math.abs(distanceMs) < CLOSE_MS;
}

/** Returns whether a run's last sample has an earlier timestamp, but was rounded up to a sample's time or beyond it. */
function isOvertaken(run: SampleRun, own: number, reported: number): boolean {
	return run.reported < reported && run.sent >= own && run.sent - run.reported > MIN_STEP_MS;
}

/** Returns whether a run's last sample has this time only because it lost its fraction. */
function wasTruncatedTo(run: SampleRun | undefined, time: number): boolean {
	return run?.sent === time && run.reported > time;
}
