import type { AttributeType } from "../catalogue/attribute-type.ts";
import { type Components, readPayload, type Sample } from "../catalogue/read-payload.ts";
import { ComponentReader } from "./component-reader.ts";
import { isMissing } from "./number-text.ts";

/** Stateless readers, shared by all attributes of a type that use its canonical unit. */
const SHARED = new WeakMap<AttributeType, ValueReader>();

/**
 * Returns the reader for an attribute.
 *
 * @param unit the attribute's unit: the one declared by its device, or else the type's.
 * @param deviceUnit the unit of numbers that do not specify one, if different.
 */
export function valueReader(type: AttributeType, unit: string | null, deviceUnit = unit): ValueReader {
	const remembers = type.fields.some(({ share }) => share === "until-percent");
	if (remembers || unit !== type.unit || unit !== deviceUnit) return new ValueReader(type, unit, deviceUnit);
	let reader = SHARED.get(type);
	if (reader === undefined) {
		reader = new ValueReader(type, unit);
		SHARED.set(type, reader);
	}
	return reader;
}

/**
 * Converts the payloads of one attribute to canonical samples. This is the only place that interprets shapes,
 * numbers, units and sentinel values, for all transports.
 *
 * A reader may be stateful: it remembers whether the device sends fractions instead of percentages. See {@link
 * valueReader}.
 */
export class ValueReader implements Components {
	readonly type: AttributeType;
	readonly #components: readonly ComponentReader[];
	/** Reader of the first component, which is the only one in a scalar type. */
	readonly #value: ComponentReader | undefined;

	/** See {@link valueReader} for the units. */
	constructor(type: AttributeType, unit: string | null, deviceUnit = unit) {
		this.type = type;
		this.#components = type.fields.map((_, index) => new ComponentReader(type, index, unit, deviceUnit));
		this.#value = this.#components[0];
	}

	/** Reads the number of a scalar attribute. Returns NaN for a sentinel that means "unknown". Hot path. */
	number(value: number): number {
		return this.#value!.number(value);
	}

	/** Like {@link number}, for a vector's component that has no states. Hot path. */
	component(index: number, value: number): number {
		return this.#components[index]!.number(value);
	}

	/**
	 * Reads one value in any form. Returns undefined if it is not valid for this attribute.
	 *
	 * @param event the event name that buttons send alongside the value.
	 */
	sample(payload: unknown, event?: string): Sample | undefined {
		const { shape } = this.type;
		if (shape === "scalar" && typeof payload === "number") return this.number(payload);
		if (shape === "structured")
			return typeof payload === "number" && !Number.isFinite(payload) ? null : this.#read(payload);
		const sample = this.#read(this.#named(payload), event);
		return sample === undefined && isMissing(payload) ? this.unknown() : sample;
	}

	/** Returns the sample that represents "no value". */
	unknown(): Sample {
		if (this.type.shape === "structured") return null;
		return this.type.shape === "scalar"
			? Number.NaN
			: new Float64Array(this.type.fields.length).fill(Number.NaN);
	}

	read(index: number, value: unknown, unit: string | undefined): number | undefined {
		return this.#components[index]!.read(value, unit);
	}

	#read(payload: unknown, event?: string): Sample | undefined {
		return readPayload(this.type, payload, event, this);
	}

	/** Converts an `[x, y, z]` array to an object with named components. */
	#named(payload: unknown): unknown {
		if (!Array.isArray(payload) || !isTriple(this.type) || payload.length !== 3) return payload;
		const [x, y, z] = payload as unknown[];
		return { x, y, z };
	}
}

function isTriple({ fields }: AttributeType): boolean {
	return fields.length === 3 && fields[0]!.name === "x" && fields[1]!.name === "y" && fields[2]!.name === "z";
}
