import type { Alert, AlertUpdate } from "@sensocto/protocol";
import type { Scope, Worker } from "@sensocto/supervision";
import type { NoveltyAlarm, Wires } from "../../bio/wires.ts";
import type { Peers } from "../../infrastructure/cluster/peers.ts";
import type { Registry } from "../sensor-index/registry.ts";
import type { SensorRecord } from "../sensor-index/sensor-record.ts";
import type { Sources } from "../sensor-index/sources.ts";
import type { Alerts } from "./alerts.ts";

/** Dependencies of {@link AlertFeed}. */
export interface AlertFeedContext {
	readonly wires: Wires;
	readonly registry: Registry<SensorRecord>;
	readonly alerts: Alerts;
	readonly sources?: Pick<Sources, "onRestart">;
	/** Shares alerts with the other nodes of a cluster. */
	readonly peers?: Pick<Peers, "broadcast" | "on">;
}

/** New alerts are published as a batch, this many ms after the first one. */
const BATCH_MS = 250;

/** Maximum batch size. Older alerts are dropped from the batch but remain in the list. */
const MAX_BATCH_SIZE = 50;

/** Converts the NoveltyDetector's findings to alerts and publishes them to subscribers. */
export class AlertFeed implements Worker {
	readonly #context: AlertFeedContext;
	#fresh: Alert[] = [];

	constructor(context: AlertFeedContext) {
		this.#context = context;
	}

	start(scope: Scope): void {
		const { alerts, peers, registry, sources, wires } = this.#context;
		const queue = (alert: Alert): void => {
			this.#fresh.unshift(alert);
			if (this.#fresh.length > MAX_BATCH_SIZE) this.#fresh.length = MAX_BATCH_SIZE;
			else if (this.#fresh.length === 1) scope.after(BATCH_MS, () => this.#publish());
		};
		wires.novelty.consumeIn(scope, "AlertFeed", (alarm: NoveltyAlarm) => {
			const alert = alerts.add(alarm, registry.lookup(alarm.sensorId)?.name ?? alarm.sensorId);
			peers?.broadcast("alerts.new", alert);
			queue(alert);
		});
		// A pending alert would reach the viewers of a grant that has just opened.
		const dropPending = (sensorId: string): void => {
			this.#fresh = this.#fresh.filter(({ sensor_id }) => sensor_id !== sensorId);
		};
		if (sources !== undefined) scope.defer(sources.onRestart(dropPending));
		if (peers !== undefined)
			scope.defer(peers.on<Alert>("alerts.new", (alert) => queue(alerts.receive(alert))));
	}

	#publish(): void {
		const update: AlertUpdate = { alerts: this.#fresh };
		this.#fresh = [];
		const { listeners } = this.#context.alerts;
		if (listeners.size === 0 || update.alerts.length === 0) return;
		const json = JSON.stringify(update);
		listeners.emit(update.alerts, json);
	}
}
