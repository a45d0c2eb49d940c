import { LIMITS } from "@sensocto/protocol";
import { type NoveltyMethodName, StreamNovelty } from "@sensocto/signals";
import { getOrInsert } from "../../infrastructure/get-or-insert.ts";
import { Habituation } from "./habituation.ts";
import type { NoveltyStream } from "./novelty-stream.ts";
import { SilenceBaseline } from "./silence-baseline.ts";

/** Maximum number of monitored streams. Each takes about 1 kB. */
export const MAX_STREAMS = 50_000;

/**
 * Maximum number of attributes tracked per sensor. A limit is needed because a device can keep removing attributes and
 * adding new ones. The limit exceeds the number of attributes that a sensor can have at one time, including derived
 * attributes.
 */
export const MAX_ATTRIBUTES = 4 * LIMITS.attributesPerSensor;

/** Granularity of the least-recently-used order of sensors, in ms. */
const TOUCH_MS = 60_000;

/** Significant digits of numbers in a snapshot. Timestamps are not rounded. */
const DIGITS = 8;

/** Numbers of at least this magnitude are treated as timestamps. */
const MIN_TIMESTAMP = 1e11;

/** Alarm state shared by an attribute and those derived from it, since their anomalies have a common cause. */
export interface WatchedCause {
	/** Server time of the last value alarm, in ms. */
	alarmedAt: number;
	readonly spikes: Habituation;
	readonly shifts: Habituation;
	readonly flatLines: Habituation;
	readonly implausible: Habituation;
}

/** Detector state of one attribute. */
export interface WatchedAttribute {
	readonly streams: Map<string, StreamNovelty>;
	readonly cause: WatchedCause;
	readonly silences: SilenceBaseline;
	/** Whether the attribute has been evicted. */
	forgotten: boolean;
}

/** Cached references to the state of one stream. */
export interface WatchedStream {
	readonly bank: NoveltyBank;
	readonly sensor: WatchedSensor;
	readonly attribute: WatchedAttribute;
	readonly detector: StreamNovelty;
}

/** Detector state of one sensor. */
export interface WatchedSensor {
	readonly attributes: Map<string, WatchedAttribute>;
	readonly causes: Map<string, WatchedCause>;
	/** Server time of the last silence alarm, in ms. */
	silenceReportedAt: number;
	touchedAt: number;
	changed: boolean;
	/** Whether the sensor has been evicted. */
	forgotten: boolean;
	streams: number;
	/** The stored snapshot that was available when the sensor appeared. */
	readonly remembered: SensorSnapshot;
}

type StreamSnapshot = [method: number[], flatLine: number[]];
type SensorSnapshot = Record<string, Record<string, StreamSnapshot>>;

/**
 * Detector state by sensor, attribute and feature.
 *
 * Invariants:
 * 1. There are at most `maxStreams` streams. At the limit, the sensor that has been silent longest is evicted.
 * 2. A returning sensor restores its stored snapshot, once.
 * 3. A sensor has at most {@link MAX_ATTRIBUTES} attributes. At the limit, the oldest one is evicted.
 */
export class NoveltyBank {
	readonly #method: NoveltyMethodName;
	readonly #maxStreams: number;
	/** In least-recently-used order, accurate to one minute. */
	readonly #sensors = new Map<string, WatchedSensor>();
	readonly #remembered = new Map<string, string>();
	#streams = 0;

	constructor(method: NoveltyMethodName, maxStreams: number = MAX_STREAMS) {
		this.#method = method;
		this.#maxStreams = maxStreams;
	}

