import type { AlarmCause } from "@sensocto/protocol/schemas";
import type { Scope, Worker } from "@sensocto/supervision";
import { everyWhile } from "../../infrastructure/idle-timers.ts";
import type { Registry } from "../../registry/registry.ts";
import type { AttentionTable } from "../attention/attention-table.ts";
import type { SensorWatcher } from "../samples/sample-listener.ts";
import type { SensorRecord } from "../sensors/live/sensor-record.ts";
import { SignalWatch } from "./signal-watch.ts";
import type { Threshold, Thresholds } from "./thresholds.ts";

/** Dependencies of {@link ThresholdWatch}. */
export interface ThresholdWatchContext {
	readonly thresholds: Thresholds;
	readonly registry: Registry<SensorRecord>;
	readonly attention: AttentionTable;
	readonly watchers: Map<string, readonly SensorWatcher[]>;
	/** Whether a threshold's owner may see its sensor now. */
	readonly maySee: (threshold: Threshold) => boolean;
	/** Whether a threshold's owner gets the sample with this device time in ms; see `seesLatest`. */
	readonly seesSample: (threshold: Threshold, deviceMs: number) => boolean;
	/** Time that a device gets to reconnect, to any node, in ms. */
	readonly graceMs: number;
	/** Whether this node evaluates a sensor's thresholds. */
	readonly isResponsible: (sensorId: string) => boolean;
}

/** Interval in ms for checking the conditions that need no sample. */
const POLL_MS = 250;

/** Raises and ends alarms. A threshold is not evaluated while its owner may not see the sensor. */
export class ThresholdWatch implements Worker {
	readonly #context: ThresholdWatchContext;
	/** By threshold id. They survive a restart of the worker, so that no sample is missed. */
	readonly #watches = new Map<string, SignalWatch>();
	#scope: Scope | undefined;

	constructor(context: ThresholdWatchContext) {
		this.#context = context;
	}

	start(scope: Scope): void {
		const { thresholds } = this.#context;
		this.#scope = scope;
		scope.defer(() => (this.#scope = undefined));
		const watch = (threshold: Threshold) => void this.#watch(threshold, scope.clock.now());
		scope.defer(thresholds.listeners.add(scope.bind(watch)));
		for (const threshold of thresholds.all()) watch(threshold);
		const hasWatches = (): boolean => this.#watches.size > 0;
		everyWhile(scope, POLL_MS, hasWatches, () => {
			for (const { id } of thresholds.all()) this.#evaluate(id, scope.clock.now());
		});
	}

	#evaluate(id: string, now: number): void {
		const { graceMs, isResponsible, registry, seesSample, thresholds } = this.#context;
		const threshold = thresholds.find(id);
		const watch = threshold && this.#watch(threshold, now);
		if (!watch) return;
		const { isArmed, noDataS, onOffline, sensorId } = threshold;
		const record = registry.lookup(sensorId);
		const status = record?.status ?? "offline";
		const samples = watch.take((deviceMs) => seesSample(threshold, deviceMs));
		const hasData = samples.times.length > 0;
		// A sleeping device may connect and leave between two evaluations.
		watch.onlineAt = Math.max(status === "online" ? now : watch.onlineAt, record?.lastSeenAt ?? 0);
		if (hasData) watch.lastDataAt = now;
		else if (!Number.isFinite(watch.newestTime)) watch.offsetMs = record?.clockOffsetMs ?? watch.offsetMs;
		if (!hasData && !isResponsible(sensorId)) {
			watch.newestTime = Number.NEGATIVE_INFINITY;
			watch.lastDataAt = watch.onlineAt;
			return;
		}
		const isActive = (...causes: AlarmCause[]): boolean => {
			const { alarm } = thresholds.find(id)!;
			return alarm?.endedAt === null && causes.includes(alarm.cause);
		};
		const raise = (cause: AlarmCause) =>
			isActive("offline", "no_data") || thresholds.raise(id, { at: now, cause, value: watch.lastValue });
		if (status !== "offline" && !isArmed) thresholds.setState(id, { isArmed: true });
		if (isActive("offline") && (status !== "offline" || !onOffline)) thresholds.end(id, now);
		if (isActive("no_data") && (hasData || noDataS === null)) thresholds.end(id, now);
		watch.evaluate(thresholds, id, samples, now);
		if (status === "offline" && isArmed && now - watch.onlineAt >= graceMs) {
			thresholds.setState(id, { isArmed: false });
			if (onOffline) raise("offline");
		}
		if (noDataS !== null && now - watch.lastDataAt >= noDataS * 1_000) raise("no_data");
	}

	/** Returns a threshold's watch, or undefined if it was deleted or its owner may not see the sensor. */
	#watch(threshold: Threshold, now: number): SignalWatch | undefined {
		const { attention, maySee, registry, thresholds, watchers } = this.#context;
		const { attributeId, id, sensorId } = threshold;
		if (!maySee(threshold) || !thresholds.find(id)) return void this.#drop(threshold);
		if (this.#watches.has(id)) return this.#watches.get(id);
		const wake = () => this.#scope?.after(0, () => this.#evaluate(id, this.#scope!.clock.now()));
		const watch = new SignalWatch(attributeId, now, wake);
		this.#watches.set(id, watch);
		watchers.set(sensorId, [...(watchers.get(sensorId) ?? []), watch]);
		if (attributeId !== "") attention.add(sensorId, attributeId, "view"); // Keeps the device sending.
		const record = registry.lookup(sensorId);
		const { arrivedAt = 0, ring, type } = (record?.sensor && record.store?.get(attributeId)) ?? {};
		// The signals of one sensor can have different clocks.
		watch.offsetMs = ring?.length ? arrivedAt - ring.lastTime : (record?.clockOffsetMs ?? 0);
		if (ring?.length) watch.sample(attributeId, ring.lastTime, type, ring.valueAt(ring.head - 1));
		return watch;
	}

	#drop({ attributeId, id, sensorId }: Threshold): void {
		const { attention, watchers } = this.#context;
		const watch = this.#watches.get(id);
		if (!this.#watches.delete(id)) return;
		if (attributeId !== "") attention.remove(sensorId, attributeId, "view");
		const others = watchers.get(sensorId)!.filter((each) => each !== watch);
		if (others.length > 0) watchers.set(sensorId, others);
		else watchers.delete(sensorId);
	}
}
