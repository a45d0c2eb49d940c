import type { AttributeType } from "../catalogue/attribute-type.ts";
import { type Components, readPayload, type Sample } from "../catalogue/read-payload.ts";
import { decideUnit, type UnitDecision } from "../units/decide-unit.ts";
import { ComponentReader, type ReaderUnits } from "./component-reader.ts";
import { isMissing } from "./number-text.ts";

/** The readers of attributes that have their type's unit or none, and no other one. */
const SHARED = {
	withUnit: new WeakMap<AttributeType, ValueReader>(),
	bare: new WeakMap<AttributeType, ValueReader>(),
};

/** Returns the reader for an attribute. */
export function valueReader(type: AttributeType, units: ReaderUnits): ValueReader {
	const { chosen, declared, inRecipe, settle, stated } = units;
	const hasSettings = Boolean(chosen ?? declared ?? inRecipe ?? settle);
	if (hasSettings || (stated !== null && stated !== type.unit)) return new ValueReader(type, units);
	const shared = stated === null ? SHARED.bare : SHARED.withUnit;
	const reader = shared.get(type) ?? new ValueReader(type, { stated });
	shared.set(type, reader);
	return reader;
}

/**
 * Converts the payloads of one attribute to canonical samples. This is the only place that interprets shapes,
 * numbers, units and sentinel values, for all transports.
 */
export class ValueReader implements Components {
	readonly type: AttributeType;
	readonly units: ReaderUnits;
	/** Whether numbers without a unit belong in this attribute, and not in a further one. */
	readonly takesNumbers: boolean;
	readonly #components: readonly ComponentReader[];
	/** Reader of the first component, which is the only one in a scalar type. */
	readonly #value: ComponentReader | undefined;

	constructor(type: AttributeType, units: ReaderUnits) {
		this.type = type;
		this.units = units;
		this.#components = type.fields.map((_, index) => new ComponentReader(type, index, units));
		this.#value = this.#components[0];
		this.takesNumbers = this.decide(undefined).action !== "separate";
	}

	/** Decides about a value that states this unit, or none. Components with units of their own decide for themselves. */
	decide(unit: string | undefined): UnitDecision {
		const { declared, inRecipe } = this.units;
		return decideUnit(this.units, hasCommonUnit(this.type) ? (unit ?? declared ?? inRecipe) : undefined);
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
	 * @param unit the unit that the list or chunk around the value states.
	 */
	sample(payload: unknown, event?: string, unit?: string): Sample | undefined {
		const { shape } = this.type;
		if (shape === "scalar" && typeof payload === "number")
			return unit === undefined ? this.number(payload) : this.read(0, payload, unit);
		if (shape === "structured")
			return typeof payload === "number" && !Number.isFinite(payload) ? null : this.#read(payload);
		const sample = this.#read(this.#named(payload), event, unit);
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

	#read(payload: unknown, event?: string, outer?: string): Sample | undefined {
		const components: Components =
			outer === undefined ? this : { read: (index, value, unit) => this.read(index, value, unit ?? outer) };
		return readPayload(this.type, payload, event, components);
	}

	/** Converts an `[x, y, z]` array to an object with named components. */
	#named(payload: unknown): unknown {
		if (!Array.isArray(payload) || !isTriple(this.type) || payload.length !== 3) return payload;
		const [x, y, z] = payload as unknown[];
		return { x, y, z };
	}
}

/** Whether the attribute's unit describes the type's first component. */
const hasCommonUnit = ({ fields: [first] }: AttributeType): boolean =>
	first !== undefined && first.unit === undefined;

function isTriple({ fields }: AttributeType): boolean {
	return fields.length === 3 && fields[0]!.name === "x" && fields[1]!.name === "y" && fields[2]!.name === "z";
}
