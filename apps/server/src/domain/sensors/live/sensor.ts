import type { SensoctoError } from "@sensocto/protocol";
import {
	type AttributeMetadata,
	type AttributeSummary,
	type AttributeType,
	type BackpressureConfig,
	LIMITS,
	type Measurement,
	type MeasurementColumns,
	sampleTime,
	typeOfAttribute,
} from "@sensocto/protocol";
import type { Clock, Release, Scope, Worker } from "@sensocto/supervision";
import { runInSlices, type Sliced } from "../../../infrastructure/time-slice.ts";
import type { TopicTable } from "../../delivery/topics/topic-table.ts";
import type { Attribute, Sample } from "../../samples/attribute.ts";
import type { AttributeStore } from "../../samples/attribute-store.ts";
import type { SensorWatcher } from "../../samples/sample-listener.ts";
import { type SampleClock, SERVER_CLOCK } from "../../samples/times/device-clock.ts";
import { type Derivation, mayFollowBeats } from "../derived/derivation.ts";
import { derive } from "../derived/derive.ts";
import { ConfigPusher, type Pace } from "../pacing/config-pusher.ts";
import { STEP_SAMPLES } from "./frame-reader.ts";
import { isSampleRefusal, readSamples, type SampleRefusal, splitColumns } from "./read-samples.ts";
import { registerAgain, registeredLive } from "./register-again.ts";
import type { ScannedColumns } from "./scanned-columns.ts";
import { SensorDevices, type SensorDevicesContext } from "./sensor-devices.ts";
import type { SensorHistory } from "./sensor-history.ts";
import type { DeviceLink, SensorRecord } from "./sensor-record.ts";

/** Dependencies of {@link Sensor}. */
export interface SensorContext extends SensorDevicesContext {
	readonly clock: Clock;
	readonly topics: TopicTable;
	readonly history: SensorHistory;
	/** Watchers by sensor id. */
	readonly watchers: ReadonlyMap<string, readonly SensorWatcher[]>;
	/** How long a sensor without a connection stays online, in ms. */
	readonly graceMs: number;
	/** Returns the reason why a sensor cannot get further attributes, or null if it can. */
	refuseSignals(sensorId: string, attributeIds: readonly string[]): SensoctoError | null;
	/** Returns the device time in ms of the earliest sample that may affect later derived values; see `Sources`. */
	computationStart(record: SensorRecord): number;
	/** Called after a device's first frame, and whenever its clock has been set. */
	clockSet(record: SensorRecord): void;
	/** Requests that the sensor's processes be stopped, because its grace period has expired. */
	retire(record: SensorRecord): void;
}

/**
 * The process of one sensor. It ingests data from the sensor's devices and controls their send rate.
 *
 * Invariants:
 * 1. A frame is parsed completely before any of it is stored. Rejected values have no effect.
 * 2. An exception during ingestion crashes only this sensor. Its samples survive in the attribute store.
 * 3. Devices receive their batch window according to the rules of {@link ConfigPusher}.
 */
export class Sensor implements Worker {
	readonly #record: SensorRecord;
	readonly #context: SensorContext;
	/** Derivations by source attribute id. Null for most sensors, which have none. */
	#derivations: Map<string, Derivation> | null = null;
	#scope!: Scope;
	#store!: AttributeStore;
	#pusher!: ConfigPusher;
	/** The clock of the frame that is being ingested. */
	#clock: SampleClock = SERVER_CLOCK;
	#grace: Release | null = null;
	/** Number of changes to the attributes. */
	#revision = 0;

	constructor(record: SensorRecord, context: SensorContext) {
		this.#record = record;
		this.#context = context;
	}

