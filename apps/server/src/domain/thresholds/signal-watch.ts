import {
	type AlarmFacts,
	type AlarmLevel,
	type AlarmLimit,
	type AttributeType,
	alarmLevel,
	crossedSide,
	isOutOfReach,
	levelValue,
	type UncheckedReason,
	whyUnusable,
} from "@sensocto/protocol";
import type { Sample } from "../samples/attribute.ts";
import type { SensorWatcher } from "../samples/sample-listener.ts";
import { isInFuture, ON_TIME_MS } from "../samples/times/sample-clock.ts";
import { activeAlarm, type Crossing, limitOf, type Reading } from "./alarm-state.ts";
import type { Threshold } from "./thresholds.ts";

/** An alarm is marked late if its sample is older than this, in ms. */
export const LATE_MS = 60_000;

/** Maximum time for which the next frame of a backlog is awaited, in ms. */
const BACKLOG_GAP_MS = 5_000;

/** A run of samples beyond one limit: crossed since `start`, and for long enough if `holds`. */
type Run = { start: (Crossing & { readonly limit: AlarmLimit }) | null; holds: boolean };

/** A level is undefined if the device has repeated its last value. */
type Samples = { readonly times: number[]; readonly levels: (AlarmLevel | undefined)[] };

/** A signal's latest sample, with its device time and the server time of its arrival, in ms. */
export interface Latest {
	readonly level: AlarmLevel;
	readonly time: number;
	readonly arrivedAt: number;
}

/**
 * Reduces every sample of a signal, whatever its time, to the facts from which one threshold's state is computed.
 *
 * 1. The samples that arrive together yield at most one crossing, and so does a backlog of many frames.
 * 2. Samples that are older than an earlier frame can yield a crossing, but do not change the last known value.
 * 3. The device's clock only decides whether an alarm is marked late, and how long a limit was crossed.
 */
export class SignalWatch implements SensorWatcher {
	/** Server time minus device time, in ms. */
	offsetMs = 0;
	/** Device time of the newest sample that this node has evaluated since it became responsible. */
	newestTime = Number.NEGATIVE_INFINITY;
	/** The last known value, and the server time at which it arrived or watching began. */
	last: Reading | null = null;
	knownAt: number;
	obstacle: AlarmFacts["obstacle"] = null;
	present: Run = { start: null, holds: false };
	/** Server times: until when a backlog may continue, and when the signal returned within the limits of its alarm. */
	settlesAt = 0;
	returnedAt: number | null = null;
	/** The newest sample that was skipped. */
	skipped: Omit<Latest, "arrivedAt"> | null = null;
	readonly #attributeId: string;
	/** Schedules an evaluation. */
	readonly #wake: () => void;
	/** The samples since the last evaluation. */
	readonly #new: Samples = { times: [], levels: [] };
	/** Whether a value was rejected after the newest sample. */
	#isRejected = false;
	#past: Run = { start: null, holds: false };

	constructor(attributeId: string, now: number, wake: () => void) {
		this.knownAt = now;
		this.#attributeId = attributeId;
		this.#wake = wake;
	}

