import type { RunEnd } from "../../../storage/history/write/run-ends.ts";
import type { Attribute, Sample, SentSample } from "../attribute.ts";
import { Rounding } from "./rounding.ts";
import { type Frame, isLines, isTick, SERVER_CLOCK } from "./sample-clock.ts";
import { MIN_STEP_MS, SampleRun } from "./sample-run.ts";

/** Range of plausible beat-to-beat intervals, in ms. */
const BEAT_MS = { min: 200, max: 3_000 } as const;

/** A declared rate that differs from the measured rate by more than this fraction is ignored. */
const WRONG_RATE = 0.1;

/** Maximum spacing of samples that arrive individually with the same timestamp, in ms. */
const MAX_STEP_MS = 1_000;

/** A sample that was sent again: its rounded timestamp, and the ring position of its original. */
export interface Resent {
	readonly rounded: number;
	readonly position: number;
}

/** The two open runs of a signal, so that a backlog can arrive between its newest samples. */
export class SignalRuns {
	newest = new SampleRun();
	/** The run of the last sample that was older than the newest one. */
	backlog: SampleRun | null = null;
	/** The largest amount by which a guessed rate has moved a sample, in ms. Null while no timestamp has repeated. */
	spacedMs: number | null = null;
	readonly attribute: Attribute;
	readonly ring: Attribute["ring"];
	readonly rounding = new Rounding(this);

	constructor(attribute: Attribute) {
		this.attribute = attribute;
		this.ring = attribute.ring;
	}

	/** The ends of the open runs that have a sample. */
	get ends(): RunEnd[] {
		const { backlog, newest } = this;
		const ends: RunEnd[] = [];
		if (!Number.isNaN(newest.timestamp)) ends.push([newest.timestamp, newest.time]);
		if (backlog !== null && !Number.isNaN(backlog.timestamp)) ends.push([backlog.timestamp, backlog.time]);
		return ends;
	}

	/** Adds a sample to a run, which becomes one of the two open ones. Returns the sample's time. Hot path. */
	add(run: SampleRun, rounded: number, sent: SentSample, frame: Frame): number {
		const { head } = this.ring;
		if (rounded >= this.newest.rounded) this.newest = run;
		else this.backlog = run;
		const beatMs = this.#beatMs(sent.sample);
		const time =
			rounded > run.rounded
				? run.next(rounded, head, beatMs)
				: run.same(sent.stepMs || beatMs || this.#stepMs(run, frame), head - 1);
		run.timestamp = sent.time;
		run.setSample(sent.sample);
		run.frame = frame.clock.frame;
		if (time === rounded || sent.stepMs || frame.clock === SERVER_CLOCK) return time;
		// The spacing of heartbeats would reveal their values, which not every reader of the amount may see.
		const shownMs = this.attribute.type.type === "rr" ? 0 : Math.abs(time - rounded);
		this.spacedMs = Math.max(this.spacedMs ?? 0, shownMs);
		return time;
	}

	/** Starts again after the newest sample in memory. */
	restart(): void {
		this.newest = new SampleRun(this.ring.lastTime);
		if (this.ring.length > 0) this.newest.sample = this.ring.valueAt(this.ring.head - 1);
		this.backlog = null;
	}

	/** Returns the first time from this one on at which a late sample replaces no other, and reserves it. */
	freeTime(from: number): number {
		let time = from;
		while (this.ring.positionOf(time) !== null) time += MIN_STEP_MS;
		this.newest.time = Math.max(this.newest.time, time);
		return time;
	}

	/** Returns the ring position of a sample's original: the one after the last resent one, or the first with its timestamp. */
	findOriginal(rounded: number, sample: Sample, resent: Resent | null): number | null {
		const { newest, ring } = this;
		if (resent?.rounded === rounded && ring.holds(resent.position + 1, sample)) return resent.position + 1;
		const single = rounded === newest.rounded ? ring.head - 1 : ring.positionOf(rounded);
		const first = newest.packets?.positionOf(rounded) ?? single;
		return ring.holds(first, sample) ? first : null;
	}

	/** Returns the spacing for a sample that has the same timestamp as the previous one. */
	#stepMs(run: SampleRun, frame: Frame): number {
		const { arrived, clock } = frame;
		const { arrivedAt, meta, type } = this.attribute;
		const isSingle = arrived > arrivedAt && clock.frame !== run.frame;
		const hasRate =
			type.delivery !== "event" && (type.shape !== "structured" || meta.samplingRateHz !== null);
		// Events and texts can be simultaneous. Only a clock with whole seconds leaves their times open.
		const singleMs = Math.min(arrived - arrivedAt, MAX_STEP_MS);
		if (!hasRate) return isSingle && isTick(run.timestamp, frame) ? singleMs : MIN_STEP_MS;
		// Lines must get the same times when they are written again.
		const borrowsRate = !isLines(clock.source) && run.packets?.measured.isKnown !== true;
		const measured = (borrowsRate ? this.newest : run).packets?.measured;
		const declaredMs = meta.samplingRateHz === null ? 0 : 1_000 / meta.samplingRateHz;
		const isWrong = measured?.isKnown && Math.abs(measured.ms - declaredMs) > WRONG_RATE * measured.ms;
		if (declaredMs > 0 && !isWrong) return declaredMs;
		if (measured?.isKnown) return measured.ms;
		// The samples arrive individually as they are measured, so their arrival times give the spacing.
		if (isSingle) return singleMs;
		const lastMs = run.packets?.lastMs ?? 0;
		if (lastMs > 0) return lastMs;
		// No rate can be measured before the second packet.
		return type.waveform ? 1_000 / (type.chunkRateHz ?? 1_000 / type.intervalMs) : 1;
	}

	/** Returns the interval in ms that a beat-to-beat (RR) sample contains, or 0 for any other sample. */
	#beatMs(sample: Sample): number {
		const isBeat = this.attribute.type.type === "rr" && typeof sample === "number";
		return isBeat && sample >= BEAT_MS.min && sample <= BEAT_MS.max ? sample : 0;
	}
}
