import { type AlarmFacts, alarmStatus } from "@sensocto/protocol";
import type { Scope, Worker } from "@sensocto/supervision";
import { everyWhile } from "../../infrastructure/idle-timers.ts";
import type { AttentionTable } from "../attention/attention-table.ts";
import type { SensorWatcher } from "../samples/sample-listener.ts";
import type { Registry } from "../sensor-index/registry.ts";
import type { DeletedSamples } from "../sensor-index/sources.ts";
import type { SensorRecord } from "../sensors/live/sensor-record.ts";
import { type AlarmState, activeAlarm, isNotificationDue } from "./alarm-state.ts";
import { type ShiftedSamples, withoutDeleted, withShifted } from "./deleted-quotes.ts";
import { awaitsBacklog, type Findings, raiseCrossing, recordStatus } from "./record-status.ts";
import { hasOtherUnit } from "./signal-level.ts";
import { type Observation, SignalWatch } from "./signal-watch.ts";
import type { ThresholdAccess } from "./threshold-access.ts";
import type { Threshold, Thresholds } from "./thresholds.ts";

/** Dependencies of {@link ThresholdWatch}. */
export interface ThresholdWatchContext {
	readonly thresholds: Thresholds;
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
	readonly sensorId: string;
	readonly attributeId: string;
	isAttending: boolean;
	/** Server time at which the sensor was last online, or watching began. */
	onlineAt: number;
}

/** Interval in ms for the evaluations that no sample triggers. */
const POLL_MS = 250;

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
		everyWhile(scope, POLL_MS, hasWatches, () => {
			for (const { id } of thresholds.all()) this.evaluate(id, scope.clock.now());
		});
	}

	/** Brings a threshold's state up to date, if this node is responsible for it. */
	evaluate(id: string, now: number): void {
		const { graceMs, thresholds } = this.#context;
		const watch = this.#watch(id, now);
		if (!watch) return;
		const observation = this.#observation(thresholds.find(id)!, watch, now);
		const { barrier, isOffline, onlineAt, threshold } = observation;
		watch.onlineAt = onlineAt;
		this.#attend(watch, barrier === null);
		const findings = watch.signal.observe(observation);
		if (findings === null) return;

		if (findings.crossing) raiseCrossing(thresholds, id, findings.crossing, now);
		const status = alarmStatus(threshold, this.#facts(observation, findings), now);
		const isBacklogAwaited = awaitsBacklog(thresholds.find(id)!, status, findings);
		recordStatus(thresholds, id, status, findings, now);

		const recorded = thresholds.find(id)!;
		const isArmed = !isOffline || (recorded.isArmed && now - onlineAt < graceMs);
		if (isArmed !== recorded.isArmed || isNotificationDue(recorded, now))
			thresholds.setState(id, { isArmed });
		watch.signal.recorded(thresholds.find(id)!, status, isBacklogAwaited);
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

	#observation(threshold: Threshold, watch: Watch, now: number): Observation {
		const { access, isResponsible, registry } = this.#context;
		const record = registry.lookup(threshold.sensorId);
		const connectedAt = record?.status === "online" ? now : watch.onlineAt;
		return {
			threshold,
			record,
			barrier: access.barrier(threshold) ?? (hasOtherUnit(threshold, record) ? "other_unit" : null),
			isSeen: access.sampleFilter(threshold),
			isResponsible: isResponsible(threshold.sensorId),
			isOffline: (record?.status ?? "offline") === "offline",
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
		const { registry, thresholds, watchers } = this.#context;
		const threshold = thresholds.find(id);
		const known = this.#watches.get(id);
		if (known?.sensorId === threshold?.sensorId) return known;
		if (known !== undefined) this.#drop(id, known);
		if (threshold === undefined) return undefined;
		const { attributeId, sensorId } = threshold;
		const wake = () => this.#scope?.after(0, () => this.evaluate(id, this.#scope!.clock.now()));
		const signal = new SignalWatch(attributeId, now, wake);
		const watch = { attributeId, sensorId, signal, isAttending: false, onlineAt: now };
		this.#watches.set(id, watch);
		watchers.set(sensorId, [...(watchers.get(sensorId) ?? []), signal]);
		signal.seed(registry.lookup(sensorId));
		return watch;
	}

	#drop(id: string, watch: Watch): void {
		const { watchers } = this.#context;
		this.#watches.delete(id);
		this.#attend(watch, false);
		const others = watchers.get(watch.sensorId)!.filter((each) => each !== watch.signal);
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
