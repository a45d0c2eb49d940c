import {
	type AlarmFacts,
	type AlarmLevel,
	type AlarmStatus,
	type AttributeType,
	alarmLevel,
	crossedSide,
	isOutOfReach,
	levelValue,
	type UncheckedReason,
	whyUnusable,
} from "@sensocto/protocol";
import type { RemovalRange } from "../../storage/history/removal/move-samples.ts";
import type { Sample } from "../samples/attribute.ts";
import type { SensorWatcher } from "../samples/sample-listener.ts";
import { isInFuture, ON_TIME_MS } from "../samples/times/sample-clock.ts";
import type { SensorRecord } from "../sensor-index/sensor-record.ts";
import type { DeletedSamples } from "../sensor-index/sources.ts";
import { activeAlarm, type Crossing, changedAt, readingOf } from "./alarm-state.ts";
import { afterShift, isDeleted, type ShiftedSamples } from "./deleted-quotes.ts";
import type { Downtime } from "./downtime.ts";
import { LATE_MS, LimitRuns } from "./limit-runs.ts";
import { type Findings, isSilence } from "./record-status.ts";
import { earlierNewestTime, type Latest, latestFor } from "./signal-level.ts";
import type { Barrier } from "./threshold-access.ts";
import type { Threshold } from "./thresholds.ts";

/** Maximum time for which the next frame of a backlog is awaited, in ms. */
const BACKLOG_GAP_MS = 5_000;

type Samples = { readonly times: number[]; readonly levels: AlarmLevel[] };

/** The circumstances of one evaluation. Times are server times in ms, and the age of each leaves out downtime. */
export interface Observation {
	readonly threshold: Threshold;
	readonly record: SensorRecord | undefined;
	/** Why the samples must be skipped. */
	readonly barrier: Barrier | "other_unit" | null;
	/** Whether the threshold's owner may see the sample with a device time. */
	readonly isSeen: (deviceMs: number) => boolean;
	/** Whether this node evaluates the threshold even without new samples. */
	readonly isResponsible: boolean;
	readonly isOffline: boolean;
	/** When the sensor was last online, or watching began. */
	readonly onlineAt: number;
	/** When the sensor last sent anything, or 0 if that is not known. */
	readonly sensorSeenAt: number;
	readonly now: number;
}

/**
 * Reduces every sample of a signal, whatever its time, to the facts from which one threshold's state is computed.
 *
 * 1. The samples that arrive together yield at most one crossing, and so does a backlog of many frames.
 * 2. Samples that are older than an earlier frame, also one from before a restart, can yield a crossing, but do not
 *    change the last known value.
 * 3. The device's clock only decides whether an alarm is marked late, and how long a limit was crossed.
 * 4. The watch continues from the stored facts whenever another node or run has changed the state, and restarts from the
 *    newest sample when a barrier is lifted.
 */
export class SignalWatch implements SensorWatcher {
	readonly #attributeId: string;
	/** Schedules an evaluation. */
	readonly #wake: () => void;
	readonly #runs = new LimitRuns();
	readonly #downtime: Downtime;
	/** The version of the state to which the facts belong. Null while another node evaluates the threshold. */
	#version: number | null = null;
	/** The samples since the last evaluation. */
	readonly #new: Samples = { times: [], levels: [] };
	/** Whether a value was rejected after the newest sample. */
	#isRejected = false;
	/** Server time minus device time, in ms. */
	#offsetMs = 0;
	/** Device time of the newest sample that this node has evaluated since it became responsible. */
	#newestTime = Number.NEGATIVE_INFINITY;
	#last: Crossing | null = null;
	#obstacle: AlarmFacts["obstacle"] = null;
	/** Server time until which a backlog may continue. */
	#settlesAt = 0;
	/** The newest sample that was skipped. */
	#skipped: Omit<Latest, "arrivedAt"> | null = null;
	/** The time of the last known value, once that is deleted. */
	#deletedTime: number | undefined;

	constructor(attributeId: string, downtime: Downtime, wake: () => void) {
		this.#downtime = downtime;
		this.#attributeId = attributeId;
		this.#wake = wake;
	}

