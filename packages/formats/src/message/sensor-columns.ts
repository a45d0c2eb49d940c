import { LIMITS, OTHER_NUMBER, STRUCTURED, unitByValue, unitSymbol } from "@sensocto/protocol";
import { isNumeric, numberIn } from "../recipe/field-values.ts";
import { unitInName } from "../recipe/name-units.ts";
import type { RecipeColumn } from "../recipe/recipe.ts";
import { FieldColumn } from "./field-column.ts";
import type { SensorEvent } from "./sensor-readings.ts";
import type { KnownAttribute } from "./sensor-setup.ts";
import type { Signal } from "./signal.ts";

/** Whether a name can be part of a stored recipe. */
export const isStorable = (name: string): boolean =>
	name !== "" && name.length <= LIMITS.nameLength && name.isWellFormed() && !name.includes("\0");

/** What a sensor had before a message. */
export interface StoredSensor {
	/** Returns the recipe's column for a field. */
	column(field: string): RecipeColumn | undefined;
	columnCount(): number;
	signal(name: string): KnownAttribute | undefined;
}

const PLAIN: RecipeColumn = {};

/** The fields that one message has for a sensor. It declares the signals of new fields, and suggests their columns. */
export class SensorColumns {
	/** The columns that the recipe lacks, by field. */
	readonly added = new Map<string, RecipeColumn>();
	readonly #stored: StoredSensor;
	readonly #columns = new Map<string, FieldColumn>();
	/** The signals that the message declares, by name. */
	readonly #declared = new Map<string, Signal>();
	#storedCount: number | undefined;

	constructor(stored: StoredSensor) {
		this.#stored = stored;
	}

	/** The events that declare signals on the sensor's channel. */
	get events(): SensorEvent[] {
		return Array.from(this.#declared.values(), ({ displayName, name, type, unit }) => ({
			event: "update_attributes",
			payload: {
				action: "register",
				attribute_id: name,
				metadata: { suggested_type: type, display_name: displayName, unit },
			},
		}));
	}

	/** The fields that have occurred in the message, except those that the recipe skips. */
	*fields(): Generator<string> {
		for (const [field, { isSkipped }] of this.#columns) if (!isSkipped) yield field;
	}

	get declaresSignals(): boolean {
		return this.#declared.size > 0;
	}

	/** Returns the column of a field that has occurred in the message. */
	get(field: string): FieldColumn | undefined {
		return this.#columns.get(field);
	}

	/** Returns the column of a field that occurs for the first time. */
	open(field: string): FieldColumn {
		const stored = this.#stored.column(field) ?? PLAIN;
		const column = new FieldColumn(stored, (unit) => this.#isImplied(stored.signal ?? field, stored, unit));
		this.#columns.set(field, column);
		return column;
	}

	/** Declares the signal of a field if it is new, and suggests a column if the recipe has none. */
	describe(signal: Signal, column: FieldColumn, raw: unknown): void {
		const { name: field } = signal;
		const name = column.target ?? field;
		const stored = this.#stored.column(field);
		const type = stored?.type ?? signal.type;
		const displayName = stored?.name ?? signal.displayName;
		const stated = column.unitOf(signal);
		// Looking a signal up is slow, so it is avoided where the channel needs no declaration.
		const needsDeclaration = (type ?? displayName ?? stated ?? unitInName(name)) !== undefined;
		const isNew = needsDeclaration && this.#stored.signal(name) === undefined;
		if (isNew) {
			const unit = type === STRUCTURED.type ? "" : (unitByValue(column.converted(raw)) ?? stated ?? "");
			this.declare({ name, type, displayName, unit: unitSymbol(unit) });
		} else if (stored?.states !== undefined) this.#fitStates(name, stored, column.converted(raw));
		if (stored !== undefined || !isStorable(field)) return;
		this.#storedCount ??= this.#stored.columnCount();
		if (this.#storedCount + this.added.size >= LIMITS.attributesPerSensor) return;
		this.added.set(field, {
			...(isNew && type !== undefined && { type }),
			...(signal.isUnitOfName && signal.unit !== undefined && { unit: signal.unit }),
		});
	}

	/** Declares a signal, or changes its declaration. */
	declare(signal: Signal): void {
		const before = this.#declared.get(signal.name);
		const { displayName = before?.displayName, name, type = before?.type } = signal;
		// The values so far were passed on in the first unit.
		this.#declared.set(name, { name, type, displayName, unit: before?.unit || signal.unit });
	}

	/** Returns the declaration of a signal in this message. */
	declared(name: string): Signal | undefined {
		return this.#declared.get(name);
	}

	/** Forgets a field and the declaration of its signal. */
	remove(field: string): void {
		this.#columns.delete(field);
		this.#declared.delete(field);
	}

	/** Returns whether the channel would read a plain number of a signal as one in `unit`. */
	#isImplied(name: string, column: RecipeColumn, unit: string): boolean {
		const known = this.#stored.signal(name);
		// A signal that stores values as they are sent would get an object in place of the number.
		if (known?.type.shape === "structured") return true;
		const own = known === undefined ? this.#declared.get(name)?.unit : (known.deviceUnit ?? known.unit);
		return own === unit && (column.unit ?? unit) === unit;
	}

	/** Changes the type of a signal whose states turn its text into numbers, or its numbers into text. */
	#fitStates(name: string, { states = {}, type }: RecipeColumn, value: unknown): void {
		const shape = this.#stored.signal(name)?.type.shape;
		const hasText = Object.values(states).some((state) => !isNumeric(state));
		if (hasText && shape !== "structured") this.declare({ name, type: STRUCTURED.type });
		else if (!hasText && shape === "structured" && Number.isFinite(numberIn(value)))
			this.declare({ name, type: type ?? OTHER_NUMBER.type });
	}
}
