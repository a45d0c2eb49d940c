import { type AttributeSummary, SensoctoError } from "@sensocto/protocol";
import type { Ref } from "@sensocto/supervision";
import { KeyedQueue } from "../../../infrastructure/keyed-queue.ts";
import {
	affectedRange,
	derivedIds,
	type EditedSamples,
	FOR_EVER,
	type SelectedSamples,
} from "../../../storage/history/removal/affected-series.ts";
import type { RemovalRange } from "../../../storage/history/removal/move-samples.ts";
import type { Removal, RemovalRequest, Removals } from "../../../storage/history/removal/removals.ts";
import type { SensorStore, StoredSensor } from "../../../storage/history/sensor-store.ts";
import { ON_TIME_MS } from "../../samples/times/sample-clock.ts";
import type { DisplaySettingsStore } from "../../sensor-index/display-settings.ts";
import {
	identityOf,
	registerStored,
	toSummary,
	withStoredAttributes,
} from "../../sensor-index/known-sensors.ts";
import type { Registry } from "../../sensor-index/registry.ts";
import type { SensorRecord } from "../../sensor-index/sensor-record.ts";
import type { Sources } from "../../sensor-index/sources.ts";
import type { SensorsStateAgent } from "../listing/sensors-state-agent.ts";
import { summariseAsStored } from "../listing/summarise.ts";
import type { SensorHistory } from "../live/sensor-history.ts";
import type { Sensors } from "../live/sensors.ts";
import { offsetsOf } from "./offsets-of.ts";

/** The range that covers all of a sensor's data. */
const ALL = { attributeId: null, fromMs: 0, toMs: FOR_EVER } as const;

/** Dependencies of {@link SensorRemovals}. */
export interface SensorRemovalsContext {
	readonly directory: Ref<SensorsStateAgent>;
	readonly given: Pick<DisplaySettingsStore, "apply">;
	readonly history: Pick<SensorHistory, "forget">;
	readonly registry: Registry<SensorRecord>;
	readonly removals: Removals;
	readonly sensors: Ref<Sensors>;
	readonly sources: Pick<Sources, "deleted" | "restart">;
	readonly stored: Pick<SensorStore, "find" | "sourcesOf">;
}

/**
 * Deletes sensor data from storage and memory, and restores it.
 *
 * Invariant: a disconnected sensor whose data is all deleted is not listed until it is restored or its device sends
 * again.
 */
export class SensorRemovals {
	readonly #context: SensorRemovalsContext;
	/** Sensors that are no longer listed but whose deletion has not reached the database yet. */
	readonly #leaving = new Set<string>();
	readonly #deletions = new KeyedQueue<string>();

	constructor(context: SensorRemovalsContext) {
		this.#context = context;
	}