	/** Retains a snapshot until its sensor appears. Ignored if the sensor is already present. */
	remember(sensorId: string, state: string): void {
		if (this.#sensors.has(sensorId) || this.#remembered.size >= this.#maxStreams) return;
		this.#remembered.set(sensorId, state);
	}

	/** Number of monitored streams. */
	get size(): number {
		return this.#streams;
	}

	/** Returns a stream's state, creating it if needed. `now` is server time in ms. Hot path: usually a cache hit. */
	watched(stream: NoveltyStream, now: number): WatchedStream {
		const known = stream.watched;
		if (known !== undefined && known.bank === this && !known.sensor.forgotten && !known.attribute.forgotten) {
			if (now - known.sensor.touchedAt > TOUCH_MS) this.sensor(stream.sensorId, now);
			return known;
		}
		const sensor = this.sensor(stream.sensorId, now);
		const attribute = this.attribute(sensor, stream);
		const found = { bank: this, sensor, attribute, detector: this.detector(sensor, attribute, stream) };
		stream.watched = found;
		return found;
	}

	/** Returns a sensor's state, creating it if needed. `now` is server time in ms. */
	sensor(sensorId: string, now: number): WatchedSensor {
		let sensor = this.#sensors.get(sensorId);
		if (sensor === undefined) {
			sensor = {
				attributes: new Map(),
				causes: new Map(),
				silenceReportedAt: Number.NEGATIVE_INFINITY,
				touchedAt: now,
				changed: false,
				forgotten: false,
				streams: 0,
				remembered: this.#recall(sensorId),
			};
			this.#sensors.set(sensorId, sensor);
		} else if (now - sensor.touchedAt > TOUCH_MS) {
			sensor.touchedAt = now;
			this.#sensors.delete(sensorId);
			this.#sensors.set(sensorId, sensor);
		}
		return sensor;
	}

	/** Returns the state of a stream's attribute, creating it if needed. */
	attribute(sensor: WatchedSensor, { attributeId, derivedFrom }: NoveltyStream): WatchedAttribute {
		let attribute = sensor.attributes.get(attributeId);
		if (attribute === undefined) {
			const cause = causeOf(sensor, derivedFrom ?? attributeId);
			attribute = { streams: new Map(), cause, silences: new SilenceBaseline(), forgotten: false };
			sensor.attributes.set(attributeId, attribute);
			if (sensor.attributes.size > MAX_ATTRIBUTES) this.#evictOldestAttribute(sensor);
		}
		return attribute;
	}

	/** Returns a stream's detector, creating it if needed. */
	detector(sensor: WatchedSensor, attribute: WatchedAttribute, stream: NoveltyStream): StreamNovelty {
		const known = attribute.streams.get(stream.feature);
		if (known !== undefined) return known;
		while (this.#streams >= this.#maxStreams && this.#evictLongestSilent(sensor));
		const detector = new StreamNovelty({
			method: stream.detectsOutliers ? this.#method : null,
			flatLine: stream.flatLine,
			step: stream.step,
			plausible: stream.plausible,
		});
		const snapshot = sensor.remembered[stream.attributeId]?.[stream.feature];
		if (snapshot !== undefined) detector.restore(snapshot);
		attribute.streams.set(stream.feature, detector);
		sensor.streams++;
		this.#streams++;
		return detector;
	}

	/** Yields one JSON snapshot for each sensor that has changed since its last snapshot. */
	*snapshots(): Generator<[sensorId: string, state: string]> {
		for (const [sensorId, sensor] of [...this.#sensors]) {
			if (!sensor.changed) continue;
			sensor.changed = false;
			yield [sensorId, JSON.stringify(snapshotOf(sensor))];
		}
	}

	/** Discards what was learned about a sensor. */
	forget(sensorId: string): void {
		this.#remembered.delete(sensorId);
		const sensor = this.#sensors.get(sensorId);
		if (sensor === undefined) return;
		this.#sensors.delete(sensorId);
		sensor.forgotten = true;
		this.#streams -= sensor.streams;
	}

	#evictOldestAttribute(sensor: WatchedSensor): void {
		const [attributeId, attribute] = sensor.attributes.entries().next().value!;
		attribute.forgotten = true;
		sensor.attributes.delete(attributeId);
		for (const [id, cause] of sensor.causes) if (cause === attribute.cause) sensor.causes.delete(id);
		sensor.streams -= attribute.streams.size;
		this.#streams -= attribute.streams.size;
	}

	#evictLongestSilent(except: WatchedSensor): boolean {
		for (const [sensorId, sensor] of this.#sensors) {
			if (sensor === except) continue;
			this.forget(sensorId);
			return true;
		}
		return false;
	}

	#recall(sensorId: string): SensorSnapshot {
		const text = this.#remembered.get(sensorId);
		if (text === undefined) return {};
		this.#remembered.delete(sensorId);
		try {
			return JSON.parse(text) as SensorSnapshot;
		} catch {
			// An unreadable snapshot is not worth failing for: the sensor is learned from scratch.
			return {};
		}
	}
}

function causeOf(sensor: WatchedSensor, attributeId: string): WatchedCause {
	return getOrInsert(sensor.causes, attributeId, () => ({
		alarmedAt: Number.NEGATIVE_INFINITY,
		spikes: new Habituation(),
		shifts: new Habituation(),
		flatLines: new Habituation(),
		implausible: new Habituation(),
	}));
}

/** Returns the current state, plus the stored state of attributes that have not appeared yet. */
function snapshotOf(sensor: WatchedSensor): SensorSnapshot {
	const stale = Object.keys(sensor.remembered).length > LIMITS.attributesPerSensor;
	const attributes: SensorSnapshot = stale ? {} : { ...sensor.remembered };
	for (const [attributeId, { streams }] of sensor.attributes) {
		const features: Record<string, StreamSnapshot> = {};
		for (const [feature, detector] of streams) {
			const [method, flatLine] = detector.snapshot();
			features[feature] = [method.map(rounded), flatLine.map(rounded)];
		}
		attributes[attributeId] = features;
	}
	return attributes;
}

function rounded(x: number): number {
	return Math.abs(x) >= MIN_TIMESTAMP ? x : Number(x.toPrecision(DIGITS));
}
