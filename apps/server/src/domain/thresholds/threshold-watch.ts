import { isDeepStrictEqual } from "node:util";
import { type AlarmFacts, type AlarmStatus, alarmStatus } from "@sensocto/protocol";
import type { Clock, Scope, Worker } from "@sensocto/supervision";
import { everyWhile } from "../../infrastructure/idle-timers.ts";
import type { Retries } from "../../infrastructure/retries.ts";
import type { EditedSamples } from "../../storage/history/removal/affected-series.ts";
import type { AttentionTable } from "../attention/attention-table.ts";
import type { SensorWatcher } from "../samples/sample-listener.ts";
import type { Registry } from "../sensor-index/registry.ts";
import type { SensorRecord } from "../sensor-index/sensor-record.ts";
import type { DeletedSamples } from "../sensor-index/sources.ts";
import { type AlarmState, activeAlarm, isNotificationDue, silenceOf } from "./alarm-state.ts";
import { ArrivalWatch } from "./arrival-watch.ts";
import {
	affects,
	readQuote,
	resultQuote,
	type ShiftedSamples,
	withoutDeleted,
	withRestored,
	withShifted,
} from "./deleted-quotes.ts";
import type { Downtime } from "./downtime.ts";
import { PollSchedule, ROUND_MS } from "./poll-schedule.ts";
import {
	awaitsBacklog,
	type Findings,
	hasFacts,
	raiseCrossing,
	recordStatus,
	type SaveState,
} from "./record-status.ts";
import type { SharedArrivals } from "./shared-arrivals.ts";
import { hasOtherUnit, latestFor } from "./signal-level.ts";
import { type Observation, SignalWatch } from "./signal-watch.ts";
import { type LastSamples, storedInterval } from "./stored-interval.ts";
import type { ThresholdAccess } from "./threshold-access.ts";
import type { Threshold, Thresholds } from "./thresholds.ts";

/** Dependencies of {@link ThresholdWatch}. */
export interface ThresholdWatchContext {
	readonly clock: Clock;
	readonly thresholds: Thresholds;
	readonly arrivals: SharedArrivals;
	readonly downtime: Downtime;
	readonly registry: Registry<SensorRecord>;
	readonly attention: AttentionTable;
	readonly watchers: Map<string, readonly SensorWatcher[]>;
	readonly access: ThresholdAccess;
	/** Opens a threshold's signal for its owner. */
	readonly openSignal: (threshold: Threshold) => LastSamples;
	readonly retries: Pick<Retries, "run">;
	/** Time that a device gets to reconnect, to any node, in ms. */
	readonly graceMs: number;
	/** Whether this node evaluates a sensor's thresholds. */
	readonly isResponsible: (sensorId: string) => boolean;
	/** Subscribes to changes of a sensor's state or audience. Returns a function that unsubscribes. */
	readonly onSensorChange: (listener: (sensorId: string) => void) => () => void;
}

/** The observation of one threshold. */
interface Watch {
	readonly signal: SignalWatch;
	readonly arrival: ArrivalWatch;
	readonly sensorId: string;
	readonly attributeId: string;
	isAttending: boolean;
	/** Whether the history was asked for the signal's interval. */
	hasReadHistory: boolean;
	/** Number of deletions of the sensor's samples. A read that began before one may return a deleted sample. */
	deletions: number;
	/** Server time at which the sensor was last online, or watching began. */
	onlineAt: number;
	/** The `lastSeenAt` of the sensor's record when it was last read, and that time plus the downtime since. */
	lastSeenAt: number | null;
	sensorSeenAt: number;
}

/** Interval in ms for the evaluations that no sample triggers. */
const POLL_MS = 250;

/** A threshold rests only if no deadline is nearer than this, in ms. The margin allows for late polls. */
const LOOKAHEAD_MS = 3 * ROUND_MS;

/**
 * Collects the facts about each threshold, computes its state with `alarmStatus`, and records the result.
 *
 * Invariant: a threshold is left out of a poll only while its sensor is offline, and while only an event can change its state.
 */
export class ThresholdWatch implements Worker {
	readonly #context: ThresholdWatchContext;
	/** By threshold id. They survive a restart of the worker, so that no sample is missed. */
	readonly #watches = new Map<string, Watch>();
	readonly #schedule = new PollSchedule(this.#watches);
	#scope: Scope | undefined;
	#pollFast: (() => void) | undefined;

	constructor(context: ThresholdWatchContext) {
		this.#context = context;
	}

