import type { LocalWeek } from "./local-week.ts";
import { ScoredForecaster } from "./scored-forecaster.ts";
import type { Skill } from "./skill.ts";

/** Maximum number of modelled sensors. The least recently viewed one is evicted. */
export const MAX_MODELLED_SENSORS = 2_000;

/** Weeks of learning after which a model that predicts no interest at all is deleted. */
const BLANK_WEEKS = 4;

/** The predictor's state for one sensor. */
export interface ModelledSensor {
	readonly id: string;
	readonly interest: ScoredForecaster;
	/** The active forecast, 0..1, or 0 if there is none. */
	published: number;
	/** Time of the last view, in ms. */
	viewedAt: number;
	/** Time at which the data for the sensor's first view was last preloaded, in ms. */
	warmedAt: number;
	/** Whether a snapshot of this sensor has been passed to the store. */
	stored: boolean;
}

/**
 * The sensors whose interest is modelled, with round-robin iteration.
 *
 * Invariants:
 * 1. There are at most {@link MAX_MODELLED_SENSORS}. A sensor that is being viewed is evicted only if all are being viewed.
 * 2. A sensor that has been unviewed for so long that its model predicts no interest is removed by the next
 *    `snapshots`.
 * 3. `turn` returns every sensor once before it repeats any, unless sensors are added or removed.
 */
export class ModelledSensors {
	readonly #week: LocalWeek;
	readonly #skill: Skill;
	readonly #byId = new Map<string, ModelledSensor>();
	readonly #order: ModelledSensor[] = [];
	/** Ids of removed models that still have a stored state. Bounded by the maximum number of models. */
	readonly #gone = new Set<string>();
	#next = 0;

	constructor(week: LocalWeek, skill: Skill) {
		this.#week = week;
		this.#skill = skill;
	}

	get size(): number {
		return this.#order.length;
	}

	/** Returns all sensors, in no particular order. */
	all(): readonly ModelledSensor[] {
		return this.#order;
	}

	get(id: string): ModelledSensor | undefined {
		return this.#byId.get(id);
	}

	/** Returns a sensor's model, creating it if needed, and the model that was evicted to make room, if any. */
	open(id: string): { sensor: ModelledSensor; evicted?: ModelledSensor } {
		const known = this.#byId.get(id);
		if (known !== undefined) return { sensor: known };
		const evicted = this.#order.length >= MAX_MODELLED_SENSORS ? this.#evict() : undefined;
		const sensor: ModelledSensor = {
			id,
			interest: new ScoredForecaster(this.#week, this.#skill),
			published: 0,
			viewedAt: Number.NEGATIVE_INFINITY,
			warmedAt: Number.NEGATIVE_INFINITY,
			stored: this.#gone.delete(id),
		};
		this.#byId.set(id, sensor);
		this.#order.push(sensor);
		return evicted === undefined ? { sensor } : { sensor, evicted };
	}

	/** Restores a sensor's stored model. Never evicts, because the models in memory are more recent. */
	restore(id: string, state: string, now: number): void {
		if (!this.#byId.has(id) && this.#order.length >= MAX_MODELLED_SENSORS) return;
		const { sensor } = this.open(id);
		sensor.stored = true;
		sensor.interest.restore(state, now);
	}

	/** Returns up to `count` sensors in round-robin order. */
	turn(count: number): ModelledSensor[] {
		const taken: ModelledSensor[] = [];
		while (taken.length < Math.min(count, this.#order.length)) {
			if (this.#next >= this.#order.length) this.#next = 0;
			taken.push(this.#order[this.#next++]!);
		}
		return taken;
	}

	/** Yields every sensor's state, and an empty state for each sensor removed since the last call. */
	*snapshots(): Iterable<[id: string, state: string]> {
		for (const sensor of [...this.#order]) {
			if (isSpent(sensor)) {
				this.#take(this.#order.indexOf(sensor));
				continue;
			}
			sensor.stored = true;
			yield [sensor.id, sensor.interest.snapshot()];
		}
		for (const id of this.#gone) yield [id, ""];
		this.#gone.clear();
	}

	/** Removes a sensor's model, and returns it. */
	remove(id: string): ModelledSensor | undefined {
		const sensor = this.#byId.get(id);
		return sensor && this.#take(this.#order.indexOf(sensor));
	}

	#evict(): ModelledSensor {
		let last = 0;
		for (let i = 1; i < this.#order.length; i++)
			if (rank(this.#order[i]!) < rank(this.#order[last]!)) last = i;
		return this.#take(last);
	}

	#take(index: number): ModelledSensor {
		const taken = this.#order[index]!;
		this.#order[index] = this.#order[this.#order.length - 1]!;
		this.#order.pop();
		this.#byId.delete(taken.id);
		if (taken.stored) this.#gone.add(taken.id);
		return taken;
	}
}

function isSpent({ interest: { forecaster }, published }: ModelledSensor): boolean {
	return published === 0 && forecaster.present === 0 && forecaster.isBlank(BLANK_WEEKS);
}

function rank({ interest, viewedAt }: ModelledSensor): number {
	return interest.forecaster.present > 0 ? Number.POSITIVE_INFINITY : viewedAt;
}