	/** Returns stored sensors, excluding those being deleted, so that an unlisted sensor cannot be found. */
	async stored(sensorIds: readonly string[]): Promise<StoredSensor[]> {
		const ids = sensorIds.filter((id) => !this.#leaving.has(id));
		return ids.length === 0 ? [] : this.#context.stored.find(ids);
	}

	/** Returns a sensor's record, loading it from storage if it was evicted. */
	async lookUp(sensorId: string): Promise<SensorRecord | undefined> {
		await this.#revive(sensorId);
		return this.#context.registry.lookup(sensorId);
	}

	/** Like {@link lookUp}, for a sensor that must exist. @throws SensoctoError `sensor_not_found` */
	async find(sensorId: string): Promise<SensorRecord> {
		const record = await this.lookUp(sensorId);
		if (record === undefined) throw new SensoctoError("sensor_not_found", { sensor_id: sensorId });
		return record;
	}

	/** Deletes samples. Without `limits`, deletes all samples of all attributes. */
	async removeSamples(
		record: SensorRecord,
		actorId: string | null,
		limits: Partial<Pick<RemovalRequest, "attributeId" | "deletionId" | "fromMs" | "toMs">> = {},
	): Promise<Removal> {
		const range = { ...ALL, ...limits };
		if (isAll(range) && !record.isConnected) return this.removeSensor(record, actorId);
		const { directory, removals, sources } = this.#context;
		const selected = { sensorId: record.id, ...offsetsOf(record, range), ...range };
		const edited = await this.withDerived(selected);
		// Values that are derived during the removal are stored after it, so they must not depend on the samples either.
		sources.restart(record.id);
		const removal = await removals.remove({ ...selected, actorId });
		forgetValues(record, edited);
		sources.deleted(edited);
		directory.get().changed(record, "state");
		return removal;
	}

	/** Adds the IDs of the signals that are computed from the selected ones. */
	async withDerived<Selected extends SelectedSamples>(selected: Selected): Promise<Selected & EditedSamples> {
		const { registry, stored } = this.#context;
		const storedSources = await stored.sourcesOf(selected.sensorId);
		// A guest's signals, and those that have just appeared, may be only in memory.
		const record = registry.lookup(selected.sensorId);
		const listed = record === undefined ? [] : summariseAsStored(record, { level: () => "none" }).attributes;
		return { ...selected, derivedIds: derivedIds(selected.attributeId, [...storedSources, ...listed]) };
	}

	/** Discards samples from memory after a repair has changed them in storage. */
	async samplesChanged(changed: EditedSamples): Promise<void> {
		const { directory, registry, sources } = this.#context;
		const record = registry.lookup(changed.sensorId);
		if (record === undefined) return;
		forgetValues(record, changed);
		sources.restart(record.id);
		directory.get().changed(record, "state");
		await this.reload([record.id]);
	}

	/** Gives each signal its newest stored value, if it has lost its last one in an edit, or the edit has restored a newer one. */
	async recallLastValues(changed: EditedSamples): Promise<void> {
		const { directory, registry } = this.#context;
		const [sensor] = await this.stored([changed.sensorId]);
		const record = registry.lookup(changed.sensorId);
		if (sensor === undefined || record === undefined) return;
		const stored = toSummary(sensor);
		const lastValues = new Map(stored.attributes.map((each) => [each.attribute_id, each.last_value]));
		const isEdited = (signal: AttributeSummary): boolean =>
			signal.last_value !== null && isWithin(signal.last_value.timestamp, affectedRange(changed, signal));
		// A deleted sensor that has sent again has a new record, which lacks the restored signals.
		const edited = { ...stored, attributes: stored.attributes.filter(isEdited) };
		const known = withStoredAttributes(record.lastSummary, edited);
		const attributes = known.attributes.map((each) => {
			const newest = lastValues.get(each.attribute_id) ?? null;
			const recalled = { ...each, last_value: newest };
			if (each.last_value === null) return recalled;
			if (newest === null || newest.timestamp < each.last_value.timestamp) return each;
			// After a clock was set back, an untouched sample with a later time is no newer.
			return isEdited(recalled) ? recalled : each;
		});
		record.lastSummary = { ...known, attributes };
		directory.get().changed(record, "state");
	}

	/** Gives a disconnected sensor the clock offset of its newest stored sample, which a shift may have changed. */
	async recallClockOffset(sensorId: string): Promise<void> {
		const { directory, registry } = this.#context;
		const [sensor] = await this.stored([sensorId]);
		const record = registry.lookup(sensorId);
		if (sensor === undefined || record === undefined || record.isConnected) return;
		const stored = toSummary(sensor);
		const { clock_offset_ms } = stored;
		// The next connection would continue from the old offset.
		if (Math.abs((clock_offset_ms ?? 0) - (record.clockOffsetMs ?? 0)) >= ON_TIME_MS) record.clock = null;
		record.leftOffsetMs = null;
		record.lastSummary = { ...(record.lastSummary ?? stored), clock_offset_ms };
		directory.get().changed(record, "state");
	}

	/** Deletes a sensor and all its stored data. A device that keeps sending recreates it. */
	removeSensor(record: SensorRecord, actorId: string | null): Promise<Removal> {
		return this.#deletions.run(record.id, () => this.#removeSensor(record, actorId));
	}

	/** Returns the removals that can be undone. A sensor is unlisted before its removal is stored, so this waits for that. */
	restorable(sensorId: string): Promise<Removal[]> {
		return this.#deletions.run(sensorId, () => this.#context.removals.of(sensorId));
	}

	async #removeSensor(record: SensorRecord, actorId: string | null): Promise<Removal> {
		const { history, registry, removals, sensors, sources } = this.#context;
		const { id } = record;
		// If the database is unavailable, this throws before anything is changed.
		await removals.of(id);
		this.#leaving.add(id);
		try {
			await sensors.get().remove(record);
			const removal = await removals.remove({ sensorId: id, actorId, ...ALL, isWhole: true });
			sources.deleted({ sensorId: id, offsetMs: 0, derivedIds: [], ...ALL });
			// The sensor's pending writes have been stored by now, so the history writer can discard its state for the
			// sensor.
			history.forget(record);
			if (registry.lookup(id) !== undefined) await removals.restoreSensor(id);
			return removal;
		} catch (error) {
			this.#leaving.delete(id);
			await this.#revive(id);
			throw error;
		} finally {
			this.#leaving.delete(id);
		}
	}