	start(scope: Scope): void {
		const { isResponsible, onSensorChange, thresholds } = this.#context;
		this.#scope = scope;
		scope.defer(() => {
			this.#scope = undefined;
			this.#pollFast = undefined;
		});
		scope.defer(thresholds.listeners.add(scope.bind((threshold) => this.wake([threshold]))));
		scope.defer(onSensorChange(scope.bind((sensorId) => this.wake(thresholds.ofSensor(sensorId)))));
		this.wake(thresholds.all());
		// One node is responsible for all offline sensors, as it is for the empty id of a purged one.
		let wasResponsible = isResponsible("");
		const poll = (elapsedMs: number): void => {
			this.#excuseInterruption();
			if (wasResponsible !== isResponsible("")) this.wake(thresholds.all());
			wasResponsible = isResponsible("");
			for (const id of this.#schedule.due(elapsedMs)) this.evaluate(id, scope.clock.now());
		};
		this.#pollFast = everyWhile(scope, POLL_MS, () => this.#schedule.hasAwake, poll);
	}

	/** Includes thresholds in the next polls, because their facts may have changed. */
	wake(changed: Iterable<Threshold>): void {
		this.#excuseInterruption();
		const now = this.#context.clock.now();
		for (const { id } of changed) {
			if (this.#watch(id, now) === undefined) continue;
			this.#schedule.wake(id, now);
			this.#pollFast?.();
		}
	}

	stop(): void {
		const now = this.#context.clock.now();
		for (const [id, watch] of this.#watches) if (watch.arrival.hasChanged) this.#share(id, watch, now);
	}

	/** Brings a threshold's state up to date, if this node is responsible for it. */
	evaluate(id: string, now: number): void {
		this.#excuseInterruption();
		const watch = this.#watch(id, now);
		const threshold = this.#context.thresholds.find(id);
		if (watch === undefined || threshold === undefined) return;
		const isSettled = this.#update(threshold, watch, now);
		this.#schedule.evaluated(id, isSettled, now);
		if (!isSettled) this.#pollFast?.();
	}

	/** Must precede every use of the clock, because samples can be read before the first timer after a sleep. */
	#excuseInterruption(): void {
		const { downtime, thresholds } = this.#context;
		const lostMs = downtime.check();
		if (lostMs === 0) return;
		for (const watch of this.#watches.values()) {
			watch.onlineAt += lostMs;
			watch.sensorSeenAt += lostMs;
			watch.arrival.excuse(lostMs);
			watch.signal.excuse(lostMs);
		}
		this.wake(thresholds.all());
	}

	/** Returns whether only an event can change the state within {@link LOOKAHEAD_MS}. */
	#update(threshold: Threshold, watch: Watch, now: number): boolean {
		const { arrivals, graceMs, thresholds } = this.#context;
		const { id } = threshold;
		const { arrival, signal } = watch;
		const shared = arrivals.get(id, watch.sensorId);
		arrival.adopt(shared);
		this.#noteActivity(watch, now);
		const observation = this.#observation(threshold, watch, now);
		const { barrier, isOffline, onlineAt } = observation;
		watch.onlineAt = onlineAt;
		this.#attend(watch, barrier === null);
		arrival.observe(observation);
		const findings = signal.observe(observation);
		if (findings === null) {
			// The node that has taken over needs the last arrivals here.
			if (arrival.hasChanged) this.#share(id, watch, now);
			if (shared === undefined) arrival.loseTrack(onlineAt);
			return isOffline && !threshold.isArmed;
		}
		if (arrival.isUnknown && !watch.hasReadHistory) this.#estimateArrivals(watch, observation);
		if (findings.hasValue) arrival.noteValue();
		if (arrival.isShareDue(threshold.noDataS, now)) this.#share(id, watch, now);

		const { crossing, last, obstacle } = findings;
		const save: SaveState = (change, is) => thresholds.setState(id, { last, obstacle, ...change }, is);
		const raised = crossing ? raiseCrossing(save, threshold, crossing, now) : threshold;
		const facts = this.#facts({ ...observation, threshold: raised }, findings, arrival);
		const status = alarmStatus(raised, facts, now);
		const recorded = recordStatus(
			save,
			raised,
			status,
			{ ...findings, lastArrival: arrival.lastArrival, reachableAt: arrival.reachableAt(observation) },
			now,
		);

		const isArmed = !isOffline || (recorded.isArmed && now - onlineAt < graceMs);
		const isCurrent = isArmed === recorded.isArmed && hasFacts(recorded, findings);
		const saved = isCurrent && !isNotificationDue(recorded, now) ? recorded : save({ isArmed });
		signal.recorded(saved, status, awaitsBacklog(raised, status, findings));

		const isShareWaiting = arrival.hasChanged && watch.sensorId !== "";
		if (!isOffline || isArmed || findings.isSettling || isShareWaiting) return false;
		return isLasting(saved, facts, status, now);
	}

	/** Removes deleted samples from the last known values and from the alarms that quote them. */
	forgetSamples(deleted: DeletedSamples, now: number): void {
		const { isResponsible, thresholds } = this.#context;
		if (!isResponsible(deleted.sensorId)) return;
		for (const threshold of thresholds.ofSensor(deleted.sensorId)) {
			const watch = this.#watches.get(threshold.id);
			if (watch === undefined) continue;
			watch.deletions += 1;
			watch.signal.forgetSamples(threshold, deleted, now);
			this.#changeQuotes(threshold.id, watch, withoutDeleted(threshold, deleted));
			this.wake([threshold]);
		}
	}

	/** Moves the times of quoted samples with a shift. They decide who may see a quote, and which deletion removes it. */
	followShift(shift: ShiftedSamples): void {
		const { isResponsible, thresholds } = this.#context;
		if (!isResponsible(shift.sensorId)) return;
		for (const threshold of thresholds.ofSensor(shift.sensorId)) {
			const watch = this.#watches.get(threshold.id);
			if (watch === undefined) continue;
			watch.signal.followShift(shift);
			this.#changeQuotes(threshold.id, watch, withShifted(threshold, shift));
		}
	}

	/** Evaluates the thresholds of a sensor whose samples were rescaled, restored or imported, because the newest may be among them. */
	followValues(changed: EditedSamples, now: number): void {
		const { isResponsible, thresholds } = this.#context;
		if (!isResponsible(changed.sensorId)) return;
		for (const { attributeId, id } of thresholds.ofSensor(changed.sensorId)) {
			const watch = this.#watches.get(id);
			if (watch === undefined || !affects(changed, attributeId)) continue;
			// A node that has just taken over must resume from the stored state first.
			this.evaluate(id, now);
			watch.signal.followValues(changed, this.#observation(thresholds.find(id)!, watch, now));
			this.evaluate(id, now);
			this.#restoreQuote(thresholds.find(id)!, watch);
		}
	}

	/** Reads the deleted sample of an alarm in the background, because it may have been restored. */
	#restoreQuote(threshold: Threshold, watch: Watch): void {
		const { access, isResponsible, openSignal, registry, retries, thresholds } = this.#context;
		const { alarm, id, sensorId } = threshold;
		const sampleTime = alarm?.value === null ? alarm.sampleTime : undefined;
		if (sampleTime === undefined || access.barrier(threshold) !== null) return;
		const record = registry.lookup(sensorId);
		if (record?.formula) {
			const result = resultQuote(record.store?.get(threshold.attributeId), sampleTime);
			return this.#changeQuotes(id, watch, result && withRestored(threshold, result));
		}
		void retries.run(`read the restored value of threshold ${id}`, async () => {
			const { deletions } = watch;
			const restored = await readQuote(openSignal(threshold), sampleTime);
			const current = thresholds.find(id);
			if (restored === null || watch.deletions !== deletions || this.#watches.get(id) !== watch) return;
			if (current?.sensorId === sensorId && isResponsible(sensorId))
				this.#changeQuotes(id, watch, withRestored(current, restored));
		});
	}

	#changeQuotes(id: string, watch: Watch, change: Partial<AlarmState> | null): void {
		if (change !== null) watch.signal.requoted(this.#context.thresholds.setState(id, change));
	}

	/** Reads a signal's interval from the history in the background, so that a signal that has died is not shown as OK. */
	#estimateArrivals(watch: Watch, observation: Observation): void {
		const { openSignal, retries } = this.#context;
		const { barrier, isSeen, record, threshold } = observation;
		const latest = barrier === null ? latestFor(threshold, record) : null;
		if (typeof latest?.level !== "number" || !isSeen(latest.time)) return;
		watch.hasReadHistory = true;
		const lastAt = latest.time + (record?.clockOffsetMs ?? 0);
		void retries.run(`read the interval of threshold ${threshold.id}`, async () => {
			const usualMs = await storedInterval(openSignal(threshold), latest.time);
			if (usualMs === null) return;
			watch.arrival.estimate({ lastAt, usualMs });
			this.wake([threshold]);
		});
	}

	#share(id: string, { arrival, sensorId }: Watch, now: number): void {
		const { arrivals } = this.#context;
		if (sensorId === "") return;
		arrivals.share({ threshold_id: id, sensor_id: sensorId, arrivals: arrival.share(now) });
	}

