import {
	type AlarmLevel,
	type AlarmSilence,
	type AttributeType,
	alarmLevel,
	DEFAULT_OVERDUE_MS,
	overdueAfterMs,
} from "@sensocto/protocol";
import type { Attribute, Sample } from "../samples/attribute.ts";
import { MIN_ARRIVAL_GAP_MS } from "../samples/recent-arrivals.ts";
import type { SensorWatcher } from "../samples/sample-listener.ts";
import { idleTimeoutMs, type LastRequest } from "../sensors/live/last-request.ts";
import type { SensorRecord } from "../sensors/live/sensor-record.ts";
import type { Arrivals } from "./shared-arrivals.ts";
import type { Observation } from "./signal-watch.ts";
import { type ArrivalKind, NO_INTERVALS, usualInterval, withInterval } from "./usual-interval.ts";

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
	readonly at: number;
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
 * 3. The time in which the server could not receive never causes a notification by itself.
 * 4. Until the first arrival, an estimate from the history can show the signal as overdue. It brings no notification forward.
 */
export class ArrivalWatch implements SensorWatcher {
	readonly #attributeId: string;
	readonly #now: () => number;
	#arrivals: Arrivals;
	#usualMs: number | null = null;
	#estimate: Estimate | null = null;
	#frame: Frame | null = null;
	#lastLevel: AlarmLevel = null;
	/** Start of the interval that the next arrival ends. It is before `silentSince` if frames follow each other closely. */
	#intervalStart: number | null = null;
	/** Since when this node could have received the signal. */
	#listeningSince: number;
	#isBlocked = false;
	/** The version that the other nodes have, and when this node last shared one. */
	#sharedVersion: number | null = null;
	#sharedAt = Number.NEGATIVE_INFINITY;

	constructor(attributeId: string, now: () => number) {
		const start = now();
		this.#attributeId = attributeId;
		this.#now = now;
		this.#listeningSince = start;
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
			if (isSeen(at - arrivedAt + ring.lastTime)) this.#arrive(at, kind);
			else this.#interrupt(at);
		}
		this.#arrive(arrivedAt, "other");
	}

	sample(attributeId: string, time: number, type?: AttributeType, sample?: Sample): void {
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
		this.#usualMs = usualInterval(shared.intervals);
		this.#intervalStart = shared.hasArrived ? shared.silentSince : null;
		this.#sharedVersion = shared.version;
	}

	/** Reads the new arrivals. */
	observe({ barrier, isResponsible, isSeen, now, record }: Observation): void {
		const frame = this.#frame;
		const isLifted = this.#isBlocked && barrier === null;
		this.#frame = null;
		this.#isBlocked = barrier !== null;
		if (isLifted) this.listen(now);
		if (frame === null && !isResponsible) return;
		if (isLifted && !this.#arrivals.hasArrived) this.#interrupt(now);
		if (frame !== null && this.#isBlocked) this.#interrupt(frame.at);
		else if (frame !== null && isSeen(frame.time)) this.#arrive(frame.at, frame.kind);
		// The server's clock was set back.
		if (this.#arrivals.silentSince > now + SHARE_MS) this.#interrupt(now);
		if (record?.sensor && record.lastRequest) this.#noteRequest(record.lastRequest);
	}

	/** Gives the device the time to send again, after a period in which its samples could not arrive. */
	listen(now: number): void {
		this.#listeningSince = now;
	}

	/** Starts the silence again, because another node receives the signal and does not share its arrivals. */
	loseTrack(now: number): void {
		this.#arrivals = { ...this.#arrivals, silentSince: now, hasArrived: false, knownAt: now };
		this.#intervalStart = null;
	}

	/** Records when the last usable value arrived. */
	noteKnown(knownAt: number): void {
		if (knownAt > this.#arrivals.knownAt) this.#change({ knownAt });
	}

	/** Returns the time from which the no-data condition counts when this node takes over. */
	knownAt(noDataS: number | null, graceMs: number): number {
		const noDataMs = (noDataS ?? 0) * 1_000;
		const catchUpMs = Math.min(graceMs, NO_DATA_SHARE * noDataMs) + CATCH_UP_INTERVALS * (this.#usualMs ?? 0);
		return Math.max(this.#arrivals.knownAt, this.#listeningSince + Math.min(0, catchUpMs - noDataMs));
	}

	/** Returns the time until which a device that sends by HTTP counts as connected. Its endpoint forgets that in a restart. */
	connectedUntil(): number {
		const { request } = this.#arrivals;
		if (request === null) return Number.NEGATIVE_INFINITY;
		const timeoutMs = idleTimeoutMs(request.intervalMs);
		const catchUpMs = Math.min(timeoutMs, CATCH_UP_INTERVALS * request.intervalMs);
		return Math.max(request.at + timeoutMs, this.#listeningSince + catchUpMs);
	}

	/** Returns the facts for the rule about overdue signals. */
	silence({ record, threshold }: Observation): AlarmSilence {
		const since = this.#arrivals.silentSince;
		const estimate = this.#validEstimate;
		if (estimate !== null)
			return { since: estimate.lastAt, usualMs: estimate.usualMs, excusedUntil: since + DEFAULT_OVERDUE_MS };
		const usualMs = this.#usualMs;
		const caughtUpAt = this.#listeningSince + CATCH_UP_INTERVALS * (usualMs ?? 0);
		// A sensor that has stopped altogether will probably go offline, and that alarm should be the only one.
		const sensorSeenAt = Math.max(since, record?.lastSeenAt ?? 0);
		const hasSensorStopped = sensorSeenAt < since + overdueAfterMs(usualMs, threshold.noDataS);
		const offlineAt = hasSensorStopped ? sensorSeenAt + DEAD_CONNECTION_MS : 0;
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

	/** Without a type, the device has repeated its last value. Hot path. */
	#kindOf(type: AttributeType | undefined, sample: Sample | undefined): ArrivalKind {
		const previous = this.#lastLevel;
		const level = type === undefined ? previous : alarmLevel(type, sample);
		this.#lastLevel = level;
		if (type?.delivery === "event") return "event";
		// A motion sensor repeats "on" with each event, so a switch's repetition is no evidence of a schedule.
		if (typeof level === "string") return level === previous ? "other" : "event";
		return level !== null && level === previous ? "repeat" : "other";
	}

	#arrive(at: number, kind: ArrivalKind): void {
		const intervalMs = at - (this.#intervalStart ?? Number.POSITIVE_INFINITY);
		let { intervals } = this.#arrivals;
		if (intervalMs >= MIN_ARRIVAL_GAP_MS) {
			intervals = withInterval(intervals, Math.round(intervalMs), kind);
			this.#usualMs = usualInterval(intervals);
		}
		if (intervalMs < 0 || intervalMs >= MIN_ARRIVAL_GAP_MS) this.#intervalStart = at;
		this.#change({ silentSince: at, hasArrived: true, intervals });
	}

	#interrupt(at: number): void {
		this.#estimate = null;
		this.#intervalStart = null;
		this.#change({ silentSince: at, hasArrived: false });
	}

	#noteRequest({ at, intervalMs }: LastRequest): void {
		const previous = this.#arrivals.request;
		if (previous !== null && at <= previous.at) return;
		// The endpoint knows no interval at a device's first request after a restart or on another node.
		this.#change({ request: { at, intervalMs: intervalMs || at - (previous?.at ?? at) } });
	}

	#change(change: Partial<Arrivals>): void {
		const version = Math.max(this.#now(), this.#arrivals.version + 1);
		this.#arrivals = { ...this.#arrivals, ...change, version };
	}
}