	/** Disconnects a sensor and drops it from memory. {@link reload} lists it again. */
	async unload(sensorId: string): Promise<void> {
		const record = this.#context.registry.lookup(sensorId);
		if (record !== undefined) await this.#context.sensors.get().remove(record);
	}

	/**
	 * Undoes one deletion, or a sensor's from the last ten minutes. A deletion of everything is the earliest that is undone,
	 * so the sensor returns with the deletions and markings that it had then. Returns the undone removals.
	 * @throws SensoctoError `removal_over`
	 */
	async restore(sensorId: string, removalId?: string): Promise<Removal[]> {
		const { removals } = this.#context;
		const all = await removals.of(sensorId);
		const deletionId = all.find(({ id }) => id === removalId)?.deletionId ?? removalId;
		const chosen =
			removalId === undefined
				? all.slice(0, all.findIndex(isAll) + 1 || all.length)
				: all.filter((each) => (each.deletionId ?? each.id) === deletionId);
		if (chosen.length === 0) throw new SensoctoError("removal_over");
		await removals.undo(sensorId, ...chosen.map(({ id }) => id));
		await this.#revive(sensorId);
		return chosen;
	}

	/** Updates the records of offline sensors that another node has stored, removed or restored. */
	async reload(sensorIds: readonly string[]): Promise<void> {
		const { given, registry, sensors } = this.#context;
		const isOffline = (id: string): boolean => {
			const record = registry.lookup(id);
			return (
				record === undefined ||
				(record.status === "offline" && record.devices.size === 0 && record.store === null)
			);
		};
		const ids = sensorIds.filter(isOffline);
		const stored = new Map((await this.stored(ids)).map((sensor) => [sensor.sensorId, sensor]));
		for (const id of ids.filter(isOffline)) {
			const [sensor, record] = [stored.get(id), registry.lookup(id)];
			// The names of a guest's sensor are erased when the guest is gone.
			if (sensor !== undefined && record !== undefined) record.identity = identityOf(sensor);
			if (sensor !== undefined) sensors.get().returned(registerStored(sensor, registry, given));
			else if (record !== undefined) await sensors.get().remove(record);
		}
	}

	/** Adds a stored sensor to the registry again. */
	async #revive(sensorId: string): Promise<void> {
		const { given, registry, sensors } = this.#context;
		if (registry.lookup(sensorId) !== undefined) return;
		const [sensor] = await this.stored([sensorId]);
		if (sensor !== undefined) sensors.get().returned(registerStored(sensor, registry, given));
	}
}

function isAll({ attributeId, fromMs, toMs }: Omit<SelectedSamples, "sensorId">): boolean {
	return attributeId === null && fromMs <= 0 && toMs >= FOR_EVER;
}

/** Whether a listed timestamp, which has no fraction, is in a range. */
function isWithin(timestamp: number, range: RemovalRange | undefined): boolean {
	return range !== undefined && timestamp >= Math.floor(range.fromMs) && timestamp <= range.toMs;
}

/** Discards the deleted values from memory. */
function forgetValues(record: SensorRecord, removal: EditedSamples): void {
	const live = [...(record.store?.values() ?? [])];
	const known = record.lastSummary?.attributes ?? [];
	// A signal without samples in memory shows its last known value, which may date from an earlier connection.
	const summary = summariseAsStored(record, { level: () => "none" });
	const current = summary.attributes;
	const lastValues = new Map(current.map(({ attribute_id, last_value }) => [attribute_id, last_value]));
	for (const { id, type } of live) {
		const range = affectedRange(removal, { attribute_id: id, attribute_type: type.type });
		if (range !== undefined) record.sensor?.signals.forgetSamples(id, range.fromMs, range.toMs);
	}
	// A signal of the first connection has had its last value only in memory.
	const knownIds = new Set(known.map(({ attribute_id }) => attribute_id));
	const added = current.filter(({ attribute_id }) => !knownIds.has(attribute_id));
	const attributes = [...known, ...added].map((attribute) => {
		const range = affectedRange(removal, attribute);
		if (range === undefined) return attribute;
		const last = lastValues.get(attribute.attribute_id) ?? null;
		const isDeleted = last !== null && isWithin(last.timestamp, range);
		return { ...attribute, last_value: isDeleted ? null : last };
	});
	record.lastSummary = { ...(record.lastSummary ?? summary), attributes };
}
