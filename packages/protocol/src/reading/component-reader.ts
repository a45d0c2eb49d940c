import type { AttributeType, Field } from "../catalogue/attribute-type.ts";
import { rangeIn } from "../catalogue/range-in.ts";
import { readNumber, readState } from "../catalogue/read-number.ts";
import { applyRelation, relateUnits, type UnitRelation } from "../units/convert-unit.ts";
import { isMissing, readNumberText } from "./number-text.ts";

/** Common sentinel values for "no value". They apply only if they are outside the type's plausible range. */
const SENTINELS: readonly number[] = [
	...[-999, -9_999, -32_768, 32_767, 65_535],
	...[-(2 ** 31), 2 ** 31 - 1, 2 ** 32 - 1],
];

/**
 * Reads one component of an attribute's samples in any supported form, and returns a number in the attribute's unit.
 *
 * NaN means that the device currently has no value: it sent a word such as `unavailable`, or a sentinel such as a
 * heart rate of 0.
 */
export class ComponentReader {
	readonly #field: Field;
	readonly #isScalar: boolean;
	/** Unit of the results, or null if unitless. */
	readonly #unit: string | null;
	/** Conversion for numbers without a unit, if the device declared a unit other than the component's. */
	readonly #declared: UnitRelation | null;
	readonly #sentinels: readonly number[];
	/** Fast path: numbers in this range need no conversion or sentinel check. */
	readonly #fastPathFrom: number;
	readonly #fastPathTo: number;
	/** Whether the device sends fractions (0 to 1) instead of percentages, judging by its values so far. */
	#isShare: boolean | null = null;

	/**
	 * @param unit the attribute's unit.
	 * @param deviceUnit the unit of numbers that do not specify one.
	 */
	constructor(type: AttributeType, index: number, unit: string | null, deviceUnit: string | null) {
		const field = type.fields[index]!;
		this.#field = field;
		this.#isScalar = type.shape === "scalar";
		const own = field.unit ?? unit ?? type.unit;
		this.#unit = own === "" ? null : own;
		this.#declared = declaredRelation(deviceUnit, this.#unit);
		const isValue = index === 0 && (type.shape === "scalar" || type.bare === true);
		const plausible = isValue ? rangeIn(type, "plausible", this.#unit) : undefined;
		this.#sentinels = [...fieldSentinels(field, field.unit ?? type.unit, this.#unit)];
		if (plausible !== undefined && type.waveform === undefined)
			this.#sentinels = [...this.#sentinels, ...SENTINELS.filter((marker) => isOutside(marker, plausible))];
		const isCalm = this.#declared === null && field.share !== "until-percent";
		const fastPath =
			this.#sentinels.length === 0 && field.share === undefined ? EVERYTHING : (plausible ?? NOTHING);
		[this.#fastPathFrom, this.#fastPathTo] = isCalm ? fastPath : NOTHING;
	}

	/** Reads a number without a unit. Hot path. */
	number(value: number): number {
		return value >= this.#fastPathFrom && value <= this.#fastPathTo ? value : this.#unusual(value);
	}

	/**
	 * Reads a value of any form. Returns undefined if it is invalid.
	 *
	 * @param unit the unit specified in the payload. A unit inside a numeric string takes precedence.
	 */
	read(value: unknown, unit?: string): number | undefined {
		if (value === undefined) return undefined;
		const { states } = this.#field;
		// For a scalar type, a number is accepted even if it is not the index of a known state.
		if (states !== undefined && !(this.#isScalar && readNumber(value) !== undefined))
			return readState(states, value) ?? (isMissing(value) ? Number.NaN : undefined);
		if (isMissing(value)) return Number.NaN;
		if (typeof value === "number") return this.#inUnit(value, unit);
		if (typeof value !== "string") return undefined;
		const text = readNumberText(value);
		return typeof text === "object" ? this.#inUnit(text.value, text.unit ?? unit) : undefined;
	}

	#inUnit(value: number, unit: string | undefined): number | undefined {
		if (unit === undefined || this.#unit === null) return this.number(value);
		if (this.#sentinels.includes(value)) return Number.NaN;
		const relation = relateUnits(unit, this.#unit);
		// A vector's components can have different units, so assume that an incompatible unit refers to another component.
		if (relation === "different") return this.#isScalar ? undefined : this.number(value);
		// A percentage such as `%RH` is never a fraction.
		if (relation === undefined && this.#unit === "%" && unit.includes("%")) return value;
		// An unknown unit is treated as another spelling of the attribute's unit.
		return relation === undefined ? this.number(value) : applyRelation(relation, value);
	}

	#unusual(value: number): number {
		const { share } = this.#field;
		const isPercent = share !== undefined && this.#unit === "%";
		if (isPercent && value > 1 && value <= 100) {
			this.#isShare = false;
			return value;
		}
		if (this.#sentinels.includes(value)) return Number.NaN;
		if (isPercent && value > 0 && value <= 1) return this.#percent(value, share === "always");
		if (!Number.isFinite(value)) return Number.NaN;
		return this.#declared === null ? value : applyRelation(this.#declared, value);
	}

	/** Reads a number up to 1, which the device may have meant as a fraction (0.5 for 50 %) or as a percentage. */
	#percent(value: number, isAlways: boolean): number {
		if (value < 1) this.#isShare ??= true;
		// Rounding removes the floating-point error of, for example, 0.57 × 100.
		return isAlways || this.#isShare === true ? Math.round(value * 1e8) / 1e6 : value;
	}
}

const EVERYTHING = [-Number.MAX_VALUE, Number.MAX_VALUE] as const;
const NOTHING = [Number.POSITIVE_INFINITY, Number.NEGATIVE_INFINITY] as const;

/** Returns the conversion from the device's unit to the component's, if both have a unit and the units differ. */
function declaredRelation(declared: string | null, own: string | null): UnitRelation | null {
	if (declared === null || own === null || declared === own) return null;
	const relation = relateUnits(declared, own);
	return typeof relation === "object" && (relation.scale !== 1 || relation.offset !== 0) ? relation : null;
}

/**
 * Yields a field's sentinel values, both unchanged and converted to the device's unit. A device may convert a sentinel
 * like a real reading, so that −1 m/s becomes −3.6 km/h.
 */
function* fieldSentinels(field: Field, from: string | null, to: string | null): Generator<number> {
	const relation = from === null || to === null ? undefined : relateUnits(from, to);
	for (const marker of field.unknown ?? []) {
		yield marker;
		if (typeof relation === "object" && marker !== 0) yield applyRelation(relation, marker);
	}
}

function isOutside(value: number, [min, max]: readonly [number, number]): boolean {
	return value < min || value > max;
}
