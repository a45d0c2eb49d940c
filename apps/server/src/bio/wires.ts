import type { AlertFigures, AttentionLevel, SystemLoad } from "@sensocto/protocol";
import { Wire } from "./wire.ts";

/** The signals that the load monitor measures. The one closest to its limit is the bottleneck. */
export type LoadSignal =
	| "event loop"
	| "event-loop delay"
	| "ingress"
	| "heap"
	| "memory"
	| "garbage collection"
	| "sockets"
	| "pub/sub"
	| "database";

/** The node's load, measured twice per second. */
export interface LoadReading {
	/** Server time in ms. */
	readonly at: number;
	/** Smoothed maximum of all signals, 0..1. */
	readonly pressure: number;
	/** The signal that is closest to its limit. */
	readonly bottleneck: LoadSignal;
	readonly label: SystemLoad;
	/** Whether the label is a manual override. If so, `label` is unrelated to `pressure`. */
	readonly injected: boolean;
	readonly memoryProtection: boolean;
	/** Whether memory is so low that background work must stop (0.92 of the limit). */
	readonly memoryCritical: boolean;
	/** Whether incoming frames wait longer than 200 ms before they are read. */
	readonly emergency: boolean;
	/** Standing delay of the frames that wait for the event loop, in ms. */
	readonly sojournMs?: number;
	/** 99th percentile of the event loop's delay since the last reading, in ms. */
	readonly loopDelayP99Ms: number;
	/** The event-loop delay of each probe since the last reading. Omitted if the loop is not probed. */
	readonly loopDelays?: readonly LoopDelay[];
	/** Current value of each signal, 0..1. Signals that do not apply to this node are omitted. */
	readonly signals: Readonly<Partial<Record<LoadSignal, number>>>;
}

/** One measurement of the event-loop delay. */
export interface LoopDelay {
	/** Total delay, in ms. */
	readonly ms: number;
	/** The delay excluding time that the process was runnable but waiting for a CPU core, in ms. */
	readonly ownMs: number;
}

/** A change in one sensor's attention. */
export interface InterestChange {
	readonly at: number;
	readonly sensorId: string;
	readonly level: AttentionLevel;
	readonly before: AttentionLevel;
	/** Combined weight of the viewers' leases, or 0 without viewers. See {@link INTEREST_WEIGHTS}. */
	readonly weight: number;
	/** Number of viewers that hold a lease on the sensor. */
	readonly viewers: number;
}

/** Weight of a stream by its strongest lease, before scaling by the number of viewers. */
export const INTEREST_WEIGHTS = {
	focus: 100,
	pin: 100,
	hover: 60,
	novelty: 60,
	view: 10,
	/** Multiplied by the expected interest, 0..1. */
	predicted: 10,
	background: 1,
	none: 0.1,
} as const;

/** An anomaly in a stream. */
export interface NoveltyAlarm {
	readonly at: number;
	readonly sensorId: string;
	readonly attributeId: string;
	readonly kind: "spike" | "shift" | "flat line" | "gap" | "implausible";
	/** Distance from the baseline in robust standard deviations. 0 for flat lines, gaps and implausible values. */
	readonly score: number;
	readonly value: number;
	/** How long to raise the sensor's attention, in ms. 0 for a persistent fault. */
	readonly holdMs: number;
	/** Human-readable description of the observed and the typical value. */
	readonly reason: string;
	/** The numbers behind `reason`. */
	readonly figures: AlertFigures;
}

/** Expected interest in an unviewed sensor, ten minutes from now. */
export interface InterestForecast {
	readonly at: number;
	readonly sensorId: string;
	/** Expected fraction of time with a viewer, 0..1. A value of 0 cancels an earlier forecast. */
	readonly expected: number;
}

/** The phase of the day and the expected headroom, for scheduling deferrable work. */
export interface DayForecast {
	readonly at: number;
	readonly phase: "peak" | "approaching peak" | "off-peak" | "approaching off-peak";
	/** Fraction of the budget that is expected to stay unused, 0..1. */
	readonly headroom: number;
	/** Whether deferrable work may run now. */
	readonly quiet: boolean;
	/** Added to the budget's set-point: 0 or −0.05. */
	readonly setPointShift: number;
	/** Time of the next expected rise in demand, in ms, if it is within half an hour. */
	readonly risesAt?: number;
}

