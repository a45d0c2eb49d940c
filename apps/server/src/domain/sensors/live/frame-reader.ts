import {
	type AttributeMetadata,
	type AttributeSummary,
	type AttributeType,
	attributeType,
	describeExpected,
	describeReceived,
	fitUnit,
	inferredAttribute,
	isShortElectrode,
	LIMITS,
	type Measurement,
	NUMERIC,
	nameWithUnit,
	OTHER_NUMBER,
	type RefusedValue,
	readAttributeName,
	readText,
	STRUCTURED,
	typeByValue,
	typeOfAttribute,
	unfold,
	unitByValue,
	type ValueReader,
	valueReader,
} from "@sensocto/protocol";
import { countWellFormed, ILL_FORMED } from "../../../infrastructure/database/storable-json.ts";
import type { Attribute, Sample, SentSample, UnitSettings } from "../../samples/attribute.ts";
import type { AttributeStore } from "../../samples/attribute-store.ts";
import { registered, registeredLive } from "./register-again.ts";
import { type DefaultsOf, newAttribute, statedUnit } from "./type-defaults.ts";

/** One measurement, ready to be stored. */
export interface ReadSample extends SentSample {
	readonly attributeId: string;
	time: number;
	sample: Sample;
	gapMs: number;
	/** The number of further samples that it counts as in a step, because it is a large structured value. */
	readonly extraWork?: number;
	/** The unit that the value has stated. */
	readonly unit?: string | undefined;
}

/** An attribute that must be created or changed before its samples are stored. */
export interface Registration {
	readonly metadata: AttributeMetadata;
	readonly type: AttributeType;
	/** The unit that the device has declared for values without one. */
	readonly deviceUnit: string | undefined;
}

/** The settings of a sensor that affect how its values are read. */
export interface SignalSettings {
	readonly defaultsOf: DefaultsOf;
	unitsOf(attributeId: string): UnitSettings;
}

const NO_SETTINGS: SignalSettings = { defaultsOf: () => undefined, unitsOf: () => ({}) };

/** The attributes that a sensor was known to have before its processes started. */
export type PastAttributes = readonly AttributeSummary[];

/** An attribute that occurs in the frame. */
interface Target {
	readonly id: string;
	/** Null for a new attribute. */
	readonly attribute: Attribute | null;
	type: AttributeType;
	reader: ValueReader;
	/**
	 * Number of values in this frame that are not unknown. Starts at {@link SETTLED} if the attribute is not in memory
	 * yet but has a stored value.
	 */
	values: number;
	/** Number of samples in this frame, including unknown values. */
	samples: number;
	/** Metadata to register, or null if there is no change. */
	metadata: AttributeMetadata | null;
	/** Its last sample in this frame so far. */
	last?: ReadSample;
}

/** A value as received. */
interface ReceivedValue {
	readonly payload: unknown;
	readonly time: number;
	/** Index of its measurement in the frame. */
	readonly index: number;
	readonly event?: string | undefined;
	/** Whether it is one of several values in the same payload. */
	readonly isPart?: boolean;
	readonly stepMs?: number | undefined;
	/** The unit that it states, or else the list or chunk around it. */
	readonly unit: string | undefined;
}

/** Number of samples that are read or stored in one step. */
export const STEP_SAMPLES = 1_024;

const NO_NEXT = Number.POSITIVE_INFINITY;

/** Number of members of a structured value that take about as long as one sample. */
const MEMBERS_PER_SAMPLE = 4;

/** After this many values an attribute's type is fixed, and a value of another shape is invalid. */
const SETTLED = 2;

/**
 * Parses the measurements of one frame against a sensor's attributes, without modifying them.
 *
 * Invariants:
 * 1. An attribute has the type that its device registered. Otherwise it has the type that its id implies, if the first
 *    value fits that, or else the type of the first value. A later invalid value is rejected without affecting others.
 * 2. A numeric attribute with fewer than {@link SETTLED} values becomes structured when objects or arrays arrive.
 * 3. Neither a gap nor a restart makes an attribute that has had values accept another type.
 * 4. No input is dropped silently: it becomes a sample or a separate attribute, or is reported as rejected.
 * 5. `decideUnit` decides whether a value is converted, labels its attribute, or goes to a further attribute.
 */
