import {
	type AlarmLevel,
	type AlarmSilence,
	type AttributeType,
	alarmLevel,
	DEFAULT_OVERDUE_MS,
	levelValue,
	overdueAfterMs,
} from "@sensocto/protocol";
import type { Attribute, Sample } from "../samples/attribute.ts";
import { MIN_ARRIVAL_GAP_MS } from "../samples/recent-arrivals.ts";
import type { SensorWatcher } from "../samples/sample-listener.ts";
import { idleTimeoutMs, type LastRequest } from "../sensor-index/last-request.ts";
import type { SensorRecord } from "../sensor-index/sensor-record.ts";
import { activeAlarm, changedAt, silenceOf } from "./alarm-state.ts";
import type { Downtime } from "./downtime.ts";
import type { Arrivals } from "./shared-arrivals.ts";
import { latestFor } from "./signal-level.ts";
import type { Observation } from "./signal-watch.ts";
import type { Threshold } from "./thresholds.ts";
import {
	type ArrivalKind,
	type Intervals,
	kindOf,
	NO_INTERVALS,
	reportsOnlyChanges,
	usualInterval,
	withInterval,
} from "./usual-interval.ts";

/** Longest time for which only this node knows of an arrival, in ms. */
const SHARE_MS = 10_000;

/** The share of the no-data time that may be lost with a node, and that a device gets at most to reconnect after a restart. */
const NO_DATA_SHARE = 0.25;

/** A device gets this many of its usual intervals to send after the server could not receive. */
const CATCH_UP_INTERVALS = 1.25;

/** Time within which the server notices a dead connection, in ms. MQTT's usual keep-alive of 60 s takes 90 s. */
const DEAD_CONNECTION_MS = 95_000;

/** The samples since the last evaluation. `at` is their server time, and `time` the device time of the last one. */
interface Frame {
	at: number;
	time: number;
	kind: ArrivalKind;
}

/** The server time of a signal's newest stored sample, and the usual interval of those before it, in ms. */
export interface Estimate {
	readonly lastAt: number;
	readonly usualMs: number;
}

/**
 * Follows when the signal of one threshold arrives. Without a signal, it follows all samples of the sensor.
 *
 * 1. Only the server's clock counts, and any sample is an arrival, whatever its time and its value.
 * 2. Samples that the threshold's owner may not see do not affect the usual interval or the reported last arrival.
 * 3. The time in which the server could not receive is no silence, and no interval includes it.
 * 4. Until the first arrival, an estimate from the history can show the signal as overdue. It brings no notification forward.
 */
export class ArrivalWatch implements SensorWatcher {
	readonly #attributeId: string;
	readonly #now: () => number;
	readonly #downtime: Downtime;
	#arrivals: Arrivals;
	/** Both are derived from the intervals. */
	#usualMs: number | null = null;
	#reportsOnlyChanges = true;
	#estimate: Estimate | null = null;
	#frame: Frame | null = null;
	#lastLevel: AlarmLevel = null;
	/** Start of the interval that the next arrival ends. It is before `silentSince` if frames follow each other closely. */
	#intervalStart: number | null = null;
	/** When the samples could arrive again, after a barrier or an offline alarm. */
	#reopenedAt = 0;
	/** The last request that was read from the sensor's record. */
	#lastRequest: LastRequest | null = null;
	#isBlocked = false;
	#isEvaluatedHere = false;
	/** The version that the other nodes have, and when this node last shared one. */
	#sharedVersion: number | null = null;
	#sharedAt = Number.NEGATIVE_INFINITY;

