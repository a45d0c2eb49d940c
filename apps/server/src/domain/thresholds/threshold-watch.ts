import { type AlarmFacts, alarmStatus } from "@sensocto/protocol";
import type { Clock, Scope, Worker } from "@sensocto/supervision";
import { everyWhile } from "../../infrastructure/idle-timers.ts";
import type { AttentionTable } from "../attention/attention-table.ts";
import type { SensorWatcher } from "../samples/sample-listener.ts";
import type { Registry } from "../sensor-index/registry.ts";
import type { DeletedSamples } from "../sensor-index/sources.ts";
import type { SensorRecord } from "../sensors/live/sensor-record.ts";
import { type AlarmState, activeAlarm, isNotificationDue } from "./alarm-state.ts";
import { ArrivalWatch } from "./arrival-watch.ts";
import { type ShiftedSamples, withoutDeleted, withShifted } from "./deleted-quotes.ts";
import { awaitsBacklog, type Findings, raiseCrossing, recordStatus } from "./record-status.ts";
import type { SharedArrivals } from "./shared-arrivals.ts";
import { hasOtherUnit } from "./signal-level.ts";
import { type Observation, SignalWatch } from "./signal-watch.ts";
import type { ThresholdAccess } from "./threshold-access.ts";
import type { Threshold, Thresholds } from "./thresholds.ts";

/** Dependencies of {@link ThresholdWatch}. */
export interface ThresholdWatchContext {
	readonly clock: Clock;
	readonly thresholds: Thresholds;
	readonly arrivals: SharedArrivals;
	/** Whether no node of version 1.2 remains. It would reject the reason `overdue`, and shares no arrivals. */
	readonly isUpgraded: () => boolean;
	readonly registry: Registry<SensorRecord>;
	readonly attention: AttentionTable;
	readonly watchers: Map<string, readonly SensorWatcher[]>;
	readonly access: ThresholdAccess;
	/** Time that a device gets to reconnect, to any node, in ms. */
	readonly graceMs: number;
	/** Whether this node evaluates a sensor's thresholds. */
	readonly isResponsible: (sensorId: string) => boolean;
}

/** The observation of one threshold. */
interface Watch {
	readonly signal: SignalWatch;
	readonly arrival: ArrivalWatch;
	readonly sensorId: string;
	readonly attributeId: string;
	isAttending: boolean;
	/** Server time at which the sensor was last online, or watching began. */
	onlineAt: number;
}

/** Interval in ms for the evaluations that no sample triggers. */
const POLL_MS = 250;

/** A longer time between two polls shows that the machine was suspended, or that its clock was set, in ms. */
const INTERRUPTION_MS = 10_000;

/** Collects the facts about each threshold, computes its state with `alarmStatus`, and records the result. */
export class ThresholdWatch implements Worker {
	readonly #context: ThresholdWatchContext;
	/** By threshold id. They survive a restart of the worker, so that no sample is missed. */
	readonly #watches = new Map<string, Watch>();
	#scope: Scope | undefined;

	constructor(context: ThresholdWatchContext) {
		this.#context = context;
	}