	sample(attributeId: string, time: number, type?: AttributeType, sample?: Sample, offsetMs?: number): void {
		if (attributeId !== this.#attributeId) return;
		this.offsetMs = offsetMs ?? this.offsetMs;
		this.#isRejected = false;
		this.#new.levels.push(type && alarmLevel(type, sample));
		if (this.#new.times.push(time) === 1) this.#wake();
	}

	rejected(attributeId: string | undefined): void {
		if (attributeId === this.#attributeId) this.#isRejected = true;
	}

	/** Returns the new samples that `isSeen` accepts. */
	take(isSeen: (deviceMs: number) => boolean): Samples {
		const seen = this.#new.times.map(isSeen);
		const drain = <T>(values: T[]): T[] => values.splice(0).filter((_, k) => seen[k]);
		return { times: drain(this.#new.times), levels: drain(this.#new.levels) };
	}

	/** Discards the new samples, except for the newest one, from which {@link restart} continues. */
	skip(now: number): void {
		const { levels, times } = this.take(() => true);
		this.#isRejected = false;
		if (times.length > 0) this.#followClock(times, now);
		for (const [k, level] of levels.entries()) {
			if (level === undefined || times[k]! < this.newestTime) continue;
			this.newestTime = times[k]!;
			this.skipped = { level, time: this.newestTime };
			this.knownAt = now;
		}
	}

	/** Starts checking again after samples were skipped. */
	restart(latest: Latest | null, isSeen: (deviceMs: number) => boolean, now: number): void {
		// After a clock was set back, the sample with the latest time is not the newest one.
		const newest = latest && (this.skipped ?? latest);
		const unusable = newest && isSeen(newest.time) ? whyUnusable(newest.level) : "no_value";
		this.last = unusable === null ? readingOf(newest!.level, newest!.time) : null;
		this.obstacle = unusable && { reason: unusable, since: now };
		this.knownAt = now;
		this.skipped = null;
	}

	/** Continues from a state that another node or an earlier run has computed. */
	resume(threshold: Threshold, latest: Latest | null, now: number): void {
		const { noDataS, pending, reason, version } = threshold;
		const active = activeAlarm(threshold);
		if (!Number.isFinite(this.newestTime)) this.skipped = null;
		this.alignRun(threshold);
		const limit = this.present.start?.limit ?? null;
		this.returnedAt = null;
		if (active?.cause === "no_data" && !active.reason)
			this.knownAt = Math.min(this.knownAt, active.at - (noDataS ?? 0) * 1_000);

		const unusable = latest ? whyUnusable(latest.level) : "no_value";
		const reading = latest && unusable === null ? readingOf(latest.level, latest.time) : null;
		const isFirstCheck =
			(version === 0 && active === null) || isOutOfReach(reason) || reason === "other_unit";
		// The latest value comes from the history or a mirror, and may be older than the state.
		const arrivedAt = latest?.arrivedAt ?? 0;
		const isOlder = limit !== null && arrivedAt < this.present.start!.at;
		const agrees =
			reading && !isOlder && crossedSide(threshold, reading.value!, limit) === (limit?.side ?? null);
		if (isFirstCheck) this.last = reading;
		else if (reason !== null) this.last = null;
		else this.last = agrees ? reading : (pending ?? active);

		const cause = isFirstCheck ? unusable : (reason ?? (arrivedAt > version ? unusable : null));
		this.obstacle = cause && { reason: cause, since: active?.reason ? Number.NEGATIVE_INFINITY : now };
	}

	/** Sets the present run to that of the threshold's pending crossing or active alarm. */
	alignRun(threshold: Threshold): void {
		const crossing = threshold.pending ?? activeAlarm(threshold);
		const limit = crossing && limitOf(threshold, crossing);
		this.present = {
			start: limit && { ...crossing!, limit },
			holds: limit !== null && threshold.pending === null,
		};
	}

	/** Gives a device that has returned the time to send a value, so that its old one raises no alarm. */
	reconnected(threshold: Threshold, now: number): void {
		this.knownAt = now;
		this.obstacle &&= { ...this.obstacle, since: now };
		if (crossedSide(threshold, this.last?.value ?? Number.NaN) !== null) this.forget("no_value", now);
	}

	/** Discards the last known value. */
	forget(reason: UncheckedReason, since: number): void {
		this.last = null;
		this.#block(reason, since);
	}

	/** Updates the facts. Returns the first new crossing among the samples that has lasted long enough, even if it has ended. */
	read(threshold: Threshold, { levels, times }: Samples, now: number): Crossing | undefined {
		const { present } = this;
		const forMs = (threshold.forS ?? 0) * 1_000;
		const hasLimits = (threshold.above ?? threshold.below) !== null;
		const isLate = activeAlarm(threshold)?.isLate === true;
		const wasSettled = now >= this.settlesAt;
		if (wasSettled) this.#past = { start: null, holds: false };
		if (present.start && !present.holds && threshold[present.start.limit.side] !== present.start.limit.value)
			present.start = null;
		// A late alarm from another node may only have been waiting for the rest of its backlog.
		if (isLate && present.holds && times.length > 0 && !Number.isFinite(this.newestTime))
			Object.assign(present, { start: null, holds: false });
		const hasBacklog = times.length > 0 && this.#followClock(times, now);
		let first: Crossing | undefined;
		let newest = -1;
		const elapse = (run: Run, time: number): void => {
			if (run.start === null || run.holds || time < run.start.at + forMs) return;
			if (!present.holds) first ??= run.start;
			run.holds = true;
		};
		for (let k = 0; k < levels.length; k++) {
			const level = levels[k];
			const time = times[k]!;
			const run = time < this.newestTime ? this.#past : present;
			const unusable = level === undefined ? (this.obstacle?.reason ?? null) : whyUnusable(level);
			if (run === present) this.newestTime = time;
			if (unusable === null || unusable === "no_value" || (unusable === "not_a_number" && !hasLimits))
				this.knownAt = now;
			if (run === present) this.#block(unusable, now);
			if (level === undefined || unusable !== null) continue;
			if (run === present) newest = k;
			const at = Math.round(time + this.offsetMs);
			elapse(run, at);
			this.#follow(run, threshold, level, time, at, now);
			elapse(run, at);
		}
		if (newest >= 0) this.last = readingOf(levels[newest]!, times[newest]!);
		// Without a new value, the last one is compared again, because the limits may have changed.
		else if (this.last?.value != null)
			this.#follow(present, threshold, this.last.state ?? this.last.value, this.last.sampleTime, now, now);
		// Text is an ordinary value unless the threshold has limits.
		if (!hasLimits && this.obstacle?.reason === "not_a_number")
			this.obstacle = { ...this.obstacle, since: now };
		if (this.#isRejected) this.#block("rejected_value", now);
		this.#isRejected = false;
		return isLate && hasBacklog && !wasSettled ? undefined : first;
	}

	/** Starts a new run if a value is on another side of the limits. `at` is the sample's time on the server's clock. */
	#follow(
		run: Run,
		threshold: Threshold,
		level: AlarmLevel,
		time: number | undefined,
		at: number,
		now: number,
	): void {
		const limit = run.start?.limit;
		const side = crossedSide(
			threshold,
			levelValue(level),
			run.holds && typeof level === "number" ? limit : null,
		);
		if (side === (limit?.side ?? null)) return;
		if (run === this.present && run.holds) this.returnedAt = now - at > LATE_MS ? at : now;
		run.start = side && { ...readingOf(level, time), at, limit: { side, value: threshold[side]! } };
		run.holds = false;
	}

	#block(reason: UncheckedReason | null, now: number): void {
		if (reason !== this.obstacle?.reason)
			this.obstacle = reason && { reason, since: this.obstacle?.since ?? now };
	}

	/** Follows a clock that was set back. Returns whether the frame has late samples. */
	#followClock(times: readonly number[], now: number): boolean {
		const delayMs = now - times.reduce((a, b) => Math.max(a, b));
		const isDelayed = delayMs - this.offsetMs > ON_TIME_MS;
		if (isInFuture(this.newestTime, this.offsetMs, now)) this.newestTime = Number.NEGATIVE_INFINITY;
		const hasBacklog = times.some((time) => now - time - this.offsetMs > LATE_MS);
		if (hasBacklog || now >= this.settlesAt) this.settlesAt = now + (isDelayed ? BACKLOG_GAP_MS : 0);
		return hasBacklog;
	}
}

function readingOf(level: AlarmLevel, sampleTime: number | undefined): Reading {
	return { value: levelValue(level), state: typeof level === "string" ? level : null, sampleTime };
}
