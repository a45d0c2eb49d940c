import { isRecord } from "@sensocto/protocol";
import { applyColumn, type ColumnReader } from "../recipe/apply-column.ts";
import { isNumeric } from "../recipe/field-values.ts";
import type { RecipeColumn } from "../recipe/recipe.ts";
import type { Signal } from "./signal.ts";

/** The members of an object that a column's factor and codes apply to. */
const MEASURED = new Set(["value", "values", "samples", "x", "y", "z"]);

const COMPILED = new WeakMap<RecipeColumn, ColumnReader>();

/** Applies a column of a sensor's recipe to the values of its field. It converts no unit, but passes it on to the channel. */
export class FieldColumn {
	/** The name of the signal that the field feeds, if it is not the field's. */
	readonly target: string | undefined;
	readonly isSkipped: boolean;
	/** Whether every number is passed on, at most with a unit. */
	readonly keepsNumbers: boolean;
	readonly #column: RecipeColumn;
	readonly #reader: ColumnReader;
	readonly #isImplied: (unit: string) => boolean;
	/** Whether a unit in the message no longer describes the value. */
	readonly #replacesUnit: boolean;
	#last: { readonly unit: string; readonly isImplied: boolean } | undefined;

	/** @param isImplied Returns whether the channel needs no label to read a number in a unit. */
	constructor(column: RecipeColumn, isImplied: (unit: string) => boolean) {
		this.#column = column;
		this.#isImplied = isImplied;
		this.#reader = COMPILED.get(column) ?? applyColumn(column);
		COMPILED.set(column, this.#reader);
		this.#replacesUnit = column.unit === null || (column.factor ?? 1) !== 1 || (column.offset ?? 0) !== 0;
		this.target = column.signal;
		this.isSkipped = column.skip === true;
		this.keepsNumbers = this.#reader.isIdentity && !this.isSkipped;
	}

	/** Returns the unit of a field's numbers: the one that the message states, else the recipe's, else the name's. */
	unitOf({ isUnitOfName, unit }: Signal): string | undefined {
		const own = this.#column.unit ?? undefined;
		if (this.#replacesUnit) return own;
		return isUnitOfName ? (own ?? unit) : (unit ?? own);
	}

	/** Returns a value in the form that the sensor's channel reads. */
	read(signal: Signal, raw: unknown): unknown {
		const value = this.converted(raw);
		const unit = this.unitOf(signal);
		if (unit === undefined) return value;
		if (value === null || isNumeric(value)) return this.#needsLabel(unit) ? { value, unit } : value;
		if (Array.isArray(value)) return this.#needsLabel(unit) ? { values: value, unit } : value;
		return isRecord(value) && this.#needsLabel(unit) ? { unit, ...value } : value;
	}

	/** Returns a value after the column's codes, factor and offset. */
	converted(raw: unknown): unknown {
		const isChanged = !this.#reader.isIdentity || this.#replacesUnit;
		return isChanged ? mapMeasured(raw, this.#reader.value, this.#replacesUnit) : raw;
	}

	/** Returns whether the column has a code or a state for a value. */
	explains(value: string | number): boolean {
		return this.#reader.value(value) !== value;
	}

	/** Plain numbers take the channel's fast paths. */
	#needsLabel(unit: string): boolean {
		if (this.#last?.unit !== unit) this.#last = { unit, isImplied: this.#isImplied(unit) };
		return !this.#last.isImplied;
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