	start(scope: Scope): void {
		const { store } = this.#record;
		if (store === null) throw new Error(`sensor ${this.#record.id} started without its attribute store`);
		this.#scope = scope;
		this.#store = store;
		for (const attribute of store.values()) this.#follow(attribute);
		this.#record.sensor = this;
		this.#pusher = new ConfigPusher(scope, new SensorDevices(this.#record, this.#context));
		if (this.#record.devices.size > 0) this.#pusher.push();
		if (this.#record.devices.size === 0) this.#startGrace();
	}

	stop(): void {
		this.#record.sensor = null;
	}

	/** The current configuration for its devices. */
	get config(): BackpressureConfig {
		return this.#pusher.present;
	}

	/** The pace (attention level, batch window and pause state) that was last sent to the sensor's devices. */
	get sentPace(): Pace {
		return this.#pusher.lastSent;
	}

	/** Adds a device channel. */
	attach(device: DeviceLink): void {
		this.#grace?.();
		this.#grace = null;
		this.#record.devices.add(device);
		this.#setStatus("online");
	}

	/** Removes a device channel. Removing the last one starts the grace period. */
	detach(device: DeviceLink): void {
		if (!this.#record.devices.delete(device) || this.#record.devices.size > 0) return;
		this.#setStatus("disconnected");
		this.#startGrace();
	}

	/** Ends the grace period and takes the sensor offline. */
	leave(): void {
		this.#grace?.();
		this.#grace = null;
		this.#setStatus("offline");
		this.#context.retire(this.#record);
	}

	/**
	 * Ingests the measurements of one frame. An invalid value is rejected, and the other values are stored.
	 *
	 * @param arrived Server time of the frame in ms.
	 * @param clock The clock that the timestamps refer to.
	 * @param isWhole Whether to reject all measurements if one is invalid.
	 * @returns The rejection, null if everything was stored, or undefined if the sensor crashed.
	 */
	ingest(
		measurements: readonly Measurement[],
		arrived: number,
		clock: SampleClock = SERVER_CLOCK,
		isWhole = false,
	): SampleRefusal | null | undefined {
		this.#clock = clock;
		return this.#guarded(() => finish(this.#ingest(measurements, arrived, isWhole)));
	}

	/**
	 * Like {@link ingest}, but lets other work run during a very large frame. It gives up, and returns undefined, if the
	 * sensor stops or another connection changes its attributes meanwhile.
	 */
	ingestInSlices(
		measurements: readonly Measurement[],
		arrived: number,
		clock: SampleClock,
		isWhole: boolean,
	): Sliced<SampleRefusal | null | undefined> {
		const steps = this.#ingest(measurements, arrived, isWhole);
		let revision = this.#revision;
		return runInSlices<SampleRefusal | null | undefined>(() => {
			if (revision !== this.#revision || this.#record.sensor !== this) return ABANDONED;
			this.#clock = clock;
			const step = this.#guarded(() => steps.next()) ?? ABANDONED;
			revision = this.#revision;
			return step;
		}, IMMEDIATE_STEPS);
	}

	/** Like {@link ingest}, for columns. Known scalar attributes need no allocation per sample. */
	ingestColumns(
		columns: MeasurementColumns,
		arrived: number,
		clock: SampleClock = SERVER_CLOCK,
	): SampleRefusal | null | undefined {
		this.#clock = clock;
		return this.#guarded(() => this.#ingestColumns(columns, arrived));
	}

	/**
	 * Ingests columns of known scalar attributes. Hot path.
	 *
	 * @returns False, with nothing stored, if an attribute is unknown or not scalar. Use {@link ingestColumns} then.
	 */
	ingestScanned(columns: ScannedColumns, arrived: number, clock: SampleClock = SERVER_CLOCK): boolean {
		const { count, ends, ids, offsets, t0, values } = columns;
		for (let k = 0; k < count; k++) if (this.#store.get(ids[k]!)?.type.shape !== "scalar") return false;
		this.#clock = clock;
		try {
			for (let k = 0, at = 0; k < count; k++) {
				const attribute = this.#store.get(ids[k]!)!;
				for (const end = ends[k]!; at < end; at++)
					this.#append(attribute, t0 + offsets[at]!, attribute.reader.number(values[at]!), arrived);
			}
		} catch (error) {
			this.#scope.fail(error);
		}
		this.#recordActivity(arrived);
		return true;
	}

	/**
	 * Ingests one number of a known scalar attribute. Hot path.
	 *
	 * @returns False if the attribute is unknown or not scalar. Use {@link ingest} then.
	 */
	ingestNumber(
		attributeId: string,
		value: number,
		time: number,
		arrived: number,
		clock: SampleClock = SERVER_CLOCK,
	): boolean {
		const attribute = this.#store.get(attributeId);
		if (attribute === undefined || attribute.type.shape !== "scalar") return false;
		this.#clock = clock;
		try {
			this.#append(attribute, time, attribute.reader.number(value), arrived);
		} catch (error) {
			this.#scope.fail(error);
		}
		this.#recordActivity(arrived);
		return true;
	}

	/**
	 * Checks the new attributes among `attributeIds` against the quotas. Returns the rejection, or null if all are
	 * allowed.
	 */
	refuseSignals(attributeIds: readonly string[]): SampleRefusal | null {
		const error = this.#context.refuseSignals(this.#record.id, attributeIds);
		return error && { code: error.code, details: error.details ?? {} };
	}

	/**
	 * Registers an attribute. Fields that the device omits keep their previous values.
	 *
	 * @returns False if the sensor has too many attributes.
	 */
	register(metadata: AttributeMetadata): boolean {
		const known = this.#store.get(metadata.attribute_id);
		if (known === undefined && this.#store.size >= LIMITS.attributesPerSensor) return false;
		const past = this.#record.lastSummary?.attributes ?? [];
		this.#registerOver(known ?? past.find((each) => each.attribute_id === metadata.attribute_id), metadata);
		return true;
	}

	/** Applies stored metadata to attributes that have been registered but have no samples yet. */
	recall(past: readonly AttributeSummary[]): void {
		for (const each of past) {
			const attribute = this.#store.get(each.attribute_id);
			if (attribute?.ring.length === 0) this.#registerOver(each, registeredLive(attribute));
		}
	}

	/**
	 * Discards the in-memory samples of one attribute, or of all (null), if any lie within a time range in ms. The stored
	 * history is then authoritative.
	 */
	forgetSamples(attributeId: string | null, fromMs: number, toMs: number): void {
		for (const old of [...this.#store.values()]) {
			const { id, meta, reader, ring, type } = old;
			const oldest = ring.length === 0 ? Number.NaN : (old.past?.since ?? ring.timeAt(ring.tail));
			if ((attributeId ?? id) !== id || !(oldest <= toMs && ring.lastTime >= fromMs)) continue;
			this.#derivations?.delete(id);
			this.#store.remove(id);
			const attribute = this.#store.define(id, type, meta);
			attribute.reader = reader;
			this.#follow(attribute);
		}
	}

	/** Replaces all derivations, so that no later value depends on an earlier sample. */
	restartDerivations(): void {
		for (const attribute of [...this.#store.values()]) {
			const { id, meta, type } = attribute;
			if (mayFollowBeats(type.type, meta))
				this.forgetSamples(id, Number.NEGATIVE_INFINITY, Number.POSITIVE_INFINITY);
			if (this.#derivations?.delete(id)) this.#derive(this.#store.get(id)!);
		}
	}

	/** Records that the device has repeated an attribute's last value. */
	repeat(attributeId: string, now: number): void {
		for (const watcher of this.#context.watchers.get(this.#record.id) ?? []) watcher.sample(attributeId, now);
		this.#recordActivity(now);
	}

	/** Publishes the new clock state immediately after the device's clock was set. */
	clockSet(): void {
		this.#context.clockSet(this.#record);
		this.#context.changed(this.#record, "state");
	}

	/** Updates the name of the sensor's connector. */
	renameConnector(name: string): void {
		this.#record.identity = { ...this.#record.identity, connectorName: name };
		this.#context.changed(this.#record, "state");
	}

	/** Removes an attribute, and those derived from it, from the live sensor. Their history is kept. */
	unregister(attributeId: string): void {
		const derived = [...this.#store.values()].filter(({ meta }) => meta.derivedFrom === attributeId);
		for (const { id } of derived) this.#remove(id);
		this.#remove(attributeId);
	}

	#remove(attributeId: string): void {
		this.#derivations?.delete(attributeId);
		this.#store.remove(attributeId);
		this.#revision++;
		this.#context.history.withdraw(this.#record, attributeId);
		const { lastSummary } = this.#record;
		if (lastSummary !== null) {
			const attributes = lastSummary.attributes.filter(({ attribute_id }) => attribute_id !== attributeId);
			this.#record.lastSummary = { ...lastSummary, attributes };
		}
		this.#context.changed(this.#record, "state");
	}

	/**
	 * Schedules a configuration update for the devices, if their pace has changed.
	 *
	 * @param common Whether the change affects many sensors at the same time.
	 */
	pacingChanged(common: boolean): void {
		this.#pusher.changed(common);
	}

	/** Runs `work`. If it throws, crashes this sensor and returns undefined. */
	#guarded<T>(work: () => T): T | undefined {
		try {
			return work();
		} catch (error) {
			this.#scope.fail(error);
			return undefined;
		}
	}

	*#ingest(
		measurements: readonly Measurement[],
		arrived: number,
		isWhole = false,
	): Generator<void, SampleRefusal | null> {
		const read = yield* readSamples(this.#store, this.#record.lastSummary?.attributes ?? [], measurements);
		if (isSampleRefusal(read)) return read;
		const { registrations } = read;
		const overQuota =
			registrations.length === 0
				? null
				: this.refuseSignals(registrations.map(({ metadata }) => metadata.attribute_id));
		const refusal = overQuota ?? read.refusal;
		for (const { attribute_id } of read.refusal?.refused ?? [])
			for (const watcher of this.#context.watchers.get(this.#record.id) ?? [])
				watcher.rejected?.(attribute_id);
		if (isWhole && refusal !== null) return refusal;
		for (const { metadata, reader, type } of registrations)
			if (overQuota === null || this.#store.get(metadata.attribute_id) !== undefined)
				this.#define(metadata, type).reader = reader;
		let work = 0;
		for (const { attributeId, extraWork = 0, sample, stepMs, time } of read.samples) {
			for (work += 1 + extraWork; work >= STEP_SAMPLES; work -= STEP_SAMPLES) yield;
			const attribute = this.#store.get(attributeId);
			// The samples of existing attributes are stored even if new ones are over the quota.
			if (attribute === undefined) continue;
			this.#append(attribute, time, sample, arrived, stepMs);
			if (attribute === this.#store.battery) this.#pusher.changed(false);
		}
		this.#recordActivity(arrived);
		return refusal;
	}

	#ingestColumns(columns: MeasurementColumns, arrived: number): SampleRefusal | null {
		const { others, scalars } = splitColumns(this.#store, columns);
		const refused = others.length === 0 ? null : finish(this.#ingest(others, arrived));
		if (refused?.code === "too_many_attributes") return refused;
		for (const [attribute, column] of scalars) {
			const { v } = column;
			for (let i = 0; i < v.length; i++)
				this.#append(attribute, sampleTime(columns.t0, column, i), attribute.reader.number(v[i]!), arrived);
		}
		this.#recordActivity(arrived);
		return refused;
	}

	#recordActivity(arrived: number): void {
		this.#record.lastSeenAt = arrived;
		this.#context.changed(this.#record, "activity");
	}

	#registerOver(before: Attribute | AttributeSummary | undefined, declared: AttributeMetadata): void {
		const { deviceUnit, metadata } = registerAgain(declared, before);
		this.#define(metadata, typeOfAttribute(metadata), null, deviceUnit);
	}

	/**
	 * @param derivedFrom The attribute from which the server derives it, or null for device data.
	 * @param deviceUnit The unit of bare numbers, if it differs from the attribute's.
	 */
	#define(
		metadata: AttributeMetadata,
		type: AttributeType,
		derivedFrom: string | null = null,
		deviceUnit: string | null = null,
	): Attribute {
		const attribute = this.#store.define(metadata.attribute_id, type, {
			unit: metadata.unit ?? type.unit,
			...(deviceUnit !== null && { deviceUnit }),
			displayName: metadata.display_name ?? null,
			samplingRateHz: metadata.sampling_rate_stated ? metadata.sampling_rate : null,
			provenance:
				derivedFrom === null ? (metadata.provenance ?? this.#record.identity.provenance) : "derived",
			derivedFrom,
		});
		this.#revision++;
		this.#follow(attribute);
		this.#context.changed(this.#record, "state");
		return attribute;
	}

	/**
	 * @param reportedTime The sample's time on the frame's clock, in ms.
	 * @param stepMs Time since the previous sample of the same chunk, if the chunk specifies it.
	 */
	#append(
		attribute: Attribute,
		reportedTime: number,
		sample: Sample,
		arrived: number,
		stepMs?: number,
	): void {
		const time = attribute.times.place(reportedTime, sample, arrived, this.#clock, stepMs);
		if (Number.isNaN(time)) return this.#storeIfMirrored(attribute, sample, arrived);
		const position = attribute.append(time, sample, arrived);
		this.#context.history.append(attribute, time, sample, arrived);
		const watchers = this.#context.watchers.get(this.#record.id);
		if (watchers) for (const watcher of watchers) watcher.sample(attribute.id, time, attribute.type, sample);
		if (position < 0 || this.#derivations === null) return;
		this.#derivations.get(attribute.id)?.sample(position, time, sample as number, arrived);
	}

	/**
	 * Stores a resent sample that this node has only from its mirror, because the previous owner node may have died before
	 * storing it. If it has not, reads merge the two copies.
	 */
	#storeIfMirrored(attribute: Attribute, sample: Sample, arrived: number): void {
		const position = attribute.times.duplicateOf;
		if (position >= 0 && position < attribute.ownFrom)
			this.#context.history.append(attribute, attribute.ring.timeAt(position), sample, arrived);
	}

	/** Connects an attribute to its readers. */
	#follow(attribute: Attribute): void {
		attribute.onMoved = () => this.#context.topics.bind(this.#record.id, attribute);
		attribute.onMoved();
		this.#context.history.follow(this.#record, attribute);
		if (attribute.meta.derivedFrom !== null || this.#derivations?.has(attribute.id)) return;
		this.#derive(attribute);
	}

	#derive(attribute: Attribute): void {
		const create = (): Derivation | null =>
			derive(attribute, (metadata, time, sample, arrived) =>
				this.#derived(attribute, metadata, time, sample, arrived),
			);
		const backlog = create();
		if (backlog === null) return;
		this.#derivations ??= new Map();
		const derivations = this.#derivations;
		// Samples from before the start can still arrive. The first later one gets a derivation that has seen none of them.
		derivations.set(attribute.id, {
			sample: (position, time, value, arrived) => {
				if (time < this.#context.computationStart(this.#record))
					return backlog.sample(position, time, value, arrived);
				const current = create() ?? backlog;
				derivations.set(attribute.id, current);
				current.sample(position, time, value, arrived);
			},
		});
	}

	#derived(
		from: Attribute,
		metadata: AttributeMetadata,
		time: number,
		sample: Sample,
		arrived: number,
	): void {
		const known = this.#store.get(metadata.attribute_id);
		const attribute = known ?? this.#define(metadata, typeOfAttribute(metadata), from.id);
		this.#append(attribute, time, sample, arrived);
	}

	#setStatus(status: SensorRecord["status"]): void {
		const record = this.#record;
		if (record.status === status) return;
		const now = this.#context.clock.now();
		if (status === "online" && record.status === "offline") record.onlineSince = now;
		record.status = status;
		if (status === "online") {
			this.#context.history.online(record, now);
			this.#context.history.paced(record, this.#store.pauses.reconnected(now), now);
			for (const attribute of this.#store.values()) this.#context.history.follow(record, attribute);
		}
		if (status === "disconnected") {
			this.#store.pauses.disconnected(now);
			this.#context.history.offline(record, now);
		}
		this.#context.changed(record, "state");
	}

	#startGrace(): void {
		this.#grace = this.#scope.after(this.#context.graceMs, () => this.leave());
	}
}

/** Steps that run without a break. They cover a batch with the maximum number of small samples, which is thus atomic. */
const IMMEDIATE_STEPS = 24;

const ABANDONED = { done: true, value: undefined } as const;

/** Runs all steps without a break. */
function finish<T>(steps: Generator<void, T>): T {
	for (;;) {
		const { done, value } = steps.next();
		if (done) return value;
	}
}