export class FrameReader {
	readonly samples: ReadSample[] = [];
	readonly refused: RefusedValue[] = [];
	/** The attributes whose last value went to a further attribute because of its unit, each with the ID of that one. */
	readonly separated = new Map<string, string>();
	readonly #store: AttributeStore;
	readonly #past: PastAttributes;
	readonly #measurements: readonly Measurement[];
	readonly #settings: SignalSettings;
	readonly #keepsTexts: boolean;
	readonly #interrupted: ReadonlySet<string> | undefined;
	readonly #targets = new Map<string, Target>();
	/** The sum of the samples' `extraWork`, and the like for rejected values. */
	#extraWork = 0;

	constructor(
		store: AttributeStore,
		past: PastAttributes,
		measurements: readonly Measurement[],
		settings = NO_SETTINGS,
		keepsTexts = false,
		interrupted?: ReadonlySet<string>,
	) {
		this.#interrupted = interrupted;
		this.#keepsTexts = keepsTexts;
		this.#settings = settings;
		this.#store = store;
		this.#past = past;
		this.#measurements = measurements;
	}

	/** Reads the measurements. Yields once for every {@link STEP_SAMPLES} samples. */
	*read(): Generator<void> {
		let yieldAt = STEP_SAMPLES;
		for (const [index, measurement] of this.#measurements.entries()) {
			this.#take(measurement, index);
			for (; yieldAt <= this.samples.length + this.#extraWork; yieldAt += STEP_SAMPLES) yield;
		}
	}

	/** Attributes to be registered first. */
	get registrations(): Registration[] {
		return Array.from(this.#targets.values()).flatMap(({ attribute, metadata, reader, samples, type }) =>
			metadata === null || (attribute === null && samples === 0)
				? []
				: [{ metadata, type, deviceUnit: reader.units.declared }],
		);
	}

	/** Number of attributes that this frame would add. */
	get fresh(): number {
		let count = 0;
		for (const { attribute, samples } of this.#targets.values())
			if (attribute === null && samples > 0) count++;
		return count;
	}

	#take(measurement: Measurement, index: number, outerUnit?: string): void {
		const { attribute_id: id, event, payload, timestamp: time } = measurement;
		const target = this.#targets.get(id) ?? this.#createTarget(measurement);
		const isPlain = typeof payload === "number" && outerUnit === undefined;
		if (isPlain && target.type.shape === "scalar" && target.reader.takesNumbers) {
			target.values++;
			this.#push(target, { attributeId: id, time, sample: target.reader.number(payload), gapMs: NO_NEXT });
			return;
		}
		const unit = unitByValue(payload) ?? outerUnit;
		const parts = unfold(target.type, payload);
		if (parts === undefined) return this.#value(target, { payload, time, index, event, unit });
		const isPart = parts.values.length > 1;
		const stepMs = parts.rateHz === undefined ? undefined : 1_000 / parts.rateHz;
		for (const [position, value] of parts.values.entries()) {
			const step = position === 0 ? undefined : stepMs;
			this.#value(target, {
				payload: value ?? null,
				time,
				index,
				event,
				isPart,
				stepMs: step,
				unit: unitByValue(value) ?? unit,
			});
		}
		for (const [name, lead] of parts.leads)
			this.#takeExtra(target, name, lead, measurement, index, { type: target.type, unit });
		for (const [key, other] of parts.others) this.#takeExtra(target, key, other, measurement, index);
	}

	/**
	 * Reads an extra field of a payload as a separate attribute, unless the sensor has reached its attribute limit. An
	 * additional lead (channel) of a waveform gets the waveform's type and unit.
	 */
	#takeExtra(
		from: Target,
		key: string,
		payload: unknown,
		measurement: Measurement,
		index: number,
		lead?: { type: AttributeType; unit: string | undefined },
	): void {
		const id = readAttributeName(`${from.id}_${key}`)!.id;
		const { timestamp } = measurement;
		if (this.#isFull(id)) return;
		const promised = lead?.type ?? attributeType(key, payload);
		const { chosen, declared, stated } = from.reader.units;
		this.#targetOf(id, () => ({
			...inferredAttribute(id, payload),
			attribute_type: typeByValue(promised, payload).type,
			...(lead && { unit: lead.unit ?? declared ?? (chosen || stated) ?? undefined }),
		}));
		this.#take({ attribute_id: id, payload, timestamp }, index, lead?.unit);
	}

	#value(target: Target, given: ReceivedValue): void {
		const { event, index, isPart, payload, stepMs, time, unit } = given;
		const decision = target.reader.decide(unit);
		if (decision.action === "label") this.#label(target, decision.unit);
		else if (decision.action === "separate") {
			if (this.#hasValues(target)) return this.#separate(target, decision.unit, given);
			this.#label(target, decision.unit);
		}
		let sample = target.reader.sample(payload, event, unit);
		if (sample === undefined && this.#changeType(target, payload))
			sample = target.reader.sample(payload, event, unit);
		if (sample === undefined && this.#takeText(target, given)) sample = target.reader.unknown();
		const members = target.type.shape === "structured" ? countWellFormed(sample) : 0;
		const isIllFormed = members === undefined;
		const extraWork = Math.floor((members ?? 0) / MEMBERS_PER_SAMPLE);
		this.#extraWork += extraWork;
		if (sample === undefined || isIllFormed) {
			this.#refuse(target, index, isIllFormed ? ILL_FORMED : describeReceived(payload));
			// A rejected object was searched for a value several times, and then serialised.
			this.#extraWork += countWellFormed(payload) ?? STEP_SAMPLES;
			// Within a multi-value payload, store a placeholder for the invalid value. Sample times are computed from
			// positions, so omitting the value would shift the later ones.
			if (isPart !== true) return;
			sample = target.reader.unknown();
		} else if (!isUnknown(sample)) target.values++;
		this.#push(target, { attributeId: target.id, time, sample, gapMs: NO_NEXT, stepMs, extraWork, unit });
	}

	#refuse({ id, reader, type }: Target, index: number, received: string): void {
		const expected = describeExpected(type, reader.units.chosen || reader.units.stated);
		this.refused.push({ index, attribute_id: id, reason: "invalid_value", expected, received });
	}

	/** Gives a unit to an attribute that has none, or has no values yet. */
	#label(target: Target, unit: string): void {
		const fitted = this.#hasValues(target) ? { type: target.type, unit } : fitUnit(target.type, unit);
		this.#change(target, fitted.type, fitted.unit);
	}

	/** Stores a value in the attribute that holds another one's values in this unit. */
	#separate(from: Target, unit: string, given: ReceivedValue): void {
		// The unit must survive the limit on a name's length, and an ID is short enough.
		const name = nameWithUnit(from.id, unit);
		const { id } = readAttributeName(name)!;
		if (this.#isFull(id)) return this.#refuse(from, given.index, describeReceived(given.payload));
		const { bare, shape, waveform } = from.type;
		const type = waveform || (shape === "vector" && !bare) ? from.type : OTHER_NUMBER;
		const metadata = {
			...inferredAttribute(id, given.payload),
			attribute_type: type.type,
			display_name: name,
			unit,
		};
		this.#value(
			this.#targetOf(id, () => metadata),
			{ ...given, unit },
		);
		this.separated.set(from.id, id);
	}

	/** Whether an attribute would be one too many. */
	#isFull(id: string): boolean {
		const isNew = !this.#targets.has(id) && this.#store.get(id) === undefined;
		return isNew && this.#store.size + this.fresh >= LIMITS.attributesPerSensor;
	}

	/** Stores a text beside the numeric attribute that cannot hold it. Returns false if it must be rejected. */
	#takeText(from: Target, given: ReceivedValue): boolean {
		if (!this.#keepsTexts || typeof given.payload !== "string") return false;
		const { id } = readAttributeName(`${from.id}_as_text`)!;
		if (this.#isFull(id)) return false;
		// A word as the first value makes a new attribute structured.
		const target = this.#targetOf(id, () => inferredAttribute(id, "text"));
		if (target.type !== STRUCTURED) return false;
		this.#value(target, given);
		return true;
	}

	#push(target: Target, sample: ReadSample): void {
		if (target.last !== undefined) target.last.gapMs = sample.time - target.last.time;
		if (this.separated.size > 0) this.separated.delete(target.id);
		target.last = sample;
		target.samples++;
		this.samples.push(sample);
	}

	#createTarget({ attribute_id: id, display_name, payload }: Measurement): Target {
		return this.#targetOf(id, () => this.#infer(id, payload), readText(display_name, LIMITS.nameLength));
	}

	/** Returns the target of an attribute. `infer` describes the attribute if the sensor has never had it. */
	#targetOf(id: string, infer: () => AttributeMetadata, name?: string): Target {
		const target = this.#targets.get(id) ?? this.#liveTarget(id) ?? this.#addedTarget(id, infer, name);
		this.#targets.set(id, target);
		return target;
	}

	#liveTarget(id: string): Target | undefined {
		const attribute = this.#store.get(id);
		if (attribute === undefined) return undefined;
		return {
			id,
			attribute,
			type: attribute.type,
			reader: attribute.reader,
			values: 0,
			samples: 0,
			metadata: null,
		};
	}

	#addedTarget(id: string, infer: () => AttributeMetadata, name: string | undefined): Target {
		const past = this.#past.find((each) => each.attribute_id === id && each.provenance !== "derived");
		const named = {
			...(past === undefined ? infer() : registered(past)),
			...(name && { display_name: name }),
		};
		const metadata = past === undefined ? newAttribute(named, this.#settings.defaultsOf(id)) : named;
		const type = typeOfAttribute(metadata);
		const reader = valueReader(type, { ...this.#settings.unitsOf(id), stated: statedUnit(metadata, type) });
		const values = (past?.last_value?.payload ?? null) === null ? 0 : SETTLED;
		return { id, attribute: null, type, reader, values, samples: 0, metadata };
	}

	#infer(id: string, payload: unknown): AttributeMetadata {
		const metadata = inferredAttribute(id, payload);
		const isLead = metadata.attribute_type === NUMERIC.type && isShortElectrode(id) && this.#hasEeg();
		return isLead ? { ...metadata, attribute_type: "eeg" } : metadata;
	}

	/** Whether the sensor or this frame has an EEG attribute. */
	#hasEeg(): boolean {
		for (const { type } of this.#store.values()) if (type.type === "eeg") return true;
		return this.#measurements.some(({ attribute_id }) => attributeType(attribute_id).type === "eeg");
	}

	/** Whether an attribute has samples, which may be unknown values. */
	#hasValues({ attribute, id, samples }: Target): boolean {
		if (samples > 0 || attribute?.ring.length) return true;
		return this.#past.some((each) => each.attribute_id === id && each.last_value !== null);
	}

	/** Changes an attribute's type to fit a value, if the type is not fixed yet. Returns whether it changed. */
	#changeType(target: Target, payload: unknown): boolean {
		const { attribute, type } = target;
		const values = target.values + (attribute === null ? 0 : valuesOf(attribute));
		if (this.#hadValues(target, payload)) return false;
		const isYoungNumber = (type === NUMERIC || type === OTHER_NUMBER) && values < SETTLED;
		if (values > 0 && !(isYoungNumber && typeof payload === "object")) return false;
		const next = values > 0 ? STRUCTURED : typeByValue(type, payload);
		if (next === type) return false;
		this.#change(
			target,
			next,
			next === STRUCTURED ? null : (unitByValue(payload) ?? target.reader.units.stated),
		);
		for (const each of this.samples)
			if (each.attributeId === target.id && isUnknown(each.sample)) each.sample = target.reader.unknown();
		return true;
	}

	/** Whether an attribute has had values, even if memory has none. A device that has just declared it may send objects. */
	#hadValues({ attribute, id, type }: Target, payload: unknown): boolean {
		if (attribute?.ring.length === 0 && typeof payload === "object") return false;
		const last = this.#past.find(
			(each) => each.attribute_id === id && typeOfAttribute(each) === type,
		)?.last_value;
		const hasSamples = Boolean(last ?? attribute?.ring.length);
		if (hasSamples && type.shape === "scalar" && this.#interrupted?.has(id)) return true;
		return (last?.payload ?? null) !== null;
	}

	#change(target: Target, type: AttributeType, unit: string | null): void {
		target.metadata = {
			sampling_rate: 1,
			sampling_rate_stated: false,
			...(target.metadata ?? (target.attribute && registeredLive(target.attribute))),
			attribute_id: target.id,
			attribute_type: type.type,
			is_suggested: true,
			unit: unit ?? undefined,
		};
		target.type = type;
		target.reader = valueReader(type, { ...target.reader.units, stated: unit });
	}
}

/** Counts an attribute's known values in memory, up to {@link SETTLED}. */
function valuesOf({ ring }: Attribute): number {
	let count = 0;
	for (let position = ring.head - 1; position >= ring.tail && count < SETTLED; position--) {
		for (let k = 0; k < ring.stride; k++) {
			if (isUnknown(ring.valueAt(position, k))) continue;
			count++;
			break;
		}
	}
	return count;
}

function isUnknown(sample: Sample): boolean {
	if (sample instanceof Float64Array) return sample.every(Number.isNaN);
	return sample === null || Number.isNaN(sample);
}
