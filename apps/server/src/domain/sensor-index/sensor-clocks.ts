import type { DatabaseRef } from "../../infrastructure/database/database.ts";
import { getOrInsert } from "../../infrastructure/get-or-insert.ts";
import { isNewer, type StoredClock } from "../../storage/history/stored-clock.ts";
import { agrees, type ClockEvidence, withEvidence } from "../samples/times/period-list.ts";
import type { SensorRecord } from "./sensor-record.ts";

/** Server times in ms of the first evidence for a sensor's clock, and of the last one that its periods agreed with. */
interface Observed {
	readonly firstAt: number;
	agreedAt: number;
}

/**
 * The clock periods of all sensors that have any, also of those that are not listed. A device therefore never starts a
 * second list because the stored one has yet to be loaded.
 *
 * The history's writer stores a measured change as part of the sensor's description, so it is as durable as the samples.
 */
export class SensorClocks {
	readonly #database: DatabaseRef;
	readonly #lookup: (sensorId: string) => SensorRecord | undefined;
	readonly #bySensor = new Map<string, StoredClock>();
	readonly #observed = new WeakMap<SensorRecord, Observed>();

	constructor(database: DatabaseRef, lookup: (sensorId: string) => SensorRecord | undefined) {
		this.#database = database;
		this.#lookup = lookup;
	}

	/** Loads the periods of some sensors, or of all. Returns the listed sensors whose periods have changed. */
	async load(sensorIds?: readonly string[]): Promise<SensorRecord[]> {
		const rows = await this.#database
			.get()
			.kysely.selectFrom("sensors")
			.select(["external_id", "clock"])
			.where("clock", "is not", null)
			.$if(sensorIds !== undefined, (query) =>
				query.where((eb) => eb("external_id", "=", eb.fn.any(eb.val(sensorIds!)))),
			)
			.execute();
		return rows.flatMap(({ clock, external_id }) => this.adopt(external_id, clock!) ?? []);
	}

	/** Applies a version unless the known one is newer. Returns the sensor's record if that has changed. */
	adopt(sensorId: string, clock: StoredClock): SensorRecord | undefined {
		if (!isNewer(clock, this.#bySensor.get(sensorId))) return undefined;
		this.#bySensor.set(sensorId, clock);
		const record = this.#lookup(sensorId);
		if (record !== undefined) this.apply(record);
		return record;
	}

	/** Gives a record its periods. */
	apply(record: SensorRecord): void {
		record.setClock(this.#bySensor.get(record.id));
	}

	/** Records evidence from a sensor's device. Returns whether the periods have changed. */
	observe(record: SensorRecord, evidence: ClockEvidence): boolean {
		const { at, since } = evidence;
		const observed = getOrInsert(this.#observed, record, () => ({
			firstAt: at,
			agreedAt: record.lastSeenAt ?? at,
		}));
		const { agreedAt, firstAt } = observed;
		observed.agreedAt = at;
		if (agrees(record.clockPeriods, evidence)) return false;
		const hasStored = record.lastSummary?.attributes.some(({ last_value }) => last_value !== null) ?? false;
		const hasSamples = hasStored || firstAt < since || (record.isStored && !record.isPastKnown);
		const periods = withEvidence(record.clockPeriods, evidence, {
			agreedAt,
			hasSamples,
			sampledAt: record.lastSeenAt ?? at,
		});
		const before = record.storedClock;
		this.adopt(record.id, { periods, edits: before?.edits ?? 0, at: Math.max(at, (before?.at ?? 0) + 1) });
		return true;
	}

	/** Drops the periods of a sensor that was purged or never stored. */
	forget(sensorId: string): void {
		this.#bySensor.delete(sensorId);
		this.#lookup(sensorId)?.setClock(undefined);
	}
}