	/** Reads the record's time only when it changes, because it does not follow a step of the clock. */
	#noteActivity(watch: Watch, now: number): void {
		const { downtime, registry } = this.#context;
		const lastSeenAt = registry.lookup(watch.sensorId)?.lastSeenAt ?? null;
		if (lastSeenAt === null || lastSeenAt === watch.lastSeenAt) return;
		watch.lastSeenAt = lastSeenAt;
		watch.sensorSeenAt = Math.max(watch.sensorSeenAt, Math.min(now, lastSeenAt + downtime.since(lastSeenAt)));
	}

	#observation(threshold: Threshold, watch: Watch, now: number): Observation {
		const { access, isResponsible, registry } = this.#context;
		const record = registry.lookup(threshold.sensorId);
		const status = record?.status ?? "offline";
		const awaitedUntil = threshold.isArmed ? watch.arrival.connectedUntil() : 0;
		const connectedAt = status === "online" ? now : Math.max(watch.onlineAt, Math.min(now, awaitedUntil));
		return {
			threshold,
			record,
			barrier: access.barrier(threshold) ?? (hasOtherUnit(threshold, record) ? "other_unit" : null),
			isSeen: access.sampleFilter(threshold),
			isResponsible: isResponsible(threshold.sensorId),
			isOffline: status === "offline" && now >= awaitedUntil,
			// A sleeping device may connect and leave between two evaluations.
			onlineAt: Math.max(connectedAt, watch.sensorSeenAt),
			sensorSeenAt: watch.sensorSeenAt,
			now,
		};
	}

	#facts(observation: Observation, findings: Findings, arrival: ArrivalWatch): AlarmFacts {
		const { graceMs } = this.#context;
		const { isOffline, now, onlineAt, threshold } = observation;
		const { holds, start } = findings.run;
		return {
			value: findings.last?.value ?? null,
			knownAt: arrival.knownAt(threshold, graceMs),
			// A value counts until the next one, because a door reports only its changes. In a backlog, the next one is imminent.
			crossedForMs: start === null || findings.isSettling ? 0 : Math.max(0, now - start.at),
			obstacle: findings.obstacle,
			offlineSince: isOffline ? onlineAt : null,
			graceMs,
			firing: holds ? start!.limit : silenceOf(threshold),
			silence: arrival.silence(observation),
		};
	}

	/** Returns a threshold's watch, or undefined if the threshold was deleted. */
	#watch(id: string, now: number): Watch | undefined {
		const { access, arrivals, clock, downtime, registry, thresholds, watchers } = this.#context;
		const threshold = thresholds.find(id);
		const known = this.#watches.get(id);
		if (known?.sensorId === threshold?.sensorId) return known;
		if (known !== undefined) this.#drop(id, known);
		if (threshold === undefined) return undefined;
		const { attributeId, sensorId } = threshold;
		const wake = () => this.#scope?.after(0, () => this.evaluate(id, this.#scope!.clock.now()));
		const checkedNow = (): number => {
			this.#excuseInterruption();
			return clock.now();
		};
		const signal = new SignalWatch(attributeId, downtime, wake);
		const arrival = new ArrivalWatch(attributeId, checkedNow, downtime);
		const watch = {
			arrival,
			attributeId,
			sensorId,
			signal,
			hasReadHistory: false,
			deletions: 0,
			isAttending: false,
			onlineAt: now,
			lastSeenAt: null,
			sensorSeenAt: 0,
		};
		this.#watches.set(id, watch);
		watchers.set(sensorId, [...(watchers.get(sensorId) ?? []), signal, arrival]);
		const record = registry.lookup(sensorId);
		signal.seed(record);
		const isNew = arrivals.get(id, sensorId) === undefined;
		if (isNew && access.barrier(threshold) === null) arrival.seed(record, access.sampleFilter(threshold));
		return watch;
	}

	#drop(id: string, watch: Watch): void {
		const { arrivals, watchers } = this.#context;
		this.#watches.delete(id);
		this.#schedule.delete(id);
		arrivals.evict(id);
		this.#attend(watch, false);
		const others = watchers
			.get(watch.sensorId)!
			.filter((each) => each !== watch.signal && each !== watch.arrival);
		if (others.length > 0) watchers.set(watch.sensorId, others);
		else watchers.delete(watch.sensorId);
	}

	/** Keeps the device sending while its samples are checked. */
	#attend(watch: Watch, isAttending: boolean): void {
		const { attention } = this.#context;
		if (watch.attributeId === "" || watch.isAttending === isAttending) return;
		watch.isAttending = isAttending;
		if (isAttending) attention.add(watch.sensorId, watch.attributeId, "view");
		else attention.remove(watch.sensorId, watch.attributeId, "view");
	}
}

/** Whether a status and its notification stay as they are for {@link LOOKAHEAD_MS}, unless the facts change. */
function isLasting(threshold: Threshold, facts: AlarmFacts, status: AlarmStatus, now: number): boolean {
	// A mute or the quiet hours hold this notification back, and can end without an event.
	const isNotificationHeld = activeAlarm(threshold)?.at !== threshold.notified?.at;
	// These two facts follow the clock.
	const hasMovingFact = status.state === "pending" || facts.obstacle?.since === now;
	if (isNotificationHeld || hasMovingFact) return false;
	return isDeepStrictEqual(status, alarmStatus(threshold, facts, now + LOOKAHEAD_MS));
}
