import { convertUnit, isRecord, unitByValue } from "@sensocto/protocol";
import { applyColumn, type ColumnReader } from "../recipe/apply-column.ts";
import type { RecipeColumn } from "../recipe/recipe.ts";
import { isNumeric, numberIn } from "./field-values.ts";
import type { Signal } from "./readings.ts";

/** A unit that the owner has set for a signal, and the unit to which its channel would convert values. */
export interface OwnerUnit {
	readonly shown: string;
	readonly stored: string | null;
	/** Whether the device had never stated the stored unit, so that the owner has corrected only an assumption. */
	readonly isAssumed: boolean;
}

/** The members of an object that a column's factor and codes apply to. */
const MEASURED = new Set(["value", "values", "samples", "x", "y", "z"]);

const COMPILED = new WeakMap<RecipeColumn, ColumnReader>();

/** Applies a column of a sensor's recipe to the values of its field. */
export class FieldColumn {
	readonly isSkipped: boolean;
	/** Whether every number is passed on, at most with a unit. */
	readonly keepsNumbers: boolean;
	readonly #column: RecipeColumn;
	readonly #reader: ColumnReader;
	readonly #owner: OwnerUnit | undefined;
	/** Whether a unit in the message no longer describes the value. */
	readonly #replacesUnit: boolean;

	constructor(column: RecipeColumn, owner: OwnerUnit | undefined) {
		this.#column = column;
		this.#owner = owner;
		this.#reader = COMPILED.get(column) ?? applyColumn(column);
		COMPILED.set(column, this.#reader);
		this.#replacesUnit = column.unit === null || (column.factor ?? 1) !== 1 || (column.offset ?? 0) !== 0;
		this.isSkipped = column.skip === true;
		this.keepsNumbers = this.#reader.isIdentity && owner === undefined && !this.isSkipped;
	}

	/** Returns the unit of a field's numbers: the one that the message states, else the recipe's, else the suggested one. */
	unitOf({ isSuggested, unit }: Signal): string | undefined {
		const own = this.#column.unit ?? undefined;
		if (this.#replacesUnit) return own;
		return isSuggested ? (own ?? unit) : (unit ?? own);
	}

	/** Returns the unit that the message states for a number, unless the column replaces it. */
	statedUnit({ isSuggested, unit }: Signal, raw: unknown): string | undefined {
		if (this.#replacesUnit) return undefined;
		const inValue = isRecord(raw) && typeof raw.unit === "string" ? raw.unit : unitByValue(raw);
		const stated = inValue || (isSuggested ? undefined : unit);
		return stated && Number.isFinite(numberIn(raw)) ? stated : undefined;
	}

	/** Returns a value in the form that the sensor's channel reads. */
	read(signal: Signal, raw: unknown): unknown {
		const value = this.#reader.isIdentity && !this.#replacesUnit ? raw : this.#converted(raw);
		const unit = this.unitOf(signal);
		if (this.#owner !== undefined) {
			const isNewUnit = this.#owner.isAssumed && this.statedUnit(signal, raw) !== undefined;
			const mayBeCorrected = !isNewUnit && this.#column.unit !== this.#owner.shown;
			return inOwnerUnit(value, unitByValue(value) ?? unit, this.#owner, mayBeCorrected);
		}
		if (unit === undefined) return value;
		if (value === null || isNumeric(value)) return { value, unit };
		if (unit === signal.unit) return value;
		if (Array.isArray(value)) return { values: value, unit };
		return isRecord(value) ? { unit, ...value } : value;
	}

	/** Returns whether the column has a code or a state for a value. */
	explains(value: string | number): boolean {
		return this.#reader.value(value) !== value;
	}

	#converted(raw: unknown): unknown {
		return mapMeasured(raw, this.#reader.value, this.#replacesUnit);
	}
}

function mapMeasured(value: unknown, convert: (value: unknown) => unknown, dropsUnit: boolean): unknown {
	if (Array.isArray(value)) return value.map((each) => mapMeasured(each, convert, dropsUnit));
	if (!isRecord(value)) return convert(value);
	const members = Object.entries(value).filter(([key]) => !(dropsUnit && key === "unit"));
	return Object.fromEntries(
		members.map(([key, each]) => [key, MEASURED.has(key) ? mapMeasured(each, convert, dropsUnit) : each]),
	);
}

/** Converts a value to the owner's unit, and leaves the unit out so that the channel does not convert it again. */
function inOwnerUnit(
	value: unknown,
	unit: string | undefined,
	{ shown, stored }: OwnerUnit,
	mayBeCorrected: boolean,
): unknown {
	if (unit === undefined) return value;
	// If the channel would not convert this unit, it is the very label that the owner has corrected on the sensor's page.
	const isRelabelled = mayBeCorrected && convertUnit(1, unit, stored ?? "") === 1;
	if (!isRelabelled && convertUnit(1, unit, shown) === undefined)
		return isNumeric(value) ? { value, unit } : value;
	const convert = (each: unknown): unknown => {
		const number = numberIn(each);
		return isRelabelled || !Number.isFinite(number) ? each : convertUnit(number!, unit, shown);
	};
	return mapMeasured(value, convert, true);
}
