import { HOUR_MS } from "@sensocto/protocol";
import type { DecisionLog } from "../decision-log.ts";
import type { InterestForecast } from "../wires.ts";
import { HORIZON_MS } from "./interest-forecaster.ts";
import { materialForecast } from "./material-forecast.ts";
import type { ModelledSensor } from "./modelled-sensors.ts";

/** Maximum number of active forecasts. */
export const MAX_FORECASTS = 200;

/** Interval at which an unchanged forecast is resent, in ms. Consumers expire forecasts that are not renewed. */
const RENEWED_MS = HOUR_MS;

export interface ForecastBookOptions {
	readonly decisions: DecisionLog;
	readonly send: (forecast: InterestForecast) => void;
	/** Preloads the data for the first view of a sensor. */
	readonly warm: (sensor: ModelledSensor, now: number) => void;
	/** Formats a timestamp as a time of the week. */
	readonly moment: (at: number) => string;
}

/**
 * Tracks the active forecasts and publishes changes to them.
 *
 * Invariants:
 * 1. Every published forecast is eventually cancelled by one with an expected interest of 0. No forecast is published
 *    for a sensor that is being viewed.
 * 2. In shadow mode, the start and end of a forecast are only logged as decisions.
 * 3. At most {@link MAX_FORECASTS} forecasts are active.
 */
export class ForecastBook {
	readonly #options: ForecastBookOptions;
	readonly #active = new Map<ModelledSensor, { readonly shadow: boolean; readonly publishedAt: number }>();

	constructor(options: ForecastBookOptions) {
		this.#options = options;
	}

	/** Number of active forecasts. */
	get size(): number {
		return this.#active.size;
	}

	/** Re-evaluates a sensor's forecast and publishes significant changes. Its model must be advanced to `now` (ms). */
	review(
		sensor: ModelledSensor,
		now: number,
		{ allowed, shadow }: { allowed: boolean; shadow: boolean },
	): void {
		const { forecaster } = sensor.interest;
		const viewed = forecaster.present > 0;
		const next = allowed && !viewed ? materialForecast(sensor.published, forecaster.expected(now)) : 0;
		const publishedAt = this.#active.get(sensor)?.publishedAt ?? now;
		if (next === sensor.published && now - publishedAt < RENEWED_MS) return;
		if (next === 0)
			this.end(sensor, now, viewed ? "The sensor is now being viewed." : "No viewers are expected any more.");
		else if (sensor.published > 0 || this.#active.size < MAX_FORECASTS)
			this.#activate(sensor, next, now, shadow);
	}

	/** Cancels a sensor's forecast, if it has one. */
	end(sensor: ModelledSensor, now: number, reason: string): void {
		const forecast = this.#active.get(sensor);
		if (forecast === undefined) return;
		this.#active.delete(sensor);
		sensor.published = 0;
		this.#record(sensor, now, reason, forecast.shadow);
		if (!forecast.shadow) this.#send(sensor, now);
	}

	/** Cancels all forecasts. */
	endAll(now: number, reason: string): void {
		for (const sensor of [...this.#active.keys()]) this.end(sensor, now, reason);
	}

	#activate(sensor: ModelledSensor, expected: number, now: number, shadow: boolean): void {
		const before = sensor.published;
		sensor.published = expected;
		this.#active.set(sensor, { shadow, publishedAt: now });
		if (before === 0) {
			const percent = Math.round(100 * sensor.interest.forecaster.typical(now + HORIZON_MS));
			const when = this.#options.moment(now + HORIZON_MS);
			this.#record(sensor, now, `Typical interest ${percent} % on ${when}.`, shadow);
		}
		if (shadow) return;
		this.#send(sensor, now);
		if (expected > before) this.#options.warm(sensor, now);
	}

	#send(sensor: ModelledSensor, at: number): void {
		this.#options.send({ at, sensorId: sensor.id, expected: sensor.published });
	}

	#record({ id, published }: ModelledSensor, at: number, reason: string, shadow: boolean): void {
		this.#options.decisions.record({
			at,
			module: "PredictiveLoadBalancer",
			subject: id,
			factor: "expected interest",
			value: published,
			reason,
			shadow,
		});
	}
}