	/** Starts with the newest sample that this node has accepted. */
	seed(record: SensorRecord | undefined): void {
		const { arrivedAt = 0, ring, type } = (record?.sensor && record.store?.get(this.#attributeId)) ?? {};
		// The signals of one sensor can have different clocks.
		this.#offsetMs = ring?.length ? arrivedAt - ring.lastTime : (record?.clockOffsetMs ?? 0);
		if (ring?.length) this.sample(this.#attributeId, ring.lastTime, type!, ring.valueAt(ring.head - 1));
	}

	sample(attributeId: string, time: number, type: AttributeType, sample: Sample, offsetMs?: number): void {
		if (attributeId !== this.#attributeId) return;
		this.#offsetMs = offsetMs ?? this.#offsetMs;
		this.#isRejected = false;
		this.#new.levels.push(alarmLevel(type, sample));
		if (this.#new.times.push(time) === 1) this.#wake();
	}

	rejected(attributeId: string | undefined): void {
		if (attributeId === this.#attributeId) this.#isRejected = true;
	}

	/** Reads the new samples. Returns null if another node evaluates the threshold. */
	observe(observation: Observation): Findings | null {
		const { barrier, isOffline, isResponsible, isSeen, now, onlineAt, record, threshold } = observation;
		const isBlocked = barrier !== null;
		if (isBlocked) this.#skip(now);
		const samples = this.#take(isSeen);
		const hasData = samples.times.length > 0;
		if (!hasData && !Number.isFinite(this.#newestTime))
			this.#offsetMs = record?.clockOffsetMs ?? this.#offsetMs;
		if (!hasData && !isResponsible) {
			this.#version = null;
			this.#newestTime = Number.NEGATIVE_INFINITY;
			return null;
		}

		if (this.#version !== threshold.version) this.#load(observation);
		if (!isOffline && activeAlarm(threshold)?.cause === "offline") this.#reconnected(threshold, now);
		// A visiting device leaves its room some time after it disconnects. That must not postpone the notification.
		if (isBlocked) this.#forget(barrier, threshold.onOffline ? onlineAt : now);
		else if (isBarrier(this.#obstacle?.reason)) this.#restart(observation);
		const { crossing, hasValue } = this.#read(observation, samples);
		return {
			crossing,
			hasValue,
			last: this.#last,
			obstacle: this.#obstacle,
			run: this.#runs.present,
			returnedAt: this.#runs.returnedAt,
			isSettling: now < this.#settlesAt,
		};
	}

	/** Continues from the state that was recorded for the last observation. */
	recorded(threshold: Threshold, status: AlarmStatus, isBacklogAwaited: boolean): void {
		if (!isBacklogAwaited) this.#runs.clearReturn();
		// A value that is too old to decide the state does not start a run either.
		if (isSilence(status) || status.state === "cannot_check") this.#runs.align(threshold);
		else if (status.state === "firing") this.#runs.hold();
		this.#keepUpWith(threshold);
	}

	/** Continues from a state whose quotes this node has changed. */
	requoted(threshold: Threshold): void {
		this.#runs.align(threshold);
		this.#keepUpWith(threshold);
	}

	/** Leaves an interruption of this node out of the grace period. @param lostMs see `Downtime.check` */
	excuse(lostMs: number): void {
		this.#obstacle &&= { ...this.#obstacle, since: this.#obstacle.since + lostMs };
		this.#settlesAt += lostMs;
	}

	/** Discards the values that are deleted. */
	forgetSamples(threshold: Threshold, deleted: DeletedSamples, now: number): void {
		const last = this.#last;
		if (isDeleted(threshold, last, deleted)) {
			this.#forget("no_value", now);
			this.#deletedTime = last!.sampleTime;
		}
		this.#skipped = null;
	}

	/** Moves the time of the last known value with its sample. */
	followShift(shift: ShiftedSamples): void {
		this.#last &&= afterShift(this.#last, this.#last.at, shift);
	}

	/** Reads the signal's newest sample again if it was rescaled, restored or imported. That is no arrival. */
	followValues(
		{ fromMs, toMs }: RemovalRange,
		{ barrier, isSeen, now, record, threshold }: Observation,
	): void {
		const isEdited = (time: number): boolean => time >= Math.floor(fromMs) && Math.floor(time) <= toMs;
		if (this.#skipped !== null && isEdited(this.#skipped.time)) this.#skipped = null;
		const latest = latestFor(threshold, record);
		if (barrier !== null || latest === null || !isEdited(latest.time) || !isSeen(latest.time)) return;
		// After a clock was set back, the sample with the latest time is not the newest one.
		if (whyUnusable(latest.level) !== null || isInFuture(latest.time, this.#offsetMs, now)) return;
		// A formula is computed again after a deletion, but the result before a deleted one is not the present value.
		if (record?.formula && this.#last === null && latest.time + 1 < (this.#deletedTime ?? 0)) return;
		if (this.#obstacle?.reason === "no_value") this.#obstacle = null;
		else if (this.#last === null || latest.time < Math.floor(this.#last.sampleTime ?? 0)) return;
		this.#last = { ...readingOf(latest.level, latest.time), at: latest.arrivedAt };
	}

	#keepUpWith({ version }: Threshold): void {
		if (this.#version !== null) this.#version = version;
	}

	/** Returns the new samples that `isSeen` accepts. */
	#take(isSeen: (deviceMs: number) => boolean): Samples {
		const seen = this.#new.times.map(isSeen);
		const drain = <T>(values: T[]): T[] => values.splice(0).filter((_, k) => seen[k]);
		return { times: drain(this.#new.times), levels: drain(this.#new.levels) };
	}

	/** Discards the new samples, except for the newest one, from which `#restart` continues. */
	#skip(now: number): void {
		const { levels, times } = this.#take(() => true);
		this.#isRejected = false;
		if (times.length > 0) this.#followClock(times, now);
		for (const [k, level] of levels.entries()) {
			if (times[k]! < this.#newestTime) continue;
			this.#newestTime = times[k]!;
			this.#skipped = { level, time: this.#newestTime };
		}
	}

	/** Starts checking from the newest sample, because the earlier ones were skipped or precede the threshold. */
	#restart({ isSeen, now, record, threshold }: Observation): void {
		const latest = latestFor(threshold, record);
		// The unknown result that marks the deletion of a formula's input is discarded when the input is restored.
		if (record?.formula && this.#obstacle?.reason === "sensor_gone") this.#skipped = null;
		// After a clock was set back, the sample with the latest time is not the newest one.
		const newest = latest && (this.#skipped ?? latest);
		const unusable = newest && isSeen(newest.time) ? whyUnusable(newest.level) : "no_value";
		this.#last = unusable === null ? { ...readingOf(newest!.level, newest!.time), at: now } : null;
		this.#obstacle = unusable && { reason: unusable, since: now };
		this.#skipped = null;
	}

	/** Continues from the facts that another node or an earlier run has stored. */
	#load(observation: Observation): void {
		const { now, threshold } = observation;
		const { last, obstacle, version } = threshold;
		if (!Number.isFinite(this.#newestTime)) this.#skipped = null;
		this.#version = version;
		this.#runs.align(threshold);
		this.#runs.clearReturn();
		this.#last = last;
		const lostMs = this.#downtime.since(version);
		this.#obstacle = obstacle && { ...obstacle, since: Math.min(now, obstacle.since + lostMs) };
		if (changedAt(threshold) === null && activeAlarm(threshold) === null) this.#restart(observation);
		else if (obstacle === null) this.#refresh(observation);
	}

	/** A value that changes no state is not stored with it, so the signal's newest sample may be a later one. */
	#refresh({ isSeen, now, record, threshold }: Observation): void {
		const latest = latestFor(threshold, record);
		if (latest === null || !isSeen(latest.time) || whyUnusable(latest.level) !== null) return;
		// The history or a mirror may lag behind the state.
		const last = this.#last;
		if (last !== null && latest.time !== last.sampleTime) {
			if (latest.arrivedAt < last.at) return;
			// Such a sample arrived before the server's clock was set back, and the stored one after that.
			if (isInFuture(latest.arrivedAt, 0, now) && last.at <= now) return;
		}
		const limit = this.#runs.present.start?.limit;
		const isSameSide = crossedSide(threshold, levelValue(latest.level), limit) === (limit?.side ?? null);
		if (isSameSide) this.#last = { ...readingOf(latest.level, latest.time), at: latest.arrivedAt };
	}

	/** Gives a device that has returned the time to send a value, so that its old one raises no alarm. */
	#reconnected(threshold: Threshold, now: number): void {
		this.#obstacle &&= { ...this.#obstacle, since: now };
		if (crossedSide(threshold, this.#last?.value ?? Number.NaN) !== null) this.#forget("no_value", now);
	}

	/** Discards the last known value. */
	#forget(reason: UncheckedReason, since: number): void {
		this.#last = null;
		this.#deletedTime = undefined;
		this.#block(reason, since);
	}

	/** Updates the facts with new samples. */
	#read(
		{ now, record, threshold }: Observation,
		{ levels, times }: Samples,
	): Pick<Findings, "crossing" | "hasValue"> {
		const runs = this.#runs;
		const hasLimits = (threshold.above ?? threshold.below) !== null;
		const isLate = activeAlarm(threshold)?.isLate === true;
		const wasSettled = now >= this.#settlesAt;
		if (wasSettled) runs.clearPast();
		runs.dropEdited(threshold);
		const isFirstFrame = times.length > 0 && !Number.isFinite(this.#newestTime);
		// A late alarm from another node may only have been waiting for the rest of its backlog.
		if (isFirstFrame && isLate && runs.present.holds) runs.clearPresent();
		if (isFirstFrame) this.#newestTime = earlierNewestTime(record, this.#attributeId);
		const hasBacklog = times.length > 0 && this.#followClock(times, now);
		let first: Crossing | undefined;
		let newest = -1;
		let hasValue = false;
		for (let k = 0; k < levels.length; k++) {
			const level = levels[k]!;
			const time = times[k]!;
			const isNewest = time >= this.#newestTime;
			const unusable = whyUnusable(level);
			if (isNewest) this.#newestTime = time;
			hasValue ||= unusable === null || (unusable === "not_a_number" && !hasLimits);
			if (isNewest) this.#block(unusable, now);
			if (unusable !== null) continue;
			if (isNewest) newest = k;
			const at = Math.round(time + this.#offsetMs);
			// A formula's result is computed again when one of its inputs arrives late.
			if (!isNewest && record?.formula && runs.isReported(at)) {
				runs.clearPast();
				continue;
			}
			const crossing = runs.add(threshold, { level, time, at }, isNewest, now);
			const hasWaited = record?.late && time >= record.late.from && time <= record.late.to;
			first ??= crossing && hasWaited ? { ...crossing, isLate: true } : crossing;
		}
		const last = this.#last;
		if (newest >= 0) this.#last = { ...readingOf(levels[newest]!, times[newest]!), at: now };
		else if (last?.value != null)
			runs.recheck(threshold, { level: last.state ?? last.value, time: last.sampleTime, at: now }, now);
		// Text is an ordinary value unless the threshold has limits.
		if (!hasLimits && this.#obstacle?.reason === "not_a_number")
			this.#obstacle = { ...this.#obstacle, since: now };
		if (this.#isRejected) this.#block("rejected_value", now);
		this.#isRejected = false;
		return { crossing: isLate && hasBacklog && !wasSettled ? undefined : first, hasValue };
	}

	#block(reason: UncheckedReason | null, now: number): void {
		if (reason !== this.#obstacle?.reason)
			this.#obstacle = reason && { reason, since: this.#obstacle?.since ?? now };
	}

	/** Follows a clock that was set back. Returns whether the frame has late samples. */
	#followClock(times: readonly number[], now: number): boolean {
		const delayMs = now - times.reduce((a, b) => Math.max(a, b));
		const isDelayed = delayMs - this.#offsetMs > ON_TIME_MS;
		if (isInFuture(this.#newestTime, this.#offsetMs, now)) this.#newestTime = Number.NEGATIVE_INFINITY;
		const hasBacklog = times.some((time) => now - time - this.#offsetMs > LATE_MS);
		if (hasBacklog || now >= this.#settlesAt) this.#settlesAt = now + (isDelayed ? BACKLOG_GAP_MS : 0);
		return hasBacklog;
	}
}

function isBarrier(reason: UncheckedReason | undefined): boolean {
	return isOutOfReach(reason) || reason === "other_unit";
}
