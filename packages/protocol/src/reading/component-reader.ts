import type { AttributeType, Field } from "../catalogue/attribute-type.ts";
import { rangeIn } from "../catalogue/range-in.ts";
import { readNumber, readState } from "../catalogue/read-number.ts";
import { applyRelation, relateUnits } from "../units/convert-unit.ts";
import { decideUnit, type SignalUnits, type UnitDecision } from "../units/decide-unit.ts";
import { isMissing, readNumberText } from "./number-text.ts";

/** Common sentinel values for "no value". They apply only if they are outside the type's plausible range. */
const SENTINELS: readonly number[] = [
	...[-999, -9_999, -32_768, 32_767, 65_535],
	...[-(2 ** 31), 2 ** 31 - 1, 2 ** 32 - 1],
];

/** The units with which an attribute's values are read. */
export interface ReaderUnits extends SignalUnits {
	/** The unit that the device has declared for numbers without one. It takes precedence over the recipe's. */
	readonly declared?: string | undefined;
	/** Returns the unit of a number while the recipe's unit is still open. `stated` is the unit that came with it. */
	readonly settle?: ((value: number, stated?: string) => string | undefined) | undefined;
}

/**
 * Reads one component of an attribute's samples in any supported form, and returns a number in the attribute's unit.
 *
 * NaN means that the device currently has no value: it sent a word such as `unavailable`, or a sentinel such as a
 * heart rate of 0.
 */
export class ComponentReader {
	readonly #field: Field;
	readonly #isScalar: boolean;
	readonly #units: SignalUnits;
	/** What happens to numbers without a unit. */
	readonly #bare: UnitDecision;
	readonly #settle: ReaderUnits["settle"];
	readonly #sentinels: readonly number[];
	/** Fast path: numbers in this range need no conversion or sentinel check. */
	readonly #fastPathFrom: number;
	readonly #fastPathTo: number;

	constructor(type: AttributeType, index: number, units: ReaderUnits) {
		const field = type.fields[index]!;
		this.#field = field;
		this.#isScalar = type.shape === "scalar";
		this.#units = field.unit === undefined ? units : { stated: field.unit };
		// The unit of an attribute such as `imu` describes the components that it fits.
		this.#bare = decideUnit(this.#units, units.declared ?? units.inRecipe ?? units.stated);
		this.#settle = index === 0 && units.declared === undefined ? units.settle : undefined;
		const unit = this.#units.chosen || this.#units.stated || null;
		const isValue = index === 0 && (type.shape === "scalar" || type.bare === true);
		const plausible = isValue ? rangeIn(type, "plausible", unit) : undefined;
		this.#sentinels = [...fieldSentinels(field, field.unit ?? type.unit, unit)];
		if (plausible !== undefined && type.waveform === undefined)
			this.#sentinels = [...this.#sentinels, ...SENTINELS.filter((marker) => isOutside(marker, plausible))];
		const isCalm = this.#bare.action !== "convert" && this.#settle === undefined;
		const fastPath = this.#sentinels.length === 0 ? EVERYTHING : (plausible ?? NOTHING);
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
		const text = typeof value === "string" ? readNumberText(value) : undefined;
		if (typeof text !== "object") return undefined;
		if (text.unit === undefined) return this.#inUnit(text.value, unit);
		const decision = decideUnit(this.#units, text.unit);
		return decision.action === "separate" ? undefined : this.#decided(text.value, decision);
	}

	/** A vector's components can have different units, so a payload's unit that does not fit refers to another component. */
	#inUnit(value: number, unit: string | undefined): number {
		return unit === undefined ? this.number(value) : this.#unusual(value, unit);
	}

	#unusual(value: number, stated?: string): number {
		const isOpen = this.#settle !== undefined && !this.#sentinels.includes(value);
		if (!isOpen && stated === undefined) return this.#decided(value, this.#bare);
		return this.#decided(value, decideUnit(this.#units, isOpen ? this.#settle(value, stated) : stated));
	}

	#decided(value: number, decision: UnitDecision): number {
		if (!Number.isFinite(value) || this.#sentinels.includes(value)) return Number.NaN;
		return decision.action === "convert" ? applyRelation(decision.relation, value) : value;
	}
}

const EVERYTHING = [-Number.MAX_VALUE, Number.MAX_VALUE] as const;
const NOTHING = [Number.POSITIVE_INFINITY, Number.NEGATIVE_INFINITY] as const;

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