	constructor(attributeId: string, now: () => number, downtime: Downtime) {
		const start = now();
		this.#attributeId = attributeId;
		this.#now = now;
		this.#downtime = downtime;
		this.#arrivals = {
			version: 0,
			silentSince: start,
			hasArrived: false,
			knownAt: start,
			intervals: NO_INTERVALS,
			request: null,
		};
	}

	/** Server time of the last arrival, or null if it is unknown or hidden. */
	get lastArrival(): number | null {
		if (this.#arrivals.hasArrived) return this.#arrivals.silentSince;
		return this.#validEstimate?.lastAt ?? null;
	}

	/** Whether no node knows of an arrival. */
	get isUnknown(): boolean {
		return !this.#arrivals.hasArrived && this.#arrivals.intervals.recent.length === 0;
	}

	get #validEstimate(): Estimate | null {
		return this.isUnknown ? this.#estimate : null;
	}

	get #countsFrom(): number {
		return Math.max(this.#arrivals.silentSince, this.#arrivals.countsFrom ?? 0);
	}

	/** Since when this node could have received the signal. */
	get #listeningSince(): number {
		return Math.max(this.#reopenedAt, this.#downtime.resumedAt);
	}

	/** Stands in for the arrivals that a restart or an edit has removed from memory before the threshold was created. */
	estimate(estimate: Estimate): void {
		this.#estimate = estimate;
	}

	/** Learns from the arrivals that this node has had before the threshold was created. */
	seed(record: SensorRecord | undefined, isSeen: (deviceMs: number) => boolean): void {
		const attribute = record?.sensor ? this.#attributeOf(record) : undefined;
		if (!attribute?.ring.length || !isSeen(attribute.ring.lastTime)) return;
		const { arrivals, arrivedAt, ring, type } = attribute;
		const times = arrivals.times.slice(-ring.length);
		for (const [k, at] of times.entries()) {
			// An arrival may have several samples. The last ones are enough to show whether values repeat.
			const kind = this.#kindOf(type, ring.valueAt(ring.head - times.length + k));
			if (this.#downtime.since(this.#intervalStart ?? at) > this.#downtime.since(at))
				this.#intervalStart = null;
			if (isSeen(at - arrivedAt + ring.lastTime)) this.#arrive(at, kind);
			else this.#interrupt(at);
		}
		this.#arrive(arrivedAt, "other");
		const lostMs = this.#downtime.since(arrivedAt);
		if (lostMs === 0) return;
		this.#intervalStart = null;
		this.#change({ countsFrom: arrivedAt + lostMs });
	}

	sample(attributeId: string, time: number, type: AttributeType, sample: Sample): void {
		if (attributeId !== this.#attributeId && this.#attributeId !== "") return;
		const kind = this.#kindOf(type, sample);
		this.#frame ??= { at: this.#now(), time, kind };
		this.#frame.time = time;
		// A sensor does not report only events if one of its signals is a measurement.
		if (this.#attributeId === "" && kind !== "event") this.#frame.kind = kind;
	}

	/** Continues from the arrivals that another node or an earlier run has shared, if they are newer. */
	adopt(shared: Arrivals | undefined): void {
		if (shared === undefined || shared.version === this.#sharedVersion) return;
		if (shared.version < this.#arrivals.version) return;
		this.#arrivals = shared;
		this.#learn(this.#arrivals.intervals);
		const isUninterrupted = shared.hasArrived && this.#countsFrom === shared.silentSince;
		this.#intervalStart = isUninterrupted ? shared.silentSince : null;
		this.#sharedVersion = shared.version;
	}

	/** Reads the new arrivals. */
	observe(observation: Observation): void {
		const { barrier, isOffline, isResponsible, isSeen, now, record, sensorSeenAt, threshold } = observation;
		const frame = this.#frame;
		const wasEvaluatedHere = this.#isEvaluatedHere;
		const isLifted = this.#isBlocked && barrier === null;
		const hasReturned = !isOffline && activeAlarm(threshold)?.cause === "offline";
		this.#frame = null;
		this.#isBlocked = barrier !== null;
		this.#isEvaluatedHere = frame !== null || isResponsible;
		if (isLifted || hasReturned) this.#reopenedAt = now;
		if (!this.#isEvaluatedHere) return;

		if (!wasEvaluatedHere) this.#takeOver(observation);
		if (isLifted || hasReturned || (this.#isBlocked && frame !== null)) this.#change({ knownAt: now });
		if (isLifted && !this.#arrivals.hasArrived) this.#interrupt(now);
		if (frame !== null && this.#isBlocked) this.#interrupt(frame.at);
		else if (frame !== null && isSeen(frame.time)) this.#arrive(frame.at, frame.kind);
		// The server's clock was set back between two runs.
		if (this.#arrivals.silentSince > now + SHARE_MS) this.#interrupt(now);
		const isAlive = this.#reportsOnlyChanges && !this.#isBlocked && this.#validEstimate === null;
		if (isAlive && sensorSeenAt > this.#countsFrom) this.#change({ countsFrom: sensorSeenAt });
		if (record?.sensor && record.lastRequest) this.#noteRequest(record.lastRequest);
	}

	/** Leaves an interruption of this node out of the silence. @param lostMs see `Downtime.check` */
	excuse(lostMs: number): void {
		this.#reopenedAt = 0;
		if (this.#frame !== null) this.#frame.at += lostMs;
		// Another node may have been receiving all the time.
		if (this.#isEvaluatedHere) this.#postpone(lostMs, this.#countsFrom + lostMs);
	}

	/** Starts the silence again, because another node receives the signal and does not share its arrivals. */
	loseTrack(now: number): void {
		this.#arrivals = { ...this.#arrivals, silentSince: now, hasArrived: false, knownAt: now };
		this.#intervalStart = null;
	}

	/** Records that the last arrival had a usable value. */
	noteValue(): void {
		const { knownAt, silentSince } = this.#arrivals;
		if (silentSince > knownAt) this.#change({ knownAt: silentSince });
	}

	/** Returns the time from which the no-data condition counts. After an interruption, the device gets time to send. */
	knownAt(threshold: Threshold, graceMs: number): number {
		const { knownAt } = this.#arrivals;
		if (silenceOf(threshold) === "no_data") return knownAt;
		const noDataMs = (threshold.noDataS ?? 0) * 1_000;
		const catchUpMs = Math.min(graceMs, NO_DATA_SHARE * noDataMs) + CATCH_UP_INTERVALS * (this.#usualMs ?? 0);
		return Math.max(knownAt, this.#listeningSince + Math.min(0, catchUpMs - noDataMs));
	}

	/** Returns the time until which a device that sends by HTTP counts as connected. Its endpoint forgets that in a restart. */
	connectedUntil(): number {
		const { request } = this.#arrivals;
		if (request === null) return Number.NEGATIVE_INFINITY;
		const timeoutMs = idleTimeoutMs(request.intervalMs);
		const catchUpMs = Math.min(timeoutMs, CATCH_UP_INTERVALS * request.intervalMs);
		return Math.max(request.at + timeoutMs, this.#listeningSince + catchUpMs);
	}

	/** Returns when the sensor was last known to be reachable. Heartbeats prove that for a connection, even without samples. */
	reachableAt({ onlineAt, record }: Observation): number {
		const heartbeatAt = onlineAt - DEAD_CONNECTION_MS;
		const seenAt = record?.lastSeenAt ?? heartbeatAt;
		return this.#arrivals.request === null ? Math.max(seenAt, heartbeatAt) : seenAt;
	}

	/** Returns the facts for the rule about overdue signals. */
	silence({ sensorSeenAt, threshold }: Observation): AlarmSilence {
		const since = this.#countsFrom;
		const estimate = this.#validEstimate;
		if (estimate !== null)
			return { since: estimate.lastAt, usualMs: estimate.usualMs, excusedUntil: since + DEFAULT_OVERDUE_MS };
		const usualMs = this.#usualMs;
		const caughtUpAt = this.#listeningSince + CATCH_UP_INTERVALS * (usualMs ?? 0);
		// A sensor that has stopped altogether will probably go offline, and that alarm should be the only one.
		const hasSensorStopped = sensorSeenAt < since + overdueAfterMs(usualMs, threshold.noDataS);
		const offlineAt = hasSensorStopped ? Math.max(since, sensorSeenAt) + DEAD_CONNECTION_MS : 0;
		return { since, usualMs, excusedUntil: Math.max(caughtUpAt, offlineAt) };
	}

	/** Whether there are changes that have waited long enough to be shared. A slow signal's are shared immediately. */
	isShareDue(noDataS: number | null, now: number): boolean {
		const noDataMs = (noDataS ?? Number.POSITIVE_INFINITY) * 1_000;
		const waitMs = Math.max(1_000, Math.min(SHARE_MS, NO_DATA_SHARE * noDataMs));
		const isUnshared = this.#sharedVersion === null || this.hasChanged;
		return isUnshared && Math.abs(now - this.#sharedAt) >= waitMs;
	}

	/** Whether this node has changes that it has not shared. */
	get hasChanged(): boolean {
		return this.#arrivals.version !== (this.#sharedVersion ?? 0);
	}

	/** Returns the arrivals, and marks them as shared. */
	share(now: number): Arrivals {
		this.#sharedVersion = this.#arrivals.version;
		this.#sharedAt = now;
		return this.#arrivals;
	}

	#attributeOf({ store }: SensorRecord): Attribute | undefined {
		if (this.#attributeId !== "") return store?.get(this.#attributeId);
		return [...(store?.values() ?? [])].sort((a, b) => b.arrivedAt - a.arrivedAt)[0];
	}

	/** Hot path. */
	#kindOf(type: AttributeType, sample: Sample): ArrivalKind {
		const previous = this.#lastLevel;
		this.#lastLevel = alarmLevel(type, sample);
		return kindOf(type, this.#lastLevel, previous);
	}

	/** Continues the silence from where the last node or run has left it. */
	#takeOver(observation: Observation): void {
		const { threshold } = observation;
		if (this.#sharedVersion === null && changedAt(threshold) === null) this.#countEarlierSilence(observation);
		// The last change has accounted for all earlier downtime.
		const { changedAt: accountedAt = this.#arrivals.version } = this.#arrivals;
		const lostMs = this.#downtime.since(Math.max(accountedAt, this.#countsFrom));
		// After a crash, the downtime is overestimated. That must not end a silence that was already found.
		const countsFrom = this.#countsFrom + (threshold.reason === "overdue" ? 0 : lostMs);
		if (lostMs > 0) this.#postpone(lostMs, countsFrom);
		const active = activeAlarm(threshold);
		if (active === null || silenceOf(threshold) !== "no_data") return;
		const knownAt = Math.min(this.#arrivals.knownAt, active.at - (threshold.noDataS ?? 0) * 1_000);
		this.#arrivals = { ...this.#arrivals, knownAt };
	}

	/** Lets the no-data time of a new threshold start with the signal's last value. */
	#countEarlierSilence({ barrier, isSeen, now, record, threshold }: Observation): void {
		const latest = barrier === null ? latestFor(threshold, record) : null;
		if (latest === null || !isSeen(latest.time)) return;
		const lastAt = this.lastArrival ?? latest.time + (record?.clockOffsetMs ?? 0);
		this.#change({ knownAt: Math.min(now, lastAt + this.#downtime.since(lastAt)) });
	}

	#postpone(lostMs: number, countsFrom: number): void {
		const { knownAt, request, silentSince } = this.#arrivals;
		this.#intervalStart = null;
		this.#change({
			countsFrom,
			// The last arrival is reported, so it moves only with a clock that was set back.
			silentSince: silentSince + Math.min(0, lostMs),
			// The downtime can be overestimated, and a time in the future would outlast the next values.
			knownAt: Math.min(knownAt + lostMs, this.#now()),
			request: request && { ...request, at: request.at + lostMs },
		});
	}

	#arrive(at: number, kind: ArrivalKind): void {
		const intervalMs = at - (this.#intervalStart ?? Number.POSITIVE_INFINITY);
		const isAtZero = this.#attributeId !== "" && levelValue(this.#lastLevel) === 0;
		let { intervals } = this.#arrivals;
		if (intervalMs >= MIN_ARRIVAL_GAP_MS)
			intervals = withInterval(intervals, Math.round(intervalMs), kind, isAtZero);
		else if (isAtZero !== intervals.isAtZero) intervals = { ...intervals, isAtZero };
		if (intervals !== this.#arrivals.intervals) this.#learn(intervals);
		if (intervalMs < 0 || intervalMs >= MIN_ARRIVAL_GAP_MS) this.#intervalStart = at;
		// A node that takes over without knowing the end of a silence would raise an alarm for it.
		if (at - this.#arrivals.silentSince > SHARE_MS) this.#sharedAt = Number.NEGATIVE_INFINITY;
		this.#change({ silentSince: at, countsFrom: at, hasArrived: true, intervals });
	}

	#learn(intervals: Intervals): void {
		this.#usualMs = usualInterval(intervals);
		this.#reportsOnlyChanges = reportsOnlyChanges(intervals, this.#usualMs);
	}

	#interrupt(at: number): void {
		const knownAt = Math.min(this.#arrivals.knownAt, this.#now());
		this.#estimate = null;
		this.#intervalStart = null;
		this.#change({ silentSince: at, countsFrom: at, hasArrived: false, knownAt });
	}

	#noteRequest(request: LastRequest): void {
		const { at, intervalMs } = request;
		const previous = this.#arrivals.request;
		const isKnown = request === this.#lastRequest || (previous !== null && at <= previous.at);
		this.#lastRequest = request;
		if (isKnown) return;
		// The endpoint knows no interval at a device's first request after a restart or on another node.
		const assumedMs = previous === null ? 0 : Math.max(previous.intervalMs, at - previous.at);
		this.#change({ request: { at, intervalMs: intervalMs || assumedMs } });
	}

	#change(change: Partial<Arrivals>): void {
		const now = this.#now();
		const version = Math.max(now, this.#arrivals.version + 1);
		this.#arrivals = { ...this.#arrivals, ...change, changedAt: now, version };
	}
}
