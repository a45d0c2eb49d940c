import type { AttributeType } from "@sensocto/protocol";
import type { Sample } from "../samples/attribute.ts";
import type { SensorWatcher } from "../samples/sample-listener.ts";
import { SetBackDetector } from "../samples/times/set-back-detector.ts";
import { isBeyond } from "./bounds.ts";
import { levelOf } from "./signal-level.ts";
import type { Crossing, Thresholds } from "./thresholds.ts";

/** An alarm is marked late if its sample is older than this, in ms. */
const LATE_MS = 60_000;

/** Maximum time for which the next frame of a backlog is awaited, in ms. */
const BACKLOG_GAP_MS = 5_000;

/** A frame that is delayed by more than this many ms is a backlog, or its clock has been set back. */
const DELAYED_MS = 2_000;

/** The state of a threshold's limits along a run of samples: crossed since `start`, and for long enough if `holds`. */
type Run = { start: Crossing | null; holds: boolean };
type Samples = { readonly times: number[]; readonly levels: ReturnType<typeof levelOf>[] };

/**
 * Compares every sample of a signal with one threshold's limits, whatever its time.
 *
 * 1. The samples that arrive together raise at most one alarm, and so does a backlog of many frames.
 * 2. Samples that are older than an earlier frame can raise an alarm, but cannot end one.
 * 3. The device's clock only decides whether an alarm is marked late, and how long a limit was crossed.
 */
export class SignalWatch implements SensorWatcher {
	/** Server time minus device time, in ms. */
	offsetMs = 0;
	/** Device time of the newest sample that this node has evaluated since it became responsible. */
	newestTime = Number.NEGATIVE_INFINITY;
	lastValue: number | null = null;
	/** Server times at which the sensor was last online and the signal last had a sample, or watching began. */
	onlineAt: number;
	lastDataAt: number;
	readonly #attributeId: string;
	/** Schedules an evaluation. */
	readonly #wake: () => void;
	readonly #setBack = new SetBackDetector();
	/** The samples since the last evaluation. */
	readonly #new: Samples = { times: [], levels: [] };
	#past: Run = { start: null, holds: false };
	/** Server times: until when a backlog may continue, and when the signal returned within the limits of its alarm. */
	#settlesAt = 0;
	#returnedAt: number | null = null;

	constructor(attributeId: string, now: number, wake: () => void) {
		this.onlineAt = this.lastDataAt = now;
		this.#attributeId = attributeId;
		this.#wake = wake;
	}

	sample(attributeId: string, time: number, type?: AttributeType, sample?: Sample): void {
		if (attributeId !== this.#attributeId) return;
		this.#new.levels.push(type ? levelOf(type, sample) : Number.NaN);
		if (this.#new.times.push(time) === 1) this.#wake();
	}

	/** Returns the new samples that `isSeen` accepts. */
	take(isSeen: (deviceMs: number) => boolean): Samples {
		const seen = this.#new.times.map(isSeen);
		const drain = <T>(values: T[]): T[] => values.splice(0).filter((_, k) => seen[k]);
		return { times: drain(this.#new.times), levels: drain(this.#new.levels) };
	}

	/** Raises and ends the alarm of a threshold's limits. */
	evaluate(thresholds: Thresholds, id: string, { levels, times }: Samples, now: number): void {
		const threshold = thresholds.find(id)!;
		const { alarm, forS, pending } = threshold;
		const active = alarm?.endedAt === null && ["value", "state"].includes(alarm.cause) ? alarm : null;
		const wasSettled = now >= this.#settlesAt;
		if (wasSettled) this.#past = { start: null, holds: false };
		// A late alarm from another node may only have been waiting for the rest of its backlog.
		if (active === null || !Number.isFinite(this.newestTime))
			this.#returnedAt = active?.isLate && (pending || times.length > 0) ? now : null;
		const start = pending && isBeyond(threshold, pending.value!, false) ? pending : null;
		const present: Run = { start, holds: active !== null && this.#returnedAt === null };
		const hasBacklog = times.length > 0 && this.#followClock(times, now);
		let first: Crossing | undefined;
		const elapse = (run: Run, time: number): void => {
			if (run.start === null || time < run.start.at + (forS ?? 0) * 1_000) return;
			if (!present.holds) first ??= { ...run.start, at: run.start.at + (forS ?? 0) * 1_000 };
			Object.assign(run, { start: null, holds: true });
		};
		for (const [k, level] of levels.entries()) {
			const run = times[k]! < this.newestTime ? this.#past : present;
			const state = typeof level === "string" ? level : null;
			const value = state === null ? (level as number) : Number(state === "on" || state === "open");
			const at = Math.round(times[k]! + this.offsetMs);
			if (run === present) this.newestTime = times[k]!;
			if (Number.isNaN(value)) continue;
			if (run === present) this.lastValue = value;
			elapse(run, at);
			if (!isBeyond(threshold, value, run.holds && state === null)) {
				if (run === present && run.holds) this.#returnedAt = now - at > LATE_MS ? at : now;
				Object.assign(run, { start: null, holds: false });
			} else if (!run.holds) run.start ??= { at, value, state };
			elapse(run, at);
		}
		const isSettled = now >= this.#settlesAt;
		// A value counts until the next one, because a door reports only its changes.
		if (isSettled) elapse(present, now);
		if (first !== undefined && !(active?.isLate && hasBacklog && !wasSettled)) {
			const [isLate, at] = now - first.at > LATE_MS ? [true, first.at] : [false, now];
			if (active !== null) thresholds.end(id, now);
			thresholds.raise(id, { ...first, isLate, at, cause: first.state ? "state" : "value" });
		}
		if (present.start !== thresholds.find(id)!.pending) thresholds.setState(id, { pending: present.start });
		const current = first === undefined ? active : thresholds.find(id)!.alarm;
		if (present.holds) this.#returnedAt = null;
		else if (current && (isSettled || !current.isLate))
			thresholds.end(id, Math.max(this.#returnedAt ?? now, current.at));
		else this.#returnedAt ??= now;
	}

	/** Updates the clock offset from a frame's times. Returns whether the frame has late samples. */
	#followClock(times: readonly number[], now: number): boolean {
		const delayMs = now - times.reduce((a, b) => Math.max(a, b));
		const isDelayed = delayMs - this.offsetMs > DELAYED_MS;
		const isSetBack = isDelayed && this.#setBack.isSetBack(delayMs - this.offsetMs, now);
		if (isSetBack) this.newestTime = Number.NEGATIVE_INFINITY;
		if (isSetBack || delayMs < this.offsetMs) this.offsetMs = delayMs;
		if (isSetBack || !isDelayed) this.#setBack.reset();
		const hasBacklog = times.some((time) => now - time - this.offsetMs > LATE_MS);
		if (hasBacklog || now >= this.#settlesAt)
			this.#settlesAt = now + (isDelayed && !isSetBack ? BACKLOG_GAP_MS : 0);
		return hasBacklog;
	}
}