	start(scope: Scope): void {
		const { thresholds } = this.#context;
		this.#scope = scope;
		scope.defer(() => (this.#scope = undefined));
		const watch = ({ id }: Threshold) => void this.#watch(id, scope.clock.now());
		scope.defer(thresholds.listeners.add(scope.bind(watch)));
		for (const threshold of thresholds.all()) watch(threshold);
		const hasWatches = (): boolean => this.#watches.size > 0;
		let polledAt = scope.clock.now();
		everyWhile(scope, POLL_MS, hasWatches, () => {
			const now = scope.clock.now();
			if (Math.abs(now - polledAt) > INTERRUPTION_MS)
				for (const { arrival } of this.#watches.values()) arrival.listen(now);
			polledAt = now;
			for (const { id } of thresholds.all()) this.evaluate(id, scope.clock.now());
		});
	}

	stop(): void {
		const now = this.#context.clock.now();
		for (const [id, watch] of this.#watches) if (watch.arrival.hasChanged) this.#share(id, watch, now);
	}

	/** Brings a threshold's state up to date, if this node is responsible for it. */
	evaluate(id: string, now: number): void {
		const { arrivals, graceMs, isUpgraded, thresholds } = this.#context;
		const watch = this.#watch(id, now);
		if (!watch) return;
		const { arrival, signal } = watch;
		const shared = arrivals.get(id, watch.sensorId);
		arrival.adopt(shared);
		const observation = this.#observation(thresholds.find(id)!, watch, now);
		const { barrier, isOffline, onlineAt, threshold } = observation;
		watch.onlineAt = onlineAt;
		this.#attend(watch, barrier === null);
		arrival.observe(observation);
		if (!isOffline && activeAlarm(threshold)?.cause === "offline") arrival.listen(now);
		const findings = signal.observe(observation, arrival.knownAt(threshold.noDataS, graceMs));
		if (findings === null) {
			// The node that has taken over needs the last arrivals here.
			if (arrival.hasChanged) this.#share(id, watch, now);
			if (shared === undefined) arrival.loseTrack(onlineAt);
			return;
		}
		arrival.noteKnown(findings.knownAt);
		if (arrival.isShareDue(threshold.noDataS, now)) this.#share(id, watch, now);

		if (findings.crossing) raiseCrossing(thresholds, id, findings.crossing, now);
		const silence = isUpgraded() ? arrival.silence(observation) : undefined;
		const status = alarmStatus(threshold, { ...this.#facts(observation, findings), silence }, now);
		const isBacklogAwaited = awaitsBacklog(thresholds.find(id)!, status, findings);
		recordStatus(thresholds, id, status, { ...findings, lastArrival: arrival.lastArrival }, now);

		const recorded = thresholds.find(id)!;
		const isArmed = !isOffline || (recorded.isArmed && now - onlineAt < graceMs);
		if (isArmed !== recorded.isArmed || isNotificationDue(recorded, now))
			thresholds.setState(id, { isArmed });
		signal.recorded(thresholds.find(id)!, status, isBacklogAwaited);
	}

	/** Removes deleted samples from the last known values and from the alarms that quote them. */
	forgetSamples(deleted: DeletedSamples, now: number): void {
		const { isResponsible, thresholds } = this.#context;
		if (!isResponsible(deleted.sensorId)) return;
		for (const [id, watch] of this.#watches) {
			const threshold = thresholds.find(id);
			if (threshold?.sensorId !== deleted.sensorId) continue;
			watch.signal.forgetSamples(threshold, deleted, now);
			this.#changeQuotes(id, watch, withoutDeleted(threshold, deleted));
		}
	}

	/** Moves the times of quoted samples with a shift. They decide who may see a quote, and which deletion removes it. */
	followShift(shift: ShiftedSamples): void {
		const { isResponsible, thresholds } = this.#context;
		if (!isResponsible(shift.sensorId)) return;
		for (const [id, watch] of this.#watches) {
			const threshold = thresholds.find(id);
			if (threshold?.sensorId !== shift.sensorId) continue;
			watch.signal.followShift(shift);
			this.#changeQuotes(id, watch, withShifted(threshold, shift));
		}
	}

	#changeQuotes(id: string, watch: Watch, change: Partial<AlarmState> | null): void {
		const { thresholds } = this.#context;
		if (change === null) return;
		thresholds.setState(id, change);
		watch.signal.requoted(thresholds.find(id)!);
	}

	#share(id: string, { arrival, sensorId }: Watch, now: number): void {
		const { arrivals, isUpgraded } = this.#context;
		if (!isUpgraded() || sensorId === "") return;
		arrivals.share({ threshold_id: id, sensor_id: sensorId, arrivals: arrival.share(now) });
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
			onlineAt: Math.max(connectedAt, record?.lastSeenAt ?? 0),
			now,
		};
	}

	#facts({ isOffline, now, onlineAt, threshold }: Observation, findings: Findings): AlarmFacts {
		const { graceMs, thresholds } = this.#context;
		const { holds, start } = findings.run;
		const { cause, reason } = activeAlarm(thresholds.find(threshold.id)!) ?? {};
		const silence = !reason && (cause === "offline" || cause === "no_data") ? cause : null;
		return {
			value: findings.last?.value ?? null,
			knownAt: findings.knownAt,
			// A value counts until the next one, because a door reports only its changes. In a backlog, the next one is imminent.
			crossedForMs: start === null || findings.isSettling ? 0 : Math.max(0, now - start.at),
			obstacle: findings.obstacle,
			offlineSince: isOffline ? onlineAt : null,
			graceMs,
			firing: holds ? start!.limit : silence,
		};
	}

	/** Returns a threshold's watch, or undefined if the threshold was deleted. */
	#watch(id: string, now: number): Watch | undefined {
		const { access, arrivals, clock, registry, thresholds, watchers } = this.#context;
		const threshold = thresholds.find(id);
		const known = this.#watches.get(id);
		if (known?.sensorId === threshold?.sensorId) return known;
		if (known !== undefined) this.#drop(id, known);
		if (threshold === undefined) return undefined;
		const { attributeId, sensorId } = threshold;
		const wake = () => this.#scope?.after(0, () => this.evaluate(id, this.#scope!.clock.now()));
		const signal = new SignalWatch(attributeId, now, wake);
		const arrival = new ArrivalWatch(attributeId, () => clock.now());
		const watch = { arrival, attributeId, sensorId, signal, isAttending: false, onlineAt: now };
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
