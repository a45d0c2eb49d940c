import { type Alert, ListenerSet, roundTo } from "@sensocto/protocol";
import type { NoveltyAlarm } from "../../bio/wires.ts";

/** Maximum number of alerts in memory. */
export const MAX_ALERTS = 500;

/**
 * Receives new alerts and the `alert` payload as JSON, which is serialised once for all viewers that may see every
 * alert.
 */
export type AlertListener = (alerts: readonly Alert[], updateJson: string) => void;

/**
 * The recent alerts, newest first, and their subscribers.
 *
 * No worker owns this state, so it survives crashes. Beyond {@link MAX_ALERTS} alerts, the oldest are dropped.
 */
export class Alerts {
	readonly listeners = new ListenerSet<Parameters<AlertListener>>();
	#recent: Alert[] = [];
	#lastId = 0;

	/** Adds an alert, with the sensor's display name. */
	add(alarm: NoveltyAlarm, sensorName: string): Alert {
		this.#lastId = Math.max(this.#lastId + 1, Math.floor(alarm.at));
		const alert: Alert = {
			id: this.#lastId,
			at: alarm.at,
			sensor_id: alarm.sensorId,
			sensor_name: sensorName,
			attribute_id: alarm.attributeId,
			kind: alarm.kind,
			score: roundTo(alarm.score, 1),
			value: Number.isFinite(alarm.value) ? alarm.value : null,
			hold_ms: Math.round(alarm.holdMs),
			reason: alarm.reason,
			figures: alarm.figures,
		};
		return this.#keep(alert);
	}

	/**
	 * Adds an alert from another node. It keeps its id if that is higher than all ids on this node, and otherwise gets
	 * the next id.
	 */
	receive(alert: Alert): Alert {
		this.#lastId = Math.max(this.#lastId + 1, alert.id);
		return this.#keep({ ...alert, id: this.#lastId });
	}

	/** Deletes a sensor's alerts, or those from a server time in ms on. */
	forget(sensorId: string, fromMs = Number.NEGATIVE_INFINITY): void {
		this.#recent = this.#recent.filter(({ at, sensor_id }) => sensor_id !== sensorId || at < fromMs);
	}

	/** Changes the name of a sensor in its alerts. */
	renameSensor(sensorId: string, rename: (name: string) => string): void {
		this.#recent = this.#recent.map((alert) =>
			alert.sensor_id === sensorId ? { ...alert, sensor_name: rename(alert.sensor_name) } : alert,
		);
	}

	#keep(alert: Alert): Alert {
		this.#recent.unshift(alert);
		if (this.#recent.length > MAX_ALERTS) this.#recent.length = MAX_ALERTS;
		return alert;
	}

	/** Returns the newest alerts that match the predicate `of`, newest first. */
	last(limit: number, of: (sensorId: string, at: number) => boolean = () => true): Alert[] {
		return this.#recent.filter(({ at, sensor_id }) => of(sensor_id, at)).slice(0, limit);
	}
}