/** Quality of service for viewers in the last minute. */
export interface OutcomeMinute {
	readonly at: number;
	/** 99th percentile of the event loop's delay, in ms. */
	readonly loopDelayP99Ms: number;
	/** The same percentile, excluding time that the process waited for a CPU core, in ms. */
	readonly ownLoopDelayP99Ms: number;
	/** 95th percentile of the age of high-attention values when they were sent, in ms, or 0 if there were none. */
	readonly ageHighP95Ms: number;
	/** Whether the budget throttled any stream. */
	readonly limited: boolean;
	/** 95th percentile of the time from sending a frame to its acknowledgement, in ms, or 0 if none. For display only. */
	readonly ackDelayP95Ms?: number;
}

/** The budget controller's target pressure. */
export interface SetPoint {
	readonly at: number;
	/** Between 0.55 and 0.85. */
	readonly pressure: number;
}

/** How much work per second the node may do. */
export interface Budget {
	readonly at: number;
	/** Cost units per second. */
	readonly unitsPerSecond: number;
	/** Estimated cost units per second at which pressure reaches 1. */
	readonly capacity: number;
}

/**
 * The division of the budget. Each stream's rate follows from its weight, its cost and the single parameter `lambda`.
 *
 * rate = clamp(lambda · √(weight / cost), the level's bounds). Without contention, lambda is infinite.
 */
export interface Allocation {
	readonly at: number;
	/** Increments with each allocation that differs from the previous one. */
	readonly epoch: number;
	readonly lambda: number;
	/** Streams whose weight / cost is below this are paused; 0 pauses none. */
	readonly pauseBelow: number;
	/** Limits on the rates that lambda gives. Present only while the event loop is saturated, or recovers from that. */
	readonly ceilings?: RateCeilings;
	readonly contended: boolean;
	/** Cost units per second demanded at full rate, granted, and allowed. */
	readonly demanded: number;
	readonly granted: number;
	readonly budget: number;
	/** Human-readable reason for the contention, or empty if there is none. */
	readonly reason: string;
	/** Per-pool λ for streams whose weight comes only from that kind of lease. Replaces `lambda` if it is smaller. */
	readonly pools?: PoolLambdas;
	/** The limit on the traffic to viewers, if one is enforced, and whether viewers are rationed because of it. */
	readonly uplink?: { readonly bytesPerSecond: number; readonly isFull: boolean };
}

/**
 * Maximum rates in Hz of the watched streams, by attention level.
 *
 * Streams without viewers have none. They send few messages anyway, and longer windows would delay their alarms and
 * turn their samples into bursts.
 */
export interface RateCeilings {
	readonly high: number;
	readonly medium: number;
}

/** A change in the state of a limited uplink. */
export interface UplinkReading {
	readonly at: number;
	/** Whether viewers are rationed. */
	readonly isFull: boolean;
}

/** λ for each kind of server-granted lease. Each kind is capped to its own share of the budget. */
export interface PoolLambdas {
	readonly novelty: number;
	readonly predicted: number;
}

/** A viewer's acknowledgement that it has painted a frame. */
export interface ViewerAck {
	readonly at: number;
	/** Serial number of the viewer's connection. */
	readonly viewer: number;
	readonly paintLagMs: number;
	/** Time from sending the frame to its acknowledgement, in ms. */
	readonly ackDelayMs: number;
}

/** The degree of synchrony within a group. */
export interface SynchronyReading {
	readonly at: number;
	readonly kind: "respiration" | "heart rate";
	/** Id of the group's room, or null for the group of all sensors. */
	readonly room: string | null;
	/** The room's sensors that contribute to any kind of synchrony. */
	readonly sources: readonly string[];
	readonly members: number;
	/** Debiased group index, or null while it is unknown. */
	readonly index: number | null;
	readonly pValue: number | null;
}

/** All event topics between the parts of the adaptive layer. See the table in docs/adaptive.md. */
export class Wires {
	readonly load = new Wire<LoadReading>("load");
	readonly interest = new Wire<InterestChange>("interest");
	readonly novelty = new Wire<NoveltyAlarm>("novelty");
	readonly forecast = new Wire<InterestForecast>("forecast");
	readonly day = new Wire<DayForecast>("day");
	readonly outcome = new Wire<OutcomeMinute>("outcome");
	readonly setPoint = new Wire<SetPoint>("set-point");
	readonly budget = new Wire<Budget>("budget");
	readonly allocation = new Wire<Allocation>("allocation");
	readonly uplink = new Wire<UplinkReading>("uplink");
	readonly acks = new Wire<ViewerAck>("acks");
	readonly synchrony = new Wire<SynchronyReading>("synchrony");

	/** Returns all wires. */
	all(): Wire<unknown>[] {
		return Object.values(this) as Wire<unknown>[];
	}
}
